/** redkite operation ...: what was done with a cluster, and what one operation does step by step. */
import { clusterInExecutionName } from '../../functions/common/cluster/names.ts';
import { executionSchema, operationsSchema, type Execution } from '../answers.ts';
import type { Answer } from '../api.ts';
import type { Context, Outcome } from '../context.ts';
import { usageError } from '../errors.ts';
import { clusterPath, executionPath, followExecution } from '../follow/follow.ts';
import { operationTable } from '../text/operation.ts';
import { stepTable } from '../text/steps.ts';
import { facts } from '../text/table.ts';

export async function listOperations(
  { api, clock }: Context,
  cluster: string,
  { limit, before }: { readonly limit: number; readonly before?: string },
): Promise<Outcome> {
  const path = `${clusterPath(cluster)}/operations`;
  const query = { limit: String(limit), before };
  const { body, view } = await api.ask({ method: 'GET', path, query }, operationsSchema);
  return {
    data: body,
    text: operationTable(view.operations, clock.now()),
    next: [
      ...(view.next === undefined
        ? []
        : [[`redkite operation list ${cluster} --before '${view.next}'`, 'older ones'] as const]),
      [`redkite operation show <execution> --cluster ${cluster}`, 'the steps of one of them, and all that it answered'],
    ],
  };
}

export interface ShowOptions {
  readonly cluster?: string;
  readonly watch?: true;
}

export async function showOperation(
  context: Context,
  execution: string,
  { cluster = clusterInExecutionName(execution), watch }: ShowOptions,
): Promise<Outcome> {
  if (cluster === undefined) {
    throw usageError(
      `${execution} does not say which cluster it is of.`,
      'Name it with --cluster. All names are in: redkite operation list <cluster>',
    );
  }
  const path = executionPath(cluster, execution);
  const found = await context.api.ask({ method: 'GET', path, query: { steps: 'true' } }, executionSchema);
  return shown(watch ? await followExecution(context, cluster, found, { steps: true }) : found, context.clock.now());
}

function shown({ body, view }: Answer<Execution>, now: number): Outcome {
  const told = facts([
    ['execution', view.name],
    ['status', view.status],
    ['started', view.startedAt],
    ['ended', view.endedAt],
    ['error', view.error],
    ['cause', view.cause],
    ['result', view.result === undefined ? undefined : JSON.stringify(view.result)],
    ['steps', view.stepsMissing],
  ]);
  return { data: body, text: view.steps.length === 0 ? told : `${told}\n\n${stepTable(view.steps, now)}` };
}
