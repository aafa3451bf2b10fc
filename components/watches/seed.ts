import type { StatView } from '@/lib/api/common';
import { joinPath } from '@/lib/protocol/path';
import type { KnownStates } from './known-states';
import type { ReadQueue } from './read-queue';

/** Reads the top of a watched subtree in advance, so that the first change of a znode there has an old value. */

export const seededMax = 40;
/** No further subtree is read once this many values are known. */
const knownMax = 150;

export function seedSubtree(
  queue: ReadQueue,
  known: KnownStates,
  root: { readonly path: string; readonly stat: StatView },
  isWanted: (path: string) => boolean,
): void {
  let left = seededMax;
  const read = async (path: string, stat: StatView): Promise<void> => {
    if (!isWanted(path) || known.values.size >= knownMax) return;
    const state = await known.value(path, stat);
    if (state === null || state === undefined) return;
    // A change may have arrived during the read, and needs the older value.
    if (isWanted(path)) known.remember(path, state);
    if (stat.numChildren === 0 || stat.numChildren > left) return;
    const names = (await known.reads.children(path, left))?.names ?? [];
    left -= names.length;
    const paths = names.map((name) => joinPath(path, name));
    for (const [index, child] of (await known.reads.stats(paths)).entries())
      if (child !== null && child !== undefined) visit(paths[index]!, child);
  };
  // After a failure, a first change only lacks its old value.
  const visit = (path: string, stat: StatView): void =>
    queue.add({
      key: `seed ${path}`,
      rank: 2,
      restMs: 0,
      run: () => read(path, stat).catch(() => undefined),
    });
  visit(root.path, root.stat);
}
