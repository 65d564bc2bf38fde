import * as z from 'zod';
import { isArchiveName } from '../common/archive/manifest.ts';
import { clusterNameSchema } from '../common/cluster/name-schema.ts';
import { archiveStores } from '../common/keeping/connect.ts';
import { stepHandler } from '../common/lambda/step.ts';
import { compare, verify, type CompareAnswer, type VerifyAnswer } from './examine.ts';

const stores = archiveStores();
const cluster = clusterNameSchema;
const archive = z.string().refine(isArchiveName, 'is not the name of an archive');

export const handler = stepHandler(
  z.union([
    z.object({ cluster, verify: archive }),
    z.object({ cluster, compare: z.object({ from: archive, to: archive }) }),
  ]),
  (input): Promise<VerifyAnswer | CompareAnswer> =>
    'verify' in input
      ? verify(stores(input.cluster), input.cluster, input.verify, new Date())
      : compare(stores(input.cluster), input.cluster, input.compare, new Date()),
);
