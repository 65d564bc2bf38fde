/** The conditions of a transaction (applyCompare in etcd's server/etcdserver/txn). */
import { NOTHING } from './key-range.ts';
import type { KeyValue } from './model.ts';
import { COMPARE_RESULT, COMPARE_TARGET, type Compare } from './requests.ts';

function order(compare: Compare, kv: KeyValue | undefined): number {
  const against = (value: bigint) => (value < compare.number ? -1 : value > compare.number ? 1 : 0);
  switch (compare.target) {
    case COMPARE_TARGET.value:
      return Buffer.compare(kv?.value ?? NOTHING, compare.bytes);
    case COMPARE_TARGET.create:
      return against(BigInt(kv?.createRevision ?? 0));
    case COMPARE_TARGET.mod:
      return against(BigInt(kv?.modRevision ?? 0));
    case COMPARE_TARGET.version:
      return against(BigInt(kv?.version ?? 0));
    case COMPARE_TARGET.lease:
      return against(kv?.lease ?? 0n);
    default:
      return 0;
  }
}

function holdsFor(compare: Compare, kv: KeyValue | undefined): boolean {
  const result = order(compare, kv);
  switch (compare.result) {
    case COMPARE_RESULT.equal:
      return result === 0;
    case COMPARE_RESULT.notEqual:
      return result !== 0;
    case COMPARE_RESULT.greater:
      return result > 0;
    case COMPARE_RESULT.less:
      return result < 0;
    default:
      return true;
  }
}

/** `kvs`: all keys of the compare's range. Without any, one that does not exist is compared, except by value: that never holds. */
export function compareHolds(compare: Compare, kvs: readonly KeyValue[]): boolean {
  if (kvs.length === 0) return compare.target !== COMPARE_TARGET.value && holdsFor(compare, undefined);
  return kvs.every((kv) => holdsFor(compare, kv));
}
