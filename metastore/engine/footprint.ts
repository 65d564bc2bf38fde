/** What has to be read before a group of writes can be decided: known from the requests alone. */
import { NOTHING, isEmptyRange, isPoint, keyRange, mapKey, type KeyRange } from './key-range.ts';
import { NO_LEASE } from './model.ts';
import type { Operation, WriteRequest } from './requests.ts';

export interface PastRange {
  readonly range: KeyRange;
  readonly revision: number;
}

export interface Footprint {
  /** Keys, as `mapKey` writes them. */
  readonly points: ReadonlySet<string>;
  readonly ranges: readonly KeyRange[];
  readonly past: readonly PastRange[];
  /** Has to be known whether they exist. */
  readonly leases: readonly bigint[];
  /** Have to be kept from changing, and their keys read. */
  readonly revokedLeases: readonly bigint[];
}

class Collector {
  readonly points = new Set<string>();
  readonly ranges: KeyRange[] = [];
  readonly past: PastRange[] = [];
  readonly leases = new Set<bigint>();
  readonly revoked = new Set<bigint>();

  keys(key: Buffer, rangeEnd: Buffer): void {
    const range = keyRange(key, rangeEnd);
    if (isPoint(range)) this.points.add(mapKey(key));
    else if (!isEmptyRange(range)) this.ranges.push(range);
  }

  operation(operation: Operation): void {
    switch (operation.kind) {
      case 'empty':
        return;
      case 'range':
        if (operation.revision <= 0) this.keys(operation.key, operation.rangeEnd);
        else this.past.push({ range: keyRange(operation.key, operation.rangeEnd), revision: operation.revision });
        return;
      case 'put':
        this.keys(operation.key, NOTHING);
        if (operation.lease !== NO_LEASE) this.leases.add(operation.lease);
        return;
      case 'delete':
        this.keys(operation.key, operation.rangeEnd);
        return;
      case 'txn':
        for (const { key, rangeEnd } of operation.compare) this.keys(key, rangeEnd);
        for (const inner of operation.success) this.operation(inner);
        for (const inner of operation.failure) this.operation(inner);
    }
  }

  request(request: WriteRequest): void {
    switch (request.kind) {
      case 'grant':
        this.leases.add(request.id);
        return;
      case 'revoke':
        this.revoked.add(request.id);
        return;
      case 'compact':
        return;
      default:
        this.operation(request);
    }
  }
}

export function footprintOf(requests: readonly WriteRequest[]): Footprint {
  const collector = new Collector();
  for (const request of requests) collector.request(request);
  const { points, ranges, past, leases, revoked } = collector;
  return { points, ranges, past, leases: [...leases], revokedLeases: [...revoked] };
}

function looksBack(operations: readonly Operation[]): boolean {
  return operations.some(
    (operation) =>
      (operation.kind === 'range' && operation.revision > 0) ||
      (operation.kind === 'txn' && (looksBack(operation.success) || looksBack(operation.failure))),
  );
}

/** Reads a past revision: alone in its group, so that the past it means is in the store and not in the group. */
export const isAlone = (request: WriteRequest) =>
  request.kind === 'txn' && (looksBack(request.success) || looksBack(request.failure));
