/** GET /clusters/{name}/cost: gather what there is to reckon with; common/cost does. */
import type { ReadableStore } from '../common/archive/store/store.ts';
import type { ClusterRecord } from '../common/cluster/record.ts';
import type { DeploymentFacts } from '../common/cost/estimate.ts';
import { monthHours, monthOf, NO_SUMS, recentHours, recentMonths } from '../common/cost/hours.ts';
import { readOwnPrices } from '../common/cost/own-prices.ts';
import { choosePrices } from '../common/cost/prices.ts';
import { invalidFields } from '../common/http/api.ts';
import { costView, type CostView } from '../common/http/cost-view.ts';
import { getFleetSize } from '../common/registry/fleet-size.ts';
import { getMonthSums } from '../common/registry/hours.ts';
import { countClusters, type RegistryTable } from '../common/registry/registry.ts';

export interface ShowCostDeps {
  readonly registry: RegistryTable;
  readonly settings: ReadableStore;
  readonly deployment: DeploymentFacts;
  readonly region: string;
}

/** A cluster whose record is still being read: what its cost depends on besides is read meanwhile. */
export interface SoughtCluster {
  readonly name: string;
  readonly record: Promise<ClusterRecord>;
}

export async function showCost(
  { registry, settings, deployment, region }: ShowCostDeps,
  { name, record: sought }: SoughtCluster,
  month: string | undefined,
  now: Date,
): Promise<CostView> {
  const wanted = month ?? monthOf(now);
  const months = [...new Set([wanted, ...recentMonths(now)])];
  const kept = Promise.all(months.map(async (each) => (await getMonthSums(registry, name, each)) ?? NO_SUMS));
  const besides = Promise.all([readOwnPrices(settings), getFleetSize(registry), kept]);
  // What is wrong with it is told below, and of no interest where there is no such cluster.
  besides.catch(() => undefined);
  const record = await sought;
  if (wanted > monthOf(now)) throw invalidFields([{ field: 'month', message: 'must not be in the future' }]);
  const [own, counted, sums] = await besides;
  // Itself at least: a cluster is there before the minute has counted it.
  const clusters = Math.max(1, counted ?? (await countClusters(registry)));
  return costView({
    ...{ cluster: record.name, spec: record.spec, deployment, clusters },
    prices: choosePrices(region, own),
    own: own !== undefined,
    hours: monthHours(wanted, sums[0] ?? NO_SUMS, record, now),
    days: recentHours(sums, record, now),
  });
}
