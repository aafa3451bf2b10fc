import type { SavedWatch, WatchedChange } from '@/lib/api/saved-watches';
import { watchCovers } from '@/lib/api/watch-modes';

/** Divides a list of changes where the user stopped reading, and where a watch was paused. Pure. */

export type Marker =
  | { readonly kind: 'seen'; readonly at: number }
  | { readonly kind: 'pause'; readonly path: string; readonly from: number; readonly to: number };

export interface Section {
  readonly key: string;
  /** It precedes the changes. The first section has none. */
  readonly marker: Marker | null;
  readonly changes: readonly WatchedChange[];
}

export const isUnread = (watches: readonly SavedWatch[], change: WatchedChange): boolean =>
  change.recorded?.compared !== true &&
  watches.some((watch) => !watch.isMuted && change.id > watch.seen && watchCovers(watch, change));

/** Takes changes newest first. With `hasOlder`, a pause before the oldest of them waits for its page. */
export function sectionsOf(
  changes: readonly WatchedChange[],
  watches: readonly SavedWatch[],
  hasOlder: boolean,
): Section[] {
  const cuts: { readonly index: number; readonly key: string; readonly marker: Marker }[] = [];
  const firstRead = changes.findLastIndex((change) => isUnread(watches, change)) + 1;
  const seenAt = Math.max(0, ...watches.map((watch) => watch.seenAt ?? 0));
  if (firstRead > 0 && firstRead < changes.length && seenAt > 0)
    cuts.push({ index: firstRead, key: 'seen', marker: { kind: 'seen', at: seenAt } });
  for (const { path, pause } of watches) {
    if (pause === null || pause.to === null) continue;
    const { from, to } = pause;
    const index = changes.findLastIndex(({ at }) => at >= to) + 1;
    if (index < changes.length || !hasOlder)
      cuts.push({ index, key: path, marker: { kind: 'pause', path, from, to } });
  }
  const starts = [
    { index: 0, key: 'newest', marker: null },
    ...cuts.sort((one, other) => one.index - other.index),
  ];
  return starts.map(({ index, key, marker }, at) => ({
    key,
    marker,
    changes: changes.slice(index, starts[at + 1]?.index),
  }));
}
