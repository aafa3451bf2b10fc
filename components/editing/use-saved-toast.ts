'use client';

import { useTranslations } from 'use-intl';
import { useReadablePath } from '@/components/ui/readable-path';
import { useToast } from '@/components/ui/toast';
import type { UndoBlock } from '@/lib/api/changes';
import { ApiError } from '@/lib/api/errors';
import { useUndo } from '@/lib/queries/changes';
import { useNamedCluster } from '@/lib/queries/clusters';

export interface SavedChange {
  readonly title: string;
  readonly path: string;
  /** The id of the journal entry, or a function that undoes a job. Null if the change cannot be undone. */
  readonly change: number | (() => Promise<unknown>) | null;
  /** The reason that the user gave for the change. The undo sends it too, because a cluster may require a reason. */
  readonly reason: string;
}

/** Returns a function that reports a saved change, and offers to undo it. */
export function useSavedToast(cluster: string): (saved: SavedChange) => void {
  const t = useTranslations('editing.undo');
  const readable = useReadablePath();
  const errors = useTranslations('errors');
  const blocks = useTranslations('journal.undo.blocks');
  const toast = useToast();
  const { mutateAsync } = useUndo(cluster);
  // Undo runs without a review, so its keyboard shortcut is disabled on production clusters.
  const isUndo = useNamedCluster(cluster)?.production === false;
  const undo = async (
    id: NonNullable<SavedChange['change']>,
    { path, reason }: SavedChange,
  ): Promise<void> => {
    try {
      await (typeof id === 'number' ? mutateAsync({ id, path, reason }) : id());
      toast({ tone: 'good', title: t('done'), detail: readable(path) });
    } catch (error) {
      const cause = error instanceof ApiError ? errors(`${error.code}.title`) : (error as Error).message;
      const block = error instanceof ApiError ? (error.details['block'] as UndoBlock | undefined) : undefined;
      const culprit = error instanceof ApiError ? (error.details['path'] as string | undefined) : undefined;
      toast({
        tone: 'danger',
        title: cause,
        detail: block === undefined ? t('failed', { path: readable(culprit ?? path) }) : blocks(block),
      });
    }
  };
  return (saved) => {
    const { title, path, change } = saved;
    const action =
      change === null ? undefined : { label: t('action'), onClick: () => void undo(change, saved), isUndo };
    toast({
      tone: 'good',
      title,
      detail: title.includes(readable(path)) ? undefined : readable(path),
      action,
    });
  };
}
