/** What has the deployment make its Aurora. */
import { metastoreImage } from '../images/images.ts';
import type { LocalSettings } from '../settings.ts';

/** The variables that serverless.yml reads for the stage `local`; none where metadata is in etcd alone. */
export async function metadataParameters({ metadata }: LocalSettings): Promise<Readonly<Record<string, string>>> {
  if (metadata === 'etcd') return {};
  return { REDKITE_METASTORE_IMAGE: await metastoreImage(), REDKITE_METADATA_DATABASE: 'aurora' };
}
