'use client';

import { useEffect, useState } from 'react';
import { reportFailedLoad, withdrawFailedLoad } from '@/lib/base/failed-loads';
import { Listeners, Store } from '@/lib/base/store';
import { useStore } from './use-store';

/**
 * Loads code that most visits never need (menus, dialogs, toasts) on first use. The wrappers in this folder have the
 * same props as the real components, so callers do not notice.
 */
export interface OnDemand<Module> {
  readonly loaded: Store<Module | null>;
  /** The errors that requested code throws while it starts. */
  readonly crashes: Listeners<{ readonly error: unknown }>;
  /** Loads code that is needed now. A failure is reported to the user, and the next call loads again. */
  readonly request: () => void;
  /** Loads code that may be needed soon. A failure is not reported, because `request` loads again. */
  readonly preload: () => void;
}

export function onDemand<Module>(load: () => Promise<Module>): OnDemand<Module> {
  const loaded = new Store<Module | null>(null);
  const crashes = new Listeners<{ readonly error: unknown }>();
  let isPending = false;
  let isNeeded = false;
  const onLoad = (module: Module): void => {
    withdrawFailedLoad(request);
    loaded.set(module);
  };
  const onError = (error: unknown): void => {
    isPending = false;
    if (!isNeeded) return;
    isNeeded = false;
    if (!reportFailedLoad(error, request)) crashes.notify({ error });
  };
  const preload = (): void => {
    if (loaded.get() !== null || isPending || typeof window === 'undefined') return;
    isPending = true;
    load().then(onLoad, onError);
  };
  const request = (): void => {
    isNeeded = true;
    preload();
  };
  return { loaded, crashes, request, preload };
}

/**
 * Returns the module once it has loaded. Loading starts when `wanted` is true. A failed load does not go to the error
 * boundary, which would remove the page together with its input.
 */
export function useOnDemand<Module>(source: OnDemand<Module>, wanted: boolean): Module | null {
  const [crash, setCrash] = useState<{ readonly error: unknown } | null>(null);
  useEffect(() => {
    if (!wanted) return;
    source.request();
    return source.crashes.subscribe(setCrash);
  }, [source, wanted]);
  if (crash !== null) throw crash.error;
  return useStore(source.loaded);
}
