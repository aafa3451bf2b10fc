'use client';

import { useEffect, useRef, useSyncExternalStore } from 'react';

interface Registry<Entry> {
  /** Lists an entry while the component is mounted. */
  readonly useRegister: (entry: Entry | null) => void;
  /** Returns all entries, in the order of their components. */
  readonly useAll: () => readonly Entry[];
}

/** Lets the components of a page offer something to the frame. */
export function createRegistry<Entry>(): Registry<Entry> {
  const entries = new Map<object, Entry>();
  const listeners = new Set<() => void>();
  const none: readonly Entry[] = [];
  let all = none;

  function put(key: object, entry: Entry | null): void {
    if (entry === null) entries.delete(key);
    else entries.set(key, entry);
    all = [...entries.values()];
    for (const listener of listeners) listener();
  }

  function subscribe(listener: () => void): () => void {
    listeners.add(listener);
    return () => listeners.delete(listener);
  }

  return {
    useRegister(entry) {
      const key = useRef({});
      useEffect(() => put(key.current, entry));
      useEffect(() => {
        const mine = key.current;
        return () => put(mine, null);
      }, []);
    },
    useAll: () =>
      useSyncExternalStore(
        subscribe,
        () => all,
        () => none,
      ),
  };
}
