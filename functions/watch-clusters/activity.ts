/**
 * Is each awake cluster used? One that is not is asked to fall asleep (common/idle/watch.ts decides), and one that is may need more query nodes
 * (demand.ts). And does it keep up with its log (log.ts)?
 */
import { watchIdle, OvertakenError, type WatchIdleDeps } from '../common/idle/watch.ts';
import { messageOf } from '../common/lambda/errors.ts';
import { LOG_EVENTS } from '../common/lambda/events.ts';
import { logger } from '../common/lambda/logger.ts';
import type { Clock } from '../common/lambda/polling.ts';
import { loadCluster, type RegistryTable } from '../common/registry/registry.ts';
import { putRequest } from '../common/registry/requests.ts';
import { isWatched } from './awake.ts';
import { watchDemand } from './demand.ts';
import { inLanes, type Failed } from './lanes.ts';
import { watchLog, type LogDeps } from './log.ts';

export interface ActivityDeps {
  readonly registry: RegistryTable;
  /** Of one look at one task. */
  readonly lookTimeoutMs: number;
  readonly observeWork: WatchIdleDeps['observeWork'];
  readonly publish: WatchIdleDeps['publish'];
  readonly isFlushed: LogDeps['isFlushed'];
  readonly clock: Pick<Clock, 'now'>;
}

export interface Activity {
  /** Clusters that were asked to fall asleep. */
  readonly idle: readonly { readonly cluster: string; readonly reason: string }[];
  readonly failed: readonly Failed[];
}

/** Clusters at a time: each is mostly waited for. */
const AT_ONCE = 32;

export async function watchActivity(deps: ActivityDeps, clusters: readonly string[]): Promise<Activity> {
  const idle: { cluster: string; reason: string }[] = [];
  const failed = await inLanes(
    clusters,
    AT_ONCE,
    (cluster) => cluster,
    async (cluster) => {
      const reason = await lookAt(deps, cluster);
      if (reason !== undefined) idle.push({ cluster, reason });
    },
  );
  for (const { cluster, reason } of failed) {
    logger.error('activity could not be looked at', { event: LOG_EVENTS.activityFailed, cluster, reason });
  }
  return { idle, failed };
}

/** Why it is to fall asleep; undefined when it stays awake. Until it does, each minute asks again. */
async function lookAt(
  { registry, lookTimeoutMs, observeWork, publish, isFlushed, clock }: ActivityDeps,
  name: string,
): Promise<string | undefined> {
  const { record, tasks, items } = await loadCluster(registry, name);
  // One that is scaled is in use, and cannot fall asleep.
  if (record?.phase !== 'awake' || !isWatched(record)) return undefined;
  try {
    const decision = await watchIdle(
      { registry, timeoutMs: lookTimeoutMs, observeWork, publish, clock: () => new Date(clock.now()) },
      { record, tasks, items },
    );
    if (decision.action === 'stay-awake') {
      await watchDemand({ registry, lookTimeoutMs, clock }, { record, tasks, items });
      await watchLog({ registry, isFlushed, clock }, { record, tasks });
      return undefined;
    }
    logger.info(decision.reason, { event: LOG_EVENTS.clusterIdle, cluster: name, idleSince: decision.idleSince });
    await putRequest(registry, {
      ...{ cluster: name, verb: 'sleep', reason: decision.reason },
      requestedAt: new Date(clock.now()).toISOString(),
      details: { generation: record.generation + 1 },
    });
    return decision.reason;
  } catch (error) {
    if (!(error instanceof OvertakenError)) throw error;
    logger.info(messageOf(error), { event: LOG_EVENTS.activityOvertaken, cluster: name });
    return undefined;
  }
}
