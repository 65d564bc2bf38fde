import * as z from 'zod';
import { clusterNameSchema } from '../common/cluster/name-schema.ts';
import { apiHandler, choiceSchema, pageLimitSchema, parseQuery } from '../common/http/api.ts';
import { API_CLIENT } from '../common/http/clients.ts';
import { clusterView } from '../common/http/cluster-view.ts';
import { connectRegistry } from '../common/registry/connect.ts';
import { listClusters } from '../common/registry/registry.ts';
import { listDeleted } from './deleted.ts';

const registry = connectRegistry(API_CLIENT);
const querySchema = z.strictObject({
  limit: pageLimitSchema,
  after: clusterNameSchema.optional(),
  deleted: choiceSchema,
});

export const handler = apiHandler(async (event) => {
  const { limit, after, deleted } = parseQuery(event, querySchema);
  const list = deleted ? listDeleted : listClusters;
  const page = await list(registry, { limit, ...(after === undefined ? {} : { after }) });
  const now = new Date();
  return { status: 200, body: { ...page, clusters: page.clusters.map((record) => clusterView(record, now)) } };
});
