import * as z from 'zod';
import { apiHandler, choiceSchema, parseQuery } from '../common/http/api.ts';
import { API_CLIENT } from '../common/http/clients.ts';
import { clusterView } from '../common/http/cluster-view.ts';
import { clusterInPath } from '../common/http/path.ts';
import { trafficView } from '../common/idle/traffic.ts';
import { idleView } from '../common/idle/view.ts';
import { getActivityState } from '../common/registry/activity-state.ts';
import { connectRegistry } from '../common/registry/connect.ts';

const registry = connectRegistry(API_CLIENT);
const querySchema = z.object({ traffic: choiceSchema });

export const handler = apiHandler(async (event) => {
  const asked = parseQuery(event, querySchema);
  const record = await clusterInPath(registry, event);
  const state = record.phase === 'awake' || asked.traffic ? await getActivityState(registry, record.name) : undefined;
  const now = new Date();
  const traffic = asked.traffic && state?.traffic !== undefined ? trafficView(state.traffic, now) : undefined;
  return { status: 200, body: { ...clusterView(record, now, idleView(record, state, now)), traffic } };
});
