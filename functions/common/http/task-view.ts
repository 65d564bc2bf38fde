/** The tasks of a cluster as the API shows them: what ECS runs, beside what the cluster is to have. The schema is the contract. Pure. */
import * as z from 'zod';
import { memberCount } from '../cluster/member-tasks.ts';
import { memberGroup, memberName } from '../cluster/names.ts';
import type { ClusterRecord } from '../cluster/record.ts';
import { isGoing, isServing, type TaskObservation } from '../cluster/tasks.ts';
import { planRoles } from '../releases/plan.ts';
import type { RoleName } from '../releases/profiles.ts';

const taskCountSchema = z
  .object({
    name: z.string().meta({ description: 'A role of Milvus, or a member of its metadata.' }),
    wanted: z.int().meta({ description: 'How many it has while it is awake.' }),
    running: z.int(),
    starting: z.int(),
  })
  .meta({ id: 'TaskCount' });

export const tasksViewSchema = z
  .object({
    roles: z.array(taskCountSchema),
    members: z
      .array(taskCountSchema)
      .meta({ description: 'Of etcd, or replicas of the metastore; by their ordinals.' }),
  })
  .meta({ id: 'Tasks' });
export type TasksView = z.input<typeof tasksViewSchema>;

export interface SeenTasks {
  /** As the service of a role counts them; undefined where it has none. */
  readonly countOf: (role: RoleName) => { readonly running: number; readonly starting: number } | undefined;
  readonly members: readonly TaskObservation[];
}

export function tasksView({ name, spec }: Pick<ClusterRecord, 'name' | 'spec'>, seen: SeenTasks): TasksView {
  return {
    roles: planRoles(spec).map(({ role, replicas }) => ({
      ...{ name: role, wanted: replicas },
      ...(seen.countOf(role) ?? { running: 0, starting: 0 }),
    })),
    members: Array.from({ length: memberCount(spec.metadata) }, (_, ordinal) => {
      const staying = seen.members.filter((task) => task.group === memberGroup(name, ordinal) && !isGoing(task));
      const running = staying.filter(isServing).length;
      return { name: memberName(ordinal), wanted: 1, running, starting: staying.length - running };
    }),
  };
}
