/** Waits for what was started, and shows how far it is. To stop waiting stops nothing else. */
import { CLUSTER_NAME_PATTERN, parseExecutionName } from '../../functions/common/cluster/names.ts';
import { clusterSchema, executionSchema, type Cluster, type Execution } from '../answers.ts';
import type { Answer } from '../api.ts';
import type { Context } from '../context.ts';
import { CommandError, usageError } from '../errors.ts';
import { howFar } from '../text/cluster.ts';
import { duration } from '../text/quantities.ts';
import { currentSteps } from '../text/steps.ts';
import { judge, SILENCE_MS, type Goal } from './judge.ts';

/** Longer than any operation takes that comes to an end. */
const PATIENCE_MS = 60 * 60_000;

/** What has not ended by then takes longer, and need not be told to the second. */
const SOON_MS = 3 * 60_000;
const SELDOM = 5;

/** From the start of a delete until its cluster tells of it. */
const NOTED_MS = 60_000;

type Waiting = Pick<Context, 'api' | 'progress' | 'clock' | 'lookMs' | 'interactive'>;

export function clusterPath(name: string): string {
  if (CLUSTER_NAME_PATTERN.test(name)) return `/clusters/${name}`;
  throw usageError(`"${name}" is not the name of a cluster.`, 'See which there are: redkite cluster list');
}

export const generationOf = ({ operation, generation }: Pick<Cluster, 'operation' | 'generation'>) =>
  parseExecutionName(operation ?? '')?.generation ?? generation;

export async function followCluster(waiting: Waiting, name: string, goal: Goal): Promise<Answer<Cluster>> {
  const { api, progress, clock } = waiting;
  let restingSince: number | undefined;
  return untilEnd(waiting, `redkite cluster show ${name} --watch`, async (waited) => {
    const answer = await api.ask({ method: 'GET', path: clusterPath(name), once: true }, clusterSchema);
    const { phase } = answer.view;
    restingSince = phase === 'asleep' ? (restingSince ?? clock.now()) : undefined;
    const judgement = judge(answer.view, goal, restingSince === undefined ? 0 : clock.now() - restingSince);
    if (judgement.state === 'reached') return answer;
    if (judgement.state === 'ended') {
      const { code, reason, advice } = judgement;
      throw new CommandError('failed', code, reason, { advice });
    }
    const steps = waiting.interactive ? await stepsUnderWay(api, answer.view) : '';
    progress.show(
      `${name} is ${phase}`,
      [waited, steps || howFar(answer.view)].filter((text) => text !== '').join(': '),
    );
    return undefined;
  });
}

export const executionPath = (cluster: string, name: string) =>
  `${clusterPath(cluster)}/executions/${encodeURIComponent(name)}`;

/** Empty where they cannot be had: whoever waits, waits all the same. */
async function stepsUnderWay(api: Waiting['api'], { name, operation }: Cluster): Promise<string> {
  if (operation === undefined) return '';
  const call = { method: 'GET', path: executionPath(name, operation), query: { steps: 'true' }, once: true } as const;
  const answer = await api.ask(call, executionSchema).catch(() => undefined);
  return currentSteps(answer?.view.steps ?? [])
    .map((step) => step.name)
    .join(', ');
}

/**
 * Until there is no such cluster any more. `operation`: the execution that deletes it, of which the cluster tells from a moment after its
 * start on. One that tells no more of it was not deleted.
 */
export async function followDeletion(waiting: Waiting, name: string, operation: string): Promise<void> {
  const { api, progress, clock } = waiting;
  const call = { method: 'GET', path: clusterPath(name), once: true } as const;
  const started = clock.now();
  let told = false;
  await untilEnd(waiting, `redkite cluster show ${name}`, async (waited) => {
    const cluster = await api.ask(call, clusterSchema).catch((error: unknown) => {
      if (error instanceof CommandError && error.code === 'cluster_not_found') return undefined;
      throw error;
    });
    if (cluster === undefined) return true;
    const { phase, deletion, failure, turnedRound } = cluster.view;
    const isTold = deletion?.operation === operation;
    if (isTold && phase === 'failed') {
      const message = `The delete of ${name} has failed: ${failure?.message ?? 'no reason is given'}`;
      throw new CommandError('failed', failure?.error ?? 'failed', message, { advice: failure?.advice });
    }
    if (!isTold && (told || clock.now() - started > NOTED_MS)) {
      const message = `Cluster ${name} was not deleted: ${turnedRound?.reason ?? `it is ${phase}`}`;
      throw new CommandError('failed', 'not_deleted', message, { advice: 'Nothing was taken away. Try again later.' });
    }
    told = isTold;
    progress.show(`${name} is ${phase}, and is to go`, waited);
    return undefined;
  });
}

/** Until it has succeeded; whatever else it comes to is an error. `steps`: show them, too. */
export async function followExecution(
  waiting: Waiting,
  cluster: string,
  first: Answer<Execution>,
  { steps: wanted }: { readonly steps?: true } = {},
): Promise<Answer<Execution>> {
  const { api, progress } = waiting;
  const { name, kind } = first.view;
  const path = executionPath(cluster, name);
  const call = { method: 'GET', path, query: { steps: wanted && 'true' }, once: true } as const;
  let known: Answer<Execution> | undefined = first;
  return untilEnd(waiting, `redkite operation show ${name} --watch`, async (waited) => {
    const answer = known ?? (await api.ask(call, executionSchema));
    known = undefined;
    const { status, error, cause, steps } = answer.view;
    if (status === 'SUCCEEDED') return answer;
    if (status === 'RUNNING') {
      const current = currentSteps(steps).map((step) => step.name);
      progress.show([`${kind} of ${cluster} is under way`, ...current].join(', '), waited);
      return undefined;
    }
    throw new CommandError('failed', error ?? status, `The ${kind} of ${cluster} has failed: ${cause ?? status}`, {
      advice: `Its steps: redkite operation show ${name} --cluster ${cluster}`,
    });
  });
}

async function untilEnd<Value>(
  { progress, clock, lookMs }: Waiting,
  later: string,
  look: (waited: string) => Promise<Value | undefined>,
): Promise<Value> {
  const started = clock.now();
  let silentSince: number | undefined;
  try {
    for (;;) {
      const waitedMs = clock.now() - started;
      const waited = duration(waitedMs / 1_000);
      try {
        const value = await look(waited);
        if (value !== undefined) return value;
        silentSince = undefined;
      } catch (error) {
        if (!(error instanceof CommandError) || error.exit !== 'unreachable') throw error;
        silentSince ??= clock.now();
        const silentMs = clock.now() - silentSince;
        if (silentMs > SILENCE_MS) {
          const message = `${error.message} This command has stopped waiting after ${duration(silentMs / 1_000)} of that, nothing else.`;
          throw new CommandError('unfinished', error.code, message, { advice: `Look again: ${later}`, cause: error });
        }
        progress.show(`${error.message} It is asked again`, waited);
      }
      if (waitedMs > PATIENCE_MS) {
        const message = `It is still under way after ${waited}; this command has stopped waiting, nothing else.`;
        throw new CommandError('unfinished', 'unfinished', message, { advice: `Look again: ${later}` });
      }
      await clock.sleep(waitedMs < SOON_MS ? lookMs : SELDOM * lookMs);
    }
  } finally {
    progress.end();
  }
}
