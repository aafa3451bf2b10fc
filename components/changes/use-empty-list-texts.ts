'use client';

import { useTranslations } from 'use-intl';
import { useClock } from '@/components/change-row/use-clock';
import type { ChangesResponse } from '@/lib/api/changes';

export interface EmptyListTexts {
  readonly title: string;
  /** What the list cannot know. */
  readonly note: string;
}

/** Describes an empty list. It says "no changes" only for a period in which all changes were recorded. */
export function useEmptyListTexts(): (page: ChangesResponse | undefined, from?: number) => EmptyListTexts {
  const t = useTranslations('changes.nothing');
  const clock = useClock();
  return (page, from) => {
    const period = page?.recordedPeriod ?? null;
    if (period === null)
      return {
        title: t('notRecorded'),
        note: t(page?.certainty === undefined ? 'noRecorder' : 'notCovered'),
      };
    const isWhole = from !== undefined && period.since <= from;
    const time = clock(period.since);
    const notes = [...(isWhole ? [] : [t('earlier', { time })]), ...(period.hasAcls ? [] : [t('acls')])];
    return { title: isWhole ? t('inPeriod') : t('since', { time }), note: notes.join(' ') };
  };
}
