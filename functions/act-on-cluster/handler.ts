import { SFNClient } from '@aws-sdk/client-sfn';
import * as z from 'zod';
import { clusterNameSchema } from '../common/cluster/name-schema.ts';
import { apiHandler, invalidFields, parseBody } from '../common/http/api.ts';
import { API_CLIENT } from '../common/http/clients.ts';
import { clusterView } from '../common/http/cluster-view.ts';
import { optionalEnv, requiredEnv } from '../common/lambda/environment.ts';
import { connectRegistry } from '../common/registry/connect.ts';
import { actOnCluster } from './act.ts';
import { VERBS } from './decide.ts';
import { migrateCluster, migrateRequestSchema } from './migrate.ts';
import { pauseFor, pauseRequestSchema, setPause } from './pause.ts';

const deps = {
  registry: connectRegistry(API_CLIENT),
  sfn: new SFNClient(API_CLIENT),
  machines: { sleep: requiredEnv('SLEEP_MACHINE_ARN'), wake: requiredEnv('WAKE_MACHINE_ARN') },
  database: optionalEnv('METADATA_DATABASE_ADDRESS') !== undefined,
};
const parameters = z.object({
  name: clusterNameSchema,
  action: z.enum(VERBS, `must be one of ${VERBS.join(', ')}`),
});

export const handler = apiHandler(async (event) => {
  const parsed = parameters.safeParse(event.pathParameters);
  if (!parsed.success) {
    throw invalidFields(parsed.error.issues.map(({ path, message }) => ({ field: path.join('.'), message })));
  }
  const { name, action } = parsed.data;
  const now = new Date();
  if (action === 'pause' || action === 'resume') {
    const pause = action === 'pause' ? pauseFor(parseBody(event, pauseRequestSchema), now) : undefined;
    return { status: 200, body: clusterView(await setPause(deps.registry, name, pause), now) };
  }
  if (action === 'migrate') {
    return migrateCluster(deps, { ...parseBody(event, migrateRequestSchema), cluster: name, now });
  }
  const { status, record, operation } = await actOnCluster(deps, { cluster: name, action, now });
  const body = { ...clusterView(record, now), ...(operation === undefined ? {} : { operation }) };
  return { status, body, headers: { location: `/clusters/${name}` } };
});
