import { latencyPoints, type LatencySlot } from '@/components/ui/current-latency';
import type { FolderSeries, SeriesName, SpanName } from '@/lib/api/measures';
import type { MetricsResponse } from '@/lib/api/metrics';
import type { metrics as texts } from '@/lib/i18n/en/metrics';
import { figureOf, hasValue, type Figure, type PlotLine, type Unit, type Values } from './chart-data';
import type { ChartView } from './chart-view';
import { withStalls, type StallShape } from './stalls';
import { firstLatency } from './summary-data';

/** Defines the charts, their order, and where their values come from. */

type Members = MetricsResponse['members'];
type ChartId = keyof typeof texts.charts;
type Note = keyof typeof texts.notes;
type Source = keyof typeof texts.sources;

export interface ChartSpec {
  readonly id: ChartId;
  readonly unit: Unit;
  /** The first is the main series. A second one is drawn dotted. */
  readonly lines: readonly SeriesName[];
  readonly band?: readonly [low: SeriesName, high: SeriesName];
  /**
   * The probe's series fills gaps in the main series, and replaces values that it contradicts. Its `note` is shown if
   * the chart has no other values.
   */
  readonly probe?: { readonly kind: LatencySlot; readonly series: SeriesName; readonly note: Note };
  /** The console's share, which the main series leaves out at the points where it is known. */
  readonly own?: SeriesName;
  /** Names the second line. */
  readonly second?: 'least' | 'most' | 'words' | 'limit';
  readonly inStall?: StallShape;
  /** The members' values add up. */
  readonly isSummed?: boolean;
  readonly note: Note;
  readonly source: Source;
}

const span = <Name extends SpanName>(name: Name) =>
  ({
    unit: 'ms',
    lines: [`${name}Mean`],
    band: [`${name}Median`, `${name}Worst`],
    note: 'spread',
    source: 'counters',
  }) as const;

const folder = <Name extends FolderSeries>(name: Name) =>
  ({ unit: 'bytes', lines: [name], note: name, source: 'folders' }) as const;

type LatencySpec = ChartSpec & { readonly id: keyof typeof texts.tabs };

const writes = {
  ...span('update'),
  id: 'updates',
  inStall: 'peak',
  probe: { kind: 'write', series: 'writeProbeMs', note: 'writeProbe' },
} as const satisfies LatencySpec;
const reads = {
  ...span('read'),
  id: 'reads',
  probe: { kind: 'read', series: 'readProbeMs', note: 'readProbe' },
} as const satisfies LatencySpec;
const syncs = {
  id: 'syncs',
  unit: 'ms',
  lines: ['syncProbeMs'],
  inStall: 'peak',
  note: 'syncs',
  source: 'probe',
} as const satisfies LatencySpec;
/** The members' own figures, as other dashboards show them. */
export const reported: LatencySpec = {
  id: 'reported',
  unit: 'ms',
  lines: ['latencyAvg', 'latencyMax'],
  second: 'most',
  note: 'reported',
  source: 'lifetime',
};
const timedSpecs = [writes, reads, syncs];

const groupIds = ['load', 'details', 'jvm', 'data', 'disk'] as const;

interface ChartRow extends Omit<ChartSpec, 'id'> {
  readonly group: (typeof groupIds)[number] | 'sinceReset';
}

const lifetime = { group: 'sinceReset', unit: 'ms', source: 'lifetime' } as const;

