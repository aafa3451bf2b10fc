'use client';

import { History, X } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { EmptyState } from '@/components/ui/states';
import type { ChangesResponse } from '@/lib/api/changes';
import { useEmptyListTexts } from './use-empty-list-texts';
import type { LiveChanges } from './use-live-changes';

export interface NoChangesProps {
  readonly isFiltered: boolean;
  /** The search has not reached the end of the history. */
  readonly hasOlder: boolean;
  /** The last page of the empty list. */
  readonly page: ChangesResponse | undefined;
  readonly from: number | undefined;
  /** Null if the recorder records other clients' changes. */
  readonly live: LiveChanges | null;
  readonly onShowAll: () => void;
}

export function NoChanges({ isFiltered, hasOlder, page, from, live, onShowAll }: NoChangesProps) {
  const t = useTranslations('changes');
  const { title, note } = useEmptyListTexts()(page, from);
  if (isFiltered) {
    return (
      <EmptyState
        icon={History}
        title={t(hasOlder ? 'noRecentMatch' : 'noMatch')}
        actions={
          <Button icon={X} onClick={onShowAll}>
            {t('showAll')}
          </Button>
        }
      >
        {page?.recordedPeriod === undefined ? undefined : note}
      </EmptyState>
    );
  }
  const text = live === null ? 'emptyRecorded' : live.target === null ? 'emptyUnwatched' : 'emptyWatched';
  const rate = live?.target === null ? live.tooMany : null;
  return (
    <EmptyState icon={History} title={title}>
      <p>{t(text)}</p>
      {rate !== null && <p>{t('live.tooMany', { rate: Math.round(rate) })}</p>}
    </EmptyState>
  );
}
