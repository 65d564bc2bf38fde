/** The bodies of POST /clusters/{name}/actions/scale, .../configure and .../upgrade, and the spec that a cluster would have with them. */
import * as z from 'zod';
import { clusterSpecSchema, roleSizeSchema, type ClusterSpec, type RoleSize } from '../cluster/spec.ts';
import { fieldErrors, invalidFields } from '../http/api.ts';
import { imageOf, NO_IMAGE } from '../releases/image.ts';
import { profileOf } from '../releases/plan.ts';
import { DEFAULT_RELEASE, ROLE_NAMES } from '../releases/profiles.ts';
import { problemOfSetting, settingValueSchema } from '../releases/settings.ts';
import { shapeOf } from './shape.ts';

const dryRun = z
  .boolean()
  .default(false)
  .meta({ description: 'Only tell what would change, which roles would start anew, and what it costs.' });

export const scaleRequestSchema = z
  .strictObject({
    roles: z
      .partialRecord(z.enum(ROLE_NAMES), roleSizeSchema)
      .refine((roles) => Object.keys(roles).length > 0, 'must name a role')
      .meta({
        description: 'Of each role only what is to change; the others stay as they are.',
        example: { querynode: { replicas: 2 } },
      }),
    dryRun,
  })
  .meta({ id: 'ScaleRequest' });
export type ScaleRequest = Omit<z.output<typeof scaleRequestSchema>, 'dryRun'>;

export const configureRequestSchema = z
  .strictObject({
    settings: z
      .record(z.string(), settingValueSchema.nullable())
      .superRefine((settings, context) => {
        if (Object.keys(settings).length === 0) context.addIssue({ code: 'custom', message: 'must name a setting' });
        for (const name of Object.keys(settings)) {
          const message = problemOfSetting(name);
          if (message !== undefined) context.addIssue({ code: 'custom', path: [name], message });
        }
      })
      .meta({
        description:
          "Only what is to change, by its name in milvus.yaml; null gives Milvus' own value back. Addresses, secrets, names of topics and " +
          'whatever else the cluster stands on are refused.',
        example: { 'queryNode.scheduler.maxReadConcurrentRatio': 2 },
      }),
    dryRun,
  })
  .meta({ id: 'ConfigureRequest' });
export type ConfigureRequest = Omit<z.output<typeof configureRequestSchema>, 'dryRun'>;

export const upgradeRequestSchema = z
  .strictObject({
    release: z.string().meta({ description: 'Milvus release that it is to have.', example: DEFAULT_RELEASE }),
    dryRun,
  })
  .meta({ id: 'UpgradeRequest' });
export type UpgradeRequest = Omit<z.output<typeof upgradeRequestSchema>, 'dryRun'>;

/** Throws a problem that names the field where that cannot be. */
export function scaled(spec: ClusterSpec, { roles }: ScaleRequest): ClusterSpec {
  const known = new Map(Object.entries(spec.roles));
  const changed = Object.entries(roles).map(([role, size]) => [role, sizeWith(known.get(role), size)] as const);
  return checked({ ...spec, roles: { ...spec.roles, ...Object.fromEntries(changed) } });
}

/** A number of tasks is meant to stay, so it ends a range; a range changes the number only where that is outside of it. */
function sizeWith(before: RoleSize = {}, size: RoleSize): RoleSize {
  const { range: _range, ...fixed } = before;
  if (size.range === undefined) return { ...(size.replicas === undefined ? before : fixed), ...size };
  const { least, most } = size.range;
  return { ...before, replicas: Math.min(Math.max(before.replicas ?? least, least), most), ...size };
}

export function configured(spec: ClusterSpec, { settings }: ConfigureRequest): ClusterSpec {
  const all = { ...shapeOf(spec).settings, ...settings };
  return checked({ ...spec, settings: Object.fromEntries(Object.entries(all).filter(([, value]) => value !== null)) });
}

/** `image`: parameter of the deployment. */
export function upgraded(spec: ClusterSpec, { release }: UpgradeRequest, image: string): ClusterSpec {
  const wanted = checked({ ...spec, release });
  const { follows } = profileOf(wanted);
  const refuse = (message: string) => invalidFields([{ field: 'release', message }]);
  if (release !== spec.release && !follows.includes(spec.release)) {
    throw refuse(`cannot follow ${spec.release}, which ${spec.name} has; it follows ${follows.join(', ') || 'none'}`);
  }
  if (imageOf(image, release) === undefined) throw refuse(NO_IMAGE);
  return wanted;
}

function checked(spec: object): ClusterSpec {
  const parsed = clusterSpecSchema.safeParse(spec);
  if (parsed.success) return parsed.data;
  throw invalidFields(parsed.error.issues.flatMap(fieldErrors));
}
