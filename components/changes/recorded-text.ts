'use client';

import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import type { ChangeRow } from '@/lib/api/changes';
import { formatNumber } from '@/lib/base/format';
import { useClock } from './use-clock';

/** Returns the best known name for the author of a recorded change. */
export function recordedAuthor({ recorded, client, session }: ChangeRow): string | null {
  return recorded?.user ?? client ?? session ?? null;
}

export function useRecordedDetails(): (change: ChangeRow) => string {
  const t = useTranslations('changes.recorded');
  const { locale } = useDisplay();
  const clock = useClock();
  return (change) => {
    const { recorded, session, at } = change;
    if (!recorded) return '';
    const times = { from: clock(recorded.since ?? at), to: clock(at) };
    if (change.kind === 'gap') return t('gap', times);
    const parts = [
      recorded.since !== null && t('between', times),
      recorded.sessionEnded && t('sessionEnded'),
      recorded.thinned > 0 && t('thinned', { count: formatNumber(recorded.thinned, locale) }),
      typeof session === 'string' && recordedAuthor(change) !== session && t('session', { id: session }),
    ];
    return parts.filter((part) => part !== false).join(' · ');
  };
}
