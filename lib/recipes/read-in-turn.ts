const readsMax = 32;

/** Maps the items in order, with limited concurrency, because the client would reject thousands of reads at once. */
export async function readInTurn<Item, Result>(
  items: readonly Item[],
  read: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  const results = new Array<Result>(items.length);
  let next = 0;
  const worker = async (): Promise<void> => {
    for (let index = next++; index < items.length; index = next++) results[index] = await read(items[index]!);
  };
  await Promise.all(Array.from({ length: Math.min(readsMax, items.length) }, worker));
  return results;
}
