/** etcdctl against one world, and what it says without what differs between two worlds that are the same. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';

export interface Background {
  /** Returns when its output has this in it. */
  readonly until: (text: string) => Promise<void>;
  readonly write: (line: string) => void;
  /** Interrupts it and adds what it said to the record. */
  readonly stop: () => Promise<void>;
}

export interface Control {
  /** Runs it and adds what it said, and how it ended, to the record; returns the output as it was. */
  readonly run: (args: readonly string[], stdin?: string) => Promise<string>;
  /** Runs it and returns what it said; nothing is added to the record. */
  readonly look: (args: readonly string[]) => Promise<string>;
  readonly start: (args: readonly string[]) => Background;
  readonly note: (text: string) => void;
}

export interface Recorder {
  readonly control: Control;
  readonly record: readonly string[];
}

/** Another lease, or another cluster, has another one. */
const NUMBERS: readonly (readonly [pattern: RegExp, instead: string])[] = [
  [
    /"(cluster_id|member_id|raft_term|leader|raftIndex|raftTerm|raftAppliedIndex|dbSize|dbSizeInUse|dbSizeQuota)":\d+/g,
    '"$1":n',
  ],
  [/"(ClusterID|MemberID|RaftTerm)" : \d+/g, '"$1" : n'],
  [/127\.0\.0\.1:\d+/g, 'endpoint'],
  [/took = \S+/g, 'took = t'],
  [/"took":"[^"]+"/g, '"took":"t"'],
  [/remaining\((\d+)s\)/g, 'remaining'],
  [/"ttl":\d+/g, '"ttl":t'],
];
/** In keys without leading zeros. */
const LEASE = /\b[0-9a-f]{16}\b|(?<=\/)[0-9a-f]{10,15}\b/g;
/** Of leases, which are printed as numbers too. One in some thousand has no letter in hexadecimal: up to 16 digits are decimal only as a field's value. */
const LARGE = /\b\d{17,20}\b|(?<=":|" : )\d{15,16}\b/g;

function normaliser(): (text: string) => string {
  const leases = new Map<string, number>();
  const named = (hexadecimal: string) => {
    const id = hexadecimal.padStart(16, '0');
    if (!leases.has(id)) leases.set(id, leases.size);
    return `lease ${leases.get(id) ?? 0}`;
  };
  return (text) => {
    let plain = text;
    for (const [pattern, instead] of NUMBERS) plain = plain.replace(pattern, instead);
    return plain.replace(LARGE, (decimal) => named(BigInt(decimal).toString(16))).replace(LEASE, named);
  };
}

/** `check perf` takes a minute by itself. */
const COMMAND_MS = 180_000;

export function recorder(etcdctl: string, endpoints: readonly string[]): Recorder {
  const normal = normaliser();
  const record: string[] = [];
  const env = { ETCDCTL_ENDPOINTS: endpoints.join(','), ETCDCTL_COMMAND_TIMEOUT: '20s', ETCDCTL_DIAL_TIMEOUT: '20s' };
  const add = (args: readonly string[], out: string, err: string, end: string | number) => {
    // Its log has times and addresses in it; the error itself comes in a line of its own.
    const errors = err
      .split('\n')
      .filter((line) => !line.startsWith('{"level"'))
      .join('\n');
    record.push(normal(`etcdctl ${args.join(' ')}\n${out}\n${errors}\nended with ${end}`));
  };
  const execute = (args: readonly string[], stdin = '') =>
    execa(etcdctl, args, { env, input: stdin, reject: false, timeout: COMMAND_MS });
  return {
    record,
    control: {
      look: async (args) => (await execute(args)).stdout,
      note: (text) => record.push(normal(text)),
      run: async (args, stdin) => {
        const { stdout, stderr, exitCode, signal } = await execute(args, stdin);
        add(args, stdout, stderr, exitCode ?? signal ?? 'nothing');
        return stdout;
      },
      start: (args) => {
        const child = spawn(etcdctl, args, { env: { ...process.env, ...env } });
        let out = '';
        let err = '';
        child.stdout.on('data', (data: Buffer) => {
          out += data.toString('latin1');
        });
        child.stderr.on('data', (data: Buffer) => {
          err += data.toString('latin1');
        });
        return {
          until: async (text) => {
            const deadline = Date.now() + COMMAND_MS;
            while (!out.includes(text)) {
              if (child.exitCode !== null || Date.now() > deadline) {
                throw new Error(`etcdctl ${args.join(' ')} did not say ${text}: ${out}${err}`);
              }
              const again = new AbortController();
              await Promise.race([
                once(child.stdout, 'data', { signal: again.signal }),
                sleep(100, undefined, { signal: again.signal }),
              ]).finally(() => {
                again.abort();
              });
            }
          },
          write: (line) => child.stdin.write(`${line}\n`),
          stop: async () => {
            if (child.exitCode === null) {
              const ended = once(child, 'close');
              child.kill('SIGINT');
              await ended;
            }
            add(args, out, err, child.exitCode ?? child.signalCode ?? 'nothing');
          },
        };
      },
    },
  };
}
