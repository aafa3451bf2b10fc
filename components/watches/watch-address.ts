import type { WatchFilter } from '@/lib/api/watch-modes';
import { pathError } from '@/lib/protocol/path';

/** Reads the `watch` parameter of a link: a plain path watches its subtree, and `node:PATH` the znode and its children. */

const nodePrefix = 'node:';

/** Skips invalid paths, because people type and paste URLs. */
export function parseLinkedWatches(texts: readonly string[]): WatchFilter[] {
  return texts
    .map((text): WatchFilter =>
      text.startsWith(nodePrefix)
        ? { path: text.slice(nodePrefix.length), mode: 'node' }
        : { path: text, mode: 'subtree' },
    )
    .filter(({ path }) => pathError(path) === null);
}
