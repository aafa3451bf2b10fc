import { useSyncExternalStore } from 'react';
import { watchScopes, type WatchFilter } from '@/lib/api/watch-modes';
import { browserStore } from '@/lib/queries/browser-store';

/** The watches that earlier releases stored in the browser, until the console has accepted them. */

export interface BrowserWatch extends WatchFilter {
  readonly isMuted?: boolean;
  /** Why the last upload failed. After a refusal, only the user starts another one. */
  readonly failure?: UploadFailure;
}

export interface UploadFailure {
  readonly code?: string;
  readonly message: string;
  readonly isRefusal: boolean;
}

const none: readonly BrowserWatch[] = [];

export function parseBrowserWatches(text: string | null): readonly BrowserWatch[] {
  try {
    const stored = JSON.parse(text ?? '') as (BrowserWatch | null)[];
    return stored.filter(
      (watch): watch is BrowserWatch => typeof watch?.path === 'string' && watchScopes.includes(watch.mode),
    );
  } catch {
    return none;
  }
}

export const browserWatches = browserStore('watched', parseBrowserWatches);

export function useBrowserWatches(owner: string): readonly BrowserWatch[] {
  return useSyncExternalStore(
    browserWatches.subscribe,
    () => browserWatches.read(owner),
    () => none,
  );
}
