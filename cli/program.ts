/**
 * The command line: one noun, one verb, and the cluster. Help, docs/cli.md and what is accepted all come from here. What a
 * verb does is loaded when it runs, so that help is there at once.
 */
import { Command, InvalidArgumentError, Option } from 'commander';
import { LONGEST_PAUSE_HOURS } from '../functions/common/cluster/pause.ts';
import packages from '../package.json' with { type: 'json' };
import type { Context, Outcome } from './context.ts';
import { EXITS } from './errors.ts';
import { addCompletion, addDoctor, addLocalVerbs, type ActHere } from './own-verbs.ts';
import type { TargetChoice } from './target/target.ts';
import { parseTaskCount, TASK_COUNT_HINT, type TaskCount } from './text/written.ts';
import type { ArchiveOption, RestoreOptions } from './verbs/archive.ts';
import type { CloneOptions, CreateOptions, ListOptions, WaitOptions } from './verbs/cluster.ts';
import type { CostOptions } from './verbs/cost.ts';
import type { DeleteOptions } from './verbs/delete.ts';
import type { IdleOptions } from './verbs/idle.ts';
import type { MigrateOptions } from './verbs/migrate.ts';
import type { OpenOptions } from './verbs/open.ts';
import type { ShowOptions } from './verbs/operation.ts';
import type { PauseOptions } from './verbs/pause.ts';
import type { RecoverOptions } from './verbs/recover.ts';
import type { ReshapeOptions, ScaleOptions } from './verbs/reshape.ts';

export interface GlobalOptions extends TargetChoice {
  readonly json?: true;
}

/** Nothing comes of a verb that has shown all it had to. */
export type Verb = (context: Context) => Promise<Outcome | undefined>;
/** Runs a verb with what it needs, and shows its outcome. */
export type Act = (verb: Verb) => Promise<void>;

function whole(text: string): number {
  if (!/^\d+$/.test(text)) throw new InvalidArgumentError('It must be a whole number.');
  return Number(text);
}

function taskCount(text: string): TaskCount {
  const count = parseTaskCount(text);
  if (count === undefined) throw new InvalidArgumentError(TASK_COUNT_HINT);
  return count;
}

/** An option that may be given several times. */
const several = (value: string, before: readonly string[] | undefined) => [...(before ?? []), value];

const noWait = () => new Option('--no-wait', 'say what was started, and do not wait for its end');
const planned = () => new Option('--dry-run', 'only tell what would change, which roles start anew, and what it costs');
const ownHost = () =>
  new Option('--host <name>', 'a host name of its own, beside <cluster>.*; may be given again').argParser(several);
const itsCluster = () =>
  new Option('--cluster <cluster>', 'needed where its name does not begin with that of its cluster');
const anArchive = () => new Option('--archive <archive>', 'the newest by default');

const HELP_WIDTH = 80;

/** `out` gets help; what is wrong with the arguments is thrown. */
export function buildProgram(act: Act, out: (text: string) => void, here: ActHere): Command {
  const program = new Command('redkite')
    .configureOutput({
      ...{ writeOut: out, writeErr: () => undefined, outputError: () => undefined },
      // The same everywhere: docs/cli.md has it too.
      ...{ getOutHelpWidth: () => HELP_WIDTH, getOutHasColors: () => false },
    })
    .description('Milvus clusters in your AWS account, asleep when nobody uses them.')
    .version(packages.version, '--version', 'show the version')
    .helpOption('-h, --help', 'show help')
    .exitOverride()
    .option('--json', 'data, and errors, as one JSON document on stdout')
    .option('--stage <stage>', 'the deployment (REDKITE_STAGE); `local` is local mode')
    .option('--region <region>', 'of AWS, as for every AWS tool (AWS_REGION, the profile)')
    .option('--profile <name>', 'of AWS credentials (AWS_PROFILE)')
    .option('--api-url <url>', 'address of the API (REDKITE_API_URL), in place of looking for it')
    .addHelpText('afterAll', ({ command }) => `\n${command.parent === null ? ENDING : MORE}`)
    .helpCommand(false);
  const noun = (name: string, what: string) => program.command(name).description(what).helpCommand(false);
  addClusterVerbs(noun('cluster', 'Create clusters, look at them, put them to sleep and wake them'), act);
  addArchiveVerbs(noun('archive', "Archives of a cluster's metadata, and going back to one"), act);
  program
    .command('cost')
    .description('What a cluster costs awake and asleep, what this month has cost, and what sleep saved')
    .argument('[cluster]', 'all of them in a table by default')
    .option('--month <month>', 'such as 2026-11; the present one by default')
    .action((name: string | undefined, options: CostOptions) =>
      act(async (context) => (await import('./verbs/cost.ts')).showCost(context, name, options)),
    );
  program
    .command('open')
    .description('Open the web console in your browser, and serve it until Ctrl-C')
    .option('--port <number>', 'of 127.0.0.1, where it is served; a free one by default', whole)
    .option('--no-browser', 'only print its address')
    .action((options: OpenOptions) =>
      act(async (context) => (await import('./verbs/open.ts')).openConsole(context, options)),
    );
  // As the API calls one.
  addOperationVerbs(noun('operation', 'What was done with a cluster, and is under way').alias('execution'), act);
  addDoctor(program, here);
  addLocalVerbs(noun('local', 'The AWS on this machine, to try Redkite without an account'), here, whole);
  addCompletion(program, here);
  return program;
}

