import { useCallback, useMemo, useSyncExternalStore } from 'react';
import {
  withBookmark,
  isBookmarked,
  noSavedPaths,
  parseSavedPaths,
  withBookmarkName,
  withoutBookmark,
  withRecentPath,
  type SavedPaths,
} from '@/lib/base/saved-paths';
import { browserStore } from './browser-store';

/** A cluster's recent paths and bookmarks, stored in the browser. */
const { read, write: writeText, subscribe } = browserStore('places', parseSavedPaths);

function write(cluster: string, places: SavedPaths): void {
  writeText(cluster, JSON.stringify(places));
}

export interface SavedPathsStore {
  readonly places: SavedPaths;
  readonly visit: (path: string) => void;
  readonly clearRecent: () => void;
  readonly has: (path: string) => boolean;
  /** Adds or removes a bookmark. Returns false if the limit of bookmarks is reached. */
  readonly toggle: (path: string) => boolean;
  readonly rename: (path: string, name: string) => void;
}

export function useSavedPaths(cluster: string): SavedPathsStore {
  const places = useSyncExternalStore(
    subscribe,
    useCallback(() => read(cluster), [cluster]),
    () => noSavedPaths,
  );
  return useMemo(
    () => ({
      places,
      visit: (path) => {
        const next = withRecentPath(read(cluster), path);
        if (next !== read(cluster)) write(cluster, next);
      },
      clearRecent: () => write(cluster, { ...read(cluster), recent: [] }),
      has: (path) => isBookmarked(places, path),
      toggle: (path) => {
        const now = read(cluster);
        const next = isBookmarked(now, path) ? withoutBookmark(now, path) : withBookmark(now, path);
        if (next !== null) write(cluster, next);
        return next !== null;
      },
      rename: (path, name) => write(cluster, withBookmarkName(read(cluster), path, name)),
    }),
    [cluster, places],
  );
}
