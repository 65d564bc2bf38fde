import { connectAccept } from '../accept-cluster/connect.ts';
import { apiHandler, idempotencyKeyOf, parseBody } from '../common/http/api.ts';
import { API_CLIENT } from '../common/http/clients.ts';
import { nameInPath } from '../common/http/path.ts';
import { archiveStores } from '../common/keeping/connect.ts';
import { connectRegistry } from '../common/registry/connect.ts';
import { cloneRequestSchema, planClone } from './plan.ts';

const deps = { registry: connectRegistry(API_CLIENT), stores: archiveStores(API_CLIENT) };
const accept = connectAccept(deps.registry);

export const handler = apiHandler(async (event) => {
  const now = new Date();
  const clone = await planClone(deps, nameInPath(event), parseBody(event, cloneRequestSchema), now);
  return accept({ ...clone, idempotencyKey: idempotencyKeyOf(event), now });
});
