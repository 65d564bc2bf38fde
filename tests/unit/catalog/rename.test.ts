/** recorded.json is the catalog of `demo` with its digits, as Milvus 2.3.5 wrote it, less its users, fields and partitions. */
import { Readable } from 'node:stream';
import { encodeRecords, recordsIn, type KeyedRecord } from '../../../functions/common/archive/records.ts';
import { positionsPrefix, segmentsPrefix } from '../../../functions/common/catalog/layout.ts';
import { decodeSegment } from '../../../functions/common/catalog/messages.ts';
import { renamed } from '../../../functions/common/catalog/rename.ts';
import { messageTypes } from '../../../functions/common/protobuf/message-types.ts';
import recorded from './recorded.json' with { type: 'json' };

const record = (key: string, value: Buffer | string) => ({ key: Buffer.from(key), value: Buffer.from(value) });
const CATALOG = Object.entries(recorded).map(([key, value]) => record(key, Buffer.from(value, 'base64')));

async function as(to: string, records: readonly KeyedRecord[] = CATALOG, from = 'demo'): Promise<KeyedRecord[]> {
  const source = { id: 'archive', blocks: () => Readable.from([encodeRecords(records)]) };
  return Readable.from(recordsIn(renamed(source, { from, to }).blocks())).toArray() as Promise<KeyedRecord[]>;
}

const below = (records: readonly KeyedRecord[], prefix: string) =>
  records.filter(({ key }) => key.toString().startsWith(prefix)).map(({ value }) => value);
const timesNamed = (records: readonly KeyedRecord[], name: string) =>
  encodeRecords(records).toString('latin1').split(name).length - 1;

test('the new name stands wherever the old one stood, and keys are in their order', async () => {
  const to = 'a-name-as-long-as-any-may-ever-be';
  const clone = await as(to);
  expect([timesNamed(clone, 'demo'), timesNamed(clone, to)]).toEqual([0, timesNamed(CATALOG, 'demo')]);
  expect(clone).toEqual(clone.toSorted((a, b) => a.key.compare(b.key)));
  expect(below(clone, segmentsPrefix(to)).map(decodeSegment)).toEqual([expect.objectContaining({ rows: '9500' })]);
});

test('it reads its own topics from their beginning', async () => {
  const position = messageTypes({ Position: { fields: { channel: 'string 1', offset: 'bytes 2' } } })('Position');
  const read = (value: Buffer) => position.toObject(position.decode(value), { bytes: Array });
  const first = { offset: [0, 0, 0, 0, 0, 0, 0, 0] };
  expect(below(CATALOG, positionsPrefix('demo')).map(read)).not.toMatchObject([first]);
  expect(below(await as('copy'), positionsPrefix('copy')).map(read)).toMatchObject([first]);
});

test('names that hold each other are told apart, and nothing else changes on the way', async () => {
  expect(await as('demo', await as('my-demo'), 'my-demo')).toEqual(await as('demo'));
});

test('what is not Milvus own, and imports, stay behind; what marks a dropped collection comes along', async () => {
  const dropped = Buffer.of(0xe2, 0x9b, 0xbc);
  const records = [
    record('demo-two/meta/key', ''),
    record('demo/kv/importtask/1', 'demo-rootcoord-dml_0'),
    record('demo/meta/root-coord/collection/1', dropped),
  ];
  expect(await as('copy', records)).toEqual([record('copy/meta/root-coord/collection/1', dropped)]);
});

test.each([
  ['a key', record('demo/meta/new', 'clusters/demo/file')],
  ['a field', record(`${positionsPrefix('demo')}x`, '\x2a\x14demo-rootcoord-dml_0')],
])('%s that is not known and names the old cluster is refused', async (_, unknown) => {
  await expect(as('my-demo', [unknown])).rejects.toMatchObject({ name: 'CloneRefused' });
});
