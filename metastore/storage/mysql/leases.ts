/** What is asked about leases outside of the order of writes; storage.ts says what each answers. */
import type { Storage } from '../storage.ts';
import type { Session } from './connection.ts';
import { BEGIN } from './reader.ts';
import { toBigint, toBytes, toHead, toLease, toNumber } from './rows.ts';
import { expiredLeases, HEAD, leaseDetail, renewal } from './text.ts';

export async function renewLeases(session: Session, ids: readonly bigint[]): ReturnType<Storage['renew']> {
  const [head, , rows] = await session.run([HEAD, ...renewal(ids)]);
  const ttls = new Map((rows ?? []).map((row) => [toBigint(row[0]), toNumber(row[1])]));
  return { revision: toHead(head).revision, ttls };
}

export async function readLease(session: Session, id: bigint, withKeys: boolean): ReturnType<Storage['lease']> {
  const [, head, rows, keys] = await session.run([BEGIN, HEAD, ...leaseDetail(id, withKeys), 'COMMIT']);
  const { revision, now } = toHead(head);
  const row = rows?.[0];
  if (row === undefined) return { revision, detail: undefined };
  const names = withKeys ? (keys ?? []).map(([name]) => toBytes(name)) : [];
  return { revision, detail: { lease: toLease(row), now, keys: names } };
}

export async function readLeases(session: Session): ReturnType<Storage['leases']> {
  const [, head, rows] = await session.run([BEGIN, HEAD, 'SELECT id FROM lease ORDER BY expires_at,id', 'COMMIT']);
  return { revision: toHead(head).revision, ids: (rows ?? []).map(([id]) => toBigint(id)) };
}

export async function readExpiry(session: Session, limit: number): ReturnType<Storage['expiry']> {
  const [expired = [], next] = await session.run(expiredLeases(limit));
  const left = next?.[0]?.[0];
  return {
    expired: expired.map(([id]) => toBigint(id)),
    overdueMs: toNumber(expired[0]?.[1]),
    nextInMs: left === null || left === undefined ? undefined : toNumber(left),
  };
}