const MORE = 'Also --json, --stage, --region, --profile and --api-url: redkite --help';

const ENDING = [
  'Without --stage, --region, --profile or --api-url it talks to the local mode',
  'that runs on this machine, else to the one deployment in your AWS account. It',
  'says on stderr which one it is.',
  '',
  'Exit codes:',
  ...Object.values(EXITS).map(({ code, when }) => `  ${code}  ${when}`),
].join('\n');

function addCreateVerbs(cluster: Command, act: Act): void {
  const verbs = () => import('./verbs/cluster.ts');
  cluster
    .command('create')
    .description('Create a Milvus cluster, and wait until it is awake')
    .argument('<name>', 'which becomes part of its host name')
    .option('--release <version>', 'of Milvus')
    .option('--metadata <store>', 'where its metadata is: etcd (so without it), or aurora where the deployment has one')
    .option(
      '--members <number>',
      'of its etcd quorum: 1 (for trying out), 3 or 5; with aurora its replicas, 1 to 5',
      whole,
    )
    .addOption(ownHost())
    .option('--spec <file>', 'everything else: the body of POST /clusters as JSON (`-`: from stdin)')
    .addOption(noWait())
    .action((name: string, options: CreateOptions) =>
      act(async (context) => (await verbs()).createCluster(context, name, options)),
    );
  cluster
    .command('clone')
    .description('Create a cluster with a copy of the data of another one, which may be awake, asleep or deleted')
    .argument('<cluster>')
    .argument('<name>', 'of the new one')
    .option('--archive <archive>', 'as it was then; as it is now by default')
    .option('--metadata <store>', 'etcd or aurora; where the other one has it by default')
    .addOption(ownHost())
    .addOption(noWait())
    .action((origin: string, name: string, options: CloneOptions) =>
      act(async (context) => (await verbs()).cloneCluster(context, origin, name, options)),
    );
}

