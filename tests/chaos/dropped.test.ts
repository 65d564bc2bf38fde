/**
 * A collection is dropped in the minute that a total loss costs: the restored catalog has it again, but its end is in Kafka. Milvus
 * loads it where the query coordinator is faster than the data node that reads that, and never otherwise. Either way nobody else's requests
 * are kept waiting, and it can be dropped again.
 */
import { connectEtcd } from '../../functions/common/etcd/client.ts';
import { prefixEnd } from '../../functions/common/etcd/messages.ts';
import { endpointOf } from '../../functions/common/quorum/members.ts';
import { getArchiveState } from '../../functions/common/registry/archive-state.ts';
import type { MilvusClient } from '@zilliz/milvus2-sdk-node';
import { COLLECTION, connect, GOALS, prove } from '../../local/demo/prove.ts';
import { create, drop, dropAllBut, insert, names } from './collections.ts';
import { SECOND, useDemo } from './demo.ts';
import { awake, recoveries } from './recovered.ts';
import { until } from './stack.ts';

const { settings, stack, quorum, entry, show } = useDemo(SECOND);
const DROPPED = 'dropped';
const BEGUN_MS = 180_000;
const MOST_TRIES = 3;
const TEST_MS = 10 * 60_000;
/** Of Milvus 2.3, in its data coordinator's part of the catalog: `<physical channel>_<collection>v<shard>`. */
const CHANNELS = `${SECOND}/meta/datacoord-meta/channel-removal/`;
const NOT_REMOVED = Buffer.from('non-removed');

/**
 * Milvus answers a drop when the catalog says so, and tells the channels afterwards. A data node that has read it there has the
 * data coordinator mark the channel. Returns the revision of the catalog before the drop.
 */
async function dropUntilKafkaHasIt(client: MilvusClient): Promise<number> {
  const { collectionID } = await client.describeCollection({ collection_name: DROPPED });
  const endpoints = (await quorum.members()).map(({ address }) => endpointOf(address));
  const etcd = connectEtcd(endpoints, { timeoutMs: 10_000 });
  const isThere = async () => {
    const { kvs } = await etcd.range({ key: CHANNELS, rangeEnd: prefixEnd(CHANNELS) });
    return kvs.some(({ key, value }) => key.includes(`_${collectionID}v`) && value.equals(NOT_REMOVED));
  };
  try {
    expect(await isThere()).toBe(true);
    const { revision } = await etcd.range({ key: CHANNELS });
    await drop(client, DROPPED);
    await until('the end of the collection', BEGUN_MS, async () => ((await isThere()) ? undefined : true));
    return revision;
  } finally {
    etcd.close();
  }
}

/** Drops a collection until nobody has shipped that meanwhile: the schedule ships every minute, and other files of tests when they like. */
async function dropUnshipped(client: MilvusClient): Promise<void> {
  const registry = await stack.registry();
  for (let shipped = true; shipped;) {
    await create(client, DROPPED);
    await insert(client, DROPPED, 0, 100);
    await stack.ship(SECOND);
    const revision = await dropUntilKafkaHasIt(client);
    const { point } = (await getArchiveState(registry, SECOND)) ?? {};
    shipped = (point?.revision ?? Infinity) > revision;
  }
}

/** Loses all members right after the drop. False when nothing is shown: the drop was shipped in that moment. */
async function loseTheDrop(client: MilvusClient): Promise<boolean> {
  await dropAllBut(client, [COLLECTION]);
  const before = await recoveries(stack, SECOND);
  await dropUnshipped(client);
  const killedAt = Date.now();
  await Promise.all((await quorum.members()).map((member) => quorum.kill(member)));
  const { source } = await awake(stack, await stack.begun('recover-quorum', SECOND, before, BEGUN_MS));
  console.log(`awake again after ${Date.now() - killedAt} ms, in ${settings.stage}, as of ${JSON.stringify(source)}`);
  return (await names(client, [COLLECTION])).includes(DROPPED);
}

const compute = async () => (await show())?.conditions.find(({ type }) => type === 'ComputeReady');

test(
  'a collection that was dropped right before all members die',
  async () => {
    const client = connect(await entry());
    try {
      let tries = 1;
      while (!(await loseTheDrop(client))) {
        expect(tries).toBeLessThan(MOST_TRIES);
        tries += 1;
      }
      expect((await show())?.phase).toBe('awake');
      const condition = await compute();
      console.log(`of its compute it says: ${condition?.message ?? ''}`);
      if (condition?.status !== 'True') {
        expect(condition).toMatchObject({ status: 'False', reason: 'CollectionsNotLoaded' });
        expect(condition?.message).toContain(DROPPED);
      }
      expect((await prove(await entry(), () => undefined)).recallAt10).toBeGreaterThanOrEqual(GOALS.recallAt10);

      await drop(client, DROPPED);
      expect(await names(client, [COLLECTION])).toEqual([]);
    } finally {
      await client.closeConnection();
    }
  },
  TEST_MS,
);
