'use client';

import { useTranslations } from 'use-intl';
import { lacksWriteProbe, WriteProbeAdvice } from '@/components/account/write-probe-advice';
import { useDisplay } from '@/components/ui/display';
import type { MetricsResponse } from '@/lib/api/metrics';
import { formatList } from '@/lib/base/format';
import { useCluster } from '@/lib/queries/clusters';
import { missingWrites } from './chart-specs';
import type { ChartView } from './chart-view';

/** Says why members have no write latency, and how to get it. */
export function WriteNote({
  members,
  view,
}: Pick<MetricsResponse, 'members'> & { readonly view: ChartView }) {
  const t = useTranslations('metrics.noWrites');
  const { locale } = useDisplay();
  const cluster = useCluster(view.cluster);
  const missing = missingWrites(members);
  if (missing === null) return null;
  const labels = view.styles.filter(({ name }) => missing.names.includes(name)).map(({ label }) => label);
  const reason = missing.reason === 'notReported' && labels.length < members.length ? 'some' : missing.reason;
  return (
    <p className="text-xs wrap-anywhere text-ink-2">
      {t(reason, { members: formatList(labels, locale) })}{' '}
      {lacksWriteProbe(cluster) && <WriteProbeAdvice cluster={cluster} />}
      {cluster?.probes === 'writes' && t('noResult')}
    </p>
  );
}
