/** Requests about keys, from the wire to the engine. */
import { NOTHING } from '../engine/key-range.ts';
import { NO_LEASE } from '../engine/model.ts';
import type { Compare, DeleteRequest, Operation, PutRequest, RangeRequest, TxnRequest } from '../engine/requests.ts';
import { toBigint, toBuffer, toNumber, type Bytes, type Int64 } from './wire-types.ts';

interface RangeMessage {
  readonly key: Bytes;
  readonly rangeEnd: Bytes;
  readonly limit: Int64;
  readonly revision: Int64;
  readonly sortOrder: number;
  readonly sortTarget: number;
  readonly keysOnly: boolean;
  readonly countOnly: boolean;
  readonly minModRevision: Int64;
  readonly maxModRevision: Int64;
  readonly minCreateRevision: Int64;
  readonly maxCreateRevision: Int64;
}

export function rangeRequest(sent: object): RangeRequest {
  const message = sent as RangeMessage;
  return {
    kind: 'range',
    key: toBuffer(message.key),
    rangeEnd: toBuffer(message.rangeEnd),
    limit: toNumber(message.limit),
    revision: toNumber(message.revision),
    sortOrder: message.sortOrder,
    sortTarget: message.sortTarget,
    keysOnly: message.keysOnly,
    countOnly: message.countOnly,
    minModRevision: toNumber(message.minModRevision),
    maxModRevision: toNumber(message.maxModRevision),
    minCreateRevision: toNumber(message.minCreateRevision),
    maxCreateRevision: toNumber(message.maxCreateRevision),
  };
}

interface PutMessage {
  readonly key: Bytes;
  readonly value: Bytes;
  readonly lease: Int64;
  readonly prevKv: boolean;
  readonly ignoreValue: boolean;
  readonly ignoreLease: boolean;
}

export function putRequest(sent: object): PutRequest {
  const { key, value, lease, prevKv, ignoreValue, ignoreLease } = sent as PutMessage;
  return {
    kind: 'put',
    key: toBuffer(key),
    value: toBuffer(value),
    lease: lease === 0 ? NO_LEASE : toBigint(lease),
    prevKv,
    ignoreValue,
    ignoreLease,
  };
}

interface DeleteMessage {
  readonly key: Bytes;
  readonly rangeEnd: Bytes;
  readonly prevKv: boolean;
}

export function deleteRequest(sent: object): DeleteRequest {
  const { key, rangeEnd, prevKv } = sent as DeleteMessage;
  return { kind: 'delete', key: toBuffer(key), rangeEnd: toBuffer(rangeEnd), prevKv };
}

interface CompareMessage {
  readonly result: number;
  readonly target: number;
  readonly key: Bytes;
  readonly rangeEnd: Bytes;
  /** Which one of the following was sent. */
  readonly targetUnion?: string;
  readonly version: Int64;
  readonly createRevision: Int64;
  readonly modRevision: Int64;
  readonly value: Bytes;
  readonly lease: Int64;
}

/** Of the targets, in the order of their numbers. */
const TARGET_FIELDS = ['version', 'createRevision', 'modRevision', 'value', 'lease'] as const;

function compare(sent: object): Compare {
  const message = sent as CompareMessage;
  const field = TARGET_FIELDS[message.target];
  // etcd takes what was sent only when it is of the target's kind.
  const fits = field !== undefined && message.targetUnion === field;
  return {
    key: toBuffer(message.key),
    rangeEnd: toBuffer(message.rangeEnd),
    result: message.result,
    target: message.target,
    number: fits && field !== 'value' ? toBigint(message[field]) : 0n,
    bytes: fits && field === 'value' ? toBuffer(message.value) : NOTHING,
  };
}

interface OperationMessage {
  readonly requestRange?: object | null;
  readonly requestPut?: object | null;
  readonly requestDeleteRange?: object | null;
  readonly requestTxn?: object | null;
}

function operation(sent: object): Operation {
  const { requestRange, requestPut, requestDeleteRange, requestTxn } = sent as OperationMessage;
  if (requestPut) return putRequest(requestPut);
  if (requestRange) return rangeRequest(requestRange);
  if (requestDeleteRange) return deleteRequest(requestDeleteRange);
  if (requestTxn) return txnRequest(requestTxn);
  return { kind: 'empty' };
}

interface TxnMessage {
  readonly compare: readonly object[];
  readonly success: readonly object[];
  readonly failure: readonly object[];
}

export function txnRequest(sent: object): TxnRequest {
  const message = sent as TxnMessage;
  return {
    kind: 'txn',
    compare: message.compare.map(compare),
    success: message.success.map(operation),
    failure: message.failure.map(operation),
  };
}
