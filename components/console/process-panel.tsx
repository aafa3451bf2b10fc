'use client';

import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { useDisplay } from '@/components/ui/display';
import { formatMeasure, formatNumber } from '@/lib/base/format';
import { Panel } from '@/components/ui/panel';
import { Bytes, Num, Since } from '@/components/ui/values';
import type { ConsoleResponse } from '@/lib/api/console';
import { ConsoleFactList } from './facts';

export function ProcessPanel({ report }: { readonly report: ConsoleResponse }) {
  const t = useTranslations('console');
  const { locale } = useDisplay();
  const { process: usage, databases } = report;
  return (
    <Panel title={t('process')}>
      <ConsoleFactList
        facts={[
          [t('facts.running'), <Since key="running" at={report.startedAt} />],
          [t('facts.resident'), <Bytes key="resident" value={usage.residentBytes} />],
          [t('facts.heap'), <Bytes key="heap" value={usage.heapBytes} />],
          [t('facts.cpu'), t('percent', { value: formatNumber(usage.cpu * 100, locale, 1) })],
          [t('facts.eventLoop'), t('millis', { value: formatMeasure(usage.eventLoopP99Ms, locale) })],
          [
            t('facts.eventLoopLongest'),
            t('millis', { value: formatMeasure(usage.eventLoopLongestMs, locale) }),
          ],
          [t('facts.openFiles'), <Num key="files" value={usage.openFiles} />],
          ...databases.map(({ name, bytes, kept }): [string, React.ReactNode] => [
            t(`databases.${name}`),
            kept ? (
              <Bytes key={name} value={bytes} />
            ) : (
              <Badge key={name} tone="warn">
                {t('notKept')}
              </Badge>
            ),
          ]),
        ]}
      />
    </Panel>
  );
}
