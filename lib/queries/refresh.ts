import { useSyncExternalStore } from 'react';
import { refreshEvery, type RefreshChoice } from '@/lib/base/refresh';
import { basePath } from './paths';

/**
 * Whether the user has paused all pages, stored in a cookie until the browser closes. Hidden tabs do not poll, and no
 * request is repeated while its response is pending (`client.ts`).
 */

const cookie = 'zoodeck_refresh';
const listeners = new Set<() => void>();
let choice: RefreshChoice | null = null;

function readCookie(): RefreshChoice {
  const text = new RegExp(`(?:^|; )${cookie}=([^;]*)`).exec(document.cookie)?.[1];
  // Earlier releases also stored intervals.
  return text === 'off' ? 'off' : 'auto';
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export function setRefreshChoice(next: RefreshChoice): void {
  choice = next;
  document.cookie = `${cookie}=${next}; path=${basePath || '/'}; samesite=lax`;
  for (const notify of listeners) notify();
}

/** For use outside of rendering, in the browser only. */
export function refreshChoice(): RefreshChoice {
  return (choice ??= readCookie());
}

export function useRefreshChoice(): RefreshChoice {
  return useSyncExternalStore(subscribe, refreshChoice, () => 'auto');
}

/** Returns the interval, or false while the pages are paused. */
export const useRefreshEvery = (ownMs: number): number | false => refreshEvery(useRefreshChoice(), ownMs);
