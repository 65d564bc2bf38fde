/**
 * What a user asks for: the body of POST /clusters. The schema is the one description; the OpenAPI document, the types
 * and the messages for bad input all come from it.
 */
import * as z from 'zod';
import { idlePolicySchema } from '../idle/policy.ts';
import { DEFAULT_RELEASE, FARGATE_SIZES, RELEASES, ROLE_NAMES, releaseProfile } from '../releases/profiles.ts';
import { settingsSchema } from '../releases/settings.ts';
import { metadataSchema } from './metadata.ts';
import { clusterNameSchema } from './name-schema.ts';
import { retentionSchema } from './retention.ts';

const cpuChoices = Object.keys(FARGATE_SIZES).map(Number);

const taskCount = z.int('must be a whole number').min(1, 'must be at least 1').max(20, 'must be at most 20');

export const roleSizeSchema = z
  .strictObject({
    replicas: taskCount
      .optional()
      .meta({ description: 'Number of tasks of this role. Coordinators take 1, or 2 as active and standby.' }),
    range: z
      .strictObject({ least: taskCount, most: taskCount })
      .refine(({ least, most }) => least <= most, { path: ['most'], message: 'must not be below least' })
      .optional()
      .meta({ description: 'Of query nodes: by itself it runs as many as are needed, from `least` to `most`.' }),
    cpu: z.int('must be a whole number').optional().meta({ description: 'Fargate CPU units (1024 = one vCPU).' }),
    memory: z.int('must be a whole number').optional().meta({ description: 'Memory in MiB.' }),
  })
  .superRefine(({ replicas, range, cpu, memory }, context) => {
    if (replicas !== undefined && range !== undefined && (replicas < range.least || replicas > range.most)) {
      context.addIssue({ code: 'custom', path: ['replicas'], message: 'must be within range' });
    }
    if (cpu === undefined && memory === undefined) return;
    if (cpu === undefined || memory === undefined) {
      context.addIssue({
        code: 'custom',
        path: [cpu === undefined ? 'cpu' : 'memory'],
        message: 'cpu and memory must be given together',
      });
      return;
    }
    const memories = FARGATE_SIZES[cpu];
    if (memories === undefined) {
      context.addIssue({ code: 'custom', path: ['cpu'], message: `must be one of ${cpuChoices.join(', ')}` });
    } else if (!memories.includes(memory)) {
      context.addIssue({
        code: 'custom',
        path: ['memory'],
        message: `must be one of ${memories.join(', ')} when cpu is ${cpu} (the sizes that Fargate has)`,
      });
    }
  });

export type RoleSize = z.output<typeof roleSizeSchema>;

const LOCAL_HOSTS = ['localhost', '127.0.0.1'];
/** An ALB takes five of them in a rule; `<name>.*` and gRPC's content type have one each. */
const MOST_WILDCARDS = 3;
const wildcardsIn = (hosts: readonly string[]) => hosts.join('').replaceAll(/[^*?]/g, '').length;

const hostSchema = z
  .string()
  .max(128, 'must have at most 128 characters')
  .regex(/^[a-z0-9*?]([a-z0-9.*?-]*[a-z0-9*?])?$/, 'must be a host name in lower case; * and ? match any characters')
  // As an ALB takes them; this machine's own names are for local mode.
  .refine(
    (host) => LOCAL_HOSTS.includes(host) || /\.[a-z*?]+$/.test(host),
    'must have a dot, and only letters after the last one',
  );

export const clusterSpecSchema = z
  .strictObject({
    name: clusterNameSchema,
    release: z
      .string()
      .default(DEFAULT_RELEASE)
      .refine(
        (release) => releaseProfile(release) !== undefined,
        `is not known; known releases: ${Object.keys(RELEASES).join(', ')}`,
      )
      .meta({ description: 'Milvus release.', example: DEFAULT_RELEASE }),
    metadata: metadataSchema,
    retention: retentionSchema.meta({ description: 'Which archives of the metadata are kept.' }),
    activeStandby: z
      .boolean()
      .default(false)
      .meta({ description: 'Run two of each coordinator; the second takes over when the first ends.' }),
    roles: z
      .partialRecord(z.enum(ROLE_NAMES), roleSizeSchema)
      .default({})
      .meta({ description: 'Sizes that differ from the release profile, by role.' }),
    settings: settingsSchema.default({}),
    hosts: z
      .array(hostSchema)
      .max(3, 'must have at most 3 entries: a load balancer rule matches at most five values')
      .refine(
        (hosts) => wildcardsIn(hosts) <= MOST_WILDCARDS,
        `must have at most ${MOST_WILDCARDS} * and ? together: a load balancer rule takes no more`,
      )
      .default([])
      .meta({
        description: 'Host names, beside `<name>.*`, under which the load balancer recognises the cluster.',
        example: ['vectors.example.com'],
      }),
    idle: idlePolicySchema.prefault({}).meta({ description: 'When it falls asleep by itself.' }),
  })
  .superRefine((spec, context) => {
    const profile = releaseProfile(spec.release);
    if (profile === undefined) return;
    for (const [role, size] of Object.entries(spec.roles)) {
      const known = profile.roles.find((candidate) => candidate.role === role);
      if (known === undefined) {
        context.addIssue({
          code: 'custom',
          path: ['roles', role],
          message: `release ${spec.release} has no such role`,
        });
      } else if (role !== profile.loaded && size.range !== undefined) {
        context.addIssue({
          code: 'custom',
          path: ['roles', role, 'range'],
          message: `cannot be chosen: only ${profile.loaded} scales by itself`,
        });
      } else if (known.layer === 'coordinator' && size.replicas !== undefined) {
        context.addIssue({
          code: 'custom',
          path: ['roles', role, 'replicas'],
          message: 'cannot be chosen: coordinators run once, or twice where the cluster was created with activeStandby',
        });
      }
    }
  })
  .meta({ id: 'ClusterSpec' });

export type ClusterSpec = z.infer<typeof clusterSpecSchema>;
