import 'server-only';
import { windowOf, type ChartsQuery, type MetricsResponse } from '@/lib/api/metrics';
import type { ClusterEvent } from '@/lib/api/overview';
import { memberName } from '@/lib/base/connection-string';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { EventStore } from '@/lib/services/core/databases/events';
import { TermStore } from '@/lib/services/core/databases/terms';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { minuteMs } from '@/lib/base/duration';
import { withEarlyRounds, type EarlyRound } from './early-rounds';
import { earlySampler } from './early-sampler';
import { folderSeriesOf } from './folder-series';
import { FolderStore, readingGapMs } from '../folders/folder-store';
import { folderStates } from '../folders/folder-monitor';
import { KeyStore } from './key-store';
import { readKeys, viewKeyHistory } from './keys';
import { PrometheusHistoryError, prometheusHistory } from './prometheus-history';
import { coarseKeptMs, coarseMs, minutesKeptMs, SampleStore, samplesKeptMs } from './sample-store';
import { sampledAt } from './sampler';
import { gapIntervals, gridOf, seriesOf, timesOf } from './series';
import { SharedAnswers } from './shared-answers';
import { seriesNames, type SeriesName } from '@/lib/api/measures';
import type { Db } from '@/lib/store/sqlite/driver';
import { lacksSamplesAfter } from './oldest-samples';
import { allowances } from '@/lib/services/core/disk/allowances';
import { TimeSlice } from '@/lib/data/subtree/time-slice';

/**
 * Serves the charts from stored rows: raw samples for short recent ranges, one row per minute for longer ones, and
 * coarser rows for older days.
 */

/** For longer ranges, one row per minute is enough. */
const sampledRangeMaxMs = 3_600_000;
const marksMax = 200;
const termsMax = 500;

interface Timing {
  readonly now: number;
  readonly sampleEveryMs: number;
}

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
    case 'lossAcknowledged':
      return 'the loss of data was acknowledged';
    case 'lossReopened':
      return 'the acknowledgement of the loss was undone';
    case 'election':
      return `an election led to epoch ${to ?? '?'}`;
    case 'setBack':
      return `zxid ${from ?? '?'} → ${to ?? '?'}`;
  }
}

type MemberSeries = MetricsResponse['members'][number]['series'];

function selected(series: MemberSeries, query: ChartsQuery): MemberSeries {
  const names = query.series?.split(',');
  return Object.fromEntries(Object.entries(series).filter(([name]) => names?.includes(name) ?? true));
}

/** With `fit`, the range starts one interval before the first sample, so that the grid includes it. */
function rangeOf(query: ChartsQuery, oldest: number | null, { now, sampleEveryMs }: Timing) {
  const { from, to } = windowOf(query, now);
  const fits = query.fit === 'true' && oldest !== null && oldest <= to;
  return { from: fits ? Math.max(from, oldest - sampleEveryMs) : from, to };
}

function leadersOf(db: Db, cluster: string, from: number, to: number): MetricsResponse['leaders'] {
  return new TermStore(db)
    .list(cluster, termsMax)
    .map(({ term, seenAt }, index) => ({
      member: term.leader,
      from: term.from,
      to: term.to ?? (index === 0 ? null : seenAt),
    }))
    .filter((term) => term.from <= to && (term.to ?? Infinity) >= from);
}

