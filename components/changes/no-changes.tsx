'use client';

import { Eye, History, X } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { EmptyState } from '@/components/ui/states';
import { formatNumber } from '@/lib/base/format';
import { wholeTree, type Watched } from './use-watched';

export interface NoChangesProps {
  readonly isFiltered: boolean;
  /** Null if the recorder records other clients' changes. */
  readonly watched: Watched | null;
  readonly onShowAll: () => void;
}

export function NoChanges({ isFiltered, watched, onShowAll }: NoChangesProps) {
  const t = useTranslations('changes');
  const { locale } = useDisplay();
  if (isFiltered) {
    return (
      <EmptyState
        icon={History}
        title={t('noMatch')}
        actions={
          <Button icon={X} onClick={onShowAll}>
            {t('showAll')}
          </Button>
        }
      />
    );
  }
  if (watched === null || watched.targets.length > 0) {
    return (
      <EmptyState icon={History} title={t('empty')}>
        {watched === null ? t('emptyRecorded') : t('emptyNext')}
      </EmptyState>
    );
  }
  return (
    <EmptyState
      icon={History}
      title={t('empty')}
      actions={
        <Button icon={Eye} onClick={() => watched.set(wholeTree)}>
          {t('watchAll')}
        </Button>
      }
    >
      {watched.tooMany === null
        ? t('unwatched')
        : t('tooMany', { rate: formatNumber(Math.round(watched.tooMany), locale) })}
    </EmptyState>
  );
}
