import { useSyncExternalStore } from 'react';
import { refreshEvery, type RefreshChoice } from '@/lib/base/refresh';
import { Listeners } from '@/lib/base/store';
import { basePath } from './paths';

/**
 * Whether the user has paused all pages, stored in a cookie until the browser closes. Hidden tabs do not poll, and no
 * request is repeated while its response is pending (`client.ts`).
 */

const cookie = 'zoodeck_refresh';
const listeners = new Listeners();
let choice: RefreshChoice | null = null;

function readCookie(): RefreshChoice {
  const text = new RegExp(`(?:^|; )${cookie}=([^;]*)`).exec(document.cookie)?.[1];
  // Earlier releases also stored intervals.
  return text === 'off' ? 'off' : 'auto';
}

export function setRefreshChoice(next: RefreshChoice): void {
  choice = next;
  document.cookie = `${cookie}=${next}; path=${basePath || '/'}; samesite=lax`;
  listeners.notify();
}

/** For use outside of rendering, in the browser only. */
export function refreshChoice(): RefreshChoice {
  return (choice ??= readCookie());
}

export function useRefreshChoice(): RefreshChoice {
  return useSyncExternalStore(listeners.subscribe, refreshChoice, () => 'auto');
}

/** Returns the interval, or false while the pages are paused. */
export const useRefreshEvery = (ownMs: number): number | false => refreshEvery(useRefreshChoice(), ownMs);
