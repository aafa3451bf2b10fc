'use client';

import { useRouter } from 'next/navigation';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { Link } from '@/components/ui/link';
import { ErrorState } from '@/components/ui/states';
import type { MetricsResponse } from '@/lib/api/metrics';
import type { TimelineEntry } from '@/lib/api/timeline';
import { pagePaths } from '@/lib/queries/paths';
import { useRefreshChoice } from '@/lib/queries/refresh';
import { useTimeline } from '@/lib/queries/timeline';
import {
  drawnRange,
  latestValue,
  markTimes,
  valueAt,
  type TimeRange,
  type PlotMargin,
  type Values,
} from './chart-data';
import { CursorStore, useCursor } from './cursor';
import { CursorTime } from './cursor-time';
import { Plot } from './plot';
import {
  isMarked,
  reportingMembers,
  summaryCharts,
  type MemberState,
  type SummaryChart,
} from './summary-data';
import { LatencyFigures } from './summary-latency';
import { SummaryMarks } from './summary-marks';
import { useMetricFormatter } from './use-metric-formatter';
import { zoomBetween, zoomText } from './zoom';

interface SummaryGridProps {
  readonly cluster: string;
  readonly member: string | undefined;
  readonly states: readonly MemberState[];
  readonly metrics: MetricsResponse | undefined;
  readonly error: unknown;
  readonly onRetry: () => void;
}

export function SummaryGrid({ cluster, member, states, metrics, error, onRetry }: SummaryGridProps) {
  const [cursor] = useState(() => new CursorStore());
  const timeline = useTimeline(cluster, { range: '1h', to: null, refresh: useRefreshChoice() });
  if (metrics === undefined)
    return (
      <ErrorState error={error} onRetry={onRetry} className="col-span-full row-span-full justify-center" />
    );
  const members = metrics.members.filter(({ name }) => member === undefined || name === member);
  const live = reportingMembers(members, states);
  const liveCharts = summaryCharts(live);
  const shared = {
    cluster,
    states: states.filter(({ name }) => member === undefined || name === member),
    live,
    metrics: { ...metrics, members },
    range: drawnRange(metrics),
    cursor,
    href: pagePaths.metrics(cluster, { member, range: '1h' }),
    entries: timeline.data?.entries.filter((entry) => isMarked(entry, member)) ?? [],
  };
  return summaryCharts(members).map((chart, index) => (
    <SummaryCard
      key={index}
      {...shared}
      chart={chart}
      liveChart={liveCharts.find(({ id }) => id === chart.id)}
      isFirst={index === 0}
    />
  ));
}

interface CardProps {
  readonly cluster: string;
  readonly states: readonly MemberState[];
  readonly chart: SummaryChart;
  /** The members that report figures now, and their chart. The current values come from these. */
  readonly live: MetricsResponse['members'];
  readonly liveChart: SummaryChart | undefined;
  readonly metrics: MetricsResponse;
  readonly range: TimeRange;
  readonly cursor: CursorStore;
  /** The same hour on the Metrics page. */
  readonly href: string;
  readonly entries: readonly TimelineEntry[];
  readonly isFirst: boolean;
}

function SummaryCard(props: CardProps) {
  const { chart, metrics, range, cursor, href, entries, isFirst } = props;
  const t = useTranslations('metrics.summary');
  const router = useRouter();
  const title = t(`titles.${chart.id}`);
  const hasTwoAxes = new Set(chart.lines.map(({ unit }) => unit)).size > 1;
  const margin: PlotMargin = { top: 18, right: hasTwoAxes ? 62 : 14, bottom: 22, left: 54 };
  const hrefAt = (at: number) => `${href}&at=${Math.round(at)}`;
  const isYoung = metrics.oldest === null || metrics.to - metrics.oldest < 3 * metrics.stepMs;
  return (
    <section className="relative min-w-0 rounded-base border border-line bg-surface">
      <div className="absolute inset-0 flex flex-col">
        <CardHeader {...props} title={title} />
        <div className="relative grow">
          {chart.lines.length === 0 ? (
            <p className="flex h-full items-center justify-center px-3 pb-6 text-center text-xs text-ink-3">
              {t(isYoung ? 'waiting' : 'noValues')}
            </p>
          ) : (
            <>
              <Plot
                title={title}
                range={range}
                times={metrics.times}
                lines={chart.lines}
                marks={markTimes(entries, range.from, range.to)}
                held={null}
                margin={margin}
                cursor={cursor}
                onPin={(at) => router.push(hrefAt(at))}
                onZoom={(one, other) =>
                  router.push(`${href}&zoom=${zoomText(zoomBetween(one, other, range.to))}`)
                }
              />
              <SummaryMarks
                entries={entries}
                range={range}
                margin={margin}
                hrefAt={hrefAt}
                isRepeat={!isFirst}
              />
            </>
          )}
        </div>
      </div>
    </section>
  );
}

