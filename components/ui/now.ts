'use client';

import { useSyncExternalStore } from 'react';
import { consoleTime } from '@/lib/base/console-clock';
import { Listeners } from '@/lib/base/store';

// One timer for all relative times on screen. It runs only while one is shown.
const tickMs = 1_000;
const listeners = new Listeners();
let timer: ReturnType<typeof setInterval> | null = null;
let current = consoleTime(Date.now());

function subscribe(listener: () => void): () => void {
  const unsubscribe = listeners.subscribe(listener);
  current = consoleTime(Date.now());
  timer ??= setInterval(() => {
    if (document.hidden) return;
    current = consoleTime(Date.now());
    listeners.notify();
  }, tickMs);
  return () => {
    unsubscribe();
    if (listeners.size === 0 && timer !== null) {
      clearInterval(timer);
      timer = null;
    }
  };
}

/** Returns the current time on the console's clock, in epoch ms. It updates every second while the tab is visible. */
export function useNow(): number {
  return useSyncExternalStore(
    subscribe,
    () => current,
    // On the server nothing subscribes, so `current` is the time at which the console started.
    () => (typeof window === 'undefined' ? consoleTime(Date.now()) : current),
  );
}
