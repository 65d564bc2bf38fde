/** The service as a process: `node metastore/main.ts --listen host:port --database mysql://...`. */
import { readFileSync } from 'node:fs';
import { errorFields, log } from './log.ts';
import { startService, type Service } from './service.ts';
import { HELP, loginAdvice, settingsFrom, SettingsError, type Settings } from './settings.ts';
import { databaseAddress } from './storage/mysql/address.ts';
import { dropDatabases } from './storage/mysql/drop.ts';
import { isRefused } from './storage/mysql/failures.ts';
import { rotatingLogIn } from './storage/mysql/login.ts';
import { mysqlStorage } from './storage/mysql/mysql-storage.ts';
import { secretReader } from './storage/mysql/secret.ts';

/** Aurora takes some fifteen seconds to resume, and no answer before that is no failure. */
const CONNECT_TIMEOUT_MS = 10_000;
const STATEMENT_TIMEOUT_MS = 30_000;
/** A password that is being changed takes effect in the database some time before or after it is in the secret. */
const REFUSED_MS = 60_000;

function readSettings(): Settings {
  if (process.argv.includes('--help')) {
    process.stdout.write(`${HELP}\n`);
    process.exit(0);
  }
  try {
    return settingsFrom(process.argv.slice(2), process.env, (path) => readFileSync(path, 'utf8'));
  } catch (error) {
    process.stderr.write(`${error instanceof SettingsError ? error.message : String(error)}\n`);
    process.exit(2);
  }
}

const settings = readSettings();

let service: Service | undefined;
let isEnding = false;
/** Once, for the first reason there is. */
function end(exitCode: number, ...reason: Parameters<typeof log>): void {
  if (isEnding) return;
  isEnding = true;
  log(...reason);
  // Whoever waits for the database has nothing to end.
  void (service?.close() ?? Promise.resolve()).then(() => process.exit(exitCode));
}
// From the first moment: as process 1 of a container it would hear no signal that nobody listens for, and be killed after its time.
for (const signal of ['SIGTERM', 'SIGINT'] as const) {
  process.on(signal, () => {
    end(0, 'INFO', 'stopping', { signal });
  });
}

const database = {
  address: databaseAddress(settings.database),
  ...(settings.databaseSecret === '' ? {} : { logIn: rotatingLogIn(secretReader(settings.databaseSecret)) }),
  connectTimeoutMs: CONNECT_TIMEOUT_MS,
  statementTimeoutMs: STATEMENT_TIMEOUT_MS,
  onFailure: ({ what = 'drop', error, failures }: { what?: string; error: unknown; failures: number }) => {
    const next = isRefused(error) ? { next: loginAdvice(settings) } : {};
    log('WARN', 'the database did not answer', { for: what, failures, ...errorFields(error), ...next });
  },
};

const storage = mysqlStorage({
  ...database,
  mayCreate: settings.createDatabase,
  idleMs: settings.idleCloseMs,
  readConnections: settings.readConnections,
  onRecovery: (what) => {
    log('INFO', 'the database answers again', { for: what });
  },
  refusedMs: REFUSED_MS,
  onRefused: (error) => {
    end(1, 'ERROR', 'the database refuses the user', { ...errorFields(error), next: loginAdvice(settings) });
  },
});

/** False where they are left behind, which costs a few megabytes: no reason to stop serving. */
async function drop(databases: readonly string[]): Promise<boolean> {
  try {
    await dropDatabases(database, databases);
    log('INFO', 'databases are gone', { databases });
    return true;
  } catch (error) {
    log('WARN', 'databases were not dropped', { databases, ...errorFields(error) });
    return false;
  }
}

const own = database.address.database;
const former = ['', own].includes(settings.formerDatabase) ? [] : [settings.formerDatabase];
if (settings.drop) process.exit((await drop([own, ...former])) ? 0 : 1);

try {
  service = await startService(settings, storage, log);
  log('INFO', 'serving', { listen: settings.listen, port: service.port });
  if (former.length > 0) await drop(former);
} catch (error) {
  log('ERROR', 'could not start', errorFields(error));
  process.exit(1);
}
