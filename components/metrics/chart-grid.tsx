'use client';

import { useState, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { formatList } from '@/lib/base/format';
import type { MetricsResponse } from '@/lib/api/metrics';
import { leaderAt, markTimes } from './chart-data';
import { chartGroups, hasData, sinceResetSpecs, type ChartSpec } from './chart-specs';
import type { ChartView } from './chart-view';
import { chartColumns } from './charts-skeleton';
import { CursorStore } from './cursor';
import { FolderNotes } from './folder-notes';
import { KeyChart } from './key-chart';
import { SpecChart } from './spec-chart';
import { EventStrip } from './timeline/event-strip';
import { ValueTable } from './value-table';
import { WriteNote } from './write-note';

export interface ChartGridProps extends Pick<ChartView, 'cluster' | 'state' | 'range' | 'styles' | 'shown'> {
  readonly metrics: MetricsResponse;
}

/** Charts with a shared time axis, and their values as a table. Charts without data are listed by name. */
export function ChartGrid({ metrics, ...props }: ChartGridProps) {
  const t = useTranslations('metrics');
  const { locale } = useDisplay();
  const [cursor] = useState(() => new CursorStore());
  const { cluster, state, range, shown } = props;
  const held = state.at !== null && state.at >= metrics.from && state.at <= range.to ? state.at : null;
  const view: ChartView = {
    ...props,
    cursor,
    held,
    marks: markTimes(metrics.marks, range.from, range.to),
    leaderAt: (at) => leaderAt(metrics, at ?? metrics.to),
  };
  const members = metrics.members.filter(({ name }) => shown.includes(name));
  // An enlarged chart stays open when a zoom leaves it without values.
  const drawn = (specs: readonly ChartSpec[]) =>
    specs.filter((spec) => spec.id === state.chart || hasData(members, spec));
  const charts = (specs: readonly ChartSpec[]) =>
    drawn(specs).map((spec) => <SpecChart key={spec.id} spec={spec} metrics={metrics} view={view} />);
  const [latency, ...groups] = chartGroups(members);
  const missing = [latency, ...groups]
    .flatMap(({ specs }) => specs)
    .filter((spec) => !hasData(members, spec));
  const missingNames = missing.map(({ id }) => t(`charts.${id}`));
  return (
    <>
      <EventStrip cluster={cluster} state={state} cursor={cursor} range={range} />
      <Group title={t('groups.latency')} note={<WriteNote members={members} view={view} />}>
        {charts(latency.specs)}
      </Group>
      <Group title={t('keys.title')}>
        {state.keys.map((key) => (
          <KeyChart key={key.name} view={view} charted={key} />
        ))}
      </Group>
      {groups.map(({ id, specs }) => (
        <Group key={id} title={t(`groups.${id}`)}>
          {charts(specs)}
        </Group>
      ))}
      <FolderNotes folders={metrics.folders} shown={shown} />
      {missing.length > 0 && (
        <p className="text-xs text-ink-3">
          {t('missing', { charts: formatList(missingNames, locale) })}{' '}
          {missing.some(({ band, probe }) => band !== undefined && probe === undefined) && t('missingNext')}
        </p>
      )}
      {/* These charts are on the member's page, but older addresses can still enlarge one. */}
      <Group title={t('sinceReset.title')}>
        {charts(sinceResetSpecs.filter(({ id }) => id === state.chart))}
      </Group>
      <ValueTable metrics={{ ...metrics, members }} view={view} />
    </>
  );
}

interface GroupProps {
  readonly title: string;
  readonly note?: ReactNode;
  readonly children: readonly ReactNode[];
}

function Group({ title, note, children }: GroupProps) {
  if (children.length === 0 && note === undefined) return null;
  return (
    <div>
      <div className="mb-1.5 flex flex-wrap items-baseline gap-x-3">
        <h2 className="text-sm text-ink-2">{title}</h2>
        {note}
      </div>
      <div className={chartColumns}>{children}</div>
    </div>
  );
}
