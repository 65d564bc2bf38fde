/** What etcd refuses before it looks at any key (api/v3rpc/key.go). */
import { rpcError } from './errors.ts';
import {
  SORT_ORDER,
  SORT_TARGET,
  type DeleteRequest,
  type Operation,
  type PutRequest,
  type RangeRequest,
  type TxnRequest,
} from './requests.ts';
import { checkOverlaps } from './overlaps.ts';

const SORT_ORDERS: readonly number[] = Object.values(SORT_ORDER);
const SORT_TARGETS: readonly number[] = Object.values(SORT_TARGET);

export function checkRange({ key, sortOrder, sortTarget }: RangeRequest): void {
  if (key.length === 0) throw rpcError('emptyKey');
  if (!SORT_ORDERS.includes(sortOrder) || !SORT_TARGETS.includes(sortTarget)) throw rpcError('invalidSortOption');
}

/** `mostKeyBytes` is the store's; etcd knows no limit but that of a request, and says this. */
export function checkPut({ key, value, lease, ignoreValue, ignoreLease }: PutRequest, mostKeyBytes: number): void {
  if (key.length === 0) throw rpcError('emptyKey');
  if (ignoreValue && value.length > 0) throw rpcError('valueProvided');
  if (ignoreLease && lease !== 0n) throw rpcError('leaseProvided');
  if (key.length > mostKeyBytes) throw rpcError('requestTooLarge');
}

export function checkDelete({ key }: DeleteRequest): void {
  if (key.length === 0) throw rpcError('emptyKey');
}

export interface TxnLimits {
  readonly operations: number;
  readonly keyBytes: number;
}

function checkOperation(operation: Operation, limits: TxnLimits): void {
  switch (operation.kind) {
    case 'range':
      checkRange(operation);
      return;
    case 'put':
      checkPut(operation, limits.keyBytes);
      return;
    case 'delete':
      checkDelete(operation);
      return;
    case 'txn':
      checkTxnShape(operation, limits);
      return;
    case 'empty':
      throw rpcError('keyNotFound');
  }
}

function checkTxnShape({ compare, success, failure }: TxnRequest, limits: TxnLimits): void {
  const operations = Math.max(compare.length, success.length, failure.length);
  if (operations > limits.operations) throw rpcError('tooManyOps');
  if (compare.some(({ key }) => key.length === 0)) throw rpcError('emptyKey');
  // A nested transaction may have what its parent leaves over.
  const left = { ...limits, operations: limits.operations - operations };
  for (const operation of [...success, ...failure]) checkOperation(operation, left);
}

export function checkTxn(request: TxnRequest, limits: TxnLimits): void {
  checkTxnShape(request, limits);
  for (const branch of [request.success, request.failure]) {
    if (branch.length > 1 || branch[0]?.kind === 'txn') checkOverlaps(branch);
  }
}

/** Answered without the total order of writes. As in etcd, a nested transaction counts as a write whatever it does. */
export const isReadOnly = ({ success, failure }: TxnRequest) =>
  [...success, ...failure].every(({ kind }) => kind === 'range');
