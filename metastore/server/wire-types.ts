/**
 * Between what protobufjs reads and writes and what the engine works with. Messages are used as they are decoded, without the copy
 * that the general codec (functions/common/etcd) makes: it would cost more than a request does.
 */
import type { MethodDefinition, ServiceDefinition } from '@grpc/grpc-js';
import Long from 'long';
import protobuf from 'protobufjs/light.js';
import {
  messageType,
  methodPath,
  SERVICES,
  type MethodSpec,
  type ServiceName,
  type ServiceSpec,
} from '../../functions/common/etcd/descriptor.ts';
import { NOTHING } from '../engine/key-range.ts';
import { hasTooManyParts } from './txn-parts.ts';

// It looks for it by itself in node_modules, which a bundle does not have, and would go on without: 64-bit numbers would be rounded.
protobuf.util.Long = Long;
protobuf.configure();

/** 64 bits, as protobufjs has them. */
interface Halves {
  readonly low: number;
  readonly high: number;
}
export type Int64 = number | Halves | null | undefined;
export type Bytes = Uint8Array | readonly number[] | null | undefined;

/** Empty bytes come as an empty array. */
export const toBuffer = (bytes: Bytes): Buffer => (Buffer.isBuffer(bytes) ? bytes : NOTHING);

export function toBigint(value: Int64): bigint {
  if (value === null || value === undefined) return 0n;
  if (typeof value === 'number') return BigInt(value);
  if (value.low === 0 && value.high === 0) return 0n;
  return (BigInt(value.high | 0) << 32n) | BigInt(value.low >>> 0);
}

/** Exact up to 2^53; what is beyond is beyond every revision too. */
export function toNumber(value: Int64): number {
  if (value === null || value === undefined) return 0;
  if (typeof value === 'number') return value;
  return (value.high | 0) * 4_294_967_296 + (value.low >>> 0);
}

export const fromBigint = (value: bigint): Halves => ({
  low: Number(BigInt.asIntN(32, value)),
  high: Number(BigInt.asIntN(32, value >> 32n)),
});

export interface Received {
  readonly message: object;
  /** As it travelled. */
  readonly size: number;
  /** A transaction with more parts than there is memory for: `message` is empty. */
  readonly isUnread?: true;
}

interface RangeMessage {
  readonly kvs: readonly object[];
}
const KEYS_AT_ONCE = 256;

/**
 * The encoder notes a kilobyte of each key before it writes the first byte, so it gets some at a time, and its notes die young. Messages behind each
 * other are read as one, with their lists joined.
 */
function encodeRange(type: protobuf.Type, { kvs, ...rest }: RangeMessage): Buffer {
  const parts = [type.encode(rest).finish()];
  for (let from = 0; from < kvs.length; from += KEYS_AT_ONCE) {
    parts.push(type.encode({ kvs: kvs.slice(from, from + KEYS_AT_ONCE) }).finish());
  }
  return Buffer.concat(parts);
}

function methodDefinition(service: ServiceName, method: string, spec: MethodSpec): MethodDefinition<Received, object> {
  const request = messageType(spec.request);
  const response = messageType(spec.response);
  return {
    path: methodPath(service, method),
    requestStream: spec.stream === 'both',
    responseStream: spec.stream !== undefined,
    requestSerialize: ({ message }) => Buffer.from(request.encode(message).finish()),
    requestDeserialize: (bytes) =>
      method === 'Txn' && hasTooManyParts(bytes)
        ? { message: {}, size: bytes.length, isUnread: true }
        : { message: request.decode(bytes), size: bytes.length },
    responseSerialize: (message) => {
      if (method === 'Range') return encodeRange(response, message as RangeMessage);
      const encoded = response.encode(message).finish();
      return Buffer.from(encoded.buffer, encoded.byteOffset, encoded.byteLength);
    },
    responseDeserialize: (bytes) => response.decode(bytes),
  };
}

export function serviceDefinition(service: ServiceName): ServiceDefinition {
  const methods: ServiceSpec = SERVICES[service];
  return Object.fromEntries(
    Object.entries(methods).map(([method, spec]) => [method, methodDefinition(service, method, spec)]),
  );
}

/** In bytes, as it would travel. */
export const messageSize = (type: string, message: object) => messageType(type).encode(message).len;
