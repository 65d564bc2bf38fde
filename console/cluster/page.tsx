/** One cluster: how it is and why, what it is made of, what it costs, and what can be done with it. */
import { dollars, duration, plural, since } from '../../cli/text/quantities.ts';
import { policyFacts } from '../../cli/text/cluster.ts';
import { isShort } from '../../cli/text/tasks.ts';
import { useAnswer, useNow } from '../api/answer.ts';
import { showCluster } from '../api/client.ts';
import type { Cluster, Cost } from '../api/contract/types.gen.ts';
import { useCost } from '../api/cost.ts';
import { Actions } from '../actions/actions.tsx';
import { brokenParts, CONDITION_WORDS, isUnderWay } from '../clusters/health.ts';
import { Awake, State } from '../clusters/table.tsx';
import { momentWords } from '../look/moment.ts';
import { archivesLink, clustersLink } from '../shell/route.ts';
import { Notice } from '../shell/notice.tsx';
import { Trouble } from '../shell/trouble.tsx';
import './cluster.css';
import { Operations } from './operations.tsx';
import { Parts } from './parts.tsx';

const BUSY_MS = 2_000;
const QUIET_MS = 15_000;

export function ClusterPage({ name }: { readonly name: string }) {
  const { value, trouble, again } = useAnswer(
    `cluster ${name} with tasks`,
    () => showCluster(name, { tasks: true }),
    (cluster, eager) => (eager || isBusy(cluster) || isHealing(cluster) ? BUSY_MS : QUIET_MS),
  );
  const now = useNow(isBusy(value) ? 1_000 : undefined);
  return (
    <>
      <title>{`${name} - Redkite`}</title>
      <nav aria-label="Where this page is">
        <a href={clustersLink}>Clusters</a>
      </nav>
      <div className="heading">
        <div className="named">
          <h1>{name}</h1>
          {value === undefined ? null : (
            <>
              <State cluster={value} />
              <span className="since">{`for ${duration((now - Date.parse(value.phaseSince)) / 1_000)}`}</span>
            </>
          )}
        </div>
        {value === undefined ? null : <Actions cluster={value} onEnd={again} />}
      </div>
      <Trouble trouble={trouble} again={again} />
      {value === undefined ? (
        trouble === undefined && <p className="loading">Looking at it ...</p>
      ) : (
        <Shown cluster={value} now={now} />
      )}
    </>
  );
}

const isBusy = (cluster: Cluster | undefined) => cluster !== undefined && isUnderWay(cluster);
const isHealing = (cluster: Cluster | undefined) =>
  cluster?.phase === 'awake' && [...(cluster.tasks?.members ?? []), ...(cluster.tasks?.roles ?? [])].some(isShort);

function Shown({ cluster, now }: { readonly cluster: Cluster; readonly now: number }) {
  return (
    <>
      <Notices cluster={cluster} now={now} />
      <div className="columns">
        <div>
          <section className="card inside" aria-labelledby="parts">
            <h2 id="parts">What it is made of</h2>
            <Parts cluster={cluster} />
          </section>
          <Conditions cluster={cluster} now={now} />
          <Operations name={cluster.name} owner={cluster.operation} now={now} />
        </div>
        <div>
          <Use cluster={cluster} now={now} />
          <CostCard name={cluster.name} />
        </div>
      </div>
    </>
  );
}

/** What somebody should know before all else, with what to do about it. */
function Notices({ cluster, now }: { readonly cluster: Cluster; readonly now: number }) {
  const { phase, failure, reverted, turnedRound, deletion, lastRestore } = cluster;
  return (
    <>
      {phase === 'failed' && failure !== undefined ? (
        <Notice type="error" head={failure.message} text={failure.advice} />
      ) : (
        brokenParts(cluster).map(({ type, message }) => (
          <Notice key={type} type="warning" head={`${CONDITION_WORDS[type]}: something is wrong`} text={message} />
        ))
      )}
      {deletion === undefined ? null : (
        <Notice
          type="warning"
          head="It is to be deleted"
          text={`Somebody asked for that ${since(deletion.at, now)}.`}
        />
      )}
      {reverted === undefined ? null : (
        <Notice
          type="warning"
          head={`The last ${reverted.verb} was taken back ${since(reverted.at, now)}: ${reverted.message}`}
          text={reverted.advice}
        />
      )}
      {turnedRound === undefined || phase !== 'awake' ? null : (
        <Notice
          type="info"
          head={`It was to fall asleep ${since(turnedRound.at, now)}, and stayed awake`}
          text={turnedRound.reason}
        />
      )}
      {lastRestore === undefined ? null : (
        <Notice
          type="info"
          head={`It went back to ${lastRestore.asOf}, ${since(lastRestore.at, now)}`}
          text={lastRestore.notes.join(' ')}
        />
      )}
    </>
  );
}

