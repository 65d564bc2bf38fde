/** A cluster as the API shows it. The schema is the contract: the OpenAPI document is made from it. */
import * as z from 'zod';
import { CONDITION_TYPES } from '../cluster/conditions.ts';
import { memberCount } from '../cluster/member-tasks.ts';
import { memberName } from '../cluster/names.ts';
import { describePause, pauseOf, type PauseRecord } from '../cluster/pause.ts';
import { isServingPhase, PHASES } from '../cluster/phases.ts';
import { NAP_POINTS, type ClusterRecord, type RestorationRecord } from '../cluster/record.ts';
import { clusterSpecSchema } from '../cluster/spec.ts';
import { trafficViewSchema } from '../idle/traffic.ts';
import { idleViewSchema, type IdleView } from '../idle/view.ts';
import { REVERSIBLE_VERBS } from '../reshape/shape.ts';
import { tasksViewSchema } from './task-view.ts';

/** A condition like the others to those who look for what is special about a cluster; there while it is true. */
const PAUSED = 'Paused';

export const clusterViewSchema = z
  .object({
    name: z.string(),
    phase: z.enum(PHASES),
    phaseSince: z.iso.datetime(),
    generation: z.int(),
    operation: z.string().optional().meta({ description: 'Name of the execution that owns the cluster right now.' }),
    conditions: z.array(
      z.object({
        type: z.enum([...CONDITION_TYPES, PAUSED]),
        status: z.enum(['True', 'False', 'Unknown']),
        reason: z.string(),
        message: z.string(),
        observedAt: z.iso.datetime(),
      }),
    ),
    failure: z.object({ error: z.string(), message: z.string(), advice: z.string(), at: z.iso.datetime() }).optional(),
    pause: z
      .object({ reason: z.string(), at: z.iso.datetime(), until: z.iso.datetime(), archives: z.boolean() })
      .optional()
      .meta({ description: 'While a person works on it: nothing happens to it by itself, but for archives.' }),
    deletion: z
      .object({ operation: z.string(), at: z.iso.datetime() })
      .optional()
      .meta({ description: 'Somebody wants it gone, and since when; it may have to fall asleep first.' }),
    origin: z
      .object({ cluster: z.string(), archive: z.string().optional() })
      .optional()
      .meta({ description: 'Of a clone: what it was made from.' }),
    lastRestore: z
      .object({
        archive: z.string(),
        asOf: z.iso.datetime(),
        at: z.iso.datetime(),
        undo: z.string().optional().meta({ description: 'Archive of the state before: restoring it undoes this.' }),
        missingFiles: z.int(),
        notes: z.array(z.string()),
      })
      .optional()
      .meta({ description: 'The last time that people chose a state to go back to.' }),
    turnedRound: z
      .object({ at: z.iso.datetime(), point: z.enum(NAP_POINTS), reason: z.string() })
      .optional()
      .meta({ description: 'The last sleep, where it ended awake: how far it had come, and why it turned round.' }),
    reverted: z
      .object({
        verb: z.enum(REVERSIBLE_VERBS),
        ...{ error: z.string(), message: z.string(), advice: z.string(), at: z.iso.datetime() },
        whole: z.boolean().meta({ description: 'False: some of its tasks may not be what the spec says.' }),
      })
      .optional()
      .meta({ description: 'The last change that was asked for, where it was taken back.' }),
    hosts: z
      .array(z.string())
      .meta({ description: 'Host names under which the load balancer recognises the cluster.' }),
    spec: clusterSpecSchema,
    members: z
      .array(z.object({ name: z.string(), leader: z.boolean(), leaderSince: z.iso.datetime().optional() }))
      .optional()
      .meta({ description: 'Its members of etcd: who leads, and since when that is seen. Absent while not known.' }),
    idle: idleViewSchema
      .optional()
      .meta({ description: 'Why it is awake, and until when. Of one cluster that is awake, not in the list.' }),
    traffic: trafficViewSchema
      .optional()
      .meta({ description: 'When it was used in the last week, or since it is known; where it is asked for.' }),
    tasks: tasksViewSchema.optional().meta({ description: 'What ECS runs of it right now; where it is asked for.' }),
    tasksMissing: z.string().optional().meta({ description: 'Why `tasks` are not told although they were asked for.' }),
    createdAt: z.iso.datetime(),
  })
  .meta({ id: 'Cluster' });

export type ClusterView = z.input<typeof clusterViewSchema>;

export const clusterListSchema = z
  .object({
    clusters: z.array(clusterViewSchema),
    next: z.string().optional().meta({ description: 'Give it as `after` to get the next page.' }),
  })
  .meta({ id: 'ClusterList' });

export function clusterHosts(record: Pick<ClusterRecord, 'name' | 'spec'>): string[] {
  return [`${record.name}.*`, ...record.spec.hosts];
}

export function clusterView(record: ClusterRecord, now: Date, idle?: IdleView): ClusterView {
  const { failure, restoration, deletion } = record;
  const pause = pauseOf(record, now);
  const members = memberViews(record);
  return {
    name: record.name,
    phase: record.phase,
    phaseSince: record.phaseSince,
    generation: record.generation,
    ...(record.owner === undefined ? {} : { operation: record.owner }),
    conditions: [...CONDITION_TYPES.map((type) => record.conditions[type]), ...(pause ? [pausedCondition(pause)] : [])],
    ...(failure === undefined
      ? {}
      : { failure: { error: failure.error, message: failure.message, advice: failure.advice, at: failure.at } }),
    ...(pause === undefined ? {} : { pause }),
    ...(deletion === undefined ? {} : { deletion: { operation: deletion.execution, at: deletion.at } }),
    ...(record.origin === undefined ? {} : { origin: record.origin }),
    ...(restoration === undefined ? {} : { lastRestore: restorationView(restoration) }),
    ...(record.turnedRound === undefined ? {} : { turnedRound: record.turnedRound }),
    ...(record.reverted === undefined ? {} : { reverted: record.reverted }),
    hosts: clusterHosts(record),
    spec: record.spec,
    ...(members === undefined ? {} : { members }),
    ...(idle === undefined ? {} : { idle }),
    createdAt: record.createdAt,
  };
}

function memberViews({ phase, spec, metadataLeader: leader }: ClusterRecord): ClusterView['members'] {
  if (leader === undefined || !isServingPhase(phase)) return undefined;
  return Array.from({ length: memberCount(spec.metadata) }, (_, ordinal) => ({
    name: memberName(ordinal),
    ...(ordinal === leader.ordinal ? { leader: true, leaderSince: leader.since } : { leader: false }),
  }));
}

const pausedCondition = (pause: PauseRecord) => ({
  ...({ type: PAUSED, status: 'True', reason: 'PersonAtWork' } as const),
  message: `Nothing happens to it by itself; it is ${describePause(pause)}`,
  observedAt: pause.at,
});

function restorationView({ archive, asOf, at, undo, missingFiles, notes }: RestorationRecord) {
  return { archive, asOf, at, ...(undo === undefined ? {} : { undo }), missingFiles, notes: [...notes] };
}
