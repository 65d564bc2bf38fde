/** Many clusters, some of them at a time. */
import { eachAtOnce } from '../common/lambda/at-once.ts';
import { messageOf } from '../common/lambda/errors.ts';

export interface Failed {
  readonly cluster: string;
  readonly reason: string;
}

/** Works through the clusters; what fails for one is noted and keeps none of the others. */
export async function inLanes<Item>(
  clusters: readonly Item[],
  lanes: number,
  nameOf: (cluster: Item) => string,
  work: (cluster: Item) => Promise<void>,
): Promise<Failed[]> {
  const failed: Failed[] = [];
  await eachAtOnce(clusters, lanes, async (cluster) => {
    try {
      await work(cluster);
    } catch (error) {
      failed.push({ cluster: nameOf(cluster), reason: messageOf(error) });
    }
  });
  return failed;
}
