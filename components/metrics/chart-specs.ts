import { latencyPoints, type LatencySlot } from '@/components/ui/current-latency';
import { findings, folderSeries, gauges, type SeriesName, type SpanName } from '@/lib/api/measures';
import type { MetricsResponse } from '@/lib/api/metrics';
import type { metrics as texts } from '@/lib/i18n/en/metrics';
import { figureOf, hasValue, type Figure, type PlotLine, type Unit, type Values } from './chart-data';
import type { ChartView } from './chart-view';
import { withStalls, type StallShape } from './stalls';
import { firstLatency } from './summary-data';

/** Defines the charts, their order, and where their values come from. */

type Members = MetricsResponse['members'];
type Note = keyof typeof texts.notes;
type Source = keyof typeof texts.sources;

export interface ChartSpec {
  readonly id: keyof typeof texts.charts;
  readonly unit: Unit;
  /** The first is the main series. A second one is drawn dotted. */
  readonly lines: readonly SeriesName[];
  readonly band?: readonly [low: SeriesName, high: SeriesName];
  /** Fills the main series' gaps, and replaces the values that it contradicts. Its note is for a chart that has nothing else. */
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

const span = <Id extends ChartSpec['id']>(id: Id, name: SpanName): ChartSpec & { id: Id } => ({
  id,
  unit: 'ms',
  lines: [`${name}Mean`],
  band: [`${name}Median`, `${name}Worst`],
  note: 'spread',
  source: 'counters',
});

type LatencySpec = ChartSpec & { readonly id: keyof typeof texts.tabs };

const writes: LatencySpec = {
  ...span('updates', 'update'),
  inStall: 'peak',
  probe: { kind: 'write', series: 'writeProbeMs', note: 'writeProbe' },
};
const reads: LatencySpec = {
  ...span('reads', 'read'),
  probe: { kind: 'read', series: 'readProbeMs', note: 'readProbe' },
};
const syncs: LatencySpec = {
  id: 'syncs',
  unit: 'ms',
  lines: ['syncProbeMs'],
  inStall: 'peak',
  note: 'syncs',
  source: 'probe',
};
const network: LatencySpec = {
  id: 'probes',
  unit: 'ms',
  lines: ['networkMs', 'probeMs'],
  second: 'words',
  note: 'probes',
  source: 'console',
};
/** The members' own figures, as other dashboards show them. */
export const reported: LatencySpec = {
  id: 'reported',
  unit: 'ms',
  lines: ['latencyAvg', 'latencyMax'],
  second: 'most',
  note: 'reported',
  source: 'lifetime',
};
const stages = [span('fsync', 'fsync'), span('quorum', 'quorum'), span('commits', 'commit')];

/** Replaces the members' requests behind an address that leads to several of them. */
export const ensembleWrites: ChartSpec = {
  id: 'writes',
  unit: 'perSecond',
  lines: ['writesPerSecond'],
  note: 'writes',
  source: 'zxid',
};

const loadSpecs: readonly ChartSpec[] = [
  ensembleWrites,
  {
    id: 'received',
    unit: 'perSecond',
    lines: ['receivedPerSecond'],
    own: 'ownPerSecond',
    isSummed: true,
    note: 'received',
    source: 'counters',
  },
  {
    id: 'connections',
    unit: 'count',
    lines: ['connections'],
    own: 'ownConnections',
    isSummed: true,
    note: 'connections',
    source: 'mean',
  },
  {
    id: 'outstanding',
    unit: 'count',
    lines: ['outstanding'],
    isSummed: true,
    note: 'outstanding',
    source: 'most',
  },
  {
    id: 'sent',
    unit: 'perSecond',
    lines: ['sentPerSecond'],
    isSummed: true,
    note: 'sent',
    source: 'counters',
  },
  { id: 'watches', unit: 'count', lines: ['watches'], isSummed: true, note: 'watches', source: 'mean' },
  { id: 'files', unit: 'count', lines: ['openFiles'], note: 'files', source: 'mean' },
];

const dataSpecs: readonly ChartSpec[] = [
  { id: 'znodes', unit: 'count', lines: ['znodes'], note: 'znodes', source: 'mean' },
  { id: 'ephemerals', unit: 'count', lines: ['ephemerals'], note: 'ephemerals', source: 'mean' },
  { id: 'data', unit: 'bytes', lines: ['dataBytes'], note: 'data', source: 'mean' },
];

export const jvmSpecs: readonly ChartSpec[] = [
  {
    id: 'heap',
    unit: 'bytes',
    lines: ['heapBytes', 'heapMaxBytes'],
    second: 'limit',
    note: 'heap',
    source: 'most',
  },
  { id: 'gcTime', unit: 'msPerSecond', lines: ['gcMsPerSecond'], note: 'gcTime', source: 'counters' },
  { id: 'gcRuns', unit: 'perSecond', lines: ['gcPerSecond'], note: 'gcRuns', source: 'counters' },
];

const diskSpecs = folderSeries.map((id): ChartSpec => ({
  id,
  unit: 'bytes',
  lines: [id],
  note: id,
  source: 'folders',
}));

interface ChartGroup {
  readonly id: keyof typeof texts.groups;
  readonly specs: readonly ChartSpec[];
}

/**
 * Returns the choices of the latency chart that have values or are `enlarged`. Without any timed request, only the
 * replies to four-letter words and the members' own figures are left.
 */
export function latencySpecs(members: Members, enlarged: string | null = null): LatencySpec[] {
  const isOffered = (spec: LatencySpec) => spec.id === enlarged || hasData(members, spec);
  const timed = [writes, reads, syncs].filter(isOffered);
  const words: LatencySpec = { ...network, lines: ['probeMs'], note: 'words', inStall: 'gap' };
  return [...(timed.length > 0 ? timed : [words]), ...[reported].filter(isOffered)];
}

/** Returns the choice that the latency chart opens on. */
export function firstLatencySpec(members: Members): LatencySpec {
  const first = { write: writes, read: reads, sync: syncs }[firstLatency(members)];
  return hasData(members, first) ? first : latencySpecs(members)[0]!;
}

/** The charts below the latency chart. */
export const chartGroups: readonly ChartGroup[] = [
  { id: 'load', specs: loadSpecs },
  { id: 'details', specs: [...stages, network] },
  { id: 'jvm', specs: jvmSpecs },
  { id: 'data', specs: dataSpecs },
  { id: 'disk', specs: diskSpecs },
];

const lifetime = { unit: 'ms', source: 'lifetime' } as const;

/** Metrics that cover the whole time since a member's statistics were reset. An incident hardly changes them. */
export const sinceResetSpecs: readonly ChartSpec[] = [
  {
    ...lifetime,
    id: 'updatesAll',
    lines: ['updateP95'],
    band: ['updateP50', 'updateP99'],
    note: 'percentiles',
  },
  { ...lifetime, id: 'readsAll', lines: ['readP95'], band: ['readP50', 'readP99'], note: 'percentiles' },
  { ...lifetime, id: 'fsyncAll', lines: ['fsyncAvg'], note: 'fsyncAll' },
  { ...lifetime, id: 'latencyAll', lines: ['latencyAvg'], note: 'latencyAll' },
  {
    ...lifetime,
    id: 'latencyRange',
    lines: ['latencyMax', 'latencyMin'],
    second: 'least',
    note: 'latencyRange',
  },
];

export function seriesIn({ lines, band, probe, own }: ChartSpec): SeriesName[] {
  return [...lines, ...(band ?? []), probe?.series, own].filter((name) => name !== undefined);
}

const gaugeUnits: Partial<Record<string, { readonly unit: Unit }>> = { ...gauges, ...findings };

export function unitOf(series: SeriesName): Unit {
  if (folderSeries.some((name) => name === series)) return 'bytes';
  if (series === 'gcMsPerSecond') return 'msPerSecond';
  return gaugeUnits[series]?.unit ?? (series.endsWith('PerSecond') ? 'perSecond' : 'ms');
}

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

/** Returns the members with a point of the probe where they have a mean of their own, or where they have none. */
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

/**
 * Says why write latency is missing, or returns null if it is not. A member that counts writes but had none is worth
 * a word only if no member has a figure.
 */
export function missingWrites(
  members: Members,
): { reason: 'notReported' | 'noWrites'; names: string[] } | null {
  const sampled = members.filter(({ series }) => hasValue(series.znodes));
  const without = sampled.filter((member) => !hasData([member], writes));
  const names = without.filter(({ series }) => series.updateMean === undefined).map(({ name }) => name);
  if (names.length > 0) return { reason: 'notReported', names };
  return without.length > 0 && !hasData(members, writes) ? { reason: 'noWrites', names } : null;
}
