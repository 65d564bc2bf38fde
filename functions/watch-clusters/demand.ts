/**
 * Has a cluster as many query nodes as it needs, where its owner gave a range for them? What is decided is a scale like any other: the cluster
 * is taken here, and `start-requested` starts the execution. Should that request get lost, the sweep finds a cluster whose execution never began.
 */
import type { ClusterRecord } from '../common/cluster/record.ts';
import { decideDemand, DEMAND_POLICY } from '../common/demand/decide.ts';
import { observeUse } from '../common/demand/observe.ts';
import { addressesOf } from '../common/idle/observe.ts';
import { servingGroups } from '../common/idle/watch.ts';
import { LOG_EVENTS } from '../common/lambda/events.ts';
import { logger } from '../common/lambda/logger.ts';
import type { Clock } from '../common/lambda/polling.ts';
import { demandStateIn, putDemandState } from '../common/registry/demand-state.ts';
import { takeCluster, type ClusterState, type RegistryTable } from '../common/registry/registry.ts';
import { putRequest } from '../common/registry/requests.ts';
import { planRoles, profileOf } from '../common/releases/plan.ts';
import { decideReshape } from '../common/reshape/decide.ts';
import { resized } from '../common/reshape/shape.ts';

/** A change that was taken back (no capacity, a quota) is not tried again for so long: each try counts as use, and keeps the cluster awake. */
const AFTER_FAILURE_MS = 6 * 3_600_000;

export interface DemandDeps {
  readonly registry: RegistryTable;
  /** Of one look at one task. */
  readonly lookTimeoutMs: number;
  readonly clock: Pick<Clock, 'now'>;
}

/** `record`: of a cluster that is awake. */
export async function watchDemand(
  { registry, lookTimeoutMs, clock }: DemandDeps,
  { record, tasks, items }: Pick<ClusterState, 'tasks' | 'items'> & { readonly record: ClusterRecord },
): Promise<void> {
  const { name: cluster, generation, spec, reverted } = record;
  // That its metadata could not move says nothing about tasks.
  const hasFailed = reverted !== undefined && reverted.verb !== 'migrate';
  if (hasFailed && clock.now() - Date.parse(reverted.at) < AFTER_FAILURE_MS) return;
  const { loaded, ports } = profileOf(spec);
  const range = spec.roles[loaded]?.range;
  const plan = planRoles(spec).find(({ role }) => role === loaded);
  if (range === undefined || plan === undefined) return;
  const addresses = addressesOf(servingGroups(record, tasks), loaded);
  const nodes = await observeUse(addresses, { port: ports.management, timeoutMs: lookTimeoutMs });
  const now = new Date(clock.now());
  const { replicas, reason, state } = decideDemand(
    demandStateIn(items),
    nodes,
    { generation, fleet: { ...plan, range } },
    DEMAND_POLICY,
    now,
  );
  await putDemandState(registry, cluster, state);
  if (replicas === plan.replicas) return;
  const decision = decideReshape(record, resized(spec, loaded, replicas), 'scale', now);
  if (decision.answer !== 'take' || !(await takeCluster(registry, record, decision.taking))) return;
  await putRequest(registry, {
    ...{ cluster, verb: 'scale', reason, requestedAt: now.toISOString() },
    details: { generation: decision.taking.changes.generation },
  });
  logger.info(reason, { event: LOG_EVENTS.demandChanged, cluster, from: plan.replicas, to: replicas });
}
