/** Answers about keys, from the engine to the wire. */
import { NO_LEASE, type KeyValue } from '../engine/model.ts';
import type { DeleteAnswer, OperationAnswer, PutAnswer, RangeAnswer, TxnAnswer } from '../engine/requests.ts';
import { fromBigint } from './wire-types.ts';

/** Who answers. */
export interface Identity {
  readonly clusterId: bigint;
  readonly memberId: bigint;
}

/** There are no terms here: nobody is elected. */
export const TERM = 1;

export type HeaderOf = (revision: number) => object;

export function headerOf({ clusterId, memberId }: Identity): HeaderOf {
  const fixed = { clusterId: fromBigint(clusterId), memberId: fromBigint(memberId), raftTerm: TERM };
  return (revision) => ({ revision, ...fixed });
}

/** The header of what is inside a transaction tells the revision only. */
const innerHeader: HeaderOf = (revision) => (revision === 0 ? {} : { revision });

// protobufjs does not know bigint, and takes 0n for 0, which nearly every lease is.
export const keyValue = (kv: KeyValue): object => (kv.lease === NO_LEASE ? kv : { ...kv, lease: fromBigint(kv.lease) });

const previousOf = (previous: KeyValue | undefined) => (previous === undefined ? {} : { prevKv: keyValue(previous) });

export function rangeResponse({ revision, kvs, more, count }: RangeAnswer, header: HeaderOf): object {
  return { header: header(revision), kvs: kvs.map(keyValue), ...(more ? { more } : {}), count };
}

export const putResponse = ({ revision, previous }: PutAnswer, header: HeaderOf): object => ({
  header: header(revision),
  ...previousOf(previous),
});

export const deleteResponse = ({ revision, deleted, previous }: DeleteAnswer, header: HeaderOf): object => ({
  header: header(revision),
  deleted,
  prevKvs: previous.map(keyValue),
});

function operationResponse(answer: OperationAnswer): object {
  switch (answer.kind) {
    case 'range':
      return { responseRange: rangeResponse(answer, innerHeader) };
    case 'put':
      return { responsePut: putResponse(answer, innerHeader) };
    case 'delete':
      return { responseDeleteRange: deleteResponse(answer, innerHeader) };
    case 'txn':
      return { responseTxn: txnResponse(answer, innerHeader) };
  }
}

export const txnResponse = ({ revision, succeeded, answers }: TxnAnswer, header: HeaderOf): object => ({
  header: header(revision),
  succeeded,
  responses: answers.map(operationResponse),
});
