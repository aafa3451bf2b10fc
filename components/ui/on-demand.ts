'use client';

import { useEffect, useSyncExternalStore } from 'react';

/**
 * Loads code that most visits never need (menus, dialogs, toasts) on first use. The wrappers in this folder have the
 * same props as the real components, so callers do not notice.
 */
export interface OnDemand<Module> {
  readonly get: () => Module | null;
  readonly subscribe: (listener: () => void) => () => void;
  /** Starts loading, once. After a failure, the next call retries. */
  readonly request: () => void;
}

export function onDemand<Module>(load: () => Promise<Module>): OnDemand<Module> {
  let module: Module | null = null;
  let pending = false;
  const listeners = new Set<() => void>();
  return {
    get: () => module,
    subscribe: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    request: () => {
      if (module !== null || pending) return;
      pending = true;
      load()
        .then((loaded) => {
          module = loaded;
          for (const listener of listeners) listener();
        })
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
  return useSyncExternalStore(source.subscribe, source.get, () => null);
}
