'use client';

import { useEffect } from 'react';
import { Store } from '@/lib/base/store';
import { useStore } from './use-store';

/**
 * Loads code that most visits never need (menus, dialogs, toasts) on first use. The wrappers in this folder have the
 * same props as the real components, so callers do not notice.
 */
export interface OnDemand<Module> {
  readonly loaded: Store<Module | null>;
  /** Starts loading, once. After a failure, the next call retries. */
  readonly request: () => void;
}

export function onDemand<Module>(load: () => Promise<Module>): OnDemand<Module> {
  const loaded = new Store<Module | null>(null);
  let pending = false;
  return {
    loaded,
    request: () => {
      if (loaded.get() !== null || pending) return;
      pending = true;
      load()
        .then((module) => loaded.set(module))
        .catch(() => undefined)
        .finally(() => {
          pending = false;
        });
    },
  };
}

/** Returns the module once it has loaded. Loading starts when `wanted` is true. */
export function useOnDemand<Module>(source: OnDemand<Module>, wanted: boolean): Module | null {
  useEffect(() => {
    if (wanted) source.request();
  }, [source, wanted]);
  return useStore(source.loaded);
}
