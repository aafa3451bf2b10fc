import { useCallback, useSyncExternalStore } from 'react';
import { Listeners } from '@/lib/base/store';
import { basePath } from './paths';

/**
 * This tab's position in the guide: `null` if closed, `''` for the list of scenes, otherwise the scene. It survives a
 * reload and is not shared with other tabs.
 */
export type GuidePosition = string | null;

const listeners = new Listeners();
/** The fallback if sessionStorage is not available. */
const fallback = new Map<string, GuidePosition>();
const keyOf = (cluster: string): string => `zoodeck.guide${basePath}:${cluster}`;

function read(cluster: string): GuidePosition {
  const key = keyOf(cluster);
  try {
    return sessionStorage.getItem(key);
  } catch {
    return fallback.get(key) ?? null;
  }
}

export function setGuidePosition(cluster: string, position: GuidePosition): void {
  const key = keyOf(cluster);
  try {
    if (position === null) sessionStorage.removeItem(key);
    else sessionStorage.setItem(key, position);
  } catch {
    fallback.set(key, position);
  }
  listeners.notify();
}

export function useGuidePosition(cluster: string): GuidePosition {
  return useSyncExternalStore(
    listeners.subscribe,
    useCallback(() => read(cluster), [cluster]),
    () => null,
  );
}
