/** Rows as the driver brings them (arrays; numbers above 2^53 as strings) into what the engine works with. */
import { NOTHING } from '../../engine/key-range.ts';
import type { Footprint } from '../../engine/footprint.ts';
import type { KeyValue, Lease, StoredEvent } from '../../engine/model.ts';
import type { WriteState } from '../../engine/write-state.ts';

export type Cell = number | string | Buffer | null | undefined;
export type Row = readonly Cell[];
export type Rows = readonly Row[];

export const toNumber = (cell: Cell) => Number(cell ?? 0);
export const toBytes = (cell: Cell): Buffer => (Buffer.isBuffer(cell) ? cell : NOTHING);
/** Nearly always zero, which needs no conversion. */
export const toBigint = (cell: Cell): bigint =>
  cell === 0 || cell === null || cell === undefined ? 0n : BigInt(String(cell));

export interface Head {
  readonly revision: number;
  readonly compactRevision: number;
  readonly now: number;
}

export function toHead(rows: Rows | undefined): Head {
  const row = rows?.[0];
  if (row === undefined) throw new Error('The table head has no row.');
  return { revision: toNumber(row[0]), compactRevision: toNumber(row[1]), now: toNumber(row[2]) };
}

export const toKeyValue = (row: Row): KeyValue => ({
  key: toBytes(row[0]),
  createRevision: toNumber(row[1]),
  modRevision: toNumber(row[2]),
  version: toNumber(row[3]),
  lease: toBigint(row[4]),
  value: toBytes(row[5]),
});

export const toKeyValues = (rows: Rows | undefined): KeyValue[] => (rows ?? []).map(toKeyValue);

export const toLease = (row: Row): Lease => ({
  id: toBigint(row[0]),
  ttl: toNumber(row[1]),
  expiresAt: toNumber(row[2]),
});

/** Two lists in order of their keys, which have none in common, as one. */
export function merged(one: readonly KeyValue[], other: readonly KeyValue[], limit = 0): KeyValue[] {
  const all: KeyValue[] = [];
  let left = 0;
  let right = 0;
  while ((left < one.length || right < other.length) && (limit === 0 || all.length < limit)) {
    const first = one[left];
    const second = other[right];
    if (first !== undefined && (second === undefined || Buffer.compare(first.key, second.key) < 0)) {
      all.push(first);
      left += 1;
    } else if (second !== undefined) {
      all.push(second);
      right += 1;
    }
  }
  return all;
}

/** `answers`: of the head and of the statements of `stateOf`. */
export function readState(footprint: Footprint, [head, ...answers]: readonly Rows[]): WriteState {
  const { points, ranges, past, leases, revokedLeases } = footprint;
  let position = 0;
  const next = () => {
    const rows = answers[position];
    position += 1;
    return rows;
  };
  const kvs: KeyValue[] = [];
  if (points.size > 0) kvs.push(...toKeyValues(next()));
  for (const rows of ranges.map(next)) for (const row of rows ?? []) kvs.push(toKeyValue(row));
  if (revokedLeases.length > 0) kvs.push(...toKeyValues(next()));
  const known: Lease[] = [];
  if (leases.length > 0) known.push(...(next() ?? []).map(toLease));
  if (revokedLeases.length > 0) known.push(...(next() ?? []).map(toLease));
  return {
    ...toHead(head),
    kvs,
    leases: known,
    past: past.map(() => {
      const unchanged = toKeyValues(next());
      return merged(unchanged, toKeyValues(next()));
    }),
  };
}

/** Of the table history. */
export function toEvent(row: Row): StoredEvent {
  const [revision, sub, name, createRevision, version, lease, value, ...before] = row;
  const [previousCreate, previousMod, previousVersion, previousLease, previousValue] = before;
  const key = toBytes(name);
  return {
    revision: toNumber(revision),
    sub: toNumber(sub),
    key,
    kv: version === 0 ? undefined : toKeyValue([name, createRevision, revision, version, lease, value]),
    previous:
      previousMod === 0
        ? undefined
        : toKeyValue([name, previousCreate, previousMod, previousVersion, previousLease, previousValue]),
  };
}
