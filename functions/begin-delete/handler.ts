import * as z from 'zod';
import { clusterNameSchema } from '../common/cluster/name-schema.ts';
import { wantedDataSchema } from '../common/deletion/choices.ts';
import { stepHandler } from '../common/lambda/step.ts';
import { connectRegistry } from '../common/registry/connect.ts';
import { beginDelete } from './begin.ts';

const registry = connectRegistry();

export const handler = stepHandler(
  z.object({ cluster: clusterNameSchema, owner: z.string(), data: wantedDataSchema }),
  (request) => beginDelete(registry, request, new Date()),
);
