/** What the path of a request names. */
import type { APIGatewayProxyEventV2 } from 'aws-lambda';
import { ArchiveError, isArchiveName } from '../archive/manifest.ts';
import { CLUSTER_NAME_PATTERN } from '../cluster/names.ts';
import type { ClusterRecord } from '../cluster/record.ts';
import { getCluster, type RegistryTable } from '../registry/registry.ts';
import { clusterNotFound, Problem } from './problem.ts';

type WithPath = Pick<APIGatewayProxyEventV2, 'pathParameters'>;

/** `{name}`, in the form of one: the registry, and Step Functions, fail at names that are too long for them. */
export function nameInPath(event: WithPath): string {
  const name = event.pathParameters?.['name'] ?? '';
  if (!CLUSTER_NAME_PATTERN.test(name)) throw clusterNotFound(name);
  return name;
}

/** The record of `{name}`. */
export async function clusterInPath(registry: RegistryTable, event: WithPath): Promise<ClusterRecord> {
  const name = nameInPath(event);
  const record = await getCluster(registry, name);
  if (record === undefined) throw clusterNotFound(name);
  return record;
}

export function archiveNotFound(cluster: string, name: string, field = 'archive'): Problem {
  return new Problem('archive_not_found', `Cluster ${cluster} has no archive ${name}.`, [
    { field, message: 'is not the name of an archive of this cluster' },
  ]);
}

/** Why an archive could not be read, as the API says it; any other error as it is. */
export function archiveProblem(error: unknown, cluster: string, name: string): unknown {
  if (!(error instanceof ArchiveError)) return error;
  return error.problem === 'missing'
    ? archiveNotFound(cluster, name)
    : new Problem('archive_unusable', error.message, [], { cause: error });
}

/** The name in `{archive}`, in the form of one. */
export function archiveInPath(cluster: string, event: WithPath): string {
  const name = event.pathParameters?.['archive'] ?? '';
  if (!isArchiveName(name)) throw archiveNotFound(cluster, name);
  return name;
}
