'use client';

import { onDemand, useOnDemand } from '@/components/ui/on-demand';
import { useStore } from '@/components/ui/use-store';
import { Store } from '@/lib/base/store';

const dialogs = onDemand(() => import('./terms-dialog'));

const isOpen = new Store(false);

export function openGlossary(): void {
  dialogs.request();
  isOpen.set(true);
}

/** Renders the dialog of `openGlossary`. It is mounted once, at the root. */
export function GlossaryHost() {
  const open = useStore(isOpen);
  const dialog = useOnDemand(dialogs, open);
  return open && dialog !== null ? (
    <dialog.TermsDialog start={null} onClose={() => isOpen.set(false)} />
  ) : null;
}