export async function readMetrics(
  db: Db,
  cluster: Pick<ClusterSettings, 'id' | 'members'>,
  query: ChartsQuery,
  timing: Timing,
  sharedAddresses: readonly string[] = [],
  early: readonly EarlyRound[] = [],
): Promise<MetricsResponse> {
  const store = new SampleStore(db);
  const { sampleEveryMs, now } = timing;
  // A member that hangs delays the first stored sample.
  const oldest = store.oldest(cluster.id) ?? early[0]?.at ?? null;
  const { from, to } = rangeOf(query, oldest, timing);
  const asSampled =
    to - from <= sampledRangeMaxMs && from >= now - samplesKeptMs && !lacksSamplesAfter(db, from);
  const keptEveryMs = from >= now - minutesKeptMs ? minuteMs : coarseMs;
  const rowEveryMs = asSampled ? sampleEveryMs : Math.max(keptEveryMs, sampleEveryMs);
  const gapMs = rowEveryMs * gapIntervals;
  const even = gridOf(from, to, rowEveryMs);
  const stored =
    query.series === ''
      ? []
      : await store.read(asSampled ? 'samples' : 'minutes', cluster.id, from - gapMs, to);
  const uneven = asSampled ? withEarlyRounds(stored, early, { from, to }, sampleEveryMs) : null;
  const rows = uneven?.rows ?? stored;
  const grid = uneven?.points ?? even;
  const slice = new TimeSlice();
  const byMember = Map.groupBy(rows, (row) => row.member);
  const sizes = query.series === '' ? [] : new FolderStore(db).list(cluster.id, from - readingGapMs, to);
  const sizesByMember = Map.groupBy(sizes, (row) => row.member);
  const times = timesOf(grid);
  const events = new EventStore(db).list(cluster.id, { from, to, limit: marksMax });
  const isSparse = query.sparse === 'true';
  const nulls = times.map(() => null);
  const members: MetricsResponse['members'] = [];
  for (const member of cluster.members) {
    await slice.yieldIfDue();
    const name = memberName(member);
    const sampled = seriesOf(byMember.get(name) ?? [], grid, gapMs, isSparse);
    // Folder sizes are read rarely, so their gaps are taken from the samples, for as long as those are kept.
    const isGap = (point: number) =>
      times[point]! >= now - coarseKeptMs && (sampled.znodes?.[point] ?? null) === null;
    const folders = folderSeriesOf(sizesByMember.get(name) ?? [], grid, isGap);
    // Members behind a shared address report these series, but they are not stored. Return nulls instead of omitting them.
    const unstored = !isSparse && sharedAddresses.includes(name) ? seriesNames : [];
    const empty = Object.fromEntries(unstored.map((series) => [series, nulls]));
    members.push({ name, series: selected({ ...empty, ...sampled, ...folders }, query) });
  }
  await slice.yieldIfDue();
  return {
    from,
    to,
    ...(allowances().metrics.isLimiting && { isLimitedByBudget: true }),
    stepMs: uneven === null ? even.stepMs : sampleEveryMs,
    ...(uneven !== null && { hasEarlySamples: true }),
    times,
    members,
    marks: events
      .map((event) => ({ at: event.at, kind: event.kind, member: event.member, text: markText(event) }))
      .reverse(),
    leaders: query.series === undefined ? leadersOf(db, cluster.id, from, to) : undefined,
    oldest,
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

/** For these series, the console's samples take precedence, because Prometheus' values include the console's own load. */
const ownFirst: readonly SeriesName[] = ['connections', 'receivedPerSecond'];

/** Fills the gaps in Prometheus' history from the console's own samples. */
function filled(history: MemberSeries, own: MemberSeries): MemberSeries {
  const merged: MemberSeries = { ...own, ...history };
  for (const name of seriesNames) {
    const scraped = history[name];
    const sampled = own[name];
    if (scraped === undefined || sampled === undefined) continue;
    const [first, second] = ownFirst.includes(name) ? [sampled, scraped] : [scraped, sampled];
    merged[name] = first.map((value, index) => value ?? second[index] ?? null);
  }
  return merged;
}

const chartAnswers = singleton('chartAnswers', () => new SharedAnswers<Promise<MetricsResponse>>());

/** Returns the console's own series. All browsers share the result until the members are sampled again. */
function ownMetrics(cluster: ClusterSettings, query: ChartsQuery): Promise<MetricsResponse> {
  const timing = { now: clock.now(), sampleEveryMs: consoleHost().settings.sampleEveryMs };
  const answers = chartAnswers();
  const oldest = query.fit === 'true' ? new SampleStore(metricsDatabase()).oldest(cluster.id) : null;
  const { from, to } = rangeOf(query, oldest, timing);
  const isShort = to - from <= sampledRangeMaxMs;
  const everyMs = isShort ? timing.sampleEveryMs : Math.max(minuteMs, timing.sampleEveryMs);
  const folders = folderStates(cluster);
  const rows = clusterProber.made(cluster.id)?.list() ?? [];
  const sharedAddresses = rows.flatMap(({ name, sharedAt }) => (sharedAt === null ? [] : [name]));
  const early = query.early === 'true' ? earlySampler(cluster).view() : null;
  const version = JSON.stringify([
    early?.rounds.length,
    early?.isRunning,
    isShort && sampledAt(cluster.id),
    Math.floor(timing.now / everyMs),
    folders,
    sharedAddresses,
  ]);
  const key = JSON.stringify([
    cluster.id,
    cluster.members,
    query.range,
    query.from,
    query.to,
    query.fit,
    query.series,
    query.sparse,
    query.early,
  ]);
  return answers.get(key, version, async () => ({
    ...(await readMetrics(metricsDatabase(), cluster, query, timing, sharedAddresses, early?.rounds)),
    ...(early?.isRunning === true && { isSamplingEarly: true }),
    folders,
    sharedAddresses,
  }));
}

async function seriesMetrics(cluster: ClusterSettings, query: ChartsQuery): Promise<MetricsResponse> {
  const { prometheus } = cluster;
  if (prometheus === null) return ownMetrics(cluster, query);
  // Do not fit the range to the first sample, because Prometheus may have older data.
  const own = await ownMetrics(cluster, { ...query, fit: undefined, early: undefined });
  const known = { ...own, longHistory: true };
  if (query.series === '' || !beginsBefore(own)) return known;
  const grid = { first: own.times[0] ?? own.from, stepMs: own.stepMs, count: own.times.length };
  try {
    const { series: history, notes } = await prometheusHistory(cluster, prometheus, grid);
    const members = own.members.map(({ name, series }) => ({
      name,
      series: filled(selected(history.get(name) ?? {}, query), series),
    }));
    return { ...known, members, source: 'prometheus', sourceNotes: [...notes] };
  } catch (error) {
    if (!(error instanceof PrometheusHistoryError)) throw error;
    return { ...(await ownMetrics(cluster, query)), longHistory: true, sourceFault: error.message };
  }
}

export async function metrics(cluster: ClusterSettings, query: ChartsQuery): Promise<MetricsResponse> {
  const shared = await seriesMetrics(cluster, query);
  if (query.key === undefined && query.keys !== 'true') return shared;
  const history = await viewKeyHistory(cluster);
  const now = clock.now();
  const readsAll = currentPermissions(cluster.id).hasAll('read');
  const sources = { cluster: cluster.id, history, store: new KeyStore(metricsDatabase()), now };
  return { ...shared, ...readKeys(sources, query, { ...shared, ...windowOf(query, now) }, readsAll) };
}
