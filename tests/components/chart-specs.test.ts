import { describe, expect, test } from 'vitest';
import {
  contradictedMembers,
  firstLatencySpec,
  latencySpecs,
  plotLinesOf,
  missingWrites,
  ownShareOf,
  sourceOf,
} from '@/components/metrics/chart-specs';
import { findingIn } from '@/components/metrics/load/finding';
import { typedRange } from '@/components/metrics/zoom';
import type { MetricsResponse } from '@/lib/api/metrics';
import { dayMs } from '@/lib/base/duration';

type Member = MetricsResponse['members'][number];
const member = (name: string, series: Member['series']): Member => ({
  name,
  series: { znodes: [5, 5], probeMs: [2, 2], ...series },
});
const probes = { readProbeMs: [1, 1], syncProbeMs: [2, 250] };
const counting = member('counting', { ...probes, updateMean: [10, 310], writeProbeMs: [9, 400] });
const idle = member('idle', { ...probes, updateMean: [null, null] });
const onlySrvr = member('srvr', probes);
const probed = member('probed', { ...probes, writeProbeMs: [11, 320] });
const writes = latencySpecs([counting])[0]!;

describe('latency', () => {
  test('a point has the member’s own mean, and otherwise the probe', () => {
    const valuesOf = (one: Member) => plotLinesOf(one, { color: '', dash: undefined }, writes)[0]!.values;
    const partly = member('partly', { updateMean: [0, null], writeProbeMs: [9, 400] });
    expect([counting, probed, partly, onlySrvr].map(valuesOf)).toEqual([[10, 310], [11, 320], [0, 400], []]);
  });

  test.each([
    ['a distant member with jitter', { writeProbeMs: [120, 300], networkMs: [150, 150] }],
    ['a short pause', { writeProbeMs: [9, 50] }],
    ['a probe that waited for another write', { updateMean: [2, 300], writeProbeMs: [2, 610] }],
    ['a slow interval that the member reported too', { updateWorst: [2, 700], writeProbeMs: [2, 900] }],
  ])('the mean is kept for %s', (_, series) => {
    const one = member('one', { updateMean: [2, 2], ...series });
    expect(plotLinesOf(one, { color: '' }, writes)[0]).toMatchObject({
      values: one.series.updateMean,
      isProbe: [false, false],
    });
    expect(contradictedMembers([one], writes)).toEqual([]);
  });

  test.each([0.2, 150])('a probe that contradicts the mean replaces it, %d ms away', (ms) => {
    const busy = member('busy', { updateMean: [0, 0], writeProbeMs: [1, 1_150], networkMs: [ms, ms] });
    expect(plotLinesOf(busy, { color: '' }, writes)[0]).toMatchObject({
      values: [0, 1_150],
      isProbe: [false, true],
    });
    expect(contradictedMembers([counting, probed, busy], writes)).toEqual(['busy']);
    expect(sourceOf([busy], writes)).toEqual({ source: 'counters', probed: [] });
  });

  test('without the write probe, a slow read replaces the writes’ mean, but fills no gap', () => {
    const busy = member('busy', { updateMean: [1, 2, null, 700], readProbeMs: [30, 800, 800, 800] });
    expect(plotLinesOf(busy, { color: '' }, writes)[0]!.values).toEqual([1, 800, null, 700]);
    expect(contradictedMembers([busy], writes)).toEqual(['busy']);
    expect(sourceOf([busy], writes)).toEqual({ source: 'counters', probed: [] });
  });

  test('a sample that a slow probe missed is a gap, and the mean returns if the probe ends', () => {
    const busy = member('busy', {
      updateMean: [0, 0, 0, 800, 0, 0, 0, 0],
      writeProbeMs: [900, null, 900, null, 900, null, null, null],
    });
    expect(plotLinesOf(busy, { color: '' }, writes)[0]!.values).toEqual([
      900,
      null,
      900,
      800,
      900,
      null,
      null,
      0,
    ]);
  });

  test.each([
    [[counting, onlySrvr], 'counters', []],
    [[probed, idle], 'probe', ['probed']],
    [[counting, probed], 'both', ['probed']],
  ])('the source names only what is drawn (%#)', (members, source, names) => {
    expect(sourceOf(members, writes)).toEqual({ source, probed: names });
  });

  test('only what was measured is offered', () => {
    const tabsOf = (members: Member[]) => latencySpecs(members).map(({ id }) => id);
    expect(tabsOf([probed, onlySrvr])).toEqual(['updates', 'reads', 'syncs']);
    expect(tabsOf([idle, onlySrvr])).toEqual(['reads', 'syncs']);
    expect(tabsOf([member('unprobed', {})])).toEqual(['probes']);
  });

  test('the members’ own average is the last tab, and the chart does not open on it', () => {
    const own = { latencyAvg: [0, 0], latencyMax: [3, 3] };
    const clusters = [[member('stock', { readProbeMs: [1, 1], ...own })], [member('unprobed', own)]];
    expect(clusters.map((members) => latencySpecs(members).map(({ id }) => id))).toEqual([
      ['reads', 'reported'],
      ['probes', 'reported'],
    ]);
    expect(clusters.map((members) => firstLatencySpec(members).id)).toEqual(['reads', 'probes']);
  });

  test('the chart opens on writes, and without them on reads, unless a sync was slow', () => {
    const quick = member('quick', { readProbeMs: [0.3, 0.4], syncProbeMs: [0, 13] });
    const clusters = [[probed, onlySrvr], [quick], [quick, onlySrvr], [member('unprobed', {})]];
    expect(clusters.map((members) => firstLatencySpec(members).id)).toEqual([
      'updates',
      'reads',
      'syncs',
      'probes',
    ]);
  });

  test('a missing write figure is explained, unless the member is down or only idle beside others', () => {
    expect(missingWrites([counting, onlySrvr])).toEqual({ reason: 'notReported', names: ['srvr'] });
    expect(missingWrites([idle])).toMatchObject({ reason: 'noWrites' });
    expect(missingWrites([counting, idle, { name: 'down', series: {} }])).toBeNull();
  });
});

