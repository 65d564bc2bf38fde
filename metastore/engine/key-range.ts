/** Ranges of keys the way etcd means `key` and `range_end`. */

export interface KeyRange {
  readonly from: Buffer;
  /** Exclusive. `'all'`: no end. Undefined: the one key `from`. */
  readonly to: Buffer | 'all' | undefined;
}

/** One for all: each new one is memory outside of the heap, which the collector has to keep track of. */
export const NOTHING = Buffer.alloc(0);

export function keyRange(key: Buffer, rangeEnd: Buffer): KeyRange {
  if (rangeEnd.length === 0) return { from: key, to: undefined };
  if (rangeEnd.length === 1 && rangeEnd[0] === 0) return { from: key, to: 'all' };
  return { from: key, to: rangeEnd };
}

export const isPoint = ({ to }: KeyRange) => to === undefined;

export function contains({ from, to }: KeyRange, key: Buffer): boolean {
  if (to === undefined) return from.equals(key);
  return Buffer.compare(key, from) >= 0 && (to === 'all' || Buffer.compare(key, to) < 0);
}

/** A range that ends before it begins has no keys, which is not an error except for a watch. */
export const isEmptyRange = ({ from, to }: KeyRange) => to instanceof Buffer && Buffer.compare(from, to) >= 0;

/** Keys as keys of a Map: one character a byte. */
export const mapKey = (key: Buffer) => key.toString('latin1');
