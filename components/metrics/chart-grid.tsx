'use client';

import { Fragment, useState, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import type { MetricsResponse } from '@/lib/api/metrics';
import { Store } from '@/lib/base/store';
import { usePresentMetrics } from '@/lib/queries/metrics';
import { useTimeline } from '@/lib/queries/timeline';
import { drawnRange } from './chart-data';
import { chartGroups, firstLatencySpec, hasData, latencySpecs, type ChartSpec } from './chart-specs';
import type { ChartView } from './chart-view';
import { chartColumns } from './charts-skeleton';
import { Fold } from './fold';
import { KeyChart } from './key-chart';
import { LatencyTabs } from './latency-tabs';
import { CausesPanel } from './load/causes-panel';
import { MissingCharts } from './missing-charts';
import { withOutages } from './outages';
import { attributedMembers, isAllShared } from './shared-series';
import { SpecChart } from './spec-chart';
import { stallBands } from './stalls';
import { isMarked } from './summary-data';
import { ValueTable } from './value-table';

interface ChartGridProps extends Pick<ChartView, 'cluster' | 'state' | 'shown'> {
  readonly metrics: MetricsResponse;
  readonly onWhatChanged: () => void;
}

/** Charts with a shared time axis, the causes of a selection, and all values as a table. */
export function ChartGrid({ metrics: all, onWhatChanged, ...props }: ChartGridProps) {
  const t = useTranslations('metrics');
  const [cursor] = useState(() => new Store<number | null>(null));
  const { cluster, state, shown } = props;
  const { data: timeline } = useTimeline(cluster, state);
  const present = usePresentMetrics(cluster) ?? { times: [], members: [] };
  const isShown = ({ name }: { readonly name: string }) => shown.includes(name);
  const members = all.members.filter(isShown);
  const metrics = { ...all, members };
  const range = drawnRange(all);
  const held = state.at !== null && state.at >= metrics.from && state.at <= range.to ? state.at : null;
  const view: ChartView = {
    ...props,
    cursor,
    range,
    held,
    figures: held === null ? { times: present.times, members: present.members.filter(isShown) } : metrics,
    events:
      timeline?.entries.filter((entry) => ['problem', 'note'].includes(entry.kind) || isMarked(entry)) ?? [],
    stalls: withOutages(stallBands(metrics), timeline?.gaps),
  };
  const attributed = attributedMembers(metrics);
  const offered = latencySpecs(attributed, state.chart);
  const main =
    offered.find(({ id }) => id === state.chart) ??
    offered.find(({ id }) => id === state.latency) ??
    firstLatencySpec(attributed);
  // An enlarged chart stays open when a zoom leaves it without values.
  const isDrawn = (spec: ChartSpec) =>
    spec.id !== main.id && (spec.id === state.chart || hasData(attributed, spec));
  const groups = chartGroups.map(({ id, specs }) => ({ id, specs: specs.filter(isDrawn) }));
  const origin = groups.flatMap(({ specs }) => specs).find(({ id }) => id === state.origin) ?? main;
  const originId = state.keys.find(({ name }) => name === state.origin)?.name ?? origin.id;
  // The causes panel comes right after the selected chart in the DOM, for the tab order and for narrow screens.
  const causesAfter = (id: string) =>
    state.hasCauses &&
    id === originId && (
      <CausesPanel spec={origin} metrics={metrics} view={view} onWhatChanged={onWhatChanged} />
    );
  const chartOf = (spec: ChartSpec) => (
    <Fragment key={spec.id}>
      <SpecChart spec={spec} metrics={metrics} view={view} />
      {causesAfter(spec.id)}
    </Fragment>
  );
  const added = state.keys.map((key) => (
    <Fragment key={`key ${key.name}`}>
      <KeyChart view={view} charted={key} />
      {causesAfter(key.name)}
    </Fragment>
  ));
  const latency = { spec: main, metrics: { ...metrics, members: attributed }, view };
  return (
    <div
      className={cx(
        'relative flex flex-col gap-3 **:scroll-mt-28',
        state.hasCauses && '@3xl:min-h-[80dvh] @3xl:pr-75',
      )}
    >
      <Group title={t('groups.latency')} isTitleHidden>
        <SpecChart {...latency} tabs={<LatencyTabs {...latency} />} />
        {causesAfter(main.id)}
      </Group>
      {groups.map(({ id, specs }) => (
        <Group key={id} title={t(`groups.${id}`)} isTitleHidden={id === 'load'}>
          {[...(id === 'load' ? added : []), ...specs.map(chartOf)]}
        </Group>
      ))}
      {!isAllShared(metrics) && <MissingCharts metrics={metrics} />}
      <Fold title={t('table.all')}>
        <ValueTable metrics={metrics} view={view} />
      </Fold>
    </div>
  );
}

interface GroupProps {
  readonly title: string;
  readonly isTitleHidden: boolean;
  readonly children: readonly ReactNode[];
}

function Group({ title, isTitleHidden, children }: GroupProps) {
  if (children.length === 0) return null;
  return (
    <div>
      <h2 className={isTitleHidden ? 'sr-only' : 'mb-1.5 text-sm text-ink-2'}>{title}</h2>
      <div className={chartColumns}>{children}</div>
    </div>
  );
}
