/** A clone gets every file that its archive names, in as many calls as that takes, or it is not made. */
import { DynamoDBClient } from '@aws-sdk/client-dynamodb';
import { DynamoDBDocumentClient, GetCommand, UpdateCommand } from '@aws-sdk/lib-dynamodb';
import { mockClient } from 'aws-sdk-client-mock';
import { logPath, logsPrefix } from '../../../functions/common/catalog/layout.ts';
import { copyOrigin, type CopyDeps } from '../../../functions/copy-origin/copy.ts';
import { aRecord, NOW } from '../../fixtures/clusters.ts';
import { memoryStore } from '../archive/memory-store.ts';
import { archiveOf } from '../archive/arbitraries.ts';

const dynamo = mockClient(DynamoDBDocumentClient);
const registry = {
  client: DynamoDBDocumentClient.from(new DynamoDBClient({ region: 'eu-central-1' })),
  table: 'registry',
};
const SEGMENTS = Array.from({ length: 100 }, (_, index) => String(100 + index));
const fileOf = (segment: string) => logPath('binlog', { collection: '1', partition: '2', segment, last: '0' }, '7');
/** A FieldBinlog with one log, whose id is 7. */
const LOGS = Buffer.of(0x12, 2, 0x30, 7);

async function origin({ flushed = true, lost = '' } = {}) {
  const [archives, from, to] = [memoryStore(), memoryStore(), memoryStore()];
  const catalog = SEGMENTS.map((segment) => [`${logsPrefix('demo', 'binlog')}1/2/${segment}/0`, LOGS] as const);
  const { name } = await archiveOf(archives, new Map(catalog));
  for (const key of [...SEGMENTS.map(fileOf), 'imports/rows.json']) await from.put(key, Buffer.from('x'));
  dynamo.on(GetCommand).resolves({ Item: { value: aRecord({ name: 'copy', origin: { cluster: 'demo' } }) } });
  dynamo.on(UpdateCommand).resolves({});
  const copied: string[] = [];
  const deps: CopyDeps = {
    ...{ registry, archives: () => archives, objects: (cluster) => (cluster === 'demo' ? from : to) },
    copy: async (key) => {
      copied.push(key);
      if (key !== lost) await to.put(key, Buffer.from('x'));
    },
    clock: { now: () => NOW.getTime() + copied.length },
  };
  const taken = { archive: { name }, flushed: { done: flushed, reason: 'no proxy runs' } };
  return {
    from,
    copied,
    call: (budget = Infinity) => copyOrigin(deps, { cluster: 'copy', generation: 1, taken }, budget),
  };
}

test('each file is copied once, however many calls that takes', async () => {
  const { call, copied } = await origin();
  expect(await call(60)).toMatchObject({ done: false });
  expect(await call(60)).toMatchObject({ done: true, restore: { origin: 'demo' } });
  expect(copied).toEqual(SEGMENTS.map(fileOf));
});

test('nothing is copied where rows were not flushed, or a file is gone', async () => {
  const [unflushed, old] = [await origin({ flushed: false }), await origin()];
  await old.from.remove([fileOf('150')]);
  await expect(unflushed.call()).rejects.toThrow('The newest rows of demo would be missing: no proxy runs');
  await expect(old.call()).rejects.toThrow('1 segment(s) (150)');
  expect([...unflushed.copied, ...old.copied]).toEqual([]);
});

test('a file that goes while they are copied is missed', async () => {
  const { call } = await origin({ lost: fileOf('150') });
  await expect(call()).rejects.toMatchObject({ name: 'CloneRefused' });
});
