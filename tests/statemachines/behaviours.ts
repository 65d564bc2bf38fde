/** What the stand-ins of functions answer: that everything goes well, unless a test says otherwise. */

export type Reply =
  { readonly result: unknown } | { readonly error: string; readonly message?: string } | { readonly hang: true };

/** What a stand-in does when it is called for the `nth` time (from 1). */
export type Behaviour = (event: Record<string, unknown>, nth: number) => Reply | Promise<Reply>;

const GROUPS = [{ group: 'service:demo_proxy', addresses: ['10.0.0.1'] }];
export const PLAN = {
  cluster: 'demo',
  generation: 1,
  brokers: ['b-1:9096'],
  members: [{ group: 'member-demo-0', count: 1 }],
  roles: [{ group: 'service:demo_proxy', count: 1 }],
};
const ready = { result: { ready: true, reason: 'fine' } };

const OBSERVED = {
  peerUrls: ['http://etcd-0.demo.redkite.internal:2380'],
  tasks: [{ ordinal: 0, taskId: 'a', taskArn: 'arn', state: 'running', address: '10.0.0.1' }],
  retire: [],
};

/** When AssessQuorum and AdvanceQuorum looked, as they say. */
export const SEEN_AT = 1_700_000_000_000;

/** An answer of AssessQuorum, and of AdvanceQuorum. */
export function assessed(action: Record<string, unknown>, reason: string, since: Record<string, number> = {}): Reply {
  return { result: { action, reason, memory: { since, seenAt: SEEN_AT, spent: [] }, tasks: [{ taskId: 'a' }] } };
}

/** An answer of AssessMaintenance. */
export function maintained(action: Record<string, unknown>, reason: string): Reply {
  return {
    result: {
      action,
      reason,
      plan: [{ action, reason }],
      addresses: ['10.0.0.1'],
      memory: { since: {}, seenAt: 1, spent: [] },
    },
  };
}

/** An answer of BeginSleep. */
export function begunSleep(changes: Record<string, unknown>): Reply {
  const failure = { error: '', cause: '' };
  const begun = { ...OPERATION, way: 'sleep', point: 'begun', reason: 'idle', groups: GROUPS };
  return { result: { ...begun, unarchived: true, archive: null, failure, ...changes } };
}

const PROXIES = [{ group: 'service:demo_proxy', count: 1 }];

/** An answer of ReshapeRole: a query node is replaced. */
export function turned(changes: Record<string, unknown> = {}): Reply {
  const wants = [{ group: 'service:demo_querynode', count: 1, definition: 'new' }];
  const going = [{ taskId: 'a', address: '10.0.0.1' }];
  const turn = { done: false, role: 'querynode', wants, proxies: PROXIES, going, drains: true, targetGroups: [] };
  return { result: { ...turn, ...changes } };
}
const NO_TURN = { done: true, role: '', going: [], wants: [] };

export const RETAINED = { objects: 'retain', archives: 'retain' };

/** An answer of BeginDelete. */
export function begunDelete(way: string, generation = 2): Reply {
  return { result: { cluster: 'demo', generation, way } };
}

/** AssessCluster, which hands back what was tried. */
export function found(next: string, changes: Record<string, unknown> = {}): Behaviour {
  const answer = { next, reason: 'so it is', phase: 'awake', generation: 2, groups: GROUPS, ...changes };
  return ({ tried }) => ({ result: { ...answer, tried } });
}

/** An answer of VerifyCluster: without progress nobody is answered. */
export function verified(progress: number, loading: readonly string[]): Reply {
  const names = loading.join(', ');
  const reason = loading.length === 0 ? 'every collection that was loaded is loaded' : `still loading: ${names}`;
  return {
    result: { ready: loading.length === 0, reason, loading: names, progress, silent: loading, answered: progress > 0 },
  };
}

