/** What a create and a clone have in common, from the environment of their functions: a spec in, the answer of the API out. */
import { SFNClient } from '@aws-sdk/client-sfn';
import { invalidFields, type ApiResponse } from '../common/http/api.ts';
import { API_CLIENT } from '../common/http/clients.ts';
import { clusterView } from '../common/http/cluster-view.ts';
import { optionalEnv, requiredEnv } from '../common/lambda/environment.ts';
import type { RegistryTable } from '../common/registry/registry.ts';
import { acceptCluster, type AcceptInput } from './accept.ts';
import { notOffered } from './offered.ts';

export function connectAccept(registry: RegistryTable): (input: AcceptInput) => Promise<ApiResponse> {
  const deps = { registry, sfn: new SFNClient(API_CLIENT), createMachineArn: requiredEnv('CREATE_MACHINE_ARN') };
  const offer = {
    image: requiredEnv('MILVUS_IMAGE'),
    database: optionalEnv('METADATA_DATABASE_ADDRESS') !== undefined,
  };
  return async (input) => {
    const missing = notOffered(input.spec, offer);
    if (missing.length > 0) throw invalidFields(missing);
    const record = await acceptCluster(deps, input);
    return { status: 202, body: clusterView(record, input.now), headers: { location: `/clusters/${record.name}` } };
  };
}
