'use client';

import { useState } from 'react';
import { lazyComponent } from '@/components/ui/lazy';
import { usePermissions } from '@/lib/queries/permissions';
import type { LabelDraft } from './label-dialog';

const LabelDialog = lazyComponent(() => import('./label-dialog').then((module) => module.LabelDialog));

/** `open` is null if the user may not change labels. */
export function useLabelDialog(cluster: string) {
  const may = usePermissions(cluster);
  const [draft, setDraft] = useState<LabelDraft | null>(null);
  return {
    open: may.hasAll('edit') && may.hasAll('clients') ? setDraft : null,
    dialog: draft !== null && <LabelDialog cluster={cluster} draft={draft} onClose={() => setDraft(null)} />,
  };
}
