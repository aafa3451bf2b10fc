'use client';

import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import type { MetricsResponse } from '@/lib/api/metrics';
import { formatDuration, formatList, formatTime } from '@/lib/base/format';
import { ChartPanel } from './chart-panel';
import { hasData, linesOf, ownShareOf, sourceOf, type ChartSpec } from './chart-specs';
import type { ChartView } from './chart-view';

interface SpecChartProps {
  readonly spec: ChartSpec;
  readonly metrics: MetricsResponse;
  readonly view: ChartView;
}

const inPrometheus: readonly ChartSpec['source'][] = ['counters', 'both', 'mean', 'most', 'lifetime'];

/** One of the standard charts, with the source and the period of its values. */
export function SpecChart({ spec, metrics, view }: SpecChartProps) {
  const t = useTranslations('metrics');
  const { locale, zone } = useDisplay();
  const shown = metrics.members.filter(({ name }) => view.shown.includes(name));
  const { source, probed } = sourceOf(shown, spec);
  const own = spec.own && ownShareOf(shown, spec.lines[0]!, spec.own);
  const includedUntil = own && metrics.times[own.lastIncluded];
  const note =
    includedUntil === undefined
      ? t(`notes.${source === 'probe' ? (spec.probe?.note ?? spec.note) : spec.note}`)
      : t('withConsole', { time: formatTime(includedUntil, metrics.to, zone) });
  const labels = view.styles.filter(({ name }) => probed.includes(name)).map(({ label }) => label);
  const sourceText = t(`sources.${source}`, {
    step: formatDuration(metrics.stepMs, locale),
    scope: probed.length < shown.length ? 'some' : 'all',
    members: formatList(labels, locale),
  });
  const isScraped = metrics.source === 'prometheus' && inPrometheus.includes(source);
  const members = metrics.members.map((member, index) => {
    const style = view.styles[index]!;
    return { style, lines: linesOf(member, style, spec) };
  });
  return (
    <ChartPanel
      id={spec.id}
      title={t(`charts.${spec.id}`)}
      note={note}
      source={isScraped ? t('viaPrometheus', { source: sourceText }) : sourceText}
      view={view}
      times={metrics.times}
      members={members}
      own={own?.values}
      empty={hasData(metrics.members, spec) ? undefined : t('keys.noValues')}
    />
  );
}
