/**
 * What Milvus makes of it: the pass of `npm start` on a cluster with each store, in containers. One stack after the other, so that each pays for
 * what its store takes of the processor while it waits, and for nothing of the other.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { DataType, type MilvusClient } from '@zilliz/milvus2-sdk-node';
import { loadDigits } from '../../local/demo/digits.ts';
import { checked, COLLECTION, connect, store } from '../../local/demo/prove.ts';
import { down } from '../../local/down.ts';
import type { LocalSettings } from '../../local/settings.ts';
import { bringUp, entryOf } from '../../local/up.ts';
import { measurement, type Measurement } from '../measurement.ts';
import { ETCD } from './metrics.ts';

/** Milvus answers a drop before it has done it, and tells nobody when it has. That is no part of the pass. */
const DROP_MS = 3_000;

/** Milvus gives each new collection the next of so many channels. */
const CHANNELS = 16;

/**
 * Kafka takes half a second to make the topic of a channel that is used for the first time, and keeps it from one stack to the next: the
 * store that is measured first would pay for both.
 */
async function makeTopics(client: MilvusClient): Promise<void> {
  const collection = { collection_name: 'topics' };
  const fields = [
    { name: 'id', data_type: DataType.Int64, is_primary_key: true },
    { name: 'vector', data_type: DataType.FloatVector, dim: 8 },
  ];
  for (let made = 0; made < CHANNELS; made += 1) {
    checked('createCollection', await client.createCollection({ ...collection, shards_num: 1, fields }));
    checked('drop', await client.dropCollection(collection));
  }
}

/** Seconds of each. That of the start itself is not among them. */
async function passes(settings: LocalSettings, runs: number, report: (line: string) => void): Promise<number[]> {
  const { stored } = loadDigits();
  const seconds: number[] = [];
  await down(settings);
  try {
    await bringUp(settings);
    const client = connect(await entryOf(settings));
    await makeTopics(client);
    for (let run = 1; run <= runs; run += 1) {
      await client.dropCollection({ collection_name: COLLECTION });
      await sleep(DROP_MS);
      const steps = Object.entries(await store(client, stored, () => undefined));
      report(`Milvus on ${settings.metadata}: ${steps.map(([name, ms]) => `${name} ${Math.round(ms)} ms`).join(', ')}`);
      seconds.push(steps.reduce((sum, [, ms]) => sum + ms, 0) / 1_000);
    }
    await client.closeConnection();
  } finally {
    await down(settings);
  }
  return seconds;
}

export async function withMilvus(
  settings: LocalSettings,
  runs: number,
  report: (line: string) => void,
): Promise<Measurement> {
  return measurement({
    metric: 'Milvus creates, fills, flushes, indexes and loads a collection',
    unit: 's',
    ours: await passes({ ...settings, metadata: 'aurora' }, runs, report),
    reference: { name: ETCD, values: await passes({ ...settings, metadata: 'etcd' }, runs, report) },
    goal: { of: 'ratio', atMost: 1.1 },
  });
}
