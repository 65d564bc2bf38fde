import { clusterSpecSchema } from '../common/cluster/spec.ts';
import { apiHandler, idempotencyKeyOf, parseBody } from '../common/http/api.ts';
import { API_CLIENT } from '../common/http/clients.ts';
import { connectRegistry } from '../common/registry/connect.ts';
import { connectAccept } from './connect.ts';

const accept = connectAccept(connectRegistry(API_CLIENT));

export const handler = apiHandler(async (event) =>
  accept({ spec: parseBody(event, clusterSpecSchema), idempotencyKey: idempotencyKeyOf(event), now: new Date() }),
);
