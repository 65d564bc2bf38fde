/**
 * What the service needs of a database, and all it knows of one. A store orders writes (one at a time over all replicas),
 * reads consistently, keeps a history of changes until it is compacted, and has the one clock that leases go by.
 *
 * Nothing here gives up because the database does not answer: calls wait until it does, or until the store is closed.
 * Whoever asked stops waiting by itself; what takes an `isWanted` is tried again only as long as that holds, because the same may fail
 * each time.
 */
import type { Footprint } from '../engine/footprint.ts';
import type { KeyRange } from '../engine/key-range.ts';
import type { KeyValue, Lease, StoredEvent } from '../engine/model.ts';
import type { Change, WriteState } from '../engine/write-state.ts';

export interface Decision<Result> {
  /** Undefined: nothing is written. */
  readonly change: Change | undefined;
  readonly result: Result;
}

export interface RangeQuery {
  readonly range: KeyRange;
  /** 0 or less: the latest. */
  readonly revision: number;
  /** 0: all. */
  readonly limit: number;
  readonly keysOnly: boolean;
  readonly countOnly: boolean;
  /** How many keys the range has, where the caller knows it. */
  readonly knownCount?: (revision: number) => number | undefined;
}

export type RangeResult = { readonly kvs: readonly KeyValue[]; readonly count: number } | 'compacted' | 'future';

export interface Snapshot {
  readonly revision: number;
  readonly compactRevision: number;
  /** In the order of the queries. */
  readonly results: readonly RangeResult[];
}

export interface HistoryQuery {
  /** Events of later revisions are wanted. */
  readonly after: number;
  /** Of all keys without. */
  readonly range?: KeyRange;
  /** How many events at most, roughly: a revision is never cut in two. */
  readonly limit: number;
}

export interface HistoryPage {
  readonly events: readonly StoredEvent[];
  /** All events up to here, and no later ones, are in the page. */
  readonly through: number;
  readonly revision: number;
  readonly compactRevision: number;
  /** Events of earlier revisions may be gone. It follows the compaction a little later, so that nobody who keeps up misses any. */
  readonly trimmedRevision: number;
}

export interface LeaseDetail {
  readonly lease: Lease;
  readonly now: number;
  readonly keys: readonly Buffer[];
}

/** With the revision as it was just before. */
export type AtRevision<Value> = Value & { readonly revision: number };

export interface Expiry {
  /** In the order of their ends. */
  readonly expired: readonly bigint[];
  /** For how long the first of them has been over, in milliseconds; 0 without any. */
  readonly overdueMs: number;
  /** When the next one expires, in milliseconds from now; undefined without leases. */
  readonly nextInMs: number | undefined;
}

/** Whether anybody still waits for the answer. */
export type IsWanted = () => boolean;

export interface StoreIdentity {
  readonly clusterId: bigint;
}

export interface Storage {
  readonly mostKeyBytes: number;
  /** Waits for the database and brings its schema up to date. */
  readonly open: () => Promise<StoreIdentity>;
  /**
   * One write: reads what `footprint` names while nobody else writes, lets `decide` decide, and keeps its change, all or nothing.
   * `decide` may be called again, when a write turned out not to have happened. Returns only when it is certain that it has.
   */
  readonly write: <Result>(
    footprint: Footprint,
    decide: (state: WriteState) => Decision<Result>,
    isWanted?: IsWanted,
  ) => Promise<Result>;
  /** The same reading without the right to write; `past` has to be checked against the revisions that come back. */
  readonly read: (footprint: Footprint, isWanted?: IsWanted) => Promise<WriteState>;
  /** All of one moment, which is not before the call. */
  readonly ranges: (queries: readonly RangeQuery[], isWanted?: IsWanted) => Promise<Snapshot>;
  readonly history: (query: HistoryQuery) => Promise<HistoryPage>;
  /** Makes leases live on from now; returns the seconds of those that exist. */
  readonly renew: (ids: readonly bigint[]) => Promise<AtRevision<{ readonly ttls: ReadonlyMap<bigint, number> }>>;
  readonly lease: (
    id: bigint,
    withKeys: boolean,
    isWanted?: IsWanted,
  ) => Promise<AtRevision<{ readonly detail: LeaseDetail | undefined }>>;
  readonly leases: (isWanted?: IsWanted) => Promise<AtRevision<{ readonly ids: readonly bigint[] }>>;
  readonly expiry: (limit: number) => Promise<Expiry>;
  /** Removes a small part of what was compacted; false when nothing is left. */
  readonly trim: () => Promise<boolean>;
  /** Bytes. */
  readonly size: (isWanted?: IsWanted) => Promise<number>;
  readonly close: () => Promise<void>;
}

/** The database holds what a later release wrote: nothing is changed, and nothing is served. */
export class NewerSchemaError extends Error {
  override readonly name = 'NewerSchemaError';
}

/** It failed, and nobody waits for another try. A write may have happened. */
export class AbandonedError extends Error {
  override readonly name = 'AbandonedError';
}

/** What was to be read at once does not fit into this replica. Nothing has changed; asked for one by one, most of it may. */
export class TooMuchError extends Error {
  override readonly name = 'TooMuchError';
}

/** The store was closed while somebody waited. */
export class StoreClosedError extends Error {
  override readonly name = 'StoreClosedError';
  constructor() {
    super('The store is closed.');
  }
}
