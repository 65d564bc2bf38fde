/** What a range answers, given the keys that are there (executeRange in etcd's server/etcdserver/txn). */
import { NOTHING } from './key-range.ts';
import type { KeyValue } from './model.ts';
import { SORT_ORDER, SORT_TARGET, type RangeAnswer, type RangeRequest } from './requests.ts';

type Filters = Pick<RangeRequest, 'minModRevision' | 'maxModRevision' | 'minCreateRevision' | 'maxCreateRevision'>;

const hasFilters = ({ minModRevision, maxModRevision, minCreateRevision, maxCreateRevision }: Filters) =>
  minModRevision !== 0 || maxModRevision !== 0 || minCreateRevision !== 0 || maxCreateRevision !== 0;

const passes = (filters: Filters) => (kv: KeyValue) =>
  (filters.maxModRevision === 0 || kv.modRevision <= filters.maxModRevision) &&
  (filters.minModRevision === 0 || kv.modRevision >= filters.minModRevision) &&
  (filters.maxCreateRevision === 0 || kv.createRevision <= filters.maxCreateRevision) &&
  (filters.minCreateRevision === 0 || kv.createRevision >= filters.minCreateRevision);

/** How many keys have to be read at most; 0: all. One more than asked for tells whether there are more. */
export const neededKeys = (request: RangeRequest) =>
  request.limit <= 0 || request.sortOrder !== SORT_ORDER.none || hasFilters(request) ? 0 : request.limit + 1;

const COMPARATORS: Readonly<Record<number, (one: KeyValue, other: KeyValue) => number>> = {
  [SORT_TARGET.key]: (one, other) => Buffer.compare(one.key, other.key),
  [SORT_TARGET.version]: (one, other) => one.version - other.version,
  [SORT_TARGET.create]: (one, other) => one.createRevision - other.createRevision,
  [SORT_TARGET.mod]: (one, other) => one.modRevision - other.modRevision,
  [SORT_TARGET.value]: (one, other) => Buffer.compare(one.value, other.value),
};

/** A target without an order means ascending; by key they are in order already. */
function sorted(kvs: readonly KeyValue[], { sortOrder, sortTarget }: RangeRequest): readonly KeyValue[] {
  const byKey = sortTarget === SORT_TARGET.key;
  if (byKey && sortOrder !== SORT_ORDER.descend) return kvs;
  const compare = COMPARATORS[sortTarget];
  if (compare === undefined) return kvs;
  return sortOrder === SORT_ORDER.descend ? kvs.toSorted((one, other) => compare(other, one)) : kvs.toSorted(compare);
}

export interface RangeRead {
  /** In order of their keys; at least `neededKeys` of them if there are as many. */
  readonly kvs: readonly KeyValue[];
  /** All keys of the range, whatever was asked for. */
  readonly count: number;
}

export function rangeAnswer(request: RangeRequest, read: RangeRead, revision: number): RangeAnswer {
  const { count } = read;
  if (request.countOnly) return { kind: 'range', revision, kvs: [], more: false, count };
  const needed = neededKeys(request);
  let kvs = needed > 0 && read.kvs.length > needed ? read.kvs.slice(0, needed) : read.kvs;
  if (hasFilters(request)) kvs = kvs.filter(passes(request));
  kvs = sorted(kvs, request);
  const more = request.limit > 0 && kvs.length > request.limit;
  if (more) kvs = kvs.slice(0, request.limit);
  if (request.keysOnly) kvs = kvs.map((kv) => ({ ...kv, value: NOTHING }));
  return { kind: 'range', revision, kvs, more, count };
}
