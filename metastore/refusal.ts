/** What a client is told of what went wrong with its request. */
import { status } from '@grpc/grpc-js';
import { RpcError, rpcError } from './engine/errors.ts';
import { StoreClosedError, TooMuchError } from './storage/storage.ts';

/** With the status that gRPC has for a message that is too large, upon which whoever reads in pages asks for a smaller one. */
const TOO_MUCH = 'metastore: more keys than a replica can hold at once: read with a limit, or delete in parts';

/** `onFault` hears of what is no answer but a fault of ours: that is for the log, and not for clients. */
export function refusalFor(error: unknown, onFault: (error: unknown) => void): RpcError {
  if (error instanceof RpcError) return error;
  if (error instanceof StoreClosedError) return rpcError('stopped');
  if (error instanceof TooMuchError) return new RpcError(status.RESOURCE_EXHAUSTED, TOO_MUCH);
  onFault(error);
  return new RpcError(status.INTERNAL, 'metastore: internal error');
}