function addClusterVerbs(cluster: Command, act: Act): void {
  const verbs = () => import('./verbs/cluster.ts');
  addCreateVerbs(cluster, act);
  cluster
    .command('list')
    .description('List all clusters with their phases')
    .option('--deleted', 'those that were deleted and can come back')
    .action((options: ListOptions) => act(async (context) => (await verbs()).listClusters(context, options)));
  cluster
    .command('show')
    .description('Show a cluster: why it is awake or failed, and when it may fall asleep')
    .argument('<cluster>')
    .option('--watch', 'wait until nothing is under way')
    .action((name: string, options: { readonly watch?: boolean }) =>
      act(async (context) => (await verbs()).showCluster(context, name, options)),
    );
  cluster
    .command('sleep')
    .description('Put a cluster to sleep, and wait until it is; the next request wakes it')
    .argument('<cluster>')
    .addOption(noWait())
    .action((name: string, options: WaitOptions) =>
      act(async (context) => (await verbs()).sleepCluster(context, name, options)),
    );
  cluster
    .command('wake')
    .description('Wake a cluster, and wait until it is awake')
    .argument('<cluster>')
    .addOption(noWait())
    .action((name: string, options: WaitOptions) =>
      act(async (context) => (await verbs()).wakeCluster(context, name, options)),
    );
  addPersonVerbs(cluster, act);
  addReshapeVerbs(cluster, act);
  cluster
    .command('delete')
    .description('Delete a cluster; its data stays unless you say otherwise. What goes is told, and asked about, first')
    .argument('<cluster>')
    .option('--with-data', 'delete its objects and archives too: then nothing can bring it back')
    .option('--dry-run', 'only tell what would go, and what would stay')
    .option('--yes', 'do not ask')
    .addOption(noWait())
    .action((name: string, options: DeleteOptions) =>
      act(async (context) => (await import('./verbs/delete.ts')).deleteCluster(context, name, options)),
    );
  cluster
    .command('undelete')
    .description('Have a deleted cluster back, asleep, as long as its data is there')
    .argument('<name>')
    .action((name: string) =>
      act(async (context) => (await import('./verbs/delete.ts')).undeleteCluster(context, name)),
    );
  cluster
    .command('idle')
    .description('Show when a cluster falls asleep by itself, or change it')
    .argument('<cluster>')
    .option('--window <minutes>', 'without a request, after which it falls asleep', whole)
    .option('--minimum-awake <minutes>', 'that it stays awake at least after a wake', whole)
    .option(
      '--keep-awake <time>',
      'when it does not: "0 8 * * 1-5 for 600 in Europe/Berlin" (cron pattern, minutes, time zone); may be given again, and takes the place of those before; `none`',
      several,
    )
    .option('--never', 'it never falls asleep by itself, until --window is given')
    .action((name: string, options: IdleOptions) =>
      act(async (context) => (await import('./verbs/idle.ts')).idlePolicy(context, name, options)),
    );
}

/** For a person who has to work on a cluster. */
function addPersonVerbs(cluster: Command, act: Act): void {
  cluster
    .command('recover')
    .description(
      'Bring a cluster from any state to awake or asleep, as it was last wanted; one that is well is left as it is',
    )
    .argument('<cluster>')
    .option('--dry-run', 'only tell what would be done next')
    .addOption(noWait())
    .action((name: string, options: RecoverOptions) =>
      act(async (context) => (await import('./verbs/recover.ts')).recoverCluster(context, name, options)),
    );
  cluster
    .command('pause')
    .description('Keep a cluster from sleeping, waking and being repaired by itself while you work on it')
    .argument('<cluster>')
    .requiredOption('--reason <text>', 'what you do; everybody who looks at the cluster is told')
    .option('--hours <number>', `after which it is over by itself; 4 by default, ${LONGEST_PAUSE_HOURS} at most`, whole)
    .option('--no-archives', 'take no archives either')
    .action((name: string, options: PauseOptions) =>
      act(async (context) => (await import('./verbs/pause.ts')).pauseCluster(context, name, options)),
    );
  cluster
    .command('resume')
    .description('End the pause of a cluster')
    .argument('<cluster>')
    .action((name: string) => act(async (context) => (await import('./verbs/pause.ts')).resumeCluster(context, name)));
}

function addReshapeVerbs(cluster: Command, act: Act): void {
  const verbs = () => import('./verbs/reshape.ts');
  cluster
    .command('scale')
    .description('Give a role of Milvus another number of tasks, or another size, while it serves')
    .argument('<cluster>')
    .argument('<role>', 'such as querynode or proxy')
    .option('--tasks <number>', 'how many run; of query nodes also 1-4, say: as many as are needed', taskCount)
    .option('--size <vCPUxGiB>', 'of each task, such as 1x4; Fargate has some pairs and not others')
    .addOption(planned())
    .addOption(noWait())
    .action((name: string, role: string, options: ScaleOptions) =>
      act(async (context) => (await verbs()).scaleCluster(context, name, role, options)),
    );
  cluster
    .command('configure')
    .description('Change settings of Milvus; the roles that they are about start anew, one after the other')
    .argument('<cluster>')
    .argument('<settings...>', 'name=value, as milvus.yaml has them; `name=` gives back the value of Milvus')
    .addOption(planned())
    .addOption(noWait())
    .action((name: string, settings: string[], options: ReshapeOptions) =>
      act(async (context) => (await verbs()).configureCluster(context, name, settings, options)),
    );
  cluster
    .command('upgrade')
    .description(
      'Give a cluster another release of Milvus, role by role, while it is searched; an archive is taken first',
    )
    .argument('<cluster>')
    .argument('<release>', 'such as 2.3.5; also the one that it had before')
    .addOption(planned())
    .addOption(noWait())
    .action((name: string, release: string, options: ReshapeOptions) =>
      act(async (context) => (await verbs()).upgradeCluster(context, name, release, options)),
    );
  cluster
    .command('migrate')
    .description(
      'Have the metadata of a cluster in Aurora in place of etcd, or the other way round; it falls asleep for that, and wakes',
    )
    .argument('<cluster>')
    .argument('<store>', 'etcd or aurora')
    .option('--members <number>', 'of etcd: 1, 3 or 5; with aurora its replicas, 1 to 5', whole)
    .option('--dry-run', 'only tell what would happen')
    .addOption(noWait())
    .action((name: string, store: string, options: MigrateOptions) =>
      act(async (context) => (await import('./verbs/migrate.ts')).migrateCluster(context, name, store, options)),
    );
}

