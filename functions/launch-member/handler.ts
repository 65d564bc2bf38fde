import { randomUUID } from 'node:crypto';
import { ECSClient } from '@aws-sdk/client-ecs';
import * as z from 'zod';
import { metastoreFromEnv } from '../common/aws/metastore.ts';
import { placementFromEnv } from '../common/aws/placement.ts';
import { clusterNameSchema } from '../common/cluster/name-schema.ts';
import { requiredEnv } from '../common/lambda/environment.ts';
import { systemClock } from '../common/lambda/polling.ts';
import { stepHandler } from '../common/lambda/step.ts';
import { connectRegistry } from '../common/registry/connect.ts';
import { launchMember } from './launch.ts';

const placement = placementFromEnv();
const deps = {
  registry: connectRegistry(),
  source: { ecs: new ECSClient({}), ecsCluster: placement.ecsCluster },
  namespaceName: requiredEnv('NAMESPACE_NAME'),
  placement,
  now: () => new Date(),
  attemptId: () => randomUUID(),
  clock: systemClock,
  image: requiredEnv('ETCD_IMAGE'),
  metastore: metastoreFromEnv(),
};

const inputSchema = z.object({
  cluster: clusterNameSchema,
  owner: z.string(),
  generation: z.int().min(1).optional(),
  ordinal: z.int().min(0).max(4),
  memberId: z.string(),
  initialCluster: z.string(),
  spent: z.array(z.string()),
  degraded: z.string(),
});

export const handler = stepHandler(inputSchema, (input) => launchMember(deps, input));