/** Has a row for each title in the catalogue, except for the latency chart's own choices. A group keeps this order. */
const charts = {
  writes: { group: 'load', unit: 'perSecond', lines: ['writesPerSecond'], note: 'writes', source: 'zxid' },
  received: {
    group: 'load',
    unit: 'perSecond',
    lines: ['receivedPerSecond'],
    own: 'ownPerSecond',
    isSummed: true,
    note: 'received',
    source: 'counters',
  },
  connections: {
    group: 'load',
    unit: 'count',
    lines: ['connections'],
    own: 'ownConnections',
    isSummed: true,
    note: 'connections',
    source: 'mean',
  },
  outstanding: {
    group: 'load',
    unit: 'count',
    lines: ['outstanding'],
    isSummed: true,
    note: 'outstanding',
    source: 'most',
  },
  sent: {
    group: 'load',
    unit: 'perSecond',
    lines: ['sentPerSecond'],
    isSummed: true,
    note: 'sent',
    source: 'counters',
  },
  watches: {
    group: 'load',
    unit: 'count',
    lines: ['watches'],
    isSummed: true,
    note: 'watches',
    source: 'mean',
  },
  files: { group: 'load', unit: 'count', lines: ['openFiles'], note: 'files', source: 'mean' },

  fsync: { group: 'details', ...span('fsync') },
  quorum: { group: 'details', ...span('quorum') },
  commits: { group: 'details', ...span('commit') },
  probes: {
    group: 'details',
    unit: 'ms',
    lines: ['networkMs', 'probeMs'],
    second: 'words',
    note: 'probes',
    source: 'console',
  },

  heap: {
    group: 'jvm',
    unit: 'bytes',
    lines: ['heapBytes', 'heapMaxBytes'],
    second: 'limit',
    note: 'heap',
    source: 'most',
  },
  gcTime: { group: 'jvm', unit: 'msPerSecond', lines: ['gcMsPerSecond'], note: 'gcTime', source: 'counters' },
  gcRuns: { group: 'jvm', unit: 'perSecond', lines: ['gcPerSecond'], note: 'gcRuns', source: 'counters' },

  znodes: { group: 'data', unit: 'count', lines: ['znodes'], note: 'znodes', source: 'mean' },
  ephemerals: { group: 'data', unit: 'count', lines: ['ephemerals'], note: 'ephemerals', source: 'mean' },
  data: { group: 'data', unit: 'bytes', lines: ['dataBytes'], note: 'data', source: 'mean' },

  dataDirSize: { group: 'disk', ...folder('dataDirSize') },
  dataLogSize: { group: 'disk', ...folder('dataLogSize') },

  updatesAll: { ...lifetime, lines: ['updateP95'], band: ['updateP50', 'updateP99'], note: 'percentiles' },
  readsAll: { ...lifetime, lines: ['readP95'], band: ['readP50', 'readP99'], note: 'percentiles' },
  fsyncAll: { ...lifetime, lines: ['fsyncAvg'], note: 'fsyncAll' },
  latencyAll: { ...lifetime, lines: ['latencyAvg'], note: 'latencyAll' },
  latencyRange: { ...lifetime, lines: ['latencyMax', 'latencyMin'], second: 'least', note: 'latencyRange' },
} as const satisfies Record<Exclude<ChartId, (typeof timedSpecs)[number]['id'] | 'reported'>, ChartRow>;

const specs = (Object.keys(charts) as (keyof typeof charts)[]).map((id) => ({ id, ...charts[id] }));
const specsIn = (group: ChartRow['group']): readonly ChartSpec[] =>
  specs.filter((spec) => spec.group === group);

/** Replaces the chart of requests per member if the address leads to several members. */
export const ensembleWrites: ChartSpec = specs.find(({ id }) => id === 'writes')!;
export const jvmSpecs = specsIn('jvm');

/**
 * Returns the choices of the latency chart that have values or are `enlarged`. Without any timed request, only the
 * replies to four-letter words and the members' own figures are left.
 */
export function latencySpecs(members: Members, enlarged: string | null = null): LatencySpec[] {
  const isOffered = (spec: LatencySpec) => spec.id === enlarged || hasData(members, spec);
  const timed = timedSpecs.filter(isOffered);
  const words: LatencySpec = {
    ...charts.probes,
    id: 'probes',
    lines: ['probeMs'],
    note: 'words',
    inStall: 'gap',
  };
  return [...(timed.length > 0 ? timed : [words]), ...[reported].filter(isOffered)];
}

/** Returns the choice that the latency chart opens on. */
export function firstLatencySpec(members: Members): LatencySpec {
  const first = { write: writes, read: reads, sync: syncs }[firstLatency(members)];
  return hasData(members, first) ? first : latencySpecs(members)[0]!;
}

/** The charts below the latency chart. */
export const chartGroups = groupIds.map((id) => ({ id, specs: specsIn(id) }));

/** Metrics that cover the whole time since a member's statistics were reset. An incident hardly changes them. */
export const sinceResetSpecs = specsIn('sinceReset');

export function seriesIn({ lines, band, probe, own }: ChartSpec): SeriesName[] {
  return [...lines, ...(band ?? []), probe?.series, own].filter((name) => name !== undefined);
}

/** The type of what `seriesIn` returns for these charts. */
type SeriesIn<Chart> =
  | (Chart extends { lines: readonly (infer Name)[] } ? Name : never)
  | (Chart extends { band: readonly (infer Name)[] } ? Name : never)
  | (Chart extends { probe: { series: infer Name } } ? Name : never)
  | (Chart extends { own: infer Name } ? Name : never);

type ChartedSeries = SeriesIn<(typeof specs)[number] | (typeof timedSpecs)[number]>;

/** A new series is missing here until a row of `charts` draws it. */
const unitsWithoutChart: Record<Exclude<SeriesName, ChartedSeries>, Unit> = { stallMs: 'ms' };

