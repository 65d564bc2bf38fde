/**
 * The catalog of one cluster as that of another (decision 26). A cluster's name is the root of its keys, the beginning of its topics and part of the
 * paths of its files, and Milvus has all three inside its messages too, with places in those topics. Field numbers are those of Milvus 2.3
 * (`etcd_meta.proto`, `data_coord.proto`, `msg.proto`); what is not named here stays byte for byte.
 */
import { encodeRecords, recordsOf, type KeyedRecord } from '../archive/records.ts';
import { restoreId, type RestoreSource } from '../archive/restore.ts';
import { lengthTag, varintSize, WireReader, writeVarint } from '../etcd/wire.ts';
import { RedkiteError } from '../lambda/errors.ts';
import * as layout from './layout.ts';

/** By field number: a text with the name in it, an offset of Kafka, or a message with such. */
interface Shape {
  readonly [field: number]: 'name' | 'offset' | Shape;
}

const POSITION: Shape = { 1: 'name', 2: 'offset', 3: 'name' };
const LOGS: Shape = { 2: { 4: 'name' } };
const SEGMENT: Shape = { 4: 'name', 9: POSITION, 10: POSITION, 11: LOGS, 12: LOGS, 13: LOGS };
const WATCH: Shape = { 1: { 2: 'name', 3: POSITION, 4: SEGMENT, 5: SEGMENT, 6: SEGMENT } };
const COLLECTION: Shape = { 7: 'name', 8: 'name', 11: { 1: 'name', 2: 'offset' } };

const shapesOf = (cluster: string): readonly (readonly [prefix: string, Shape])[] => [
  [layout.positionsPrefix(cluster), POSITION],
  [layout.segmentsPrefix(cluster), SEGMENT],
  [layout.watchesPrefix(cluster), WATCH],
  ...layout.LOG_KINDS.map((kind) => [layout.logsPrefix(cluster, kind), LOGS] as const),
  ...layout.collectionPrefixes(cluster).map((prefix) => [prefix, COLLECTION] as const),
];

/** The new cluster has topics of its own, and reads them from their beginning. */
const FIRST_OFFSET = Buffer.alloc(8);

function rewritten(message: Buffer, shape: Shape, rename: (text: string) => string): Buffer {
  const parts: Buffer[] = [];
  const reader = new WireReader(message);
  for (let start = 0; reader.next(); start = reader.position) {
    const kind = shape[reader.field];
    if (kind === undefined) {
      reader.skip();
      parts.push(message.subarray(start, reader.position));
      continue;
    }
    const old = message.subarray(reader.span(), reader.position);
    const value =
      kind === 'offset'
        ? FIRST_OFFSET
        : kind === 'name'
          ? Buffer.from(rename(old.toString()))
          : rewritten(old, kind, rename);
    const head = Buffer.alloc(1 + varintSize(value.length), lengthTag(reader.field));
    writeVarint(head, value.length, 1);
    parts.push(head, value);
  }
  return Buffer.concat(parts);
}

export interface Renaming {
  readonly from: string;
  readonly to: string;
}

/**
 * Keys keep their order. Left out are those that are not Milvus' own, and imports, whose files are not copied. Its blocks throw CloneRefused where a
 * topic or a file is named in a place that is not known here: the new cluster would write into the log of the old one.
 */
export function renamed(source: RestoreSource, { from, to }: Renaming): RestoreSource {
  const shapes = shapesOf(from);
  const marks = [layout.channelPrefix, (cluster: string) => `${layout.objectsRoot(cluster)}/`];
  const rename = (text: string) => marks.reduce((done, mark) => done.replaceAll(mark(from), mark(to)), text);
  const namesOld = (value: Buffer) => marks.some((mark) => value.includes(mark(from)));

  function valueOf(key: string, value: Buffer): Buffer {
    if (!namesOld(value)) return value;
    const [, shape] = shapes.find(([prefix]) => key.startsWith(prefix)) ?? [];
    // Looked for with the known places emptied: the new name may end with the old one.
    if (shape === undefined || namesOld(rewritten(value, shape, () => ''))) {
      throw new RedkiteError('CloneRefused', `${key} names a topic or a file of ${from} where none is expected.`);
    }
    return rewritten(value, shape, rename);
  }

  function* records(block: Buffer): Generator<KeyedRecord> {
    for (const record of recordsOf(block)) {
      const key = record.key.toString('latin1');
      if (!key.startsWith(`${from}/`) || key.startsWith(layout.importsPrefix(from))) continue;
      yield { key: Buffer.from(`${to}${rename(key.slice(from.length))}`, 'latin1'), value: valueOf(key, record.value) };
    }
  }

  return {
    id: restoreId(source.id, { from, to }),
    blocks: async function* () {
      for await (const block of source.blocks()) yield encodeRecords(records(block));
    },
  };
}