/** The title, the values under the crosshair or else the current ones, and what they cover. */
function CardHeader(props: CardProps & { readonly title: string }) {
  const { cluster, states, chart, live, metrics, cursor, href, title } = props;
  const t = useTranslations('metrics.summary');
  const at = useCursor(cursor);
  const count = metrics.members.length;
  const { id } = chart;
  const isLatency = id === 'latency';
  const isMeasured = ({ latency }: MemberState) => latency?.read ?? latency?.write ?? latency?.sync;
  const reporting = isLatency
    ? at === null
      ? states.filter(isMeasured).length
      : count
    : (at === null ? live : metrics.members).filter(
        ({ series }) => shownValue(metrics, series[chart.series], at) !== null,
      ).length;
  const isSilent = at === null && live.length === 0 && reporting === 0;
  const isPartial = reporting > 0 && reporting < count;
  const whole = count > 1 ? t(`scopes.${chart.id}`) : '';
  const scope = isSilent ? t('silent') : isPartial ? t('partial', { reporting, count }) : whole;
  return (
    <header className="px-3 pt-2">
      <div className="flex h-5 items-baseline justify-between gap-2">
        <h2 className="text-sm whitespace-nowrap">
          <Link href={href} className="hover:text-accent-text">
            {title}
          </Link>
        </h2>
        {at !== null && !isPartial ? (
          <CursorTime at={at} />
        ) : (
          <span className={cx('truncate text-xs', isPartial || isSilent ? 'text-warn-text' : 'text-ink-3')}>
            {scope}
          </span>
        )}
      </div>
      {isLatency ? (
        <LatencyFigures cluster={cluster} states={states} metrics={metrics} at={at} href={href} />
      ) : (
        <Figures {...props} id={id} at={at} />
      )}
    </header>
  );
}

const shownValue = ({ times }: MetricsResponse, values: Values | undefined, at: number | null) =>
  at === null ? latestValue(values) : valueAt(times, values, at);

interface FiguresProps extends CardProps {
  readonly id: Exclude<SummaryChart['id'], 'latency'>;
  readonly at: number | null;
}

function Figures({ id, chart, liveChart, metrics, at }: FiguresProps) {
  const t = useTranslations('metrics.summary');
  const formatValue = useMetricFormatter();
  const source = at === null ? liveChart : chart;
  const figures = chart.lines
    .map((line) => ({
      ...line,
      value: shownValue(metrics, source?.lines.find(({ label }) => label === line.label)?.values, at),
    }))
    .filter(({ value }) => value !== null);
  const own = shownValue(metrics, source?.own, at);
  const note =
    id === 'znodes' || own === null
      ? t(`notes.${id}`)
      : t(`withoutOwn.${id}`, { own: formatValue(own, 'count') });
  return (
    <>
      <p className="tnum flex h-7 flex-wrap items-baseline gap-x-2.5 overflow-hidden text-xs whitespace-nowrap">
        {figures.length === 0 && <span className="text-xl font-semibold">–</span>}
        {figures.map(({ label, unit, color, value }, index) => (
          <span key={index}>
            <span className="text-xl font-semibold">{formatValue(value, unit, 'bare')}</span>{' '}
            {label !== undefined && (
              <span className="font-medium" style={{ color }}>
                {t(`labels.${label}`)}
              </span>
            )}
          </span>
        ))}
      </p>
      <p className="truncate text-xs text-ink-3" title={note}>
        {note}
      </p>
    </>
  );
}
