'use client';

import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { useMemberNames } from '@/components/ui/member-names';
import type { MetricsResponse } from '@/lib/api/metrics';
import { formatDuration, formatList, formatTime } from '@/lib/base/format';
import { valueAt } from './chart-data';
import { ChartPanel, type ChartPanelProps } from './chart-panel';
import {
  contradictedMembers,
  hasData,
  headingFigure,
  plotLinesOf,
  ownShareOf,
  sourceOf,
  type ChartSpec,
} from './chart-specs';
import { valueText } from './value-axis';

export interface SpecChartProps extends Pick<ChartPanelProps, 'view' | 'tabs'> {
  readonly spec: ChartSpec;
  /** Contains only the shown members. */
  readonly metrics: MetricsResponse;
}

const inPrometheus: readonly ChartSpec['source'][] = ['counters', 'both', 'mean', 'most', 'lifetime'];

/** One of the standard charts, with the source and the period of its values. */
export function SpecChart({ spec, metrics, view, tabs }: SpecChartProps) {
  const t = useTranslations('metrics');
  const { locale, zone } = useDisplay();
  const { nameOf, styleOf } = useMemberNames();
  const { members, times } = metrics;
  const { figures, held } = view;
  const { source, probed } = sourceOf(members, spec);
  const contradicted = contradictedMembers(members, spec);
  const own = spec.own && ownShareOf(members, spec.lines[0]!, spec.own);
  const ownValues = spec.own && ownShareOf(figures.members, spec.lines[0]!, spec.own).values;
  const ownValue = valueAt(figures.times, ownValues, held);
  const includedUntil = own && times[own.lastIncluded];
  const sourceText = t(`sources.${source}`, {
    step: formatDuration(metrics.stepMs, locale),
    scope: probed.length < members.length ? 'some' : 'all',
    members: formatList(probed.map(nameOf), locale),
  });
  const remarks = [
    includedUntil !== undefined && t('withConsole', { time: formatTime(includedUntil, metrics.to, zone) }),
    contradicted.length > 0 && t('contradicted', { members: formatList(contradicted.map(nameOf), locale) }),
  ].filter((text) => text !== false);
  const isScraped = metrics.source === 'prometheus' && inPrometheus.includes(source);
  const hasStalls = view.stalls.length > 0;
  const lines = members.flatMap((member) =>
    plotLinesOf(member, styleOf(member.name), spec).map((line) => ({
      ...line,
      label: nameOf(member.name) + (line.isSecond && spec.second ? ` · ${t(`legend.${spec.second}`)}` : ''),
    })),
  );
  return (
    <ChartPanel
      id={spec.id}
      title={t(`charts.${spec.id}`)}
      notes={[
        t(`notes.${source === 'probe' ? (spec.probe?.note ?? spec.note) : spec.note}`),
        isScraped ? t('viaPrometheus', { source: sourceText }) : sourceText,
        metrics.hasEarlySamples === true &&
          source !== 'folders' &&
          t('early', { step: formatDuration(metrics.stepMs, locale) }),
        ownValue !== null && t('own', { value: valueText(ownValue, spec, locale) }),
        hasStalls && spec.inStall === 'peak' && t('stall.note'),
      ]}
      view={view}
      times={times}
      lines={lines}
      unit={spec.unit}
      figure={headingFigure(view, spec)}
      isSummed={spec.isSummed}
      tabs={tabs}
      controls={remarks.map((text) => (
        <p key={text} className="text-xs text-ink-3">
          {text}
        </p>
      ))}
      empty={hasData(members, spec) || hasStalls ? undefined : t('keys.noValues')}
    />
  );
}
