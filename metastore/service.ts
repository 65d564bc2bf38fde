/** Puts the parts together: a store, what reads and writes it, and the gRPC services in front. */
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { Server, ServerCredentials } from '@grpc/grpc-js';
import { errorFields, type Log } from './log.ts';
import { RpcError } from './engine/errors.ts';
import { inTime, type InTime } from './in-time.ts';
import { Renewals } from './lease/renewals.ts';
import { Sweeper } from './lease/sweeper.ts';
import { Reads } from './reading/reads.ts';
import { accessFor, authService } from './server/auth.ts';
import { clusterService } from './server/cluster.ts';
import { withoutDeadline } from './server/deadline.ts';
import { headerOf, type HeaderOf } from './server/encode.ts';
import { kvService } from './server/kv.ts';
import { leaseService } from './server/lease.ts';
import { maintenanceService } from './server/maintenance.ts';
import { Streams } from './server/streams.ts';
import type { CallContext } from './server/unary.ts';
import { watchService } from './server/watch.ts';
import { serviceDefinition } from './server/wire-types.ts';
import type { Settings } from './settings.ts';
import type { Storage } from './storage/storage.ts';
import { AUTO_COMPACTION_INTERVAL_MS, decideCompaction } from './upkeep/auto-compaction.ts';
import { Trimmer } from './upkeep/trimmer.ts';
import { Hub } from './watch/hub.ts';
import { Writes } from './writing/writes.ts';

export interface Service {
  /** The port it listens on. */
  readonly port: number;
  readonly close: () => Promise<void>;
}

/** A megabyte of keys at once keeps the lock for milliseconds; more would make others wait. */
const GROUP_LIMITS = { requests: 256, bytes: 1024 * 1024 };
/** etcd refuses beyond it too. */
const MOST_WAITING = 5000;
const READ_TOGETHER = 64;
/** What is compacted is removed after it, when the watches of all replicas have long seen it. */
const TRIM_DELAY_MS = 1_000;
const LAST_COMMIT_MS = 2_000;
/** For what has been answered and is not sent yet. */
const LAST_ANSWERS_MS = 1_000;
/** What etcd lets a message have on top of a request. */
const MESSAGE_OVERHEAD_BYTES = 512 * 1024;

function serverCredentials(tls: Settings['tls']): ServerCredentials {
  if (tls === undefined) return ServerCredentials.createInsecure();
  const authority = tls.trustedCaFile === undefined ? null : readFileSync(tls.trustedCaFile);
  return ServerCredentials.createSsl(
    authority,
    [{ cert_chain: readFileSync(tls.certFile), private_key: readFileSync(tls.keyFile) }],
    authority !== null,
  );
}

/** Where nothing else is said, clients are told the address that was given to listen on. */
const clientUrlOf = ({ advertiseClientUrl, listen, tls }: Settings) =>
  advertiseClientUrl === '' ? `${tls === undefined ? 'http' : 'https'}://${listen}` : advertiseClientUrl;

function listen(server: Server, settings: Settings): Promise<number> {
  return new Promise((resolve, reject) => {
    server.bindAsync(settings.listen, serverCredentials(settings.tls), (error, port) => {
      if (error === null) resolve(port);
      else reject(error);
    });
  });
}

