import { useCallback, useMemo, useSyncExternalStore } from 'react';
import {
  bookmarked,
  isBookmarked,
  noPlaces,
  parsePlaces,
  renamed,
  unbookmarked,
  visited,
  type Places,
} from '@/lib/base/places';
import { browserStore } from './browser-store';

/** A cluster's recent paths and bookmarks, stored in the browser. */
const { read, write: writeText, subscribe } = browserStore('places', parsePlaces);

function write(cluster: string, places: Places): void {
  writeText(cluster, JSON.stringify(places));
}

export interface PlacesStore {
  readonly places: Places;
  readonly visit: (path: string) => void;
  readonly forget: () => void;
  readonly has: (path: string) => boolean;
  /** Adds or removes a bookmark. Returns false if the limit of bookmarks is reached. */
  readonly toggle: (path: string) => boolean;
  readonly rename: (path: string, name: string) => void;
}

export function usePlaces(cluster: string): PlacesStore {
  const places = useSyncExternalStore(
    subscribe,
    useCallback(() => read(cluster), [cluster]),
    () => noPlaces,
  );
  return useMemo(
    () => ({
      places,
      visit: (path) => {
        const next = visited(read(cluster), path);
        if (next !== read(cluster)) write(cluster, next);
      },
      forget: () => write(cluster, { ...read(cluster), recent: [] }),
      has: (path) => isBookmarked(places, path),
      toggle: (path) => {
        const now = read(cluster);
        const next = isBookmarked(now, path) ? unbookmarked(now, path) : bookmarked(now, path);
        if (next !== null) write(cluster, next);
        return next !== null;
      },
      rename: (path, name) => write(cluster, renamed(read(cluster), path, name)),
    }),
    [cluster, places],
  );
}
