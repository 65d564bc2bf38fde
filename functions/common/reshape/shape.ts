/** What people change of a cluster that lives: how many tasks of what size each role has, the settings of Milvus, and its release. */
import type { ClusterSpec } from '../cluster/spec.ts';
import type { RoleName } from '../releases/profiles.ts';

export const RESHAPE_VERBS = ['scale', 'configure', 'upgrade'] as const;
export type ReshapeVerb = (typeof RESHAPE_VERBS)[number];
/** Whatever people ask for and is taken back where it fails. */
export const REVERSIBLE_VERBS = [...RESHAPE_VERBS, 'migrate'] as const;

export type Shape = Pick<ClusterSpec, 'release' | 'roles' | 'settings'>;

/** A record that an earlier version wrote has no settings. */
export const shapeOf = ({
  release,
  roles,
  settings,
}: Pick<ClusterSpec, 'release' | 'roles'> & Partial<Shape>): Shape => ({
  ...{ release, roles },
  settings: settings ?? {},
});

/** What ECS is asked to have of a role. */
export interface RoleWant {
  /** ARN of the task definition. */
  readonly definition: string;
  readonly replicas: number;
}

/** From what runs of a role to what is to run. */
export interface RoleWay {
  readonly role: RoleName;
  readonly from: RoleWant;
  readonly to: RoleWant;
}

export interface Failure {
  readonly error: string;
  readonly cause: string;
}

/** A change of tasks that run, from its request to its end. */
export interface ReshapeRecord {
  readonly verb: ReshapeVerb;
  readonly from: Shape;
  readonly to: Shape;
  /** Those that are looked at: whose tasks differ between the two, or all of them after a change that was left half-way. */
  readonly roles: readonly RoleName[];
  /** A change before it was left half-way, so tasks may be of another release than the record says. */
  readonly mixed?: boolean;
  /** Set by the first step, before anything changes. */
  readonly ways?: readonly RoleWay[];
  /** From the moment on that it is taken back: why. */
  readonly failure?: Failure;
  /** Executions that died at it. */
  readonly takeovers: number;
}

/** A change that was taken back. */
export interface RevertedRecord {
  readonly verb: (typeof REVERSIBLE_VERBS)[number];
  readonly error: string;
  readonly message: string;
  readonly advice: string;
  /** ISO 8601 */
  readonly at: string;
  /** False where some of its tasks may not be what the spec says; the next wake, or the same request again, sets that right. */
  readonly whole: boolean;
}

/** Another number of tasks within the range of that role. */
export const resized = (spec: ClusterSpec, role: RoleName, replicas: number): ClusterSpec => ({
  ...spec,
  roles: { ...spec.roles, [role]: { ...spec.roles[role], replicas } },
});
