import type { WatchTarget } from '@/lib/api/live';
import { pathError } from '@/lib/protocol/path';

/** In the URL, a plain path watches its subtree, and `node:PATH` watches the single znode. */
const nodePrefix = 'node:';

export function formatWatchTarget(target: WatchTarget): string {
  return target.mode === 'node' ? `${nodePrefix}${target.path}` : target.path;
}

/** Skips invalid paths and duplicates, because people type and paste URLs. */
export function parseWatchTargets(texts: readonly string[]): WatchTarget[] {
  const targets = texts.map((text): WatchTarget => {
    const node = text.startsWith(nodePrefix);
    return { path: node ? text.slice(nodePrefix.length) : text, mode: node ? 'node' : 'subtree' };
  });
  const seen = new Set<string>();
  return targets.filter((target) => {
    const key = formatWatchTarget(target);
    if (pathError(target.path) !== null || seen.has(key)) return false;
    seen.add(key);
    return true;
  });
}

/** The last item of a list that was truncated to fit in the URL. */
export const moreMarker = 'more';

/** Returns the stored list if the URL holds a truncated prefix of it, otherwise the URL's list. */
export function fullList(
  inUrl: readonly string[],
  stored: readonly string[] | null,
): readonly string[] | null {
  if (inUrl.at(-1) !== moreMarker) return inUrl;
  if (stored === null) return null;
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
