/**
 * What the command reads of the API's answers. Less than the contract (functions/common/http), and open to what it does
 * not know: a deployment may be older or newer than the command. `--json` passes on all of an answer.
 */
import * as z from 'zod';

/** Of a cluster on etcd it may name no store. */
const metadataSchema = z.object({
  store: z.string().default('etcd'),
  members: z.number().optional(),
  replicas: z.number().optional(),
});
export type Metadata = z.output<typeof metadataSchema>;

const taskCounts = z.array(
  z.object({ name: z.string(), wanted: z.number(), running: z.number(), starting: z.number() }),
);

export const clusterSchema = z.object({
  name: z.string(),
  phase: z.string(),
  phaseSince: z.string(),
  generation: z.number(),
  operation: z.string().optional(),
  conditions: z.array(z.object({ type: z.string(), status: z.string(), message: z.string() })).default([]),
  failure: z.object({ error: z.string(), message: z.string(), advice: z.string() }).optional(),
  turnedRound: z.object({ at: z.string(), reason: z.string() }).optional(),
  origin: z.object({ cluster: z.string(), archive: z.string().optional() }).optional(),
  lastRestore: z
    .object({ archive: z.string(), asOf: z.string(), at: z.string(), undo: z.string().optional() })
    .optional(),
  hosts: z.array(z.string()).default([]),
  spec: z.object({ release: z.string().optional(), metadata: metadataSchema.optional() }),
  members: z.array(z.object({ name: z.string(), leaderSince: z.string().optional() })).optional(),
  tasks: z.object({ roles: taskCounts, members: taskCounts }).optional(),
  tasksMissing: z.string().optional(),
  idle: z.object({ reason: z.string(), nextPossibleSleep: z.string().optional() }).optional(),
  deletion: z.object({ operation: z.string() }).optional(),
  pause: z.object({ reason: z.string(), until: z.string() }).optional(),
  reverted: z
    .object({
      ...{ verb: z.string(), error: z.string(), message: z.string(), advice: z.string(), at: z.string() },
      whole: z.boolean(),
    })
    .optional(),
});
export type Cluster = z.output<typeof clusterSchema>;

/** Of a cluster that is to be deleted, is being deleted, or was. */
export const deletionSchema = z.object({
  cluster: z.string(),
  state: z.string(),
  operation: z.string().optional(),
  goes: z.array(z.string()),
  stays: z.array(z.object({ what: z.string(), where: z.string(), until: z.string() })),
});
export type Deletion = z.output<typeof deletionSchema>;

const size = z.object({ replicas: z.number(), cpu: z.number(), memory: z.number() });
const setting = z.union([z.string(), z.number(), z.boolean()]).optional();
/** Of a cluster that is scaled or configured, or would be. */
export const reshapeSchema = z.object({
  cluster: z.string(),
  state: z.string(),
  operation: z.string().optional(),
  roles: z.array(z.object({ role: z.string(), from: size, to: size, restarts: z.boolean(), why: z.array(z.string()) })),
  settings: z.array(z.object({ name: z.string(), from: setting, to: setting })),
  cost: z.object({ before: z.number(), after: z.number() }).optional(),
  notes: z.array(z.string()),
});
export type Reshape = z.output<typeof reshapeSchema>;

/** Of metadata that goes to another store, or would. */
export const migrationSchema = z.object({
  cluster: z.string(),
  state: z.string(),
  operation: z.string().optional(),
  ...{ from: metadataSchema, to: metadataSchema },
  notes: z.array(z.string()),
});
export type Migration = z.output<typeof migrationSchema>;

export const clustersSchema = z.object({ clusters: z.array(clusterSchema), next: z.string().optional() });

export const policySchema = z.looseObject({
  window: z.number(),
  minimumAwake: z.number(),
  keepAwake: z.array(z.looseObject({ start: z.string(), duration: z.number(), timeZone: z.string() })),
  never: z.boolean(),
});
export type Policy = z.output<typeof policySchema>;

