/** Clusters for people. Pure. */
import { isBuilding, type Phase } from '../../functions/common/cluster/phases.ts';
import type { Cluster, Deletion, Metadata, Migration, Policy } from '../answers.ts';
import { since } from './quantities.ts';
import { facts, table } from './table.ts';
import { tasksText } from './tasks.ts';
import { keepAwakeText } from './written.ts';

/** `moment`: what has brought them into their phase, as a head. */
export function clusterTable(clusters: readonly Cluster[], now: number, moment = 'SINCE'): string {
  return table(
    [{ head: 'CLUSTER' }, { head: 'PHASE' }, { head: moment }, { head: 'MILVUS' }, { head: 'HOSTS' }],
    clusters.map(({ name, phase, phaseSince, spec, hosts }) => [
      ...[name, phase, since(phaseSince, now), spec.release ?? '', hosts.join(' ')],
    ]),
  );
}

export function clusterFacts(cluster: Cluster, now: number): string {
  const { name, phase, phaseSince, operation, failure, turnedRound, reverted, lastRestore } = cluster;
  const { idle, hosts, spec, members = [], conditions, pause, origin, tasks, tasksMissing } = cluster;
  return facts([
    ['cluster', name],
    ['phase', `${phase}, since ${phaseSince} (${since(phaseSince, now)})`],
    ['operation', operation],
    ['paused', pause && `until ${pause.until}: ${pause.reason}`],
    ['failure', failure && `${failure.message} (${failure.error})`],
    ['advice', failure?.advice],
    ['because', idle?.reason],
    ['may sleep', idle?.nextPossibleSleep],
    ['last sleep', turnedRound && `turned round ${since(turnedRound.at, now)}: ${turnedRound.reason}`],
    ['last change', reverted && `${reverted.verb} was taken back ${since(reverted.at, now)}: ${reverted.message}`],
    ['clone of', origin && `${origin.cluster}${origin.archive === undefined ? '' : `, archive ${origin.archive}`}`],
    ['restored', lastRestore && `to ${lastRestore.asOf}, ${since(lastRestore.at, now)}`],
    ['milvus', spec.release],
    ['metadata', spec.metadata && metadataText(spec.metadata)],
    ...members.flatMap(({ name: member, leaderSince: at }) =>
      at === undefined ? [] : [['etcd leader', `${member}, seen since ${at} (${since(at, now)})`] as const],
    ),
    ['tasks', tasks === undefined ? tasksMissing : tasksText([...tasks.members, ...tasks.roles])],
    ['hosts', hosts.join(' ')],
    ...conditions.map(({ type, status, message }) => [type, `${status}: ${message}`] as const),
  ]);
}

export function metadataText({ store, members, replicas }: Metadata): string {
  return `${store}, ${members === undefined ? `${replicas ?? 0} replicas` : `${members} members`}`;
}

export function migrationFacts({ cluster, state, from, to, notes }: Migration): string {
  return facts([
    ['cluster', cluster],
    ['state', state],
    ['metadata', `${metadataText(from)} -> ${metadataText(to)}`],
    ...notes.map((note) => ['note', note] as const),
  ]);
}

export function deletionFacts({ cluster, state, goes, stays }: Deletion): string {
  return facts([
    ['cluster', cluster],
    ['state', state],
    ...goes.map((what) => [state === 'deleted' ? 'gone' : 'goes', what] as const),
    ...stays.map(({ what, where, until }) => ['stays', `${what}, ${where}: ${until}`] as const),
  ]);
}

export function policyFacts({ window, minimumAwake, keepAwake, never }: Policy): string {
  return facts([
    ['falls asleep', never ? 'never by itself' : `after ${window} min without a request`],
    ['stays awake', minimumAwake === 0 ? undefined : `${minimumAwake} min at least after each wake`],
    ...keepAwake.map((time) => ['kept awake', keepAwakeText(time)] as const),
  ]);
}

/** Of an operation that builds it up: how much of the cluster is there. */
export function howFar({ phase, conditions }: Cluster): string {
  if (!isBuilding(phase as Phase)) return '';
  const parts = conditions.filter(({ type }) => type.endsWith('Ready'));
  return `${parts.filter(({ status }) => status === 'True').length} of ${parts.length} parts are ready`;
}
