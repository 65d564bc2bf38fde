/** etcd's Lease service. */
import { randomBytes } from 'node:crypto';
import type { ServerDuplexStream, UntypedServiceImplementation } from '@grpc/grpc-js';
import { NO_LEASE } from '../engine/model.ts';
import type { InTime } from '../in-time.ts';
import type { Renewals } from '../lease/renewals.ts';
import type { Storage } from '../storage/storage.ts';
import type { Writes } from '../writing/writes.ts';
import type { HeaderOf } from './encode.ts';
import { refusalFor } from '../refusal.ts';
import { unary, type CallContext } from './unary.ts';
import { fromBigint, toBigint, toNumber, type Int64, type Received } from './wire-types.ts';

export interface LeaseOptions extends CallContext {
  readonly storage: Pick<Storage, 'lease' | 'leases'>;
  readonly writes: Writes;
  readonly renewals: Renewals;
  readonly header: HeaderOf;
  readonly onGranted: (ttlMs: number) => void;
  readonly inTime: InTime;
}

/** Positive, as etcd's own choice is. */
const newId = () => (randomBytes(8).readBigUInt64BE() >> 1n) | 1n;

interface IdMessage {
  readonly ID: Int64;
}

function keepAlive(options: LeaseOptions, call: ServerDuplexStream<Received, object>): void {
  const { renewals, header } = options;
  const fail = (error: unknown) => {
    const { code, details } = refusalFor(error, options.onFault);
    call.emit('error', { code, details });
  };
  try {
    options.guard(call.metadata);
  } catch (error) {
    fail(error);
    return;
  }
  // Answers follow the order of the requests; a client that has said all it wants still gets them.
  let last = Promise.resolve();
  call.on('data', ({ message }: Received) => {
    options.onCall();
    const id = toBigint((message as IdMessage).ID);
    const renewal = renewals.renew(id);
    last = Promise.all([renewal, last]).then(([{ revision, ttl }]) => {
      if (!call.cancelled) call.write({ header: header(revision), ID: fromBigint(id), TTL: ttl });
    });
    last.catch(fail);
  });
  call.on('end', () => {
    void last.then(
      () => call.end(),
      () => undefined,
    );
  });
  call.on('error', () => undefined);
}

export function leaseService(options: LeaseOptions): UntypedServiceImplementation {
  const { storage, writes, header, inTime } = options;
  const revoke = unary(options, async ({ message }) => {
    const id = toBigint((message as IdMessage).ID);
    const { revision } = await writes.write({ kind: 'revoke', id, expired: false });
    return { header: header(revision) };
  });
  return {
    LeaseGrant: unary(options, async ({ message }) => {
      const { TTL, ID } = message as IdMessage & { readonly TTL: Int64 };
      const asked = toBigint(ID);
      const { revision, id, ttl } = await writes.write({
        kind: 'grant',
        id: asked === NO_LEASE ? newId() : asked,
        ttl: toNumber(TTL),
      });
      options.onGranted(ttl * 1000);
      return { header: header(revision), ID: fromBigint(id), TTL: ttl };
    }),
    LeaseRevoke: revoke,
    LeaseKeepAlive: (call: ServerDuplexStream<Received, object>) => {
      options.onStream(call);
      keepAlive(options, call);
    },
    LeaseTimeToLive: unary(options, async ({ message }) => {
      const { ID, keys } = message as IdMessage & { readonly keys: boolean };
      const id = toBigint(ID);
      const { revision, detail } = await inTime((isWanted) => storage.lease(id, keys, isWanted));
      if (detail === undefined) return { header: header(revision), ID: fromBigint(id), TTL: -1 };
      const { lease, now } = detail;
      return {
        header: header(revision),
        ID: fromBigint(id),
        // Whole seconds that are left, as etcd rounds them; 0 for one that is about to go.
        TTL: Math.max(0, Math.floor((lease.expiresAt - now) / 1000)),
        grantedTTL: lease.ttl,
        keys: detail.keys,
      };
    }),
    LeaseLeases: unary(options, async () => {
      const { revision, ids } = await inTime(storage.leases);
      return { header: header(revision), leases: ids.map((id) => ({ ID: fromBigint(id) })) };
    }),
  };
}
