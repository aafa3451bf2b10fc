'use client';

import { useSyncExternalStore } from 'react';
import type { Store } from '@/lib/base/store';

/** Returns the store's current value. The server and hydration render its initial one. */
export function useStore<Value>(store: Store<Value>): Value {
  return useSyncExternalStore(store.subscribe, store.get, () => store.initial);
}
