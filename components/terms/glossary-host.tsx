'use client';

import { useSyncExternalStore } from 'react';
import { onDemand, useOnDemand } from '@/components/ui/on-demand';

const dialogs = onDemand(() => import('./terms-dialog'));

let isOpen = false;
const listeners = new Set<() => void>();

function set(open: boolean): void {
  isOpen = open;
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export function openGlossary(): void {
  dialogs.request();
  set(true);
}

/** Renders the dialog of `openGlossary`. It is mounted once, at the root. */
export function GlossaryHost() {
  const open = useSyncExternalStore(
    subscribe,
    () => isOpen,
    () => false,
  );
  const dialog = useOnDemand(dialogs, open);
  return open && dialog !== null ? <dialog.TermsDialog start={null} onClose={() => set(false)} /> : null;
}
