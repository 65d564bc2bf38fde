/** redkite local up, down, status, logs: the AWS on this machine, of the clone that the command lies in. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { LOGGED_PARTS, taskLogGroup } from '../../functions/common/cluster/names.ts';
import { logFile, runningPid, startedDaemons } from '../../local/processes.ts';
import { foldersOf, LOCAL_STAGE } from '../../local/settings.ts';
import { clientConfig } from '../../local/stack/aws.ts';
import { forEach } from '../at-once.ts';
import { askAws } from '../aws-json.ts';
import type { Outcome } from '../context.ts';
import { CommandError } from '../errors.ts';
import { clusterPath } from '../follow/follow.ts';
import type { Surroundings } from '../terminal.ts';
import { table } from '../text/table.ts';

/** What stands behind `npm start`, and is started the same way here. */
const LAUNCHER = join('local', 'launch.mjs');

function cloneOf({ home }: Surroundings): string {
  if (existsSync(join(home, LAUNCHER))) return home;
  throw new CommandError('usage', 'no_clone', `Local mode is part of the repository, and ${home} is no clone of it.`, {
    advice:
      'In a clone: npm start. To have this command work from every folder, run there: npm run build:cli && npm link',
  });
}

export async function startLocal(around: Surroundings): Promise<Outcome> {
  await launch(around, 'up', 'Local mode did not come up');
  return { ...localStatus(around), next: [['redkite cluster list', 'the clusters that run in it']] };
}

export async function stopLocal(around: Surroundings): Promise<Outcome> {
  await launch(around, 'down', 'Local mode did not end');
  return localStatus(around);
}

async function launch(around: Surroundings, verb: string, failure: string): Promise<void> {
  const code = await around.launch(join(cloneOf(around), LAUNCHER), verb);
  if (code === 0) return;
  throw new CommandError('failed', 'local_mode', `${failure}; why is said above.`, {
    advice: 'See what runs, and where its logs are: redkite local status',
  });
}

export function localStatus(around: Surroundings): Outcome {
  const folder = cloneOf(around);
  const folders = foldersOf(folder);
  const parts = startedDaemons(folders).map((name) => ({
    ...{ name, running: runningPid(folders, name) !== undefined },
    log: logFile(folders, name),
  }));
  const data = { folder, parts };
  if (parts.length === 0) {
    return { data, text: `No local mode runs in ${folder}.`, next: [['redkite local up', 'start it']] };
  }
  const rows = parts.map(({ name, running, log }) => [name, running ? 'running' : 'ended', log]);
  return { data, text: table([{ head: 'PART' }, { head: 'STATE' }, { head: 'LOG' }], rows) };
}

const streamsSchema = z.object({
  logStreams: z.array(z.object({ logStreamName: z.string() })),
  nextToken: z.string().optional(),
});
const eventsSchema = z.object({ events: z.array(z.object({ timestamp: z.number(), message: z.string() })) });

type Ask = <Schema extends z.ZodType>(name: string, body: object, schema: Schema) => Promise<z.output<Schema>>;
interface Stream {
  readonly logGroupName: string;
  /** `<cluster>/<role>/<container>/<task>`. */
  readonly logStreamName: string;
}
const roleOf = ({ logStreamName }: Stream) => logStreamName.split('/')[1] ?? '';

/** Of one group, some wakes back; who wants older lines wants another tool. */
const MOST_STREAMS = 15;

/** Those of other clusters may be newer. */
async function newestStreams(ask: Ask, logGroupName: string, cluster: string): Promise<Stream[]> {
  const found: string[] = [];
  let nextToken: string | undefined;
  do {
    const question = { logGroupName, orderBy: 'LastEventTime', descending: true, nextToken };
    const page = await ask('DescribeLogStreams', question, streamsSchema);
    const names = page.logStreams.map(({ logStreamName }) => logStreamName);
    found.push(...names.filter((name) => name.startsWith(`${cluster}/`)));
    ({ nextToken } = page);
  } while (nextToken !== undefined && found.length < MOST_STREAMS);
  return found.slice(0, MOST_STREAMS).map((logStreamName) => ({ logGroupName, logStreamName }));
}

/** The last `lines` of what the tasks of a cluster wrote, of all of them or of one role; also of those that have ended. */
export async function localLogs(
  around: Surroundings,
  cluster: string,
  role: string | undefined,
  { lines }: { readonly lines: number },
): Promise<Outcome> {
  clusterPath(cluster);
  const folder = cloneOf(around);
  const copy = (await around.localCopies()).find(({ root }) => root === folder);
  if (copy === undefined || runningPid(foldersOf(folder), 'emulator') === undefined) {
    throw new CommandError(
      'unreachable',
      'no_local_mode',
      `The local mode in ${folder} does not run, and its logs are gone with it.`,
      {
        advice: 'Start it: redkite local up',
      },
    );
  }
  const ask: Ask = (name, body, schema) =>
    askAws(clientConfig(copy), { service: 'logs', target: `Logs_20140328.${name}`, body }, schema);
  const groups = LOGGED_PARTS.map((part) => taskLogGroup(LOCAL_STAGE, part));
  const ofCluster = (await forEach(groups, (group) => newestStreams(ask, group, cluster))).flat();
  const streams = ofCluster.filter((stream) => role === undefined || roleOf(stream) === role);
  if (streams.length === 0) {
    const roles = [...new Set(ofCluster.map(roleOf))].sort().join(', ');
    throw new CommandError('missing', 'no_logs', `No ${role ?? 'task'} of ${cluster} has written anything.`, {
      advice: roles === '' ? 'See which clusters there are: redkite cluster list' : `There are logs of ${roles}.`,
    });
  }
  const found = await forEach(streams, async (stream) => {
    const { events } = await ask('GetLogEvents', { ...stream, limit: lines, startFromHead: false }, eventsSchema);
    return events.map(({ timestamp, message }) => ({ timestamp, role: roleOf(stream), message }));
  });
  const last = found
    .flat()
    .sort((a, b) => a.timestamp - b.timestamp)
    .slice(-lines);
  const width = Math.max(...last.map((line) => line.role.length));
  const text = last.map((line) => (role === undefined ? `${line.role.padEnd(width)}  ${line.message}` : line.message));
  return { data: { lines: last }, text: text.join('\n') };
}