export async function startService(settings: Settings, storage: Storage, log: Log): Promise<Service> {
  const { clusterId } = await storage.open();
  // Replicas are one member: whichever is asked, the answer is the database's.
  const memberId = clusterId;
  const header = headerOf({ clusterId, memberId });
  const onFault = (error: unknown) => {
    log('ERROR', 'fault', errorFields(error));
  };
  const waiting = { timeoutMs: settings.requestTimeoutMs, mostWaiting: MOST_WAITING, onFault };

  const trimmer = new Trimmer(storage, TRIM_DELAY_MS, onFault);
  const hub = new Hub(storage, { pollMs: settings.watchPollMs, onFault });
  const writes = new Writes(storage, {
    ...waiting,
    limits: GROUP_LIMITS,
    shortestTtl: settings.minLeaseTtl,
    onCommitted: ({ baseRevision, compacted, change }) => {
      if (change.events.length > 0) hub.committed(baseRevision, { events: change.events, through: change.revision });
      if (compacted) void trimmer.run();
    },
  });
  const reads = new Reads(storage, { ...waiting, concurrency: settings.readConnections, mostTogether: READ_TOGETHER });
  const renewals = new Renewals(storage, settings.requestTimeoutMs);
  let lastCall = performance.now();
  const isActive = () => hub.isWatched || performance.now() - lastCall < settings.idleCloseMs;
  const sweeper = new Sweeper(storage, writes, { isActive, onFault, now: () => performance.now() });
  const access = await accessFor(settings.user, Date.now);
  const streams = new Streams();

  const common: CallContext & { header: HeaderOf; inTime: InTime } = {
    guard: access.guard,
    onFault,
    header,
    onCall: () => {
      lastCall = performance.now();
      sweeper.wake();
    },
    onStream: (call) => {
      streams.opened(call);
    },
    inTime: (work) => inTime(work, settings.requestTimeoutMs),
  };
  const server = new Server({
    interceptors: [withoutDeadline],
    'grpc.max_receive_message_length': settings.maxRequestBytes + MESSAGE_OVERHEAD_BYTES,
    // Nobody reads what gRPC notes about each call.
    'grpc.enable_channelz': 0,
    'grpc.max_send_message_length': -1,
    // A client that has gone without a word gives its watches back.
    'grpc.keepalive_time_ms': 30_000,
    'grpc.keepalive_timeout_ms': 10_000,
    'grpc-node.flow_control_window': 4 * 1024 * 1024,
  });
  const { maxRequestBytes: mostRequestBytes } = settings;
  const limits = { operations: settings.maxTxnOps, keyBytes: storage.mostKeyBytes };
  const services = {
    KV: kvService({ ...common, reads, writes, limits, mostRequestBytes, trimmed: () => trimmer.run() }),
    Watch: watchService({
      ...common,
      hub,
      storage,
      mostRequestBytes,
      progressIntervalMs: settings.progressNotifyIntervalMs,
    }),
    Lease: leaseService({
      ...common,
      storage,
      writes,
      renewals,
      onGranted: (ttlMs) => {
        sweeper.granted(ttlMs);
      },
    }),
    Maintenance: maintenanceService({ ...common, storage, memberId }),
    Cluster: clusterService({ ...common, storage, memberId, clientUrl: clientUrlOf(settings) }),
    Auth: authService({ ...common, storage, access }),
  };
  for (const [name, implementation] of Object.entries(services))
    server.addService(serviceDefinition(name as keyof typeof services), implementation);

  const compaction = setInterval(() => {
    if (isActive()) void compactOld(storage, writes, settings.autoCompactionRevisions).catch(onFault);
  }, AUTO_COMPACTION_INTERVAL_MS).unref();
  const port = await listen(server, settings);
  sweeper.wake();
  // What a replica that has gone did not come to.
  void trimmer.run();
  return {
    port,
    close: async () => {
      clearInterval(compaction);
      sweeper.close();
      trimmer.close();
      // From here on clients go elsewhere with what is new.
      const answered = new Promise<void>((resolve) => {
        server.tryShutdown(() => {
          resolve();
        });
      });
      // Whoever waits for a commit is answered first, if the database is there.
      await Promise.race([writes.close(), sleep(LAST_COMMIT_MS, undefined, { ref: false })]);
      writes.giveUp();
      streams.end();
      await Promise.race([answered, sleep(LAST_ANSWERS_MS, undefined, { ref: false })]);
      // Without channelz this ends no connection that is left: those go with the process.
      server.forceShutdown();
      await storage.close();
    },
  };
}

async function compactOld(storage: Storage, writes: Writes, kept: number): Promise<void> {
  const decision = kept > 0 ? decideCompaction(await storage.ranges([]), kept) : undefined;
  if (decision?.action !== 'compact') return;
  // Another replica may have been faster.
  await writes.write({ kind: 'compact', revision: decision.revision }).catch(ignoreAnswers);
}

function ignoreAnswers(error: unknown): void {
  if (!(error instanceof RpcError)) throw error;
}
