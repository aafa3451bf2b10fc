import { useSyncExternalStore } from 'react';
import { Listeners } from '@/lib/base/store';
import { basePath } from './paths';

/**
 * Whether the user has paused all pages, stored in a cookie until the browser closes. Hidden tabs do not poll, and no
 * request is repeated while its response is pending (`client.ts`).
 */

const cookie = 'zoodeck_refresh';
const listeners = new Listeners();
let paused: boolean | null = null;

export function setPaused(next: boolean): void {
  paused = next;
  document.cookie = `${cookie}=${next ? 'off' : 'auto'}; path=${basePath || '/'}; samesite=lax`;
  listeners.notify();
}

/** For use outside of rendering, in the browser only. Earlier releases also stored intervals in the cookie. */
export const isPaused = (): boolean =>
  (paused ??= new RegExp(`(?:^|; )${cookie}=([^;]*)`).exec(document.cookie)?.[1] === 'off');

export const usePaused = (): boolean => useSyncExternalStore(listeners.subscribe, isPaused, () => false);

/** Returns the interval, or false while the pages are paused. */
export const useRefreshEvery = (ownMs: number | false): number | false => !usePaused() && ownMs;

/** Returns the options of a query that reloads at an interval and on focus, unless the pages are paused. */
export function usePolling(ownMs: number | false): {
  refetchInterval: number | false;
  refetchOnWindowFocus: boolean;
} {
  const isActive = !usePaused();
  return { refetchInterval: isActive && ownMs, refetchOnWindowFocus: isActive };
}
