'use client';

import { useSyncExternalStore } from 'react';
import { onDemand, useOnDemand } from './on-demand';
import type { ToastOptions } from './toast-impl';

const toasters = onDemand(() => import('./toast-impl'));

// The first toasts may arrive before their code has loaded. They are queued here and handed over once.
let waiting: readonly ToastOptions[] = [];
const listeners = new Set<() => void>();

function add(options: ToastOptions): void {
  const loaded = toasters.get();
  if (loaded !== null) return loaded.show(options);
  waiting = [...waiting, options];
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Shows an action's result. Error toasts stay until dismissed, and must not be the only place that shows an error. */
export function useToast(): (options: ToastOptions) => void {
  return add;
}

/** Renders the toasts. Mounted once, at the root. */
export function Toaster() {
  const queued = useSyncExternalStore(
    subscribe,
    () => waiting,
    () => waiting,
  );
  const impl = useOnDemand(toasters, queued.length > 0);
  return impl && <impl.Toaster queued={queued} />;
}
