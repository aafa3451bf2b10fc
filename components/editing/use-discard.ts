'use client';

import { useTranslations } from 'use-intl';
import { useReadablePath } from '@/components/ui/readable-path';
import { useToast } from '@/components/ui/toast';
import type { DraftKey } from '@/lib/queries/draft-store';
import { drafts } from '@/lib/queries/drafts';

/** Returns a function that discards a draft, and offers to undo that. */
export function useDiscard(): (key: DraftKey) => void {
  const t = useTranslations('editing');
  const readable = useReadablePath();
  const toast = useToast();
  const replace = (key: DraftKey, write: () => void): void => {
    const [value, isSecret] = [drafts.read(key), drafts.memoryOnlyCause(key) === 'secret'];
    write();
    if (typeof value !== 'object' || value === null) return;
    // The user may have begun another draft by then, which gets the same offer.
    const onClick = (): void => replace(key, () => drafts.keep(key, value, isSecret));
    toast({
      title: t('discarded'),
      detail: readable(key.path),
      action: { label: t('undo.action'), onClick },
    });
  };
  return (key) => replace(key, () => drafts.drop(key));
}