const units = new Map<string, Unit>([
  ...Object.entries(unitsWithoutChart),
  ...[...timedSpecs, ...specs].flatMap((spec) => seriesIn(spec).map((name) => [name, spec.unit] as const)),
]);

export const unitOf = (series: SeriesName): Unit => units.get(series)!;

/** Returns the values of a member's first line. */
export function mainValues({ series }: Members[number], { lines, probe, inStall }: ChartSpec): Values {
  const probed = probe && latencyPoints(series, probe.kind).map((point) => point?.ms ?? null);
  const values = probed ?? series[lines[0]!] ?? [];
  return inStall === undefined ? values : withStalls(values, series.stallMs, inStall);
}

/** Returns the figure of a chart's heading. It does not depend on the range, unless a time is pinned. */
export function headingFigure(
  { figures, held }: Pick<ChartView, 'figures' | 'held'>,
  spec: ChartSpec,
): Figure {
  const lines = figures.members.map((member) => ({ values: mainValues(member, spec) }));
  return figureOf(figures.times, lines, held, spec.isSummed);
}

export function plotLinesOf(
  member: Members[number],
  { color, dash }: Pick<PlotLine, 'color' | 'dash'>,
  spec: ChartSpec,
): Omit<PlotLine, 'label'>[] {
  const { lines, band } = spec;
  const of = (name: SeriesName) => member.series[name] ?? [];
  const values = mainValues(member, spec);
  // A stall replaces the value of either source.
  const isProbe =
    spec.probe &&
    latencyPoints(member.series, spec.probe.kind).map(
      (point, index) => point?.source === 'probe' && point.ms === values[index],
    );
  return [
    { color, dash, isProbe, values, band: band && [of(band[0]), of(band[1])] },
    ...lines.slice(1).map((name) => ({ color, dash: '1 3', isSecond: true, values: of(name) })),
  ];
}

/** Whether any of these members has a value for the chart anywhere in the range. */
export function hasData(members: Members, { lines, probe }: ChartSpec): boolean {
  return members.some(({ series }) =>
    [...lines, probe?.series].some((name) => name && hasValue(series[name])),
  );
}

/** Returns the members for which the probe replaces a reported mean (`hasMean`), or else those for which it fills a gap. */
function probedMembers(members: Members, { probe, lines }: ChartSpec, hasMean: boolean): string[] {
  if (probe === undefined) return [];
  const isProbed = ({ series }: Members[number]): boolean =>
    latencyPoints(series, probe.kind).some(
      (point, index) =>
        point?.source === 'probe' && ((series[lines[0]!]?.[index] ?? null) !== null) === hasMean,
    );
  return members.filter(isProbed).map(({ name }) => name);
}

/** Returns the members whose own mean is replaced somewhere, because the probe contradicts it. */
export const contradictedMembers = (members: Members, spec: ChartSpec): string[] =>
  probedMembers(members, spec, true);

/** Returns the source of the values that are drawn, and the members whose gaps the probe fills. */
export function sourceOf(members: Members, spec: ChartSpec): { source: Source; probed: string[] } {
  const { lines } = spec;
  const probed = probedMembers(members, spec, false);
  if (probed.length === 0) return { source: spec.source, probed };
  return { source: members.some(({ series }) => hasValue(series[lines[0]!])) ? 'both' : 'probe', probed };
}

/** Returns the console's share on these members together, and the last point that includes it (or -1). */
export function ownShareOf(
  members: Members,
  main: SeriesName,
  own: SeriesName,
): { values: Values; lastIncluded: number } {
  const length = Math.max(0, ...members.map(({ series }) => series[main]?.length ?? 0));
  const values = Array.from({ length }, (_, index) => {
    const known = members.flatMap(({ series }) => series[own]?.[index] ?? []);
    return known.length === 0 ? null : known.reduce((sum, value) => sum + value, 0);
  });
  const lastIncluded = values.findLastIndex((_, index) =>
    members.some(
      ({ series }) => (series[main]?.[index] ?? null) !== null && (series[own]?.[index] ?? null) === null,
    ),
  );
  return { values, lastIncluded };
}

/** Returns why write latency is missing, or null. A member that had no writes counts only if no member has a value. */
export function missingWrites(
  members: Members,
): { reason: 'notReported' | 'noWrites'; names: string[] } | null {
  const sampled = members.filter(({ series }) => hasValue(series.znodes));
  const without = sampled.filter((member) => !hasData([member], writes));
  const names = without.filter(({ series }) => series.updateMean === undefined).map(({ name }) => name);
  if (names.length > 0) return { reason: 'notReported', names };
  return without.length > 0 && !hasData(members, writes) ? { reason: 'noWrites', names } : null;
}
