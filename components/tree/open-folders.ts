import { truncateForUrl } from '@/lib/base/url-limit';
import { ancestorPaths } from '@/lib/protocol/path';

/** Each open folder costs a list and a watch whenever the address is opened. */
export const openFoldersMax = 50;

/**
 * Returns the open folders that an address lists, oldest first. Beyond the limit it keeps those that were opened last,
 * with their open ancestors. The address opens the `implied` ones without listing them.
 */
export function foldersForUrl(opened: readonly string[], implied: ReadonlySet<string>): readonly string[] {
  const listed = new Set(opened.filter((path) => !implied.has(path)));
  const newest = [...listed].slice(-openFoldersMax).reverse();
  const needed = new Set(newest.flatMap((path) => [...ancestorPaths(path), path]));
  const kept = new Set(
    truncateForUrl([...needed].filter((path) => listed.has(path)).slice(0, openFoldersMax)),
  );
  return [...listed].filter((path) => kept.has(path));
}