/** Everything goes well. */
export const DEFAULTS: Readonly<Record<string, Behaviour>> = {
  PlanCluster: () => ({ result: PLAN }),
  CheckMessaging: () => ready,
  WarmFunctions: () => ({ result: { warmed: 5 } }),
  LaunchMembers: () => ({ result: { launched: [0] } }),
  AwaitTasks: () => ({ result: { groups: GROUPS } }),
  ProbeQuorum: () => ready,
  ListAddresses: () => ({ result: { groups: GROUPS } }),
  OpenMetadata: () => ({ result: { addresses: ['10.0.0.1'] } }),
  LaunchServices: () => ({ result: { services: [] } }),
  ProbeCompute: () => ready,
  VerifyCluster: () => verified(100, []),
  PrepareEntry: () => ({ result: { targetGroups: ['tg'] } }),
  CheckTargets: () => ready,
  OpenEntry: () => ({ result: { hosts: ['demo.*'] } }),
  FinishOperation: (event) => ({ result: { phase: event['outcome'] } }),
  CloseEntry: () => ({ result: { closed: true } }),
  RemoveCompute: () => ({ result: { wants: [] } }),
  ObserveMembers: () => ({ result: { turn: 'ours', reason: 'as wanted', observed: OBSERVED } }),
  AssessQuorum: () => assessed({ kind: 'none' }, 'all members are healthy'),
  AdvanceQuorum: () => assessed({ kind: 'none' }, 'all members are healthy'),
  LaunchMember: (event) => ({ result: { wants: PLAN.members, launched: true, spent: event['spent'] } }),
  StopMember: () => ({ result: { stopped: 'arn' } }),
  PlanRecovery: () => ({
    result: {
      verdict: 'recover',
      source: { kind: 'archive', name: 'a', revision: 9, asOf: '2026-01-01T00:00:00.000Z' },
      reason: 'no member is left to read',
      ...{ lost: 'the last minute', lostMs: 60_000, notes: [] },
    },
  }),
  BeginRecovery: () => ({ result: { cluster: 'demo', generation: 2 } }),
  StopCluster: () => ({ result: { wants: [] } }),
  RestoreMetadata: () => ({ result: { done: true, keys: 3 } }),
  ArchiveMetadata: () => ({
    result: { archive: { name: 'a', revision: 7, keys: 1 }, flushed: { done: true, reason: 'all of it' } },
  }),
  ExamineArchives: (event) => ({ result: { archive: event['verify'], keys: 3 } }),
  FinishReplacement: () => ({ result: { released: true } }),
  PlanUpgrade: () => ({ result: { verdict: 'upgrade', reason: '1 of 3 members', replaces: ['etcd-0'] } }),
  AssessMaintenance: () => maintained({ kind: 'none' }, 'nothing is due'),
  MaintainMembers: () => ({ result: { done: true, reason: 'done' } }),
  FinishMaintenance: () => ({ result: { replacing: false } }),
  BeginSleep: () => begunSleep({}),
  ObserveActivity: () => ({ result: { idle: true, reason: 'nothing is asked of it' } }),
  DivertRequests: () => ({ result: { outcome: 'reached' } }),
  FlushCluster: () => ({ result: { outcome: 'flushed', asked: 1 } }),
  StopCompute: () => ({ result: { outcome: 'reached', wants: [] } }),
  StopMembers: () => ({ result: { wants: [] } }),
  BeginDelete: () => begunDelete('take-down'),
  CopyOrigin: () => ({ result: { done: true, restore: { origin: 'first', archive: 'a', revision: 7 } } }),
  RemoveTraces: () => ({ result: { names: 4, definitions: 10 } }),
  EraseData: () => ({ result: { done: true, removed: 3 } }),
  FinishDelete: () => ({ result: { cluster: 'demo', data: RETAINED, reason: 'an import runs' } }),
  ReshapeRole: (_, nth) => turned(nth === 1 ? {} : NO_TURN),
  DrainNodes: () => ready,
  RetireTasks: () => ({ result: { wants: [{ group: 'service:demo_querynode', count: 0, tasks: ['a'] }] } }),
  AssessCluster: found('prove'),
  SettleExecution: () => ({ result: { action: 'put-to-sleep', reason: 'it died' } }),
  SweepClusters: () => ({ result: { found: 1, repaired: 1, reported: 0 } }),
  BeginWake: () => ({ result: { ...PLAN, restore: { archive: 'a', revision: 7 } } }),
};

/** The function dies in its first call; then it does what it would have done. */
export function diesOnce(name: string, behaviour = DEFAULTS[name]): Behaviour {
  if (behaviour === undefined) throw new Error(`Nothing is said of ${name}.`);
  return (event, nth) => (nth === 1 ? { error: 'Runtime.ExitError' } : behaviour(event, nth - 1));
}

export const OPERATION = { cluster: 'demo', generation: 1 };
export const INPUTS: Readonly<Record<string, Record<string, unknown>>> = {
  'create-cluster': OPERATION,
  'bootstrap-quorum': { ...OPERATION, members: PLAN.members },
  'start-compute': { ...OPERATION, roles: PLAN.roles, brokers: PLAN.brokers },
  'replace-member': { cluster: 'demo', taskId: 'a', reason: 'etcd-0 has stopped' },
  'archive-metadata': { cluster: 'demo' },
  'recover-quorum': { cluster: 'demo' },
  'examine-archives': { cluster: 'demo', verify: 'a' },
  'maintain-quorum': { cluster: 'demo' },
  'sleep-cluster': OPERATION,
  'wake-cluster': OPERATION,
  'register-endpoints': { ...OPERATION, groups: GROUPS },
  'delete-cluster': { cluster: 'demo' },
  'reshape-cluster': OPERATION,
  'recover-cluster': { cluster: 'demo' },
  'clean-up-cluster': { ...OPERATION, error: 'QuorumNotFormed', cause: 'no leader' },
};
