'use client';

import { useTranslations } from 'use-intl';
import { lacksWriteProbe, WriteProbeAdvice } from '@/components/account/write-probe-advice';
import { useDisplay } from '@/components/ui/display';
import { useMemberNames } from '@/components/ui/member-names';
import { Popover } from '@/components/ui/popover';
import { Segmented } from '@/components/ui/segmented';
import { formatList } from '@/lib/base/format';
import { useCluster } from '@/lib/queries/clusters';
import { PresentMark } from './chart-panel';
import { headingFigure, latencySpecs, missingWrites, reported } from './chart-specs';
import { isAllShared } from './shared-series';
import type { SpecChartProps } from './spec-chart';
import { valueText } from './value-axis';

/** Chooses what the latency chart shows. Each choice has the slowest member's figure. */
export function LatencyTabs(props: SpecChartProps) {
  const { spec, metrics, view } = props;
  const t = useTranslations('metrics');
  const { locale } = useDisplay();
  const options = latencySpecs(metrics.members, view.state.chart).map((one) => {
    const name = t(`tabs.${one.id}`);
    const { value } = headingFigure(view, one);
    if (value === null) return { value: one.id, label: name };
    const most = one.id === reported.id ? headingFigure(view, { ...one, lines: ['latencyMax'] }).value : null;
    const figure = valueText(value, one, locale);
    const max = valueText(most, one, locale);
    return {
      value: one.id,
      label: most === null ? `${name} ${figure}` : t('reportedTab', { average: figure, max }),
    };
  });
  return (
    <>
      <PresentMark view={view} />
      <Segmented<string>
        label={t('groups.latency')}
        value={spec.id}
        onChange={view.state.setLatency}
        options={options}
        className="tnum h-auto! flex-wrap whitespace-nowrap *:h-5.5"
      />
      {spec.id === reported.id ? (
        <p className="text-xs text-ink-2">{t('reportedPeriod')}</p>
      ) : (
        <WriteNote {...props} />
      )}
      {!view.state.hasCauses && (
        <p className="ml-auto pr-1 text-xs text-ink-3 @max-4xl:hidden">{t('dragHint')}</p>
      )}
    </>
  );
}

/** Says that members have no write latency, and on request why, and how to get it. */
function WriteNote({ metrics, view }: SpecChartProps) {
  const { members } = metrics;
  const t = useTranslations('metrics.noWrites');
  const { locale } = useDisplay();
  const { nameOf } = useMemberNames();
  const cluster = useCluster(view.cluster);
  const missing = missingWrites(members);
  if (missing === null) return null;
  const isSome = missing.reason === 'notReported' && missing.names.length < members.length;
  const title = t(isSome ? 'titleSome' : 'title', { members: formatList(missing.names.map(nameOf), locale) });
  return (
    <Popover
      title={title}
      trigger={
        <button type="button" className="link min-h-6 text-left text-xs">
          {title}
        </button>
      }
    >
      <p>
        {t(isAllShared(metrics) ? 'shared' : missing.reason)}{' '}
        {lacksWriteProbe(cluster) && <WriteProbeAdvice cluster={cluster} />}
        {cluster?.probes === 'writes' && t('noResult')}
      </p>
    </Popover>
  );
}
