/** When a cluster would have slept under a policy, by the traffic that it had and the rule that it falls asleep by. Pure. */
import { earliestSleep } from './decide.ts';
import type { IdlePolicy } from './policy.ts';
import type { TrafficView } from './traffic.ts';

/** Milliseconds since the epoch. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

export interface Replayed {
  readonly asleep: readonly Span[];
  readonly hoursAsleep: number;
  /** Each is a request that waits. */
  readonly wakes: number;
}

/** It begins awake, as if it had just been used: what was before is not known. */
export function replayTraffic({ from, to, used }: TrafficView, policy: IdlePolicy): Replayed {
  const asleep: Span[] = [];
  const since = { awakeSince: from, usedAt: from };
  for (const use of policy.never ? [] : [...used, { from: to, to }]) {
    const nap = { from: earliestSleep(since, policy, new Date(since.usedAt)).getTime(), to: Date.parse(use.from) };
    if (nap.from < nap.to) {
      asleep.push(nap);
      since.awakeSince = use.from;
    }
    since.usedAt = use.to;
  }
  return {
    asleep,
    hoursAsleep: asleep.reduce((sum, nap) => sum + nap.to - nap.from, 0) / 3_600_000,
    wakes: asleep.filter((nap) => nap.to < Date.parse(to)).length,
  };
}
