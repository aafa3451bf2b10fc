import { useSyncExternalStore } from 'react';
import { watchScopes, type WatchFilter } from '@/lib/api/watch-modes';
import { browserStore } from '@/lib/queries/browser-store';

/** The watches that earlier releases stored in the browser, until the console has accepted them. */

export interface StoredWatch extends WatchFilter {
  readonly isMuted?: boolean;
  /** Why the last upload failed. After a refusal, only the user starts another one. */
  readonly failure?: UploadFailure;
}

export interface UploadFailure {
  readonly code?: string;
  readonly message: string;
  readonly isRefusal: boolean;
}

const none: readonly StoredWatch[] = [];

export function parseStoredWatches(text: string | null): readonly StoredWatch[] {
  try {
    const stored = JSON.parse(text ?? '') as (StoredWatch | null)[];
    return stored.filter(
      (watch): watch is StoredWatch => typeof watch?.path === 'string' && watchScopes.includes(watch.mode),
    );
  } catch {
    return none;
  }
}

export const storedWatches = browserStore('watched', parseStoredWatches);

export function useStoredWatches(owner: string): readonly StoredWatch[] {
  return useSyncExternalStore(
    storedWatches.subscribe,
    () => storedWatches.read(owner),
    () => none,
  );
}
