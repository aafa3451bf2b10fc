'use client';

import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { lacksWriteProbe, UnknownWrites } from '@/components/account/write-probe-advice';
import { shownLatency } from '@/components/ui/current-latency';
import { useDisplay } from '@/components/ui/display';
import { unmeasuredReason, useLatencyTexts } from '@/components/ui/latency-value';
import { useMemberNames } from '@/components/ui/member-names';
import { ErrorState } from '@/components/ui/states';
import type { MetricsResponse } from '@/lib/api/metrics';
import type { CurrentLatency } from '@/lib/api/latency';
import { formatDuration } from '@/lib/base/format';
import { slowestLatency } from '@/lib/api/member-facts/slowest-latency';
import { Store } from '@/lib/base/store';
import { useCluster } from '@/lib/queries/clusters';
import { pagePaths } from '@/lib/queries/paths';
import { useTimeline } from '@/lib/queries/timeline';
import { drawnRange, figureOf, hasValue } from './chart-data';
import type { CountTrace } from './count-trace';
import type { LatencyTrace } from './latency-trace';
import { withOutages } from './outages';
import { stallBands } from './stalls';
import { isMarked, reportingMembers, type LiveMemberState } from './summary-data';
import { summaryTiles, type Count } from './summary-tiles';
import { Tile, type TileProps } from './tile';
import { valueText } from './value-axis';

interface SummaryGridProps {
  readonly cluster: string;
  readonly member: string | undefined;
  readonly states: readonly LiveMemberState[];
  readonly metrics: MetricsResponse | undefined;
  readonly error: unknown;
  readonly onRetry: () => void;
}

export function SummaryGrid({ cluster, member, states, metrics, error, onRetry }: SummaryGridProps) {
  const t = useTranslations('metrics');
  const [cursor] = useState(() => new Store<number | null>(null));
  const { styleOf } = useMemberNames();
  const { locale } = useDisplay();
  const timeline = useTimeline(cluster, { range: '1h', to: null });
  const isProbed = useCluster(cluster)?.probes !== 'off';
  if (metrics === undefined)
    return (
      <ErrorState error={error} onRetry={onRetry} className="col-span-full row-span-full justify-center" />
    );
  const isShown = ({ name }: { readonly name: string }) => member === undefined || name === member;
  const members = metrics.members.filter(isShown);
  const events = timeline.data?.entries.filter((entry) => isMarked(entry, member)) ?? [];
  const shown = states.filter(isShown);
  const latency = slowestLatency(shown.map((state) => state.latency));
  const tiles = summaryTiles({ ...metrics, members }, shown, latency, isProbed);
  const ends = [tiles.latency, ...tiles.counts.map(({ trace }) => trace)].flatMap(
    (trace) => trace?.times.at(-1) ?? [],
  );
  const own = members.filter(({ name }) => metrics.sharedAddresses?.includes(name) !== true);
  const { from, to } = drawnRange(metrics);
  const shared: SharedProps = {
    members,
    states: shown,
    period:
      metrics.hasEarlySamples === true
        ? t('early', { step: formatDuration(metrics.stepMs, locale) })
        : t('summary.period'),
    color: member === undefined ? 'var(--accent-text)' : styleOf(member).color,
    times: metrics.times,
    range: { from, to: Math.max(to, ...ends) },
    cursor,
    href: pagePaths.metrics(cluster, { member, range: '1h' }),
    marks: events,
    // Only the first tile names the events. The others keep the same room above their charts.
    events: [],
    stalls: withOutages(stallBands({ ...metrics, members }), timeline.data?.gaps),
    empty: t(tiles.isYoung ? 'summary.waiting' : 'summary.noValues'),
  };
  return (
    <>
      {tiles.latency !== null && (
        <LatencyTile {...shared} cluster={cluster} events={events} latency={latency} trace={tiles.latency} />
      )}
      {tiles.counts.map(({ count, trace }, index) => (
        <CountTile
          key={count.id}
          {...shared}
          {...{ count, trace }}
          // A shared address has no counters, so it is not missing from them.
          members={count.id === 'writes' || count.id === 'znodes' ? members : own}
          events={index === 0 && tiles.latency === null ? events : []}
        />
      ))}
    </>
  );
}

