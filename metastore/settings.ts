/** Every option, once: `--max-txn-ops 256` or METASTORE_MAX_TXN_OPS=256. */
import { parseArgs } from 'node:util';

interface OptionSpec {
  readonly default: string | undefined;
  readonly help: string;
}

const OPTIONS = {
  listen: { default: '127.0.0.1:2379', help: 'host:port to serve on' },
  database: {
    default: undefined,
    help: 'mysql://user:password@host:port/name, with ?tls=verify or ?ca=<file> for TLS',
  },
  'database-secret': {
    default: '',
    help: 'ARN of a secret with username and password, in place of those in --database; it may be rotated',
  },
  'create-database': {
    default: 'true',
    help: 'false: it has been served before, and one that is gone or empty is not begun anew',
  },
  'former-database': {
    default: '',
    help: 'dropped once this one is served: the name of one that it has taken the place of',
  },
  drop: { default: 'false', help: 'true: nothing is served; the database and the former one are dropped, and it ends' },
  'advertise-client-url': { default: '', help: 'what the member list tells; by default where it listens' },
  'max-request-bytes': { default: '1572864', help: 'a larger write is refused, as by etcd' },
  'max-txn-ops': { default: '128', help: 'operations of one transaction, as with etcd' },
  'request-timeout-ms': { default: '7000', help: 'whoever waits longer is answered "request timed out"' },
  'min-lease-ttl': { default: '2', help: 'seconds; shorter leases are granted with it, as by etcd' },
  'progress-notify-interval-ms': { default: '600000', help: 'how often a quiet watch that asked for it is told so' },
  'idle-close-ms': { default: '60000', help: 'database connections that nobody needed for so long are closed' },
  'read-connections': { default: '4', help: 'snapshots that are read at once' },
  'watch-poll-ms': { default: '5', help: 'how often changes of other replicas are looked for while somebody watches' },
  'auto-compaction-revisions': { default: '0', help: 'older revisions are compacted every few minutes; 0: never' },
  'cert-file': { default: '', help: 'TLS: the certificate of this service' },
  'key-file': { default: '', help: 'TLS: its key' },
  'trusted-ca-file': { default: '', help: 'TLS: clients have to show a certificate of this authority' },
  user: { default: '', help: 'a name that clients have to give; then a password is needed too' },
  'password-file': { default: '', help: 'its password; or METASTORE_PASSWORD' },
} as const satisfies Readonly<Record<string, OptionSpec>>;

type OptionName = keyof typeof OPTIONS;
const NAMES = Object.keys(OPTIONS) as OptionName[];

export interface Settings {
  readonly listen: string;
  readonly database: string;
  /** Empty: none, and the user is that of `database`. */
  readonly databaseSecret: string;
  /** Where there is none, or an empty one. */
  readonly createDatabase: boolean;
  /** Empty: none. */
  readonly formerDatabase: string;
  readonly drop: boolean;
  readonly advertiseClientUrl: string;
  readonly maxRequestBytes: number;
  readonly maxTxnOps: number;
  readonly requestTimeoutMs: number;
  readonly minLeaseTtl: number;
  readonly progressNotifyIntervalMs: number;
  readonly idleCloseMs: number;
  readonly readConnections: number;
  readonly watchPollMs: number;
  readonly autoCompactionRevisions: number;
  readonly tls:
    { readonly certFile: string; readonly keyFile: string; readonly trustedCaFile: string | undefined } | undefined;
  readonly user: { readonly name: string; readonly password: string } | undefined;
}

export class SettingsError extends Error {
  override readonly name = 'SettingsError';
}

const variable = (name: string) => `METASTORE_${name.toUpperCase().replaceAll('-', '_')}`;

/** What to do when the database refuses the user. */
export const loginAdvice = ({ databaseSecret }: Pick<Settings, 'databaseSecret'>): string =>
  databaseSecret === ''
    ? 'correct user and password in --database (METASTORE_DATABASE), or give the user his rights, and start again'
    : `correct username and password in the secret ${databaseSecret}, or give the user his rights`;

export const HELP = [
  'Serves the API of etcd from a MySQL database.',
  '',
  ...NAMES.map((name) => {
    const { default: standard, help }: OptionSpec = OPTIONS[name];
    return `  --${name.padEnd(29)} ${help}${standard === undefined || standard === '' ? '' : ` (${standard})`}`;
  }),
].join('\n');

export function settingsFrom(
  args: readonly string[],
  env: Readonly<Record<string, string | undefined>>,
  readFile: (path: string) => string,
): Settings {
  const { values } = parseArgs({
    args: [...args],
    options: Object.fromEntries(NAMES.map((name) => [name, { type: 'string' as const }])),
  });
  const given = (name: OptionName): string => {
    const { default: standard }: OptionSpec = OPTIONS[name];
    const value = values[name] ?? env[variable(name)] ?? standard;
    if (value === undefined) throw new SettingsError(`--${name} or ${variable(name)} is needed.`);
    return value;
  };
  const whole = (name: OptionName, least: number): number => {
    const value = Number(given(name));
    if (!Number.isSafeInteger(value) || value < least)
      throw new SettingsError(`--${name} is a whole number of at least ${least}.`);
    return value;
  };
  const flag = (name: OptionName): boolean => {
    if (!['true', 'false'].includes(given(name))) throw new SettingsError(`--${name} is true or false.`);
    return given(name) === 'true';
  };
  const certFile = given('cert-file');
  const keyFile = given('key-file');
  const trustedCaFile = given('trusted-ca-file');
  if ((certFile === '') !== (keyFile === '')) throw new SettingsError('--cert-file and --key-file belong together.');
  if (certFile === '' && trustedCaFile !== '') throw new SettingsError('--trusted-ca-file needs --cert-file.');
  const name = given('user');
  const passwordFile = given('password-file');
  const password = passwordFile === '' ? env['METASTORE_PASSWORD'] : readFile(passwordFile).trimEnd();
  if (name !== '' && (password === undefined || password === ''))
    throw new SettingsError('--user needs --password-file or METASTORE_PASSWORD.');
  return {
    listen: given('listen'),
    database: given('database'),
    databaseSecret: given('database-secret'),
    createDatabase: flag('create-database'),
    drop: flag('drop'),
    formerDatabase: given('former-database'),
    advertiseClientUrl: given('advertise-client-url'),
    maxRequestBytes: whole('max-request-bytes', 1024),
    maxTxnOps: whole('max-txn-ops', 1),
    requestTimeoutMs: whole('request-timeout-ms', 1),
    minLeaseTtl: whole('min-lease-ttl', 1),
    progressNotifyIntervalMs: whole('progress-notify-interval-ms', 10),
    idleCloseMs: whole('idle-close-ms', 1),
    readConnections: whole('read-connections', 1),
    watchPollMs: whole('watch-poll-ms', 1),
    autoCompactionRevisions: whole('auto-compaction-revisions', 0),
    tls:
      certFile === ''
        ? undefined
        : { certFile, keyFile, trustedCaFile: trustedCaFile === '' ? undefined : trustedCaFile },
    user: name === '' || password === undefined ? undefined : { name, password },
  };
}
