'use client';

import { Gauge } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import type { JobView } from '@/lib/api/jobs';
import { formatBytes, formatNumber } from '@/lib/base/format';
import { Warning } from './warning';

/** Lists the quotas and the request limit that a plan exceeds, and the quotas that a move leaves behind. */
export function Limits({ view: { quotas, quotasLeft = [], oversized } }: { readonly view: JobView }) {
  const t = useTranslations('jobs');
  const { locale } = useDisplay();
  const formatters = { count: formatNumber, bytes: formatBytes };
  const isEnforced = quotas.every(({ enforced }) => enforced === 'on');
  return (
    <>
      <Warning
        icon={Gauge}
        count={quotas.length}
        words={t('quotas.over', { count: quotas.length })}
        next={isEnforced ? t('quotas.enforced') : t('quotas.unknown')}
      >
        {quotas.map(({ path, what, used, added, limit }) => {
          const format = (value: number) => formatters[what](value, locale);
          const figures = { used: format(used), added: format(added), limit: format(limit) };
          return { path, note: t(`quotas.${what}`, figures) };
        })}
      </Warning>
      <Warning
        icon={Gauge}
        count={quotasLeft.length}
        words={t('quotasLeft', { count: quotasLeft.length })}
        next={t('quotasLeftNext')}
      >
        {quotasLeft.map((path) => ({ path, note: null }))}
      </Warning>
      {oversized !== undefined && (
        <Warning
          icon={Gauge}
          count={oversized.count}
          words={t('oversized', { count: oversized.count })}
          next={t('oversizedNext', { limit: oversized.limit })}
        >
          {oversized.listed.map(({ path, bytes }) => ({ path, note: t('oversizedBytes', { bytes }) }))}
        </Warning>
      )}
    </>
  );
}