const MARKS = { True: 'good', False: 'bad', Unknown: 'open' } as const;
const MARK_WORDS = { True: 'ready', False: 'not ready', Unknown: 'not known yet' } as const;

/** While an operation builds the cluster up, these are its steps: each part is confirmed as it comes. */
function Conditions({ cluster, now }: { readonly cluster: Cluster; readonly now: number }) {
  const { conditions, operation } = cluster;
  return (
    <section className="card inside" aria-labelledby="conditions">
      <h2 id="conditions">{operation === undefined ? 'How its parts are' : 'What is under way'}</h2>
      {operation === undefined ? null : (
        <p className="operation">
          <code>{operation}</code> has run for {duration((now - Date.parse(cluster.phaseSince)) / 1_000)}.
        </p>
      )}
      <ul className="conditions">
        {conditions.map(({ type, status, reason, message, observedAt }) => (
          <li key={type} className={reason === 'Asleep' ? 'resting' : MARKS[status]}>
            <strong>{CONDITION_WORDS[type]}</strong>
            <span className="visually-hidden">{reason === 'Asleep' ? ' asleep: ' : ` ${MARK_WORDS[status]}: `}</span>
            <span>{message}</span>
            <time dateTime={observedAt}>{since(observedAt, now)}</time>
          </li>
        ))}
      </ul>
    </section>
  );
}

function Use({ cluster, now }: { readonly cluster: Cluster; readonly now: number }) {
  const { idle, hosts, spec, createdAt, name } = cluster;
  const facts: readonly (readonly [string, string | undefined])[] = [
    ['Last request', idle?.lastActivity && `${idle.lastActivity.what}, ${since(idle.lastActivity.at, now)}`],
    // That reason would tell the last request once more.
    ['Why it is awake', idle?.because === 'active' ? 'it is in use' : idle?.reason],
    ['May fall asleep', idle?.nextPossibleSleep && momentWords(idle.nextPossibleSleep)],
    ['By itself it', policyWords(spec.idle)],
    ['Host names', hosts.join(', ')],
    ['Milvus', spec.release],
    ['A clone of', cluster.origin?.cluster],
    ['Created', since(createdAt, now)],
    ...Object.entries(spec.settings).map(([setting, value]) => [setting, String(value)] as const),
  ];
  return (
    <section className="card inside" aria-labelledby="use">
      <h2 id="use">Use</h2>
      <dl>
        {facts.map(([head, text]) =>
          text === undefined ? null : (
            <div key={head}>
              <dt>{head}</dt>
              <dd>{text}</dd>
            </div>
          ),
        )}
      </dl>
      <a href={archivesLink(name)}>Archives, and going back to one</a>
    </section>
  );
}

/** The command's own words, as one line. */
const policyWords = (policy: Cluster['spec']['idle']) =>
  policyFacts(policy).replaceAll(/ {2,}/g, ' ').replaceAll('\n', '; ');

function CostCard({ name }: { readonly name: string }) {
  const { value, trouble } = useCost(name);
  return (
    <section className="card inside" aria-labelledby="cost">
      <h2 id="cost">Cost this month</h2>
      {value === undefined ? <p className="unknown">{trouble?.message ?? '...'}</p> : <CostShown cost={value} />}
    </section>
  );
}

function CostShown({ cost }: { readonly cost: Cost }) {
  const { month, estimate, prices } = cost;
  return (
    <>
      <div className="sums">
        <p>
          <span className="figure">{dollars(month.total)}</span> so far
        </p>
        <p>
          <span className="figure saved">{dollars(month.saved)}</span> saved by sleep
        </p>
      </div>
      <Awake days={cost.days} />
      <p className="detail">{`${plural(month.wakes, 'wake')} and ${plural(month.sleeps, 'sleep')}`}</p>
      <details>
        <summary>A whole month, part by part</summary>
        <table className="lines">
          <thead>
            <tr>
              <th scope="col">Part</th>
              <th scope="col" className="number">
                Awake
              </th>
              <th scope="col" className="number">
                Asleep
              </th>
            </tr>
          </thead>
          <tbody>
            {[
              ...estimate.cluster,
              { part: 'Its share of what all clusters use', awake: estimate.share, asleep: estimate.share },
              { part: 'Together', ...estimate.total },
            ].map(({ part, awake, asleep }) => (
              <tr key={part}>
                <th scope="row">{part}</th>
                <td className="number">{dollars(awake)}</td>
                <td className="number">{dollars(asleep)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </details>
      <p className="detail">{`List prices of ${prices.region}, ${prices.asOf}; not a bill.`}</p>
    </>
  );
}