function addOperationVerbs(operation: Command, act: Act): void {
  const verbs = () => import('./verbs/operation.ts');
  operation
    .command('list')
    .description('List what was done with a cluster in the last 90 days, whoever began it, newest first')
    .argument('<cluster>')
    .addOption(new Option('--limit <number>', 'how many at most').argParser(whole).default(20))
    .option('--before <moment>', 'only what began before it, such as 2026-01-31T12:00:00Z')
    .action((name: string, options: { readonly limit: number; readonly before?: string }) =>
      act(async (context) => (await verbs()).listOperations(context, name, options)),
    );
  operation
    .command('show')
    .description('Show the steps of an operation and what came of it, also of one that was started with --no-wait')
    .argument('<execution>', 'its name, as `operation list` has it')
    .addOption(itsCluster())
    .option('--watch', 'wait for its end, and say which step is under way')
    .action((name: string, options: ShowOptions) =>
      act(async (context) => (await verbs()).showOperation(context, name, options)),
    );
  operation
    .command('watch')
    .description('Follow an operation step by step, until it has ended')
    .argument('<execution>', 'its name, as `operation list` has it')
    .addOption(itsCluster())
    .action((name: string, options: ShowOptions) =>
      act(async (context) => (await verbs()).showOperation(context, name, { ...options, watch: true })),
    );
}

function addArchiveVerbs(archive: Command, act: Act): void {
  const verbs = () => import('./verbs/archive.ts');
  archive
    .command('list')
    .description('List the archives of a cluster, newest first')
    .argument('<cluster>')
    .addOption(new Option('--limit <number>', 'how many at most').argParser(whole).default(20))
    .option('--before <archive>', 'only older ones than this')
    .action((name: string, options: { readonly limit: number; readonly before?: string }) =>
      act(async (context) => (await verbs()).listArchives(context, name, options)),
    );
  archive
    .command('show')
    .description('Show an archive')
    .argument('<cluster>')
    .addOption(anArchive())
    .action((name: string, options: ArchiveOption) =>
      act(async (context) => (await verbs()).showArchive(context, name, options)),
    );
  archive
    .command('take')
    .description('Take an archive now, after Milvus has written everything to the bucket')
    .argument('<cluster>')
    .addOption(noWait())
    .action((name: string, options: WaitOptions) =>
      act(async (context) => (await verbs()).takeArchive(context, name, options)),
    );
  archive
    .command('verify')
    .description('Read an archive through, and say whether it is whole')
    .argument('<cluster>')
    .addOption(anArchive())
    .action((name: string, options: ArchiveOption) =>
      act(async (context) => (await verbs()).verifyArchive(context, name, options)),
    );
  archive
    .command('compare')
    .description('Count and name the keys that differ between two archives')
    .argument('<cluster>')
    .requiredOption('--from <archive>', 'the older one')
    .option('--to <archive>', 'the newest by default')
    .action((name: string, options: { readonly from: string; readonly to?: string }) =>
      act(async (context) => (await verbs()).compareArchives(context, name, options)),
    );
  archive
    .command('restore')
    .description('Go back to an archive or a moment. Everything since is lost; that is told, and asked about, first')
    .argument('<cluster>')
    .option('--archive <archive>', 'to go back to')
    .option('--time <moment>', 'to go back to, such as 2026-01-31T12:00:00Z')
    .option('--dry-run', 'only tell what would be lost')
    .option('--yes', 'do not ask')
    .option('--allow-missing', 'also where files of that state are gone from the bucket')
    .action((name: string, options: RestoreOptions) =>
      act(async (context) => (await verbs()).restoreArchive(context, name, options)),
    );
}
