/**
 * What runs of a cluster right now, in three calls of ECS however large it is. Its services count their own tasks: a list of each would take
 * seven more, out of the twenty a second that an account has for its wakes too (docs/scale.md).
 */
import { toldServices } from '../common/aws/services.ts';
import { observeGroups, type TaskSource } from '../common/aws/tasks.ts';
import { memberCount } from '../common/cluster/member-tasks.ts';
import { memberGroups, serviceName } from '../common/cluster/names.ts';
import type { ClusterRecord } from '../common/cluster/record.ts';
import type { ClusterView } from '../common/http/cluster-view.ts';
import { tasksView, type TasksView } from '../common/http/task-view.ts';
import { isAwsUnavailable } from '../common/lambda/errors.ts';
import { within } from '../common/lambda/polling.ts';
import { planRoles } from '../common/releases/plan.ts';

/** Somebody waits for the rest of the answer. */
const BUDGET_MS = 3_000;
const NOT_NOW = { tasksMissing: 'ECS does not tell them now. Ask again in a minute.' };

/** What cannot be read is a reason and no error: how the cluster stands is known without. */
export async function readTasks(
  source: TaskSource,
  record: ClusterRecord,
  budgetMs = BUDGET_MS,
): Promise<Pick<ClusterView, 'tasks' | 'tasksMissing'>> {
  try {
    const tasks = await within(countTasks(source, record), budgetMs);
    return tasks === 'late' ? NOT_NOW : { tasks };
  } catch (error) {
    if (isAwsUnavailable(error)) return NOT_NOW;
    throw error;
  }
}

async function countTasks(source: TaskSource, record: ClusterRecord): Promise<TasksView> {
  const { name, spec } = record;
  const names = planRoles(spec).map(({ role }) => serviceName(name, role));
  const [services, members] = await Promise.all([
    toldServices(source, names),
    observeGroups(source, memberGroups(name, memberCount(spec.metadata))),
  ]);
  return tasksView(record, {
    members,
    countOf: (role) => {
      const service = services.get(serviceName(name, role));
      return service && { running: service.runningCount ?? 0, starting: service.pendingCount ?? 0 };
    },
  });
}
