/** How a call that is answered once is handled: who asks is checked, what goes wrong gets etcd's code. */
import type { EventEmitter } from 'node:events';
import { status, type handleUnaryCall, type Metadata, type ServerUnaryCall } from '@grpc/grpc-js';
import { RpcError } from '../engine/errors.ts';
import { refusalFor } from '../refusal.ts';
import type { Received } from './wire-types.ts';

/** Throws when the caller may not. */
export type Guard = (metadata: Metadata) => void;

export type Handler = (received: Received, call: ServerUnaryCall<Received, object>) => Promise<object> | object;

export interface CallContext {
  readonly guard: Guard;
  /** Told of everything that a client asks. */
  readonly onCall: () => void;
  /** Told of each call that lasts until its client ends it. */
  readonly onStream: (call: EventEmitter) => void;
  /** Told what is no answer but a fault. */
  readonly onFault: (error: unknown) => void;
}

export function unary(context: CallContext, handler: Handler): handleUnaryCall<Received, object> {
  const answer = async (call: ServerUnaryCall<Received, object>): Promise<object> => {
    context.onCall();
    context.guard(call.metadata);
    return handler(call.request, call);
  };
  return (call, callback) => {
    answer(call).then(
      (response) => {
        callback(null, response);
      },
      (error: unknown) => {
        const { code, details } = refusalFor(error, context.onFault);
        callback({ code, details });
      },
    );
  };
}

/** Of etcd's API, and of no use where a database keeps the data: said as such instead of pretended. */
export const unsupported = (what: string) => (): never => {
  throw new RpcError(status.UNIMPLEMENTED, `metastore: ${what}`);
};