export const archiveSchema = z.object({
  name: z.string(),
  createdAt: z.string(),
  ageSeconds: z.number(),
  verifiedAt: z.string().optional(),
  keys: z.number(),
  bytes: z.number(),
  milvusVersion: z.string(),
  etcdVersion: z.string(),
  changeLog: z.object({ continues: z.boolean(), until: z.string() }),
  undoes: z.boolean(),
});
export type Archive = z.output<typeof archiveSchema>;

export const archivesSchema = z.object({
  archives: z.array(archiveSchema),
  unusable: z.array(z.object({ name: z.string(), message: z.string() })),
  next: z.string().optional(),
});

export const stepSchema = z.object({
  ...{ name: z.string(), machine: z.string(), depth: z.number(), status: z.string(), retries: z.number() },
  startedAt: z.string(),
  endedAt: z.string().optional(),
  cause: z.string().optional(),
});
export type Step = z.output<typeof stepSchema>;

export const executionSchema = z.object({
  name: z.string(),
  kind: z.string(),
  status: z.string(),
  startedAt: z.string().optional(),
  endedAt: z.string().optional(),
  result: z.unknown().optional(),
  error: z.string().optional(),
  cause: z.string().optional(),
  steps: z.array(stepSchema).default([]),
  stepsMissing: z.string().optional(),
});
export type Execution = z.output<typeof executionSchema>;

export const operationSchema = z.object({
  operation: z.string(),
  dryRun: z.boolean().default(false),
  execution: z.string(),
  status: z.string(),
  startedAt: z.string(),
  endedAt: z.string().optional(),
  reason: z.string().optional(),
});
export type Operation = z.output<typeof operationSchema>;

export const operationsSchema = z.object({ operations: z.array(operationSchema), next: z.string().optional() });

/** Of a recovery: what it has done, or would do next. */
export const recoveredSchema = z.object({
  phase: z.string(),
  reason: z.string(),
  next: z.string().optional(),
  done: z.array(z.object({ step: z.string(), failure: z.string().optional() })),
});

export const verifiedSchema = z.object({ archive: z.string(), keys: z.number() });
export const takenSchema = z.object({
  archive: z.object({ name: z.string(), keys: z.number() }),
  flushed: z.object({ done: z.boolean(), reason: z.string() }),
});

const names = z.array(z.string());
export const comparisonSchema = z.object({
  counts: z.object({ added: z.number(), removed: z.number(), changed: z.number() }),
  first: z.object({ added: names, removed: names, changed: names }),
});

/** Of a restore that was only planned, or done. */
export const restoreSchema = z.object({
  verdict: z.string().optional(),
  reason: z.string().optional(),
  source: z.object({ asOf: z.string() }).optional(),
  lost: z.string().optional(),
  notes: names.default([]),
  undo: z.string().optional(),
});
export type Restore = z.output<typeof restoreSchema>;

const usd = z.number();
const eachState = z.object({ awake: usd, asleep: usd });
export const costSchema = z.object({
  cluster: z.string(),
  prices: z.object({ region: z.string(), asOf: z.string() }),
  estimate: z.object({
    cluster: z.array(eachState.extend({ part: z.string(), what: z.string() })),
    clusterTotal: eachState,
    clusters: z.number(),
    share: usd,
    total: eachState,
  }),
  month: z.object({
    month: z.string(),
    until: z.string(),
    hours: z.object({ elapsed: z.number(), running: z.number(), asleep: z.number() }),
    wakes: z.number(),
    total: usd,
    neverAsleep: usd,
    saved: usd,
  }),
  notes: names,
});
export type Cost = z.output<typeof costSchema>;

/** What an error looks like; a gateway that has no route, or lets nobody in, says `message` alone. */
export const problemSchema = z.object({
  code: z.string(),
  detail: z.string(),
  errors: z.array(z.object({ field: z.string(), message: z.string() })).optional(),
});
export const gatewaySchema = z.object({ message: z.string() });
