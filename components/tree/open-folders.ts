import { truncateForUrl } from './url-limit';
import { ancestorPaths } from '@/lib/protocol/path';

/** The most open folders in the URL. Each costs a list request and a watch whenever the URL is opened. */
export const openFoldersMax = 50;

/**
 * Returns the open folders to store in the URL, oldest first. Above the limit, it keeps the most recently opened ones and
 * their open ancestors. The `implied` folders are left out, because the URL opens them anyway.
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
