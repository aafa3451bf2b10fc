import 'server-only';
import type { z } from 'zod';
import { metricRanges, type metricsQuery, type MetricsResponse } from '@/lib/api/metrics';
import type { ClusterEvent } from '@/lib/api/overview';
import { memberName } from '@/lib/base/connection-string';
import { clock } from '@/lib/config/clock';
import { consoleHost, processSingleton } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { EventStore } from '@/lib/services/core/databases/events';
import { groupBy } from '@/lib/base/group-by';
import { minuteMs } from '@/lib/base/duration';
import { PrometheusHistoryError, prometheusHistory } from './prometheus-history';
import { coarseMs, minutesKeptMs, SampleStore, samplesKeptMs } from './sample-store';
import { sampledAt } from './sampler';
import { gridOf, seriesOf, timesOf } from './series';
import { SharedAnswers } from './shared-answers';
import { seriesNames } from '@/lib/api/measures';
import type { Db } from '@/lib/store/sqlite/open';

/**
 * Serves the charts from stored rows: raw samples for short recent ranges, one row per minute for longer ones, and
 * coarser rows for older days.
 */

/** For longer ranges, one row per minute is enough. */
const sampledRangeMaxMs = 3_600_000;
/** Rows further apart than this many intervals have a gap between them. */
const gapIntervals = 2.5;
const marksMax = 200;

function markText({ kind, member, from, to }: ClusterEvent): string {
  const who = member ?? 'console';
  switch (kind) {
    case 'memberUp':
      return `${who} is up${to === null ? '' : ` as ${to}`}`;
    case 'memberDown':
      return `${who} is down`;
    case 'memberRestarted':
      return `${who} restarted`;
    case 'roleChanged':
      return `${who}: ${from ?? '?'} → ${to ?? '?'}`;
    case 'sessionLost':
      return 'the console lost its session';
    case 'sessionBack':
      return 'the console has its session again';
    case 'setBack':
      return `zxid ${from ?? '?'} → ${to ?? '?'}`;
  }
}

export function readMetrics(
  db: Db,
  cluster: Pick<ClusterSettings, 'id' | 'members'>,
  query: z.output<typeof metricsQuery>,
  timing: { readonly now: number; readonly sampleEveryMs: number },
): MetricsResponse {
  const store = new SampleStore(db);
  const { sampleEveryMs, now } = timing;
  const to = query.to ?? now;
  const from = to - metricRanges[query.range];
  const asSampled = to - from <= sampledRangeMaxMs && from >= now - samplesKeptMs;
  const keptEveryMs = from >= now - minutesKeptMs ? minuteMs : coarseMs;
  const rowEveryMs = asSampled ? sampleEveryMs : Math.max(keptEveryMs, sampleEveryMs);
  const gapMs = rowEveryMs * gapIntervals;
  const grid = gridOf(from, to, rowEveryMs);
  const rows = asSampled
    ? store.samples(cluster.id, from - gapMs, to)
    : store.minutes(cluster.id, from - gapMs, to);
  const byMember = groupBy(rows, (row) => row.member);
  const events = new EventStore(db).list(cluster.id, { from, to, limit: marksMax });
  return {
    from,
    to,
    stepMs: grid.stepMs,
    times: timesOf(grid),
    members: cluster.members.map((member) => {
      const name = memberName(member);
      return { name, series: seriesOf(byMember.get(name) ?? [], grid, gapMs) };
    }),
    marks: events
      .map((event) => ({ at: event.at, kind: event.kind, member: event.member, text: markText(event) }))
      .reverse(),
    oldest: store.oldest(cluster.id),
    sampleEveryMs,
    source: 'console',
    sourceFault: null,
    sourceNotes: [],
    longHistory: false,
  };
}

/** Whether the range begins before the console's own samples, so that Prometheus must be queried. */
function beginsBefore(response: MetricsResponse): boolean {
  return response.oldest === null || response.from < response.oldest;
}

type MemberSeries = MetricsResponse['members'][number]['series'];

/** Fills the gaps in Prometheus' history from the console's own samples. */
function filled(history: MemberSeries, own: MemberSeries): MemberSeries {
  const merged: MemberSeries = { ...own, ...history };
  for (const name of seriesNames) {
    const [scraped, sampled] = [history[name], own[name]];
    if (scraped === undefined || sampled === undefined) continue;
    merged[name] = scraped.map((value, index) => value ?? sampled[index] ?? null);
  }
  return merged;
}

/** Returns the console's own series. All browsers share the result until the members are sampled again. */
function ownMetrics(
  cluster: ClusterSettings,
  query: z.output<typeof metricsQuery>,
  timing: { readonly now: number; readonly sampleEveryMs: number },
): MetricsResponse {
  const answers = processSingleton('chartAnswers', () => new SharedAnswers<MetricsResponse>());
  const isShort = metricRanges[query.range] <= sampledRangeMaxMs;
  const everyMs = isShort ? timing.sampleEveryMs : Math.max(minuteMs, timing.sampleEveryMs);
  const version = `${isShort ? sampledAt(cluster.id) : ''} ${Math.floor(timing.now / everyMs)}`;
  return answers.get(`${cluster.id} ${query.range} ${query.to ?? ''}`, version, () =>
    readMetrics(metricsDatabase(), cluster, query, timing),
  );
}

export async function metrics(
  cluster: ClusterSettings,
  query: z.output<typeof metricsQuery>,
): Promise<MetricsResponse> {
  const { sampleEveryMs } = consoleHost().settings;
  const own = ownMetrics(cluster, query, { now: clock.now(), sampleEveryMs });
  const { prometheus } = cluster;
  if (prometheus === null) return own;
  const known = { ...own, longHistory: true };
  if (!beginsBefore(own)) return known;
  const grid = { first: own.times[0] ?? own.from, stepMs: own.stepMs, count: own.times.length };
  try {
    const { series: history, notes } = await prometheusHistory(cluster, prometheus, grid);
    const members = own.members.map(({ name, series }) => ({
      name,
      series: filled(history.get(name) ?? {}, series),
    }));
    return { ...known, members, source: 'prometheus', sourceNotes: [...notes] };
  } catch (error) {
    if (!(error instanceof PrometheusHistoryError)) throw error;
    return { ...known, sourceFault: error.message };
  }
}
