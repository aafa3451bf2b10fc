import { expect, test } from 'vitest';
import { latencySpecs } from '@/components/metrics/chart-specs';
import { attributedMembers } from '@/components/metrics/shared-series';
import { summaryTiles } from '@/components/metrics/summary-tiles';
import type { CurrentLatency } from '@/lib/api/latency';
import type { MetricsResponse } from '@/lib/api/metrics';

type Series = MetricsResponse['members'][number]['series'];

const times = [0, 10_000, 20_000, 30_000, 40_000];
const always = (value: number): number[] => times.map(() => value);
const once = (value: number): (number | null)[] => times.map((at) => (at === 0 ? value : null));
const unmeasured: CurrentLatency = { read: null, write: null, sync: null };
const probed: CurrentLatency = {
  ...unmeasured,
  read: { ms: 2, source: 'probe', from: 39_998, to: 40_000, count: 1, atLeast: false },
};

const metricsOf = (series: Series, isShared: boolean): MetricsResponse => ({
  from: 0,
  to: 40_000,
  stepMs: 10_000,
  sampleEveryMs: 10_000,
  oldest: 0,
  times,
  marks: [],
  source: 'console',
  sourceFault: null,
  sourceNotes: [],
  longHistory: false,
  members: [{ name: 'zk', series }],
  sharedAddresses: isShared ? ['zk'] : [],
});

function figuresOf(metrics: MetricsResponse, current: CurrentLatency): string[] {
  const { latency, counts } = summaryTiles(metrics, [], current, current !== unmeasured);
  return [
    ...(latency === null ? [] : [`${latency.kind} ${latency.figure?.ms ?? null}`]),
    ...counts.map(({ count, trace }) => `${count.id} ${trace.figure}`),
  ];
}

const srvr = {
  receivedPerSecond: always(80),
  connections: always(6),
  znodes: always(5),
  latencyAvg: always(14),
};
const load = ['received 80', 'connections 6', 'znodes 5'];
const ensemble = { writesPerSecond: always(42), znodes: always(5) };
/** The first samples precede the discovery that the address is shared. */
const undiscovered = {
  receivedPerSecond: once(80),
  connections: once(6),
  updateMean: once(9),
  latencyAvg: once(14),
};
const reads = { readProbeMs: always(2) };

test.each<[string, Series, boolean, CurrentLatency, string[]]>([
  ['a stock member', { ...srvr, ...reads }, false, probed, ['read 2', ...load]],
  ['a stock member without probes', srvr, false, unmeasured, ['latencyAll 14', ...load]],
  [
    'a follower with one old write',
    { ...srvr, ...reads, updateMean: once(9) },
    false,
    probed,
    ['read 2', ...load],
  ],
  [
    'a shared address',
    { ...ensemble, ...reads, ...undiscovered },
    true,
    probed,
    ['read 2', 'writes 42', 'znodes 5'],
  ],
  [
    'a shared address without probes',
    { ...ensemble, ...undiscovered },
    true,
    unmeasured,
    ['writes 42', 'znodes 5'],
  ],
  ['a member that refuses every word', reads, false, probed, ['read 2']],
])('every tile of %s has a figure', (_, series, isShared, current, figures) => {
  expect(figuresOf(metricsOf(series, isShared), current)).toEqual(figures);
});

test('a new cluster and a silent one keep their tiles', () => {
  const empty = ['read null', 'received null', 'connections null', 'znodes null'];
  expect(figuresOf({ ...metricsOf({}, false), oldest: null }, { ...unmeasured })).toEqual(empty);
  expect(figuresOf(metricsOf({}, false), unmeasured)).toEqual(empty);
});

test('a shared address has no tab for one member’s counters', () => {
  const tabsOf = (isShared: boolean) =>
    latencySpecs(attributedMembers(metricsOf({ ...reads, ...undiscovered }, isShared))).map(({ id }) => id);
  expect([tabsOf(false), tabsOf(true)]).toEqual([['updates', 'reads', 'reported'], ['reads']]);
});
