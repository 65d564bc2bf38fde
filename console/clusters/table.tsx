/**
 * The clusters of one page, each with what it costs and when it was last used. A table of our own: Cloudscape's would be a third of
 * all that the first page loads, and on a telephone these rows become cards.
 */
import { dollars, duration, since } from '../../cli/text/quantities.ts';
import { useAnswer, useNow } from '../api/answer.ts';
import { showCluster } from '../api/client.ts';
import type { Cluster, Cost } from '../api/contract/types.gen.ts';
import { useCost } from '../api/cost.ts';
import { clusterLink } from '../shell/route.ts';
import type { Order } from './choose.ts';
import { healthOf, phaseWords, toneOf } from './health.ts';

interface TableProps {
  readonly clusters: readonly Cluster[];
  readonly order: Order;
  readonly onOrder: (order: Order) => void;
}

export function ClusterTable({ clusters, order, onOrder }: TableProps) {
  const now = useNow();
  const sorted = (by: Order, words: string) => (
    <th scope="col" aria-sort={order === by ? 'ascending' : 'none'}>
      <button
        type="button"
        className="sort"
        onClick={() => {
          onOrder(by);
        }}
      >
        {words}
      </button>
    </th>
  );
  return (
    <div className="card table">
      <table>
        <caption className="visually-hidden">Clusters, with their state and what they cost this month</caption>
        <thead>
          <tr>
            {sorted('name', 'Cluster')}
            {sorted('state', 'State')}
            <th scope="col">Last request</th>
            <th scope="col">Awake</th>
            <th scope="col" className="number">
              Cost this month
            </th>
            <th scope="col" className="number">
              Saved by sleep
            </th>
          </tr>
        </thead>
        <tbody>
          {clusters.map((cluster) => (
            <Row key={cluster.name} cluster={cluster} now={now} />
          ))}
        </tbody>
      </table>
    </div>
  );
}

const LAST_MS = 60_000;

function Row({ cluster, now }: { readonly cluster: Cluster; readonly now: number }) {
  const { name, phaseSince, hosts, phase } = cluster;
  const { value: cost, trouble } = useCost(name);
  const { good, words } = healthOf(cluster);
  const month = (of: (month: Cost['month']) => string) =>
    cost === undefined ? (
      <span className="unknown">{trouble === undefined ? '...' : 'not known'}</span>
    ) : (
      of(cost.month)
    );
  return (
    <tr>
      <th scope="row">
        <a href={clusterLink(name)}>{name}</a>
        <span className="detail">{hosts.slice(1).join(', ') || `Milvus ${cluster.spec.release}`}</span>
      </th>
      <td>
        <State cluster={cluster} />
        <span className="since">{` for ${duration((now - Date.parse(phaseSince)) / 1_000)}`}</span>
        <span className={good ? 'detail' : 'detail wrong'}>{words}</span>
      </td>
      <td data-label="Last request">
        {phase === 'awake' ? <LastRequest name={name} now={now} /> : phase === 'asleep' ? 'before it fell asleep' : '-'}
      </td>
      <td data-label="Awake">{cost === undefined ? month(() => '') : <Awake days={cost.days} />}</td>
      <td className="number" data-label="Cost">
        {month(({ total }) => dollars(total))}
      </td>
      <td className="number saved" data-label="Saved by sleep">
        {month(({ saved }) => dollars(saved))}
      </td>
    </tr>
  );
}

export function State({ cluster }: { readonly cluster: Pick<Cluster, 'phase'> }) {
  return <span className={`state ${toneOf(cluster)}`}>{phaseWords(cluster.phase)}</span>;
}

/** Only the answer about one cluster tells it. */
function LastRequest({ name, now }: { readonly name: string; readonly now: number }) {
  const { value } = useAnswer(
    `cluster ${name}`,
    () => showCluster(name),
    () => LAST_MS,
  );
  const last = value?.idle?.lastActivity;
  if (value === undefined) return <span className="unknown">...</span>;
  return last === undefined ? (
    <span className="unknown">not seen yet</span>
  ) : (
    <time dateTime={last.at}>{since(last.at, now)}</time>
  );
}

/** A bar a day, 24 hours high. */
export function Awake({ days }: Pick<Cost, 'days'>) {
  const hours = days.reduce((sum, { running }) => sum + running, 0);
  return (
    <span className="awake-hours">
      <svg viewBox={`0 0 ${days.length} 24`} preserveAspectRatio="none" aria-hidden="true">
        {days.map(({ day, running }, index) => (
          <g key={day}>
            <title>{`${day}: ${duration(running * 3_600)}`}</title>
            <rect className="track" x={index} width="0.8" height="24" />
            <rect className="filled" x={index} y={24 - running} width="0.8" height={running} />
          </g>
        ))}
      </svg>
      <span className="detail">{`${hours.toFixed(0)} h awake in ${days.length} days`}</span>
    </span>
  );
}
