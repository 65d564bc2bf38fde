/** Apart from the spec: nearly every step is given a name, and whoever imports a module makes all of its schemas when it starts (decision 16). */
import * as z from 'zod';
import { CLUSTER_NAME_MAX, CLUSTER_NAME_PATTERN } from './names.ts';

export const clusterNameSchema = z
  .string()
  .max(CLUSTER_NAME_MAX, `must have at most ${CLUSTER_NAME_MAX} characters`)
  .regex(
    CLUSTER_NAME_PATTERN,
    'must begin with a lower case letter and contain only lower case letters, digits and inner hyphens',
  )
  .meta({ description: 'Name of the cluster; it becomes part of its host name.', example: 'demo' });
