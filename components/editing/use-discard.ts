'use client';

import { useTranslations } from 'use-intl';
import { useReadablePath } from '@/components/ui/readable-path';
import { useToast } from '@/components/ui/toast';
import type { DraftKey } from '@/lib/queries/draft-store';
import { drafts } from '@/lib/queries/drafts';

/** Returns a function that discards drafts, and offers to undo that. */
export function useDiscard(): (...keys: DraftKey[]) => void {
  const t = useTranslations('editing');
  const readable = useReadablePath();
  const toast = useToast();
  const replace = (keys: readonly DraftKey[], write: () => void): void => {
    const replaced = keys.flatMap((key) => {
      const value = drafts.read(key);
      const isSecret = drafts.memoryOnlyCause(key) === 'secret';
      return typeof value === 'object' && value !== null ? [{ key, value, isSecret }] : [];
    });
    write();
    if (replaced.length === 0) return;
    const restore = (): void =>
      replaced.forEach(({ key, value, isSecret }) => drafts.keep(key, value, isSecret));
    // Undo may overwrite a draft that the user has begun in the meantime, so it offers its own Undo for that draft.
    const onClick = (): void =>
      replace(
        replaced.map(({ key }) => key),
        restore,
      );
    toast({
      title: t('discarded'),
      detail:
        replaced.length > 1 ? t('drafts.list', { count: replaced.length }) : readable(replaced[0]!.key.path),
      action: { label: t('undo.action'), onClick },
    });
  };
  return (...keys) => replace(keys, () => keys.forEach((key) => drafts.drop(key)));
}