interface SharedProps extends Omit<TileProps, 'title' | 'figure' | 'notes' | 'lines' | 'unit'> {
  readonly members: MetricsResponse['members'];
  readonly states: readonly LiveMemberState[];
  readonly color: string;
  /** The last note of each tile. */
  readonly period: string;
}

/** Says that some or all members are missing from a figure. */
function Coverage({ members, states, reporting }: SharedProps & { readonly reporting: number }) {
  const t = useTranslations('metrics.summary');
  const count = members.length;
  const isShown = reporting === 0 ? reportingMembers(members, states).length === 0 : reporting < count;
  return (
    isShown && (
      <p className="text-warn-text">{reporting === 0 ? t('silent') : t('partial', { reporting, count })}</p>
    )
  );
}

function CountTile({
  count: { id, extra, unit, isSummed },
  trace,
  ...props
}: SharedProps & { readonly count: Count; readonly trace: CountTrace }) {
  const { members, states, times, color, empty } = props;
  const t = useTranslations('metrics');
  const { locale } = useDisplay();
  const extras = reportingMembers(members, states).map(({ series }) => ({
    values: (extra && series[extra]) ?? [],
  }));
  const more = figureOf(times, extras, null, isSummed).value;
  const { values, figure, reporting } = trace;
  const title = t(`charts.${id}`);
  return (
    <Tile
      {...props}
      title={title}
      unit={unit}
      times={trace.times}
      figure={valueText(figure, { unit }, locale)}
      caveat={<Coverage {...props} reporting={reporting} />}
      notes={[
        t(`notes.${id}`),
        id === 'latencyAll' && t('sources.lifetime'),
        members.length > 1 && t(isSummed ? 'figure.sum' : 'figure.most'),
        more !== null &&
          t(isSummed ? 'own' : 'summary.data', {
            value: valueText(more, { unit: isSummed ? unit : 'bytes' }, locale),
          }),
        props.period,
      ]}
      lines={[{ label: title, color, values, isFilled: true }]}
      empty={hasValue(values) ? undefined : empty}
    />
  );
}

interface LatencyTileProps extends SharedProps {
  readonly cluster: string;
  readonly latency: CurrentLatency;
  readonly trace: LatencyTrace;
}

const latencyCharts = { write: 'updates', read: 'reads', sync: 'syncs' } as const;

/** The slowest member's writes. If none was measured, it says so, and shows another request under its own name. */
function LatencyTile({ cluster, latency, trace, ...props }: LatencyTileProps) {
  const { members, states, color, stalls = [], empty } = props;
  const t = useTranslations('metrics');
  const words = useTranslations('currentLatency');
  const texts = useLatencyTexts();
  const view = useCluster(cluster);
  const { kind, figure, times, values } = trace;
  const lines = hasValue(values) ? [{ label: t(`tabs.${latencyCharts[kind]}`), color, values }] : [];
  const reason = unmeasuredReason(view?.probes, states);
  const measured = states.filter(
    (state) => state.latency?.read ?? state.latency?.write ?? state.latency?.sync,
  );
  return (
    <Tile
      {...props}
      title={t(`charts.${latencyCharts[kind]}`)}
      unit="ms"
      times={times}
      figure={figure === null ? '–' : `${texts.number(figure)} ms`}
      caveat={
        <>
          <Coverage {...props} reporting={measured.length} />
          {latency.write === null && reason !== 'notServing' && lacksWriteProbe(view) && (
            <UnknownWrites cluster={view} />
          )}
        </>
      }
      notes={[
        figure === null
          ? words(
              `unmeasured.${kind === 'write' && shownLatency(latency, kind).lacksWrites ? 'noWrites' : reason}`,
            )
          : 'at' in figure
            ? texts.point(kind, figure)
            : texts.full(kind, figure),
        kind === 'sync' && t('notes.syncs'),
        members.length > 1 && t('figure.most'),
        kind !== 'read' &&
          latency.read !== null &&
          t('summary.reads', { value: `${texts.number(latency.read)} ms` }),
        kind !== 'read' && stalls.length > 0 && t('stall.note'),
        props.period,
      ]}
      lines={lines}
      empty={lines.length > 0 || stalls.length > 0 ? undefined : empty}
    />
  );
}
