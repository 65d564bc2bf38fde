import * as z from 'zod';
import { operationSchema } from '../common/cluster/operation.ts';
import { clusterNameSchema } from '../common/cluster/name-schema.ts';
import { stepHandler } from '../common/lambda/step.ts';
import { connectRegistry } from '../common/registry/connect.ts';
import { finishDelete, giveUpDelete, type FinishedDelete, type GivenUpDelete } from './finish.ts';

const registry = connectRegistry();

export const handler = stepHandler(
  z.discriminatedUnion('outcome', [
    operationSchema.extend({ outcome: z.literal('deleted') }),
    z.object({ outcome: z.literal('given-up'), cluster: clusterNameSchema, owner: z.string() }),
  ]),
  (input): Promise<FinishedDelete | GivenUpDelete> =>
    input.outcome === 'deleted'
      ? finishDelete(registry, input, new Date())
      : giveUpDelete(registry, input.cluster, input.owner),
);
