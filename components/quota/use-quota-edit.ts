'use client';

import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { useDraft } from '@/components/editing/use-draft';
import { useMerge } from '@/components/editing/use-merge';
import type { QuotaResponse } from '@/lib/api/quotas';
import { isQuotaEdit, quotaMerger, revisionOf, sameForm, withLimit, type QuotaEdit } from './quota-edit';
import { limitNames, type LimitName } from './quota-form';

/** Holds the limits as a draft, and merges them with the current quota. */
export function useQuotaEdit(cluster: string, path: string, quota: QuotaResponse) {
  const t = useTranslations('quota');
  const kept = useDraft(cluster, path, 'quota', isQuotaEdit);
  const [isRestored, setRestored] = useState(kept.value !== null);
  const current = revisionOf(quota);
  const [opened, setOpened] = useState(current);
  const edit = kept.value ?? { base: opened, draft: opened.content, reason: '' };
  const nameOf = (name: LimitName): string => t(`limits.${name}`);
  const merge = useMerge(quotaMerger(nameOf, t('none')), edit, current);
  // The fields show the merged limits, and the user's own text while a conflict is open.
  const form = { ...merge.plan.content };
  for (const name of limitNames)
    if (merge.plan.conflicts.some(({ place, choice }) => place === nameOf(name) && choice === null))
      form[name] = edit.draft[name];
  const discard = (): void => {
    kept.drop();
    setOpened(current);
    setRestored(false);
  };
  const keep = (next: QuotaEdit): void =>
    next.reason === '' && sameForm(next.base.content, next.draft) ? discard() : kept.keep(next);
  return {
    form,
    merge,
    base: edit.base.content,
    reason: edit.reason,
    isRestored,
    discard,
    setReason: (reason: string) => keep({ ...edit, reason }),
    setLimit(name: LimitName, text: string): void {
      const theirs = current.content[name];
      // Text that equals the old base would count as unchanged, and their limit would replace it during typing.
      const isRebased = form[name] === theirs || text === edit.base.content[name];
      keep(withLimit(edit, name, text, isRebased ? theirs : null));
    },
  };
}
