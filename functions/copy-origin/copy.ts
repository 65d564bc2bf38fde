/**
 * Gives a clone its own copy of what Milvus wrote for its origin, and proves that all is there which the archive names (decision 26). Comes to an end in
 * time, and is called again until nothing is left: Milvus never changes a file, so one that is there is right.
 */
import { mergeByKey } from '../common/archive/compare.ts';
import { verifyArchive } from '../common/archive/read.ts';
import { archiveSource } from '../common/archive/sources.ts';
import type { ObjectStore } from '../common/archive/store/store.ts';
import { CATALOG_FOLDERS } from '../common/catalog/layout.ts';
import { checkCatalog, describeFiles, listed } from '../common/catalog/missing.ts';
import { renamed, type Renaming } from '../common/catalog/rename.ts';
import type { Ownership } from '../common/cluster/record.ts';
import { eachAtOnce } from '../common/lambda/at-once.ts';
import { RedkiteError } from '../common/lambda/errors.ts';
import type { Clock } from '../common/lambda/polling.ts';
import { getOwned, updateCluster, type RegistryTable } from '../common/registry/registry.ts';
import type { RestoreRequest } from '../restore-metadata/restore.ts';

export interface CopyDeps {
  readonly registry: RegistryTable;
  readonly archives: (cluster: string) => ObjectStore;
  readonly objects: (cluster: string) => ObjectStore;
  /** `key`: below the root of either. One that has gone since it was listed is no failure. */
  readonly copy: (key: string, clusters: Renaming) => Promise<void>;
  readonly clock: Pick<Clock, 'now'>;
}

export interface CopyInput extends Ownership {
  /** What archive-metadata has answered, where the origin is awake. */
  readonly taken: {
    readonly archive: { readonly name: string };
    readonly flushed: { readonly done: boolean; readonly reason: string };
  } | null;
}

export interface Copied {
  readonly done: boolean;
  /** What the new quorum is filled with. */
  readonly restore: Omit<RestoreRequest, 'cluster'>;
}

/** S3 copies within itself: each is only waited for. */
const AT_ONCE = 32;

/** Throws CloneRefused where the clone would lack something, before anything is copied where that can be known. */
export async function copyOrigin(
  deps: CopyDeps,
  { taken, ...operation }: CopyInput,
  budgetMs: number,
): Promise<Copied> {
  const { registry, archives, objects, copy, clock } = deps;
  const now = new Date(clock.now());
  const { name: to, origin } = await getOwned(registry, operation, ['creating']);
  const archive = origin?.archive ?? taken?.archive.name;
  if (origin === undefined || archive === undefined) throw new RedkiteError('InvalidInput', `${to} is no clone.`);
  const from = origin.cluster;
  if (taken?.flushed.done === false) {
    throw new RedkiteError('CloneRefused', `The newest rows of ${from} would be missing: ${taken.flushed.reason}.`);
  }
  await updateCluster(registry, operation, ['creating'], { origin: { ...origin, archive } });
  // What has just been read through outlives retention for as long as this may take.
  const { manifest } = await verifyArchive(archives(from), archive, { cluster: from, now });
  const { blocks } = renamed(archiveSource(archives(from), manifest), { from, to });
  const proveWhole = async (cluster: string) => {
    const { files } = await checkCatalog(blocks, objects(cluster), to);
    if (files.missing > 0) throw new RedkiteError('CloneRefused', describeFiles(files));
  };
  await proveWhole(from);
  const isLate = () => clock.now() >= now.getTime() + budgetMs;
  await eachAtOnce(lacking(objects(from), objects(to), isLate), AT_ONCE, (key) => copy(key, { from, to }));
  const done = !isLate();
  if (done) await proveWhole(to);
  return { done, restore: { origin: from, archive, revision: manifest.revision, skipTo: now.toISOString() } };
}

/** Files of dropped segments too: until what was compacted out of them has its index, they are what Milvus searches. */
async function* lacking(from: ObjectStore, to: ObjectStore, isLate: () => boolean): AsyncGenerator<string> {
  for (const folder of CATALOG_FOLDERS) {
    for await (const { left, right } of mergeByKey(listed(from, folder), listed(to, folder))) {
      if (isLate()) return;
      if (left !== undefined && right === undefined) yield left.key.toString();
    }
  }
}
