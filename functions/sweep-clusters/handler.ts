import { ECSClient } from '@aws-sdk/client-ecs';
import { ElasticLoadBalancingV2Client } from '@aws-sdk/client-elastic-load-balancing-v2';
import { InvokeCommand, LambdaClient } from '@aws-sdk/client-lambda';
import { ServiceDiscoveryClient } from '@aws-sdk/client-servicediscovery';
import { SFNClient } from '@aws-sdk/client-sfn';
import * as z from 'zod';
import { clusterNameSchema } from '../common/cluster/name-schema.ts';
import { listEnv, optionalEnv, requiredEnv } from '../common/lambda/environment.ts';
import { publishOfSweep } from '../common/lambda/metrics.ts';
import { stepHandler } from '../common/lambda/step.ts';
import { connectRegistry } from '../common/registry/connect.ts';
import type { EndedOwner } from './gather.ts';
import { endOf } from './owners.ts';
import { setRules, sweepCluster, sweepClusters } from './sweep.ts';

const lambda = new LambdaClient({});
const settleFunction = requiredEnv('SETTLE_FUNCTION');
const deps = {
  registry: connectRegistry(),
  ecs: new ECSClient({}),
  ecsCluster: requiredEnv('ECS_CLUSTER'),
  namespace: { client: new ServiceDiscoveryClient({}), namespaceId: requiredEnv('NAMESPACE_ID') },
  elb: new ElasticLoadBalancingV2Client({}),
  stage: requiredEnv('STAGE'),
  vpcId: requiredEnv('VPC_ID'),
  listenerArns: ['HTTP_LISTENER_ARN', 'HTTPS_LISTENER_ARN'].flatMap((name) => optionalEnv(name) ?? []),
  sfn: new SFNClient({}),
  machineArns: listEnv('MACHINES'),
  settle: async (ended: EndedOwner) => {
    const Payload = JSON.stringify(endOf(ended));
    await lambda.send(new InvokeCommand({ FunctionName: settleFunction, InvocationType: 'Event', Payload }));
  },
  publish: publishOfSweep,
  now: () => new Date(),
};

/**
 * Of all clusters, whatever asks for it; or of the one that is named. `rulesOf`: a cluster whose requests have met no open rule, although it is
 * awake, and only that.
 */
export const handler = stepHandler(
  z.object({ cluster: clusterNameSchema.optional(), rulesOf: z.string().optional() }),
  async ({ cluster, rulesOf }) => {
    if (rulesOf === undefined) return cluster === undefined ? sweepClusters(deps) : sweepCluster(deps, cluster);
    await setRules(deps, rulesOf);
    return { rulesOf };
  },
);
