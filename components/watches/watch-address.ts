import type { WatchFilter } from '@/lib/api/watch-modes';
import { pathError } from '@/lib/protocol/path';

/** Reads the `watch` parameter of a link: a plain path watches its subtree, and `node:PATH` the znode and its children. */

const nodePrefix = 'node:';
/** Earlier releases ended a list with this item if it was too long for the URL, and stored all of it in the browser. */
const moreMarker = 'more';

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

/** Returns the stored list if the URL holds a truncated prefix of it, otherwise the URL's list. */
export function fullList(inUrl: readonly string[], stored: readonly string[]): readonly string[] {
  if (inUrl.at(-1) !== moreMarker) return inUrl;
  const first = inUrl.slice(0, -1);
  return first.every((text, index) => text === stored[index]) ? stored : first;
}

export function parseStoredList(text: string | null): readonly string[] {
  try {
    const list = JSON.parse(text ?? '[]') as unknown;
    return Array.isArray(list) ? list.filter((one) => typeof one === 'string') : [];
  } catch {
    return [];
  }
}
