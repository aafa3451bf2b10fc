'use client';

import { PencilLine } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { parentPath } from '@/lib/protocol/path';
import type { DraftKey } from '@/lib/queries/draft-store';

export type DraftMarkKind = 'own' | 'below';
export type DraftMarks = ReadonlyMap<string, DraftMarkKind>;

/** Marks the znodes that have drafts, and their ancestors. */
export function draftMarksOf(drafts: readonly DraftKey[]): DraftMarks {
  const marks = new Map<string, DraftMarkKind>(drafts.map(({ path }) => [path, 'own']));
  // The loop also visits the ancestors that it adds.
  for (const path of marks.keys())
    if (path !== '/' && !marks.has(parentPath(path))) marks.set(parentPath(path), 'below');
  return marks;
}

export function DraftMark({ kind }: { readonly kind: DraftMarkKind }) {
  const t = useTranslations('editing.drafts');
  if (kind === 'below')
    return (
      <span
        role="img"
        title={t('below')}
        aria-label={t('below')}
        className="ml-2 size-1.5 rounded-full bg-accent-text"
      />
    );
  return (
    <span title={t('markHint')} className="ml-2 inline-flex items-center gap-0.5 text-xs text-accent-text">
      <PencilLine aria-hidden size={12} />
      {t('mark')}
    </span>
  );
}
