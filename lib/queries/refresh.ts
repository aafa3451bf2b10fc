import { useSyncExternalStore } from 'react';
import { refreshChoices, type RefreshChoice } from '@/lib/base/refresh';
import { basePath } from './paths';

/**
 * The user's refresh interval for all pages, stored in a cookie. With any interval, hidden tabs do not poll, and no
 * request is repeated while its response is pending (`client.ts`).
 */

const cookie = 'zoodeck_refresh';
const yearSeconds = 365 * 24 * 3600;
const listeners = new Set<() => void>();
let choice: RefreshChoice | null = null;

function readCookie(): RefreshChoice {
  const text = new RegExp(`(?:^|; )${cookie}=([^;]*)`).exec(document.cookie)?.[1];
  return refreshChoices.find((known) => known === text) ?? 'auto';
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export function setRefreshChoice(next: RefreshChoice): void {
  choice = next;
  document.cookie = `${cookie}=${next}; path=${basePath || '/'}; max-age=${yearSeconds}; samesite=lax`;
  for (const notify of listeners) notify();
}

/** For use outside of rendering, in the browser only. */
export function refreshChoice(): RefreshChoice {
  return (choice ??= readCookie());
}

export function useRefreshChoice(): RefreshChoice {
  return useSyncExternalStore(subscribe, refreshChoice, () => 'auto');
}
