'use client';

import { useEffect, useRef } from 'react';
import { Store } from '@/lib/base/store';
import { useStore } from './use-store';

interface Registry<Entry> {
  /** Lists an entry while the component is mounted. */
  readonly useRegister: (entry: Entry | null) => void;
  /** Returns all entries, in the order of their components. */
  readonly useAll: () => readonly Entry[];
}

/** Lets the components of a page offer something to the frame. */
export function createRegistry<Entry>(): Registry<Entry> {
  const entries = new Map<object, Entry>();
  const all = new Store<readonly Entry[]>([]);

  function put(key: object, entry: Entry | null): void {
    if (entry === null) entries.delete(key);
    else entries.set(key, entry);
    all.set([...entries.values()]);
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
    useAll: () => useStore(all),
  };
}
