import { ECSClient } from '@aws-sdk/client-ecs';
import { ElasticLoadBalancingV2Client } from '@aws-sdk/client-elastic-load-balancing-v2';
import { ServiceDiscoveryClient } from '@aws-sdk/client-servicediscovery';
import { SFNClient } from '@aws-sdk/client-sfn';
import * as z from 'zod';
import { clusterNameSchema } from '../common/cluster/name-schema.ts';
import { boundedText } from '../common/lambda/bounded.ts';
import { listEnv, optionalEnv, requiredEnv } from '../common/lambda/environment.ts';
import { stepHandler } from '../common/lambda/step.ts';
import { connectRegistry } from '../common/registry/connect.ts';
import { explainFailure } from '../finish-operation/explain.ts';
import { assess } from './assess.ts';
import { STEPS } from './decide.ts';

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
};

const failureSchema = z.object({ error: z.string(), cause: z.string() });
const inputSchema = z.object({
  cluster: clusterNameSchema,
  /** What this execution has done, as it was answered here before. */
  tried: z.array(z.object({ step: z.enum(STEPS), failure: z.string().optional() })),
  /** Of the last of these, as Step Functions tells it. */
  failure: failureSchema.nullable(),
  waits: z.int().min(0),
  /** Milvus was asked since the last step, and did not answer as it should. */
  broken: failureSchema.nullable(),
});

export const handler = stepHandler(inputSchema, ({ cluster, waits, tried, failure, broken }) => {
  const last = failure === null ? {} : { failure: inWords(failure) };
  const request = {
    ...{ cluster, waits },
    tried: tried.map((one, nth) => (nth === tried.length - 1 ? { ...one, ...last } : one)),
    broken: broken === null ? undefined : `Milvus does not work: ${inWords(broken)}`,
  };
  return assess(deps, request, () => new Date());
});

function inWords(thrown: z.output<typeof failureSchema>): string {
  const { error, message } = explainFailure(thrown.error, thrown.cause);
  return boundedText(`${error}: ${message}`);
}
