/**
 * The local Aurora (REDKITE_METADATA=aurora): MariaDB in a container, at a fixed address of this copy's network. Its data is in the container
 * and goes with it, as what the emulator knows goes with the emulator, whose RDS has it as the endpoint of the template's cluster (gaps/aurora.py).
 */
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { logFile, logTail } from '../processes.ts';
import { podman } from '../runtime/podman.ts';
import type { LocalSettings } from '../settings.ts';

export const DATABASE_CONTAINER = 'metadata';
/** Its own at each start: after a reboot replicas would go on sending to the one before, for half a minute. */
const HARDWARE_ADDRESS = '02:00:00:00:33:06';
const PORT = 3306;
const CONNECT_TIMEOUT_MS = 1_000;

async function databaseRuns(settings: LocalSettings): Promise<boolean> {
  const filters = ['--filter', `name=^${DATABASE_CONTAINER}$`, '--filter', 'status=running'];
  return (await podman(settings, ['ps', '--quiet', ...filters])).trim() !== '';
}

/** Returns when the container runs. One that runs is left alone, whatever its image: the metadata of awake clusters is in it. */
export async function startDatabase(settings: LocalSettings, image: string): Promise<void> {
  if (await databaseRuns(settings)) return;
  await podman(settings, ['rm', '--ignore', '--force', DATABASE_CONTAINER]);
  await podman(settings, [
    ...['run', '--detach', '--pull=never', '--name', DATABASE_CONTAINER, '--ip', settings.network.database],
    ...['--mac-address', HARDWARE_ADDRESS, '--log-opt', `path=${logFile(settings, DATABASE_CONTAINER)}`],
    image,
  ]);
}

export async function awaitDatabase(settings: LocalSettings, timeoutMs: number): Promise<void> {
  const deadline = Date.now() + timeoutMs;
  while (!(await listens(settings.network.database))) {
    const isLate = Date.now() > deadline;
    if (isLate || !(await databaseRuns(settings))) {
      const what = isLate ? `did not listen within ${Math.round(timeoutMs / 1_000)} s` : 'ended while it started';
      throw new Error(
        `The local database for metadata ${what}. Log: ${logFile(settings, DATABASE_CONTAINER)}\n${logTail(settings, DATABASE_CONTAINER)}`,
      );
    }
    await sleep(200);
  }
}

function listens(host: string): Promise<boolean> {
  return new Promise((resolve) => {
    const connection = connect({ host, port: PORT, timeout: CONNECT_TIMEOUT_MS });
    const end = (answer: boolean) => () => {
      connection.destroy();
      resolve(answer);
    };
    connection.once('connect', end(true)).once('error', end(false)).once('timeout', end(false));
  });
}
