import type { LensReader } from './lens';
import { ifRead } from './unread';

/** Ways to read long lists. */

/** The reads of one batch are sent together. A reading that reaches its limit has finished the earlier batches. */
const batchSize = 200;
/** Backlogs can be huge, and their length says enough. */
export const backlogListMax = 1_000;

/** Reads independent items, in order. Leaves out each one that needs an unread znode, or whose result is null. */
export async function readEach<Item, Result>(
  reader: LensReader,
  items: readonly Item[],
  read: (item: Item) => Promise<Result | null>,
): Promise<Result[]> {
  const results: Result[] = [];
  for (let from = 0; from < items.length; from += batchSize) {
    const part = items.slice(from, from + batchSize);
    for (const result of await Promise.all(part.map((item) => ifRead(() => read(item), null))))
      if (result !== null) results.push(result);
    await reader.yieldIfDue();
  }
  return results;
}

/** Returns the names in a queue or a log, or null if there are so many that the lens should use their number instead. */
export async function backlogNames(reader: LensReader, path: string): Promise<readonly string[] | null> {
  const [stat = null] = await reader.stats([path]);
  return (stat?.numChildren ?? 0) > backlogListMax ? null : reader.children(path);
}
