/** Works through `items`, so many at a time. After a failure none is begun, and it is thrown when those under way have ended. */
export async function eachAtOnce<Item>(
  items: Iterable<Item> | AsyncIterable<Item>,
  most: number,
  work: (item: Item) => Promise<void>,
): Promise<void> {
  // One generator for all lanes: the first that leaves its loop ends it for the others.
  const left = (async function* () {
    yield* items;
  })();
  const lane = async () => {
    for await (const item of left) await work(item);
  };
  const lanes = Array.from({ length: most }, lane);
  await Promise.allSettled(lanes);
  await Promise.all(lanes);
}
