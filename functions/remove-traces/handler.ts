import { ECSClient } from '@aws-sdk/client-ecs';
import { ServiceDiscoveryClient } from '@aws-sdk/client-servicediscovery';
import { metastoreFromEnv } from '../common/aws/metastore.ts';
import { placementFromEnv } from '../common/aws/placement.ts';
import { operationSchema } from '../common/cluster/operation.ts';
import { requiredEnv } from '../common/lambda/environment.ts';
import { stepHandler } from '../common/lambda/step.ts';
import { connectRegistry } from '../common/registry/connect.ts';
import { removeTraces } from './remove.ts';

const deps = {
  registry: connectRegistry(),
  // Of definitions ECS lets go of one a second, for a whole account: the client waits as it is told, and goes on.
  ecs: new ECSClient({ retryMode: 'adaptive', maxAttempts: 10 }),
  placement: placementFromEnv(),
  metastore: metastoreFromEnv(),
  namespaceName: requiredEnv('NAMESPACE_NAME'),
  namespace: { client: new ServiceDiscoveryClient({}), namespaceId: requiredEnv('NAMESPACE_ID') },
};

export const handler = stepHandler(operationSchema, (operation) => removeTraces(deps, operation));
