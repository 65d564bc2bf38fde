import { ECSClient } from '@aws-sdk/client-ecs';
import * as z from 'zod';
import { apiHandler, choiceSchema, parseQuery } from '../common/http/api.ts';
import { API_CLIENT } from '../common/http/clients.ts';
import { clusterView } from '../common/http/cluster-view.ts';
import { clusterInPath } from '../common/http/path.ts';
import { trafficView } from '../common/idle/traffic.ts';
import { idleView } from '../common/idle/view.ts';
import { requiredEnv } from '../common/lambda/environment.ts';
import { getActivityState } from '../common/registry/activity-state.ts';
import { connectRegistry } from '../common/registry/connect.ts';
import { readTasks } from './tasks.ts';

const registry = connectRegistry(API_CLIENT);
const source = { ecs: new ECSClient(API_CLIENT), ecsCluster: requiredEnv('ECS_CLUSTER') };
const querySchema = z.object({ traffic: choiceSchema, tasks: choiceSchema });

export const handler = apiHandler(async (event) => {
  const asked = parseQuery(event, querySchema);
  const record = await clusterInPath(registry, event);
  const [state, tasks] = await Promise.all([
    record.phase === 'awake' || asked.traffic ? getActivityState(registry, record.name) : undefined,
    asked.tasks ? readTasks(source, record) : {},
  ]);
  const now = new Date();
  const traffic = asked.traffic && state?.traffic !== undefined ? trafficView(state.traffic, now) : undefined;
  return { status: 200, body: { ...clusterView(record, now, idleView(record, state, now)), traffic, ...tasks } };
});
