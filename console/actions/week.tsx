/** What a policy would have made of a cluster's last week, as it is typed: a row a day, in the time of whoever looks. */
import { dollars, duration, plural } from '../../cli/text/quantities.ts';
import { HOURS_A_MONTH } from '../../functions/common/cost/estimate.ts';
import { idlePolicySchema, type IdlePolicy } from '../../functions/common/idle/policy.ts';
import { replayTraffic, type Replayed, type Span } from '../../functions/common/idle/replay.ts';
import { useAnswer } from '../api/answer.ts';
import { showCluster } from '../api/client.ts';
import type { Cost } from '../api/contract/types.gen.ts';
import { useCost } from '../api/cost.ts';

const TRAFFIC_MS = 60_000;

interface WeekProps {
  readonly name: string;
  /** Throws where the form cannot be read. */
  readonly typed: () => unknown;
}

export function Week({ name, typed }: WeekProps) {
  const { value: cluster, trouble } = useAnswer(
    `traffic ${name}`,
    () => showCluster(name, { traffic: true }),
    () => TRAFFIC_MS,
  );
  const { value: cost } = useCost(name);
  if (cluster === undefined) return <p className="loading">{trouble?.message ?? 'Looking at its last week ...'}</p>;
  const { traffic, spec } = cluster;
  if (traffic === undefined) return <p className="unknown">Nothing is known of its requests yet.</p>;
  const policy = policyOf(typed);
  const present = replayTraffic(traffic, spec.idle);
  const wanted = policy === undefined ? undefined : replayTraffic(traffic, policy);
  const whole = spanOf(traffic);
  const layers = { up: [whole], down: (wanted ?? present).asleep, used: traffic.used.map(spanOf) };
  return (
    <figure className="week">
      <figcaption>
        <strong role="status">
          {wanted === undefined
            ? 'That is no policy yet.'
            : `In the last ${duration((whole.to - whole.from) / 1_000)} that would have been ${outcome(wanted, cost)}.`}
        </strong>
        <span className="detail">{`As it is set now: ${outcome(present, cost)}. Requests are known to five minutes.`}</span>
      </figcaption>
      <div className="days" aria-hidden="true">
        {daysOf(whole).map((day) => (
          <Day key={day.from} day={day} layers={layers} />
        ))}
        <div>
          {[0, 6, 12, 18, 24].map((hour) => (
            <span key={hour}>{`${hour}:00`}</span>
          ))}
        </div>
        <div className="legend">
          <span className="used">requests</span>
          <span className="up">awake</span>
          <span className="down">asleep</span>
        </div>
      </div>
    </figure>
  );
}

function Day({ day, layers }: { readonly day: Span; readonly layers: Readonly<Record<string, readonly Span[]>> }) {
  const percent = (length: number) => `${(100 * length) / (day.to - day.from)}%`;
  return (
    <>
      <span>{new Date(day.from).toLocaleDateString('en', { weekday: 'short' })}</span>
      <svg>
        {Object.entries(layers).map(([layer, spans]) => (
          <g key={layer} className={layer}>
            {spans
              .filter(({ from, to }) => from < day.to && to > day.from)
              .map(({ from, to }) => (
                <rect key={from} x={percent(from - day.from)} width={percent(to - from)} height="100%" />
              ))}
          </g>
        ))}
      </svg>
    </>
  );
}

function policyOf(typed: WeekProps['typed']): IdlePolicy | undefined {
  try {
    return idlePolicySchema.parse(typed());
  } catch {
    // Somebody is in the middle of a line. What is wrong with it is told when they go on.
    return undefined;
  }
}

const spanOf = ({ from, to }: Readonly<Record<keyof Span, string>>): Span => ({
  from: Date.parse(from),
  to: Date.parse(to),
});

/** From midnight to midnight, however many hours that is. */
function daysOf({ from, to }: Span): Span[] {
  const days: Span[] = [];
  for (let begin = new Date(from).setHours(0, 0, 0, 0); begin < to;) {
    const end = new Date(begin).setHours(24);
    days.push({ from: begin, to: end });
    begin = end;
  }
  return days;
}

function outcome({ asleep, hoursAsleep, wakes }: Replayed, cost: Cost | undefined): string {
  const slept = `${hoursAsleep.toFixed(0)} h asleep, ${plural(wakes, 'wake')}`;
  if (cost === undefined) return slept;
  const { clusterTotal: month, nap } = cost.estimate;
  return `${slept}, ${dollars((hoursAsleep * (month.awake - month.asleep)) / HOURS_A_MONTH - asleep.length * nap.usd)} saved`;
}
