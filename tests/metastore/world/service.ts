/** The metastore: several replicas on one database, as processes on loopback, with the file and the bounds of memory of the image. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from '../../fixtures/ports.ts';
import { bundle } from '../../../metastore/bundle.ts';
import { imageArguments } from './image.ts';
import { mariadbPrograms } from './mariadb-programs.ts';
import { startDatabase } from './database.ts';
import { listens, part } from './process.ts';
import type { Database, World } from './world.ts';

export interface ServiceOptions {
  readonly replicas: number;
  /** Whether their clocks can be set; that costs each of them a look at a file now and then. */
  readonly clocks?: boolean;
  /** Of each replica, as on its command line. */
  readonly flags?: readonly string[];
  readonly databaseFlags?: readonly string[];
}

/** A clock that is read through libfaketime, and the way to set it. Timers go on as they were: a clock that is set does not stop them. */
function clock(library: string, file: string) {
  const set = (seconds: number) => {
    writeFileSync(file, `${seconds < 0 ? '' : '+'}${seconds}`);
  };
  set(0);
  return {
    set,
    env: {
      LD_PRELOAD: library,
      FAKETIME_TIMESTAMP_FILE: file,
      FAKETIME_CACHE_DURATION: '1',
      FAKETIME_DONT_FAKE_MONOTONIC: '1',
    },
  };
}

export async function startService({
  replicas: count,
  clocks: settable = false,
  flags = [],
  databaseFlags = [],
}: ServiceOptions): Promise<World & { readonly database: Database }> {
  const folder = mkdtempSync(join(tmpdir(), 'redkite-metastore-'));
  const file = join(folder, 'metastore.mjs');
  writeFileSync(file, await bundle());
  const database = await startDatabase(folder, databaseFlags);
  const endpoints = (await freePorts(count)).map((port) => `127.0.0.1:${port}`);
  const { fakeTime } = await mariadbPrograms();
  const clocks = settable ? endpoints.map((_, index) => clock(fakeTime, join(folder, `clock-${index}`))) : [];
  const replicas = endpoints.map((endpoint, index) =>
    part({
      name: `replica ${index}`,
      command: process.execPath,
      args: [...imageArguments(file, endpoint), '--database', database.url, ...flags],
      env: clocks[index]?.env ?? {},
      logFile: join(folder, `replica-${index}.log`),
      ready: () => listens(endpoint),
    }),
  );
  const close = async () => {
    for (const replica of replicas) await replica.kill();
    await database.kill();
    if (process.env['REDKITE_KEEP'] === undefined) rmSync(folder, { recursive: true, force: true });
    else process.stderr.write(`kept: ${folder}\n`);
  };
  try {
    // The first makes the schema; the others find it, or wait for it.
    await Promise.all(replicas.map((replica) => replica.start()));
  } catch (error) {
    await close();
    throw error;
  }
  return { name: 'service', endpoints, replicas, database, clocks: clocks.map(({ set }) => set), close };
}
