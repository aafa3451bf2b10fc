'use client';

import { useEffect } from 'react';
import { Store } from '@/lib/base/store';
import { onDemand, useOnDemand } from './on-demand';
import type { ToastOptions } from './toast-impl';
import { useStore } from './use-store';

const toasters = onDemand(() => import('./toast-impl'));

// The first toasts may arrive before their code has loaded. They are queued here and handed over once.
const waiting = new Store<readonly ToastOptions[]>([]);

function add(options: ToastOptions): void {
  const loaded = toasters.loaded.get();
  if (loaded !== null) return loaded.show(options);
  waiting.set([...waiting.get(), options]);
}

/** Shows an action's result. Error toasts stay until dismissed, and must not be the only place that shows an error. */
export function useToast(): (options: ToastOptions) => void {
  return add;
}

/** Renders the toasts. Mounted once, at the root. */
export function Toaster() {
  const queued = useStore(waiting);
  const impl = useOnDemand(toasters, queued.length > 0);
  useEffect(() => {
    if (impl !== null) waiting.set([]);
  }, [impl]);
  return impl && <impl.Toaster queued={queued} />;
}
