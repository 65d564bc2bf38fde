import { CopyObjectCommand, S3Client } from '@aws-sdk/client-s3';
import * as z from 'zod';
import { objectsRoot } from '../common/catalog/layout.ts';
import { operationSchema } from '../common/cluster/operation.ts';
import { archiveStores, objectStores } from '../common/keeping/connect.ts';
import { requiredEnv } from '../common/lambda/environment.ts';
import { hasName } from '../common/lambda/errors.ts';
import { systemClock } from '../common/lambda/polling.ts';
import { stepHandler } from '../common/lambda/step.ts';
import { connectRegistry } from '../common/registry/connect.ts';
import { copyOrigin, type CopyDeps } from './copy.ts';

/** Less than the function may take, with room for the proof. */
const BUDGET_MS = 8 * 60_000;
const s3 = new S3Client({ forcePathStyle: true });
const Bucket = requiredEnv('BUCKET');
const deps: CopyDeps = {
  ...{ registry: connectRegistry(), archives: archiveStores(), objects: objectStores(), clock: systemClock },
  copy: async (key, { from, to }) => {
    const CopySource = encodeURI(`${Bucket}/${objectsRoot(from)}/${key}`);
    try {
      await s3.send(new CopyObjectCommand({ Bucket, CopySource, Key: `${objectsRoot(to)}/${key}` }));
    } catch (error) {
      if (!hasName(error, 'NoSuchKey')) throw error;
    }
  },
};

const inputSchema = operationSchema.extend({
  taken: z
    .object({ archive: z.object({ name: z.string() }), flushed: z.object({ done: z.boolean(), reason: z.string() }) })
    .nullable(),
});

export const handler = stepHandler(inputSchema, (input) => copyOrigin(deps, input, BUDGET_MS));
