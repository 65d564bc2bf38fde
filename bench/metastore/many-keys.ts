/** A million keys on the metastore: the memory of its replicas, and puts while the history of all those keys is compacted. */
import { connectEtcd } from '../../functions/common/etcd/client.ts';
import { peakMemory } from '../../tests/metastore/world/process.ts';
import { load, throughput, type LoadOptions } from '../etcd-client.ts';
import { measurement, percentile, type Measurement } from '../measurement.ts';
import type { Servers } from './servers.ts';

const KEYS = 1_000_000;
const MANY = KEYS.toLocaleString('en');
const COMPACTION_MS = 300_000;

export async function withManyKeys(
  client: string,
  { ours, replicas }: Pick<Servers, 'ours' | 'replicas'>,
  puts: LoadOptions,
  report: (line: string) => void,
): Promise<Measurement[]> {
  report(`filling the metastore with ${MANY} keys`);
  await throughput(client, 'put', ours, KEYS);
  report('reading them, as an archive does');
  await throughput(client, 'read', ours, KEYS);
  report('puts without a compaction, and with one');
  const slowest = async () => percentile((await load(client, 'update', ours, puts)).milliseconds, 99);
  const before = await slowest();
  const [meanwhile, seconds] = await Promise.all([slowest(), compact(ours)]);
  return [
    measurement({
      metric: `memory of a replica, ${MANY} keys written and read, at its highest`,
      unit: 'MiB',
      ours: replicas.map(peakMemory),
      goal: { of: 'ours', atMost: 256 },
    }),
    measurement({
      metric: `puts while the history of ${MANY} keys is compacted, 99th percentile`,
      unit: 'ms',
      ours: [meanwhile],
      reference: { name: 'the same without a compaction', values: [before] },
      goal: { of: 'ratio', atMost: 2 },
    }),
    measurement({ metric: 'that compaction', unit: 's', ours: [seconds] }),
  ];
}

/** Seconds until nothing of what is older than now is left. */
async function compact(endpoints: readonly string[]): Promise<number> {
  const etcd = connectEtcd(endpoints, { timeoutMs: COMPACTION_MS });
  try {
    const started = performance.now();
    const { revision } = await etcd.put({ key: 'compacted', value: '' });
    await etcd.compact(revision);
    return (performance.now() - started) / 1_000;
  } finally {
    etcd.close();
  }
}
