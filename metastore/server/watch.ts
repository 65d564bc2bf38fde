/** etcd's Watch service. */
import type { ServerDuplexStream, UntypedServiceImplementation } from '@grpc/grpc-js';
import { asGoText, errorText } from '../engine/errors.ts';
import { keyRange } from '../engine/key-range.ts';
import type { StoredEvent } from '../engine/model.ts';
import type { Storage } from '../storage/storage.ts';
import { fragmentLengths } from '../watch/fragments.ts';
import type { Hub } from '../watch/hub.ts';
import { ALL_WATCHES, WatchStream, type WatchOutput } from '../watch/stream.ts';
import type { Watcher, WatchSpec } from '../watch/watcher.ts';
import { keyValue, type HeaderOf } from './encode.ts';
import { takesMore } from './takes-more.ts';
import { refusalFor } from '../refusal.ts';
import type { CallContext } from './unary.ts';
import { messageSize, toBuffer, toNumber, type Bytes, type Int64, type Received } from './wire-types.ts';

export interface WatchOptions extends CallContext {
  readonly hub: Hub;
  readonly storage: Pick<Storage, 'history'>;
  readonly header: HeaderOf;
  readonly mostRequestBytes: number;
  readonly progressIntervalMs: number;
}

type Call = ServerDuplexStream<Received, object>;

interface CreateMessage {
  readonly key: Bytes;
  readonly rangeEnd: Bytes;
  readonly startRevision: Int64;
  readonly progressNotify: boolean;
  readonly filters: readonly number[];
  readonly prevKv: boolean;
  readonly watchId: Int64;
  readonly fragment: boolean;
}
interface WatchMessage {
  readonly createRequest?: CreateMessage | null;
  readonly cancelRequest?: { readonly watchId: Int64 } | null;
  readonly progressRequest?: object | null;
}

const NO_PUT = 0;
const NO_DELETE = 1;
const PUT = 0;
const DELETE = 1;
/** An empty key means the first one there can be. */
const FIRST_KEY = Buffer.of(0);

function watchSpec(message: CreateMessage): WatchSpec {
  const key = toBuffer(message.key);
  return {
    range: keyRange(key.length === 0 ? FIRST_KEY : key, toBuffer(message.rangeEnd)),
    startRevision: toNumber(message.startRevision),
    noPut: message.filters.includes(NO_PUT),
    noDelete: message.filters.includes(NO_DELETE),
    previous: message.prevKv,
    progress: message.progressNotify,
    fragment: message.fragment,
  };
}

function eventMessage({ key, revision, kv, previous }: StoredEvent, withPrevious: boolean): object {
  const before = withPrevious && previous !== undefined ? { prevKv: keyValue(previous) } : {};
  return kv === undefined
    ? { type: DELETE, kv: { key, modRevision: revision }, ...before }
    : { type: PUT, kv: keyValue(kv), ...before };
}

function outputTo(call: Call, options: WatchOptions): WatchOutput {
  const { header, mostRequestBytes } = options;
  let full = false;
  /** One wait for all watches of the call. */
  let draining: Promise<void> | undefined;
  const write = (message: object) => {
    if (!call.cancelled && !call.write(message)) full = true;
  };
  call.on('drain', () => {
    full = false;
  });
  const events = (watcher: Watcher, sent: readonly StoredEvent[], revision: number, compactRevision: number) => {
    // etcd reads the former value at the revision before, which may have been compacted.
    const messages = sent.map((event) =>
      eventMessage(event, watcher.previous && event.revision - 1 >= compactRevision),
    );
    const answer = { header: header(revision), watchId: watcher.id };
    if (!watcher.fragment) {
      write({ ...answer, events: messages });
      return;
    }
    const sizes = messages.map((message) => messageSize('Event', message) + 4);
    const lengths = fragmentLengths(sizes, messageSize('WatchResponse', answer) + 2, mostRequestBytes);
    let position = 0;
    for (const [index, length] of lengths.entries()) {
      const part = messages.slice(position, position + length);
      position += length;
      write({ ...answer, events: part, ...(index < lengths.length - 1 ? { fragment: true } : {}) });
    }
  };
  return {
    created: (watchId, revision) => {
      write({ header: header(revision), watchId, created: true });
    },
    refused: (cancelReason, revision) => {
      write({ header: header(revision), watchId: ALL_WATCHES, created: true, canceled: true, cancelReason });
    },
    cancelled: (watchId, revision) => {
      write({ header: header(revision), watchId, canceled: true });
    },
    compacted: (watchId, compactRevision) => {
      write({ header: header(0), watchId, canceled: true, compactRevision });
    },
    events,
    progress: (watchId, revision) => {
      write({ header: header(revision), watchId });
    },
    broken: (error) => {
      const { code, details } = refusalFor(error, options.onFault);
      call.emit('error', { code, details });
    },
    isFull: () => full,
    drained: async () => {
      if (!full || call.cancelled) return;
      draining ??= takesMore(call).finally(() => {
        draining = undefined;
      });
      await draining;
    },
  };
}

export function watchService(options: WatchOptions): UntypedServiceImplementation {
  const { hub, storage } = options;

  /** Why this client may not watch. */
  function refusalOf(call: Call): string | undefined {
    try {
      options.guard(call.metadata);
      return undefined;
    } catch (error) {
      return asGoText(refusalFor(error, options.onFault));
    }
  }

  return {
    Watch: (call: Call) => {
      options.onStream(call);
      const output = outputTo(call, options);
      const stream = new WatchStream(hub, storage, output);
      const timer = setInterval(() => {
        stream.notifyProgress();
      }, options.progressIntervalMs);
      let closed = false;
      const close = () => {
        if (closed) return;
        closed = true;
        clearInterval(timer);
        stream.close();
      };

      async function carryOut({ createRequest, cancelRequest, progressRequest }: WatchMessage): Promise<void> {
        if (createRequest) {
          const { watchId, startRevision } = createRequest;
          const early = toNumber(startRevision) < 0 ? errorText('compacted') : undefined;
          await stream.create(watchSpec(createRequest), toNumber(watchId), refusalOf(call) ?? early);
        } else if (cancelRequest) stream.cancel(toNumber(cancelRequest.watchId));
        else if (progressRequest) await stream.requestProgress();
      }

      let last = Promise.resolve();
      call.on('data', ({ message }: Received) => {
        options.onCall();
        last = last.then(() => (closed ? undefined : carryOut(message as WatchMessage)));
        last.catch((error: unknown) => {
          close();
          output.broken(error);
        });
      });
      // Not with `end`: a client that has nothing more to ask still watches, as grpcurl and gateways for HTTP do.
      call.on('cancelled', close);
      call.on('close', close);
      call.on('error', close);
    },
  };
}
