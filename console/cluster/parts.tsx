/** The tasks of a cluster and what they stand on, in the order in which a request meets them. */
import { planRoles, type RolePlan } from '../../functions/common/releases/plan.ts';
import { memberCount, memberSize } from '../../functions/common/cluster/member-tasks.ts';
import { releaseProfile } from '../../functions/common/releases/profiles.ts';
import { plural } from '../../cli/text/quantities.ts';
import { countWords, isShort, together, type TaskCount } from '../../cli/text/tasks.ts';
import type { Cluster } from '../api/contract/types.gen.ts';

type ConditionType = Cluster['conditions'][number]['type'];

export function Parts({ cluster }: { readonly cluster: Cluster }) {
  const { phase, spec, conditions, members = [], tasks, tasksMissing } = cluster;
  // Who leads is of the last minute: one whose task has gone since does not.
  const leader = members.find((member, ordinal) => member.leader && tasks?.members[ordinal]?.running !== 0);
  const lookOf = (type: ConditionType, seen: readonly TaskCount[] = []): Look => {
    const condition = conditions.find((candidate) => candidate.type === type);
    if (condition?.reason === 'Asleep') return 'resting';
    // A condition is of the last operation or the last minute; the tasks are of now.
    if (phase === 'awake' && seen.some(isShort)) return together(seen).running === 0 ? 'bad' : 'open';
    return condition?.status === 'True' ? 'good' : condition?.status === 'False' ? 'bad' : 'open';
  };
  // A deployment that is newer than this page may run a release that it does not know.
  const roles = releaseProfile(spec.release) === undefined ? [] : planRoles(spec);
  const of = (layer: RolePlan['layer']) =>
    roles
      .filter((role) => role.layer === layer)
      .map((role) => {
        const seen = tasks?.roles.filter(({ name }) => name === role.role);
        return (
          <Part
            key={role.role}
            name={role.role}
            look={lookOf('ComputeReady', seen)}
            text={rangeWords(spec.roles[role.role]?.range)}
            tasks={{ wanted: role.replicas, seen }}
            size={role}
          />
        );
      });
  return (
    <div className="parts">
      <Layer head="Entry">
        <Part name="load balancer" look={lookOf('EndpointsReady')} text={cluster.hosts[0]} />
        {of('access')}
      </Layer>
      <Layer head="Coordinators">{of('coordinator')}</Layer>
      <Layer head="Workers">{of('worker')}</Layer>
      <Layer head="What they stand on">
        <Part
          name={`metadata (${spec.metadata.store === 'aurora' ? 'Aurora' : 'etcd'})`}
          look={lookOf('MetadataReady', tasks?.members)}
          text={leader && `${leader.name} leads; `}
          tasks={{
            wanted: memberCount(spec.metadata),
            seen: tasks?.members,
            leader: leader && members.indexOf(leader),
          }}
          size={memberSize(spec.metadata)}
        />
        <Part name="messages (Kafka)" look={lookOf('MessagingReady')} text="shared by all clusters" />
        <Part name="objects (S3)" look={lookOf('StorageReady')} text="segments, indexes, archives" />
      </Layer>
      {tasksMissing === undefined ? null : (
        <p className="detail">{`Tasks are shown as they should be. ${tasksMissing}`}</p>
      )}
    </div>
  );
}

/** Of tasks that come and go by themselves. */
const rangeWords = (range: { readonly least: number; readonly most: number } | undefined) =>
  range === undefined ? undefined : `${range.least} to ${range.most}, as are needed; `;

function Layer({ head, children }: { readonly head: string; readonly children: React.ReactNode }) {
  return (
    <section className="layer" aria-label={head}>
      <h3>{head}</h3>
      <ul>{children}</ul>
    </section>
  );
}

const LOOK_WORDS = { good: 'ready', bad: 'not ready', open: 'not ready yet', resting: 'asleep' } as const;
type Look = keyof typeof LOOK_WORDS;

interface PartTasks {
  readonly wanted: number;
  /** Of a role one count, of members one for each; undefined where ECS has not told. */
  readonly seen: readonly TaskCount[] | undefined;
  /** Which of them is marked, from 0; the text says it in words. */
  readonly leader?: number | undefined;
}

interface PartProps {
  readonly name: string;
  readonly look: Look;
  readonly text?: string | undefined;
  readonly tasks?: PartTasks;
  /** Fargate CPU units and MiB, of each task. */
  readonly size?: { readonly cpu: number; readonly memory: number };
}

function Part({ name, look, text, tasks, size }: PartProps) {
  const count = tasks?.seen && together(tasks.seen);
  return (
    <li className={`part ${look}`}>
      <strong>{name}</strong>
      <span className="visually-hidden">{`, ${LOOK_WORDS[look]}`}</span>
      {tasks === undefined ? null : <Marks tasks={tasks} resting={look === 'resting'} />}
      {count !== undefined && look !== 'resting' && isShort(count) ? (
        <span className="detail short">{countWords(count)}</span>
      ) : null}
      <span className="detail">
        {text}
        {size === undefined ? null : `${size.cpu / 1_024}\u00a0vCPU, ${size.memory / 1_024}\u00a0GiB`}
      </span>
    </li>
  );
}

const times = (count: number, state: string) => Array.from({ length: Math.max(0, count) }, () => state);

/** One for each task that is there or should be. While tasks are changed there are more than are wanted. */
function Marks({ tasks: { wanted, seen, leader }, resting }: { readonly tasks: PartTasks; readonly resting: boolean }) {
  const states =
    seen?.flatMap((count) => [
      ...times(count.running, 'running'),
      ...times(count.starting, 'starting'),
      ...times(count.wanted - count.running - count.starting, 'absent'),
    ]) ?? times(wanted, resting ? 'absent' : 'running');
  return (
    <>
      <span className="tasks" aria-hidden="true">
        {states.map((state, index) => (
          <i key={index} className={index === leader ? `${state} leader` : state} />
        ))}
      </span>
      <span className="visually-hidden">{`, ${plural(wanted, 'task')}`}</span>
    </>
  );
}
