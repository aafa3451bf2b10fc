'use client';

import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { formatNumber } from '@/lib/base/format';
import { Bytes, Duration, Num } from '@/components/ui/values';
import type { ConsoleResponse } from '@/lib/api/console';
import { ConsoleFactList } from './facts';
import { FoldedPanel } from './folded-panel';

export function ConsoleLimitsPanel({ report }: { readonly report: ConsoleResponse }) {
  const t = useTranslations('console');
  const { locale } = useDisplay();
  const { limits, retention } = report;
  const perSecond = (count: number) => t('perSecond', { count: formatNumber(count, locale) });
  return (
    <FoldedPanel title={t('bounds')} note={t('boundsNote')}>
      <ConsoleFactList
        facts={[
          [t('limits.watches'), <Num key="watches" value={limits.watches} />],
          [t('limits.streams'), <Num key="streams" value={limits.streams} />],
          [t('limits.requestsUnderWay'), <Num key="requests" value={limits.requestsUnderWay} />],
          [t('limits.liveReads'), perSecond(limits.liveReadsPerSecond)],
          [t('limits.jobReads'), perSecond(limits.jobReadsPerSecond)],
          [t('limits.jobWrites'), perSecond(limits.jobWritesPerSecond)],
          [t('limits.probe'), <Duration key="probe" ms={limits.probeEveryMs} />],
          [t('limits.sample'), <Duration key="sample" ms={limits.sampleEveryMs} />],
          [t('limits.reading'), <Duration key="reading" ms={limits.readingEveryMs} />],
        ]}
      />
      <h3 className="mt-4 mb-1 text-xs text-ink-3">{t('kept')}</h3>
      <ConsoleFactList
        facts={[
          [t('retention.samples'), <Duration key="samples" ms={retention.samplesMs} />],
          [t('retention.minutes'), <Duration key="minutes" ms={retention.minutesMs} />],
          [t('retention.coarse'), <Duration key="coarse" ms={retention.coarseMs} />],
          [t('retention.events'), <Duration key="events" ms={retention.eventsMs} />],
          [t('retention.terms'), <Duration key="terms" ms={retention.termsMs} />],
          [t('retention.journal'), <Bytes key="journal" value={retention.journalBytes} />],
        ]}
      />
    </FoldedPanel>
  );
}
