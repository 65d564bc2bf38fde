/** From an execution to the operation that it is, and how it ended in words. Pure. */
import * as z from 'zod';
import { clusterInExecutionName, parseExecutionName } from '../common/cluster/names.ts';
import { clusterNameSchema } from '../common/cluster/name-schema.ts';
import { boundedText } from '../common/lambda/bounded.ts';
import type { ExecutionStatus, Operation, OperationRecord } from '../common/operations/record.ts';
import { RESHAPE_VERBS } from '../common/reshape/shape.ts';
import { explainFailure } from '../finish-operation/explain.ts';

/** As events and Step Functions itself tell of it. */
export interface SeenExecution {
  /** arn:aws:states:region:account:execution:<machine>:<name> */
  readonly arn: string;
  readonly status: ExecutionStatus;
  readonly startedAt: Date;
  readonly endedAt?: Date | undefined;
  /** JSON, as text. */
  readonly input?: string | undefined;
  readonly output?: string | undefined;
  readonly error?: string | undefined;
  readonly cause?: string | undefined;
}

/**
 * What each machine does, by its name without `redkite-<stage>-`. The others work for these and are parts of their operations. The rule of
 * the events names the same machines (ExecutionRule in resources/events.yml).
 */
export const MACHINES = {
  'create-cluster': 'create',
  'sleep-cluster': 'sleep',
  'wake-cluster': 'wake',
  'reshape-cluster': 'scale',
  'recover-cluster': 'recover',
  'delete-cluster': 'delete',
  'archive-metadata': 'archive',
  'examine-archives': 'verify',
  'recover-quorum': 'recover-quorum',
  'replace-member': 'replace-member',
  'maintain-quorum': 'maintain-quorum',
} as const satisfies Readonly<Record<string, Operation>>;

const text = z.string().optional().catch(undefined);
const inputSchema = z.object({
  cluster: clusterNameSchema.optional().catch(undefined),
  ...{ reason: text, askedBy: text },
  ...{ dryRun: z.unknown().optional(), restore: z.unknown().optional(), compare: z.unknown().optional() },
});
/** Machines end with the phase in which the cluster is then, and a reason where there was a choice. */
const outputSchema = z.object({ phase: text, reason: text, lost: text });

/** Undefined for an execution that is of no cluster: one that was started with a wrong input. */
export function operationOf(seen: SeenExecution): OperationRecord | undefined {
  const { full = '', name = '' } = /:execution:(?<full>[^:]+):(?<name>[^:]+)$/.exec(seen.arn)?.groups ?? {};
  const [machine, does] = Object.entries(MACHINES).find(([each]) => full.endsWith(`-${each}`)) ?? [];
  const input = fromJson(inputSchema, seen.input);
  const cluster = input?.cluster ?? clusterInExecutionName(name);
  if (machine === undefined || does === undefined || cluster === undefined) return undefined;
  return {
    ...{ cluster, operation: exactly(does, name, input), execution: name, machine, status: seen.status },
    ...(input?.dryRun === true ? { dryRun: true } : {}),
    startedAt: seen.startedAt.toISOString(),
    ...(seen.endedAt === undefined ? {} : { endedAt: seen.endedAt.toISOString() }),
    ...(input?.askedBy === undefined ? {} : { askedBy: input.askedBy }),
    ...ending(seen, input?.reason),
  };
}

type Input = z.output<typeof inputSchema> | undefined;

/** Some machines do more than one thing. */
function exactly(does: Operation, name: string, input: Input): Operation {
  if (does === 'recover-quorum' && input?.restore !== undefined) return 'restore';
  if (does === 'verify' && input?.compare !== undefined) return 'compare';
  if (does !== 'scale') return does;
  const verb = parseExecutionName(name)?.verb;
  return RESHAPE_VERBS.find((each) => each === verb) ?? does;
}

const WITHOUT_WORDS: Readonly<Partial<Record<ExecutionStatus, string>>> = {
  FAILED: 'It failed, and gave no reason.',
  TIMED_OUT: 'It took longer than it may.',
  ABORTED: 'It was ended before it was done.',
};

function ending(seen: SeenExecution, begun: string | undefined): Pick<OperationRecord, 'reason' | 'error'> {
  if (seen.status === 'RUNNING') return inWords(begun);
  if (seen.status === 'SUCCEEDED') {
    const { phase, reason = begun, lost } = fromJson(outputSchema, seen.output) ?? {};
    const end = [phase, reason].filter((part) => part !== undefined).join(': ');
    return inWords(lost === undefined ? end : `${end}. Lost: ${lost}`);
  }
  return failureInWords(seen.status, seen);
}

/** Of an execution, or of a step of one, that did not succeed. */
export function failureInWords(
  status: ExecutionStatus,
  { error = '', cause = '' }: Pick<SeenExecution, 'error' | 'cause'>,
): Pick<OperationRecord, 'reason' | 'error'> {
  const failure = explainFailure(error, cause);
  const words = failure.message === failure.error ? WITHOUT_WORDS[status] : failure.message;
  return { ...inWords(words), ...(failure.error === '' ? {} : { error: failure.error }) };
}

const inWords = (words: string | undefined) => (words ? { reason: boundedText(words) } : {});

/** Undefined for what is not JSON, or not such. */
export function fromJson<Schema extends z.ZodType>(
  schema: Schema,
  json: string | undefined,
): z.output<Schema> | undefined {
  try {
    return schema.safeParse(JSON.parse(json ?? '')).data;
  } catch {
    return undefined;
  }
}
