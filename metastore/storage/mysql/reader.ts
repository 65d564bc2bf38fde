/** Reads of one moment: all statements of a call share a snapshot that is taken when the database begins with it. */
import type { Footprint } from '../../engine/footprint.ts';
import { isEmptyRange, isPoint, mapKey } from '../../engine/key-range.ts';
import type { KeyValue } from '../../engine/model.ts';
import type { WriteState } from '../../engine/write-state.ts';
import type { HistoryPage, HistoryQuery, RangeQuery, RangeResult, Snapshot } from '../storage.ts';
import type { Session } from './connection.ts';
import { ROOM_FOR_RANGES, ROOM_FOR_STATE } from './room.ts';
import {
  merged,
  readState,
  toEvent,
  toHead,
  toKeyValue,
  toKeyValues,
  toNumber,
  type Head,
  type Row,
  type Rows,
} from './rows.ts';
import {
  countWithin,
  HEAD,
  historyAfter,
  keysAmong,
  keysWithin,
  LOG_HEAD,
  pastCount,
  pastWithin,
  stateOf,
} from './text.ts';

export const READER_SETUP = ['SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ'];
export const BEGIN = 'START TRANSACTION WITH CONSISTENT SNAPSHOT, READ ONLY';

export async function readFootprint(session: Session, footprint: Footprint): Promise<WriteState> {
  const answers = await session.run([BEGIN, HEAD, ...stateOf(footprint), 'COMMIT'], ROOM_FOR_STATE);
  return readState(footprint, answers.slice(1, -1));
}

const isLatest = ({ revision }: RangeQuery) => revision <= 0;
/** Read together with all others of its kind. */
const isPlainPoint = (query: RangeQuery) => isLatest(query) && isPoint(query.range) && !query.countOnly;

function statementsOf(query: RangeQuery): readonly string[] {
  const { range, revision, limit, keysOnly, countOnly } = query;
  if (isEmptyRange(range)) return [];
  if (isLatest(query)) return [countOnly ? countWithin(range) : keysWithin(range, limit, keysOnly)];
  return countOnly ? [pastCount({ range, revision })] : pastWithin({ range, revision }, limit, keysOnly);
}

interface Part {
  readonly query: RangeQuery;
  readonly statements: readonly string[];
}

/** Its answer is one row with a number. */
const numberOf = (rows: Rows | undefined) => toNumber(rows?.[0]?.[0]);

function refusal({ revision }: RangeQuery, head: Head): 'compacted' | 'future' | undefined {
  if (revision <= 0) return undefined;
  if (revision > head.revision) return 'future';
  return revision < head.compactRevision ? 'compacted' : undefined;
}

function keysOf({ query, statements }: Part, answers: readonly Rows[]): KeyValue[] {
  if (statements.length === 0) return [];
  const [first, second] = answers;
  return second === undefined ? toKeyValues(first) : merged(toKeyValues(first), toKeyValues(second), query.limit);
}

/** Two packets only where a range is longer than its limit and nobody knows how long it is. */
export async function readRanges(session: Session, queries: readonly RangeQuery[]): Promise<Snapshot> {
  const points = new Set<string>();
  for (const query of queries) if (isPlainPoint(query)) points.add(mapKey(query.range.from));
  const parts = queries.map((query): Part => ({ query, statements: isPlainPoint(query) ? [] : statementsOf(query) }));
  const mayCount = queries.some(({ limit, countOnly }) => limit > 0 && !countOnly);
  const answers = await session.run(
    [
      BEGIN,
      HEAD,
      ...(points.size > 0 ? [keysAmong(points)] : []),
      ...parts.flatMap(({ statements }) => statements),
      ...(mayCount ? [] : ['COMMIT']),
    ],
    ROOM_FOR_RANGES,
  );
  const head = toHead(answers[1]);
  let position = 2;
  const found = new Map<string, KeyValue>();
  if (points.size > 0) {
    for (const row of answers[position] ?? []) {
      const kv = toKeyValue(row);
      found.set(mapKey(kv.key), kv);
    }
    position += 1;
  }
  const read = parts.map((part) => {
    const own = answers.slice(position, position + part.statements.length);
    position += part.statements.length;
    return { ...part, own };
  });
  const counts: { readonly index: number; readonly statement: string }[] = [];
  const results = read.map(({ query, statements, own }, index): RangeResult => {
    const refused = refusal(query, head);
    if (refused !== undefined) return refused;
    if (isPlainPoint(query)) {
      const kv = found.get(mapKey(query.range.from));
      return kv === undefined ? { kvs: [], count: 0 } : { kvs: [kv], count: 1 };
    }
    if (query.countOnly) return { kvs: [], count: statements.length === 0 ? 0 : numberOf(own[0]) };
    const kvs = keysOf({ query, statements }, own);
    if (query.limit === 0 || kvs.length < query.limit) return { kvs, count: kvs.length };
    const revision = isLatest(query) ? head.revision : query.revision;
    const known = query.knownCount?.(revision);
    if (known !== undefined) return { kvs, count: known };
    counts.push({
      index,
      statement: isLatest(query) ? countWithin(query.range) : pastCount({ range: query.range, revision }),
    });
    return { kvs, count: kvs.length };
  });
  if (mayCount) {
    const counted = await session.run([...counts.map(({ statement }) => statement), 'COMMIT']);
    for (const [order, { index }] of counts.entries()) {
      const result = results[index];
      if (result !== undefined && typeof result === 'object')
        results[index] = { kvs: result.kvs, count: numberOf(counted[order]) };
    }
  }
  return { revision: head.revision, compactRevision: head.compactRevision, results };
}

const revisionOf = (row: Row | undefined) => toNumber(row?.[0]);

function toLogHead(rows: Rows | undefined): Pick<HistoryPage, 'revision' | 'compactRevision' | 'trimmedRevision'> {
  const [revision, compactRevision, trimmedRevision] = (rows?.[0] ?? []).map(toNumber);
  if (revision === undefined || compactRevision === undefined || trimmedRevision === undefined)
    throw new Error('The table head has no row.');
  return { revision, compactRevision, trimmedRevision };
}

/** Events behind `after`; the last revision only if all of it was read. */
export async function readHistory(session: Session, query: HistoryQuery): Promise<HistoryPage> {
  // Nearly always nothing has happened, and that is one small question.
  const [heads] = await session.run([LOG_HEAD]);
  const quiet = toLogHead(heads);
  if (quiet.revision <= query.after) return { events: [], through: quiet.revision, ...quiet };
  for (let { limit } = query; ; limit *= 4) {
    const answers = await session.run([BEGIN, LOG_HEAD, historyAfter(query.after, query.range, limit), 'COMMIT']);
    const head = toLogHead(answers[1]);
    const rows = answers[2] ?? [];
    if (rows.length < limit) return { events: rows.map(toEvent), through: head.revision, ...head };
    const last = revisionOf(rows.at(-1));
    const whole = rows.filter((row) => revisionOf(row) < last);
    if (whole.length > 0) return { events: whole.map(toEvent), through: last - 1, ...head };
  }
}
