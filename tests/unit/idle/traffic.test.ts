import { idlePolicySchema } from '../../../functions/common/idle/policy.ts';
import { replayTraffic } from '../../../functions/common/idle/replay.ts';
import { noteObservation } from '../../../functions/common/idle/state.ts';
import { noteUse, trafficView } from '../../../functions/common/idle/traffic.ts';

/** In March 2026, whose second day is a Monday. */
const at = (moment: string) => new Date(`2026-03-${moment}:00Z`);
const span = (from: string, to: string) => ({ from: at(from).toISOString(), to: at(to).toISOString() });
const usedAt = (first: string, ...more: string[]) =>
  more.reduce((known, moment) => noteUse(known, at(moment)), noteUse(undefined, at(first)));

test('uses next to each other are one, and none reaches into the future', () => {
  expect(trafficView(usedAt('02T08:01', '02T08:02', '02T08:07', '02T12:01'), at('02T12:03'))).toEqual({
    ...span('02T08:00', '02T12:03'),
    used: [span('02T08:00', '02T08:10'), span('02T12:00', '02T12:03')],
  });
});

test('a week is told, and no more than that is kept', () => {
  const traffic = usedAt('01T08:00', '03T08:00', '09T08:00');
  expect(traffic.bits.length).toBeLessThanOrEqual(504);
  expect(trafficView(traffic, at('11T00:00'))).toEqual({
    ...span('04T00:00', '11T00:00'),
    used: [span('09T08:00', '09T08:05')],
  });
});

test('it outlives a nap, and a minute without requests adds nothing', () => {
  const still = { seen: [], unseen: [] };
  const first = noteObservation(undefined, still, { generation: 1, now: at('02T08:00') });
  expect(noteObservation(first, still, { generation: 1, now: at('02T08:20') })).toBe(first);
  const woken = noteObservation(first, still, { generation: 3, now: at('02T15:00') });
  expect(woken.traffic).toEqual(usedAt('02T08:00', '02T15:00'));
});

test.each([
  [{ window: 30 }, 12, 2],
  [{ window: 240 }, 3, 0],
  [{ window: 30, minimumAwake: 120 }, 10, 2],
  [{ window: 30, keepAwake: [{ start: '0 8 * * 1-5', duration: 600 }] }, 6, 0],
  // It sleeps by then, and that wakes nobody.
  [{ window: 30, keepAwake: [{ start: '0 20 * * *', duration: 60 }] }, 12, 2],
  [{ never: true }, 0, 0],
])('under %j it would have slept for %d hours, and woken %d times', (policy, hoursAsleep, wakes) => {
  const used = [span('02T08:00', '02T09:00'), span('02T12:00', '02T12:30'), span('02T16:00', '02T17:00')];
  const replayed = replayTraffic({ ...span('02T08:00', '03T00:00'), used }, idlePolicySchema.parse(policy));
  expect(replayed).toMatchObject({ hoursAsleep, wakes });
});