test('the console’s share is summed, and points without it are known to include the console', () => {
  const members = [
    member('a', { connections: [9, 4, 1, null], ownConnections: [null, null, 2, null] }),
    member('b', { connections: [9, 1, 1, 1], ownConnections: [null, 1, 1, 1] }),
  ];
  const share = (some: Member[]) => ownShareOf(some, 'connections', 'ownConnections');
  expect(share(members)).toEqual({ values: [null, 1, 3, 1], lastIncluded: 1 });
  expect(share([member('c', { connections: [1], ownConnections: [0] })]).lastIncluded).toBe(-1);
});

test('a selection names its stalls, or else its peak, which is compared only with enough other points', () => {
  const times = [0, 10, 20, 30, 40, 50, 60];
  const calm = member('calm', { updateMean: [9, 9, 9, 9, 9, 12, null] });
  const slow = member('slow', { updateMean: [5, 4, 5, 6, 5, 200, null] });
  const paused = member('paused', { stallMs: [null, 4_000] });
  const find = (from: number, to: number) =>
    findingIn({ times, stepMs: 10, members: [calm, slow, paused] }, writes, { from, to });
  expect(find(48, 52)).toEqual({ kind: 'peak', member: 'slow', value: 200, factor: 40 });
  expect(find(20, 60)).toMatchObject({ value: 200, factor: null });
  expect(find(30, 30)).toMatchObject({ member: 'calm', factor: null });
  expect(find(0, 60)).toEqual({ kind: 'stall', members: ['paused'], ms: 4_000 });
  expect(find(60, 60)).toBeNull();
});

const now = 100 * dayMs;
test.each([
  [null, now, 'from'],
  [-1, dayMs, 'from'],
  [now - dayMs, null, 'to'],
  [now + 1_000, now + dayMs, 'future'],
  [now - dayMs, now - dayMs, 'order'],
  [now - 9_000, now + dayMs, 'short'],
  [now - 30 * dayMs - 1_000, now, 'long'],
  [now - 30 * dayMs, now, { from: now - 30 * dayMs, to: now }],
  [now - dayMs, now + dayMs, { from: now - dayMs, to: now }],
])('the typed range from %s to %s gives %j', (from, to, result) => {
  expect(typedRange(from, to, now)).toEqual(result);
});
