import type { SavedWatch, SavedWatchesResponse } from '@/lib/api/saved-watches';

/** The unread counts of a visit. Like the dots of the rows, they include the changes that the visit has marked as read. */
export interface VisitCounts {
  readonly list: SavedWatchesResponse;
  readonly all: number;
  readonly byPath: ReadonlyMap<string, number>;
}

export function visitCounts(list: SavedWatchesResponse, before?: VisitCounts): VisitCounts {
  const earlier = (path: string): SavedWatch | undefined =>
    before?.list.watches.find((watch) => watch.path === path);
  const grown = (count: number | undefined, now: number, was = 0): number =>
    (count ?? 0) + Math.max(0, now - was);
  const byPath = new Map(
    list.watches.map(({ path, unread, isMuted }) => [
      path,
      isMuted ? 0 : grown(before?.byPath.get(path), unread, earlier(path)?.unread),
    ]),
  );
  // A removed or muted watch takes its changes out of the total.
  const sum = [...byPath.values()].reduce((total, count) => total + count, 0);
  return { list, byPath, all: Math.min(sum, grown(before?.all, list.unread, before?.list.unread)) };
}
