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
} from './saved-path-lists';
import { userStore } from './user-storage';

/** The user's recent paths and bookmarks in a cluster, stored in the browser. */
const { read, write: writeText, subscribe } = userStore('places', parseSavedPaths);

function write(cluster: string, places: SavedPaths): void {
  writeText(cluster, JSON.stringify(places));
}

export interface SavedPathsStore {
  readonly places: SavedPaths;
  readonly clearRecent: () => void;
  readonly toggle: (path: string) => boolean;
  readonly rename: (path: string, name: string) => void;
}

/** Unlike `useSavedPaths`, it does not render its caller again for every opened znode. */
export const savedPathsOf = (cluster: string): SavedPaths => read(cluster);

export function noteVisit(cluster: string, path: string): void {
  const next = withRecentPath(read(cluster), path);
  if (next !== read(cluster)) write(cluster, next);
}

/** Adds or removes a bookmark. Returns false if the limit of bookmarks is reached. */
export function toggleBookmark(cluster: string, path: string): boolean {
  const now = read(cluster);
  const next = isBookmarked(now, path) ? withoutBookmark(now, path) : withBookmark(now, path);
  if (next !== null) write(cluster, next);
  return next !== null;
}

export const useIsBookmarked = (cluster: string, path: string): boolean =>
  useSyncExternalStore(
    subscribe,
    () => isBookmarked(read(cluster), path),
    () => false,
  );

export function useSavedPaths(cluster: string): SavedPathsStore {
  const places = useSyncExternalStore(
    subscribe,
    useCallback(() => read(cluster), [cluster]),
    () => noSavedPaths,
  );
  return useMemo(
    () => ({
      places,
      clearRecent: () => write(cluster, { ...read(cluster), recent: [] }),
      toggle: (path) => toggleBookmark(cluster, path),
      rename: (path, name) => write(cluster, withBookmarkName(read(cluster), path, name)),
    }),
    [cluster, places],
  );
}
