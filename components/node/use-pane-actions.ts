'use client';

import { PencilLine, RefreshCcwDot, RotateCw, Star } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { useRegisterActions } from '@/components/ui/actions';
import type { BookmarkState } from './use-bookmark';

export interface PaneActionsInput {
  readonly path: string;
  readonly exists: boolean;
  /** Why the user cannot edit the value. */
  readonly readOnly: string | null;
  readonly bookmark: BookmarkState;
  readonly sync: boolean;
  readonly onSync: (sync: boolean) => void;
  readonly onRefresh: () => void;
  readonly onEdit: () => void;
}

/** Offers the controls of the znode's pane in the command palette. */
export function usePaneActions(input: PaneActionsInput): void {
  const { readOnly, bookmark, sync } = input;
  const t = useTranslations('node');
  const places = useTranslations('places');
  useRegisterActions({
    subject: input.path,
    actions: [
      {
        id: 'edit',
        icon: PencilLine,
        label: t('actions.edit'),
        disabled: readOnly !== null || !input.exists,
        hint: readOnly ?? undefined,
        run: input.onEdit,
      },
      { id: 'bookmark', icon: Star, label: places(bookmark.is ? 'remove' : 'add'), run: bookmark.toggle },
      { id: 'refresh', icon: RotateCw, label: t('actions.refresh'), run: input.onRefresh },
      {
        id: 'sync',
        icon: RefreshCcwDot,
        label: t(sync ? 'actions.syncOff' : 'syncFirst'),
        run: () => input.onSync(!sync),
      },
    ],
  });
}
