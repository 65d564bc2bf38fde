/** What is compared, all of it as processes on loopback: the metastore and kine on one MariaDB, and etcd. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { LocalSettings } from '../../local/settings.ts';
import { ensureGoProgram, type GoProgram } from '../../local/setup/go-program.ts';
import { startEtcd } from '../../tests/fixtures/etcd.ts';
import { freePorts } from '../../tests/fixtures/ports.ts';
import { listens, part } from '../../tests/metastore/world/process.ts';
import { startService } from '../../tests/metastore/world/service.ts';
import type { Part } from '../../tests/metastore/world/world.ts';

/** As a cluster has them by default, like its three members of etcd. */
const REPLICAS = 2;
const KINE: GoProgram = { name: 'kine', path: 'github.com/k3s-io/kine', version: 'v0.17.8' };
/** What was acknowledged survives the machine, as with etcd; and a million keys are in memory. */
const DATABASE_FLAGS = ['--innodb-flush-log-at-trx-commit=1', '--innodb-buffer-pool-size=1G'];

export interface Servers {
  /** Endpoints, host:port. */
  readonly ours: readonly string[];
  readonly kine: readonly string[];
  readonly etcd: readonly string[];
  /** Of the metastore. */
  readonly replicas: readonly Part[];
  readonly close: () => Promise<void>;
}

/** `connections`: how many kine keeps. With the 20 of its default it would open another one for most puts. */
export async function startServers(
  settings: LocalSettings,
  connections: number,
  report: (line: string) => void,
): Promise<Servers> {
  const kineProgram = await ensureGoProgram(settings, KINE, report);
  const folder = mkdtempSync(join(tmpdir(), 'redkite-bench-'));
  const ends: (() => Promise<void>)[] = [];
  const close = async () => {
    for (const end of ends.toReversed()) await end();
    rmSync(folder, { recursive: true, force: true });
  };
  try {
    const service = await startService({ replicas: REPLICAS, databaseFlags: DATABASE_FLAGS });
    ends.push(service.close);
    const { endpoints: ours, replicas, database } = service;
    const [kine = ''] = (await freePorts(1)).map((port) => `127.0.0.1:${port}`);
    const { username, password, host } = new URL(database.url);
    // One process: more of them would only read along what it writes, on the same processor.
    const peer = part({
      ...{ logFile: join(folder, 'kine.log'), ready: () => listens(kine) },
      name: 'kine',
      command: kineProgram,
      args: [
        ...['--endpoint', `mysql://${username}:${password}@tcp(${host})/kine`, '--listen-address', kine],
        ...['--datastore-max-idle-connections', String(connections), '--metrics-bind-address', '0'],
      ],
    });
    ends.push(() => peer.kill());
    await peer.start();
    const quorum = await startEtcd({ members: 3 });
    ends.push(quorum.close);
    return { ours, kine: [kine], etcd: quorum.endpoints, replicas, close };
  } catch (error) {
    await close();
    throw error;
  }
}
