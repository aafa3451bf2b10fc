import { PassThrough } from 'node:stream';
import { expect, onTestFinished, test, vi } from 'vitest';
import { OwnTraffic } from '@/lib/services/core/clusters/own-traffic';
import { latencyOf } from '@/lib/services/core/probes/readings/latency-figures';
import { withMeasurement, type Measurement } from '@/lib/services/core/latency/measurements';
import { memberMs, RequestTimer, RoundTrip } from '@/lib/services/core/latency/timing';
import { DiscountedCounter, OwnShare } from '@/lib/services/core/probes/readings/own-share';
import { unread, type ProbeReading } from '@/lib/services/core/probes/readings/reading';
import type { SampleRow } from '@/lib/services/ensemble/metrics/fields';
import { ProbeCursor } from '@/lib/services/ensemble/metrics/probe-findings';
import { gridOf, seriesOf } from '@/lib/services/ensemble/metrics/series';
import { Random } from '../../../../sim/random';

const seeds = (count: number) => Array.from({ length: count }, (_, index) => new Random(index + 1));
const measured = (to: number, ms: number, atLeast = false): Measurement => ({
  sample: to,
  from: to - ms,
  to,
  ms,
  atLeast,
});
const reading = (at: number, fields: Partial<ProbeReading>): ProbeReading => ({
  ...unread,
  at,
  up: true,
  role: 'follower',
  ...fields,
});

test('the member is never blamed for the network or for a console that is busy when the reply arrives', () => {
  for (const random of seeds(2_000)) {
    const trueMs = random.pick([0, 2, 10, 300, 2_000]);
    const networkMs = random.pick([0, 1, 80, 250]);
    const blockedMs = random.pick([0, 5, 29, 60, 400, 5_000]);
    const stalledMs = blockedMs > 30 ? blockedMs - random.int(0, 25) : 0;
    const activeMs = blockedMs + random.int(0, Math.min(trueMs + networkMs, 100));
    const ms = memberMs({ totalMs: trueMs + networkMs + blockedMs, stalledMs, activeMs }, networkMs);
    if (ms === null) expect(blockedMs).toBeGreaterThan(trueMs + networkMs);
    else {
      expect(ms).toBeLessThanOrEqual(trueMs);
      expect(ms).toBeGreaterThanOrEqual(trueMs - 30);
    }
  }
});

test('a stall that ends before the reply arrives is not subtracted, and one that ends with it spoils the result', () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void (vi.useRealTimers(), vi.restoreAllMocks()));
  let now = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => now);
  const timed = (turnsMs: readonly number[]) => {
    const timer = new RequestTimer();
    for (const ms of turnsMs) {
      now += ms;
      vi.advanceTimersByTime(25);
    }
    const elapsed = timer.read();
    timer.stop();
    return memberMs({ ...elapsed, activeMs: 0 }, 0);
  };
  expect(timed([225, 25, 25, 25])).toBe(300);
  expect(timed([25, 25, 25, 225])).toBeNull();
});

test('a slower network is recognised at once, and a slow member is not taken for one', () => {
  const roundTrip = new RoundTrip();
  const sample = (wordMs: number, requestMs: number) => {
    roundTrip.beginSample(wordMs);
    roundTrip.add(requestMs);
    return roundTrip.ms;
  };
  expect(roundTrip.ms).toBeNull();
  expect([1, 2, 3, 4].map(() => sample(2, 300))).toEqual([2, 2, 2, 2]);
  expect([1, 2, 3].map(() => sample(400, 200))).toEqual([200, 200, 200]);
});

test('the number of clients is exact if the console’s connections are steady, and within bounds otherwise', async () => {
  for (const random of seeds(100)) {
    const traffic = new OwnTraffic();
    const share = new OwnShare();
    const open: PassThrough[] = [];
    const connect = () => traffic.dial(() => Promise.resolve(open[open.push(new PassThrough()) - 1]!));
    const change = async () => (random.chance(0.5) ? connect() : open.shift()?.destroy());
    for (let round = 0; round < 20; round += 1) {
      await change();
      const clients = random.int(0, 3);
      const isSteady = random.chance(0.6);
      const counted = traffic.watch(1);
      const word = await traffic.dial(() => Promise.resolve(new PassThrough()));
      if (!isSteady) await change();
      const own = open.length + 1;
      if (!isSteady) await change();
      word.destroy();
      const range = counted();
      expect(range.connections.least).toBeLessThanOrEqual(own);
      expect(range.connections.most).toBeGreaterThanOrEqual(own);
      const totals = { slowSyncs: { count: 0, sumMs: 0 }, lapsedSessions: 0 };
      const found = share.without(reading(0, { connections: clients + own }), range, totals);
      if (isSteady) expect(found).toMatchObject({ connections: clients, ownConnections: own });
      else if (round === 0 && found.ownConnections !== null) expect(found.connections).toBe(clients);
    }
  }
});

test('a scan whose requests are on their way during a reading is not taken for clients', () => {
  for (const random of seeds(100)) {
    const share = new OwnShare();
    const totals = { slowSyncs: { count: 0, sumMs: 0 }, lapsedSessions: 0 };
    const isIdle = random.chance(0.5);
    let sent = 0;
    let clients = 0;
    const found = Array.from({ length: 20 }, () => {
      const least = (sent += random.int(0, 5_000));
      const most = (sent += random.pick([0, 200]));
      clients += isIdle ? 0 : 1_000;
      const packetsReceived = clients + random.int(least, most);
      const counted = { connections: { least: 0, most: 0 }, requests: { least, most } };
      return packetsReceived - share.without(reading(0, { packetsReceived }), counted, totals).ownRequests!;
    });
    // The first reading may count too many, which no rate shows.
    if (isIdle) expect(found).toEqual([...found].sort((left, right) => right - left));
    else expect(Math.abs(found.at(-1)! - clients)).toBeLessThanOrEqual(200);
  }
});

test('a discounted counter rises by the clients’ part, also after missed readings, and restarts with the member', () => {
  for (const random of seeds(100)) {
    const counter = new DiscountedCounter();
    let reported = 1_000;
    let own = random.int(0, 50);
    let clients = 0;
    const first = counter.of(reported, own)!;
    for (let round = 0; round < 20; round += 1) {
      const ours = random.int(0, 3);
      const theirs = random.int(0, 3);
      reported = reported + ours + theirs;
      own = own + ours;
      clients = clients + theirs;
      if (random.chance(0.2)) expect(counter.of(null, own)).toBeNull();
      else expect(counter.of(reported, own)).toBe(first + clients);
    }
    expect(counter.of(7, own + 1)).toBe(7);
    // The console's part may be overestimated.
    expect(counter.of(8, own + 9)).toBe(7);
  }
});

test('the rate of requests leaves out the console, and is unknown across its restart', () => {
  const totals = [[0], [100], [200, 5], [750, 505], [810, 515], [870, 3], [930, 13]];
  const rows = totals.map(([packetsReceived, ownRequests], index): SampleRow => ({
    at: index * 10_000,
    member: 'zk1',
    sample: { packetsReceived, ...(ownRequests !== undefined && { ownRequests }) },
  }));
  expect(seriesOf(rows, gridOf(10_000, 60_000, 10_000), 25_000)).toMatchObject({
    receivedPerSecond: [10, null, 5, 5, null, 5],
    ownPerSecond: [null, null, 50, 1, null, 1],
  });
});

test('the rate of requests is not negative if the console counted one before the member did', () => {
  const rows = [0, 1].map((index): SampleRow => ({
    at: index * 10_000,
    member: 'zk1',
    sample: { packetsReceived: index * 20, ownRequests: index * 21 },
  }));
  expect(seriesOf(rows, gridOf(10_000, 10_000, 10_000), 25_000).receivedPerSecond).toEqual([0]);
});

test('a sparse percentile appears when the member has counted enough requests', () => {
  const rows = [0, 15, 99, 100].map((updateCount, index): SampleRow => ({
    at: index * 10_000,
    member: 'zk1',
    sample: { updateCount, updateP50: 2, updateP99: 9 },
  }));
  expect(seriesOf(rows, gridOf(0, 30_000, 10_000), 25_000, true)).toMatchObject({
    updateP50: [null, 2, 2, 2],
    updateP99: [null, null, null, 9],
  });
});

test('current latency covers the last interval, however long the member has run', () => {
  for (const random of seeds(200)) {
    let at = 0;
    let updateCount = 1e9;
    let updateSumMs = 2e9;
    const readings = [reading(at, { updateCount, updateSumMs })];
    for (const ms of [10, 10, 10, 300, 300, 300]) {
      const count = random.int(1, 500);
      at = at + random.pick([5_000, 10_000]);
      updateCount = updateCount + count;
      updateSumMs = updateSumMs + count * ms;
      readings.push(reading(at, { updateCount, updateSumMs }));
    }
    const { write, read } = latencyOf(readings, () => [], { now: at + 3_000, everyMs: 10_000 });
    expect(write).toMatchObject({ ms: 300, source: 'member', to: at });
    expect(write!.count).toBe(updateCount - readings.find((one) => one.at === write!.from)!.updateCount!);
    expect(read).toBeNull();
  }
});

test('the probe is used if the member counted no request, and old figures are dropped', () => {
  const idle = [0, 10_000].map((at) => reading(at, { updateCount: 5, updateSumMs: 50 }));
  const busy = [idle[0]!, reading(10_000, { updateCount: 6, updateSumMs: 53 })];
  const write = (readings: ProbeReading[], last: Measurement | undefined, now = 12_000) =>
    latencyOf(readings, (kind) => (kind === 'write' && last ? [last] : []), { now, everyMs: 10_000 }).write;
  expect(write(idle, undefined)).toBeNull();
  expect(write(idle, measured(10_100, 7))).toMatchObject({ ms: 7, source: 'probe', count: 1 });
  expect(write(busy, measured(10_100, 7))).toMatchObject({ ms: 3, source: 'member' });
  expect(write(busy, measured(12_000, 2_000, true))).toMatchObject({ ms: 2_000, atLeast: true });
  expect(write(busy, measured(10_100, 7), 60_000)).toBeNull();
  expect(write([...busy, reading(11_000, { role: 'looking' })], measured(10_100, 7))).toBeNull();
  const syncs = [{ ...measured(11_000, 4_000, true), sample: 10_000 }, measured(10_000, 1)];
  const hanging = latencyOf(busy, (kind) => (kind === 'sync' ? syncs : []), { now: 12_000, everyMs: 10_000 });
  expect(hanging).toMatchObject({ write: null, sync: { ms: 4_000, atLeast: true } });
  const restarted = [...busy, reading(11_000, { updateCount: 1, updateSumMs: 900 })];
  expect(write(restarted, undefined)).toBeNull();
});

test('the probe replaces a mean that it contradicts, unless the network explains its time', () => {
  const readings = [1, 2].map((n) => reading(n * 10_000, { readCount: n * 500, readSumMs: 0 }));
  const read = (probeMs: number, networkMs: number) =>
    latencyOf(readings, () => [measured(20_100, probeMs)], { now: 21_000, everyMs: 10_000, networkMs }).read;
  expect(read(250, 150)).toMatchObject({ ms: 0, source: 'member' });
  expect(read(250, 0.2)).toMatchObject({ ms: 250, source: 'probe' });
  expect(read(1_150, 150)).toMatchObject({ ms: 1_150, source: 'probe' });
});

test('a first write that an overestimated round trip swallows is not shown as 0 ms', () => {
  const roundTrip = new RoundTrip();
  roundTrip.beginSample(16);
  expect([roundTrip.hides(0, 12), roundTrip.hides(3, 19), roundTrip.hides(0, 0.4)]).toEqual([
    true,
    false,
    false,
  ]);
  for (const wordMs of [2, 1]) roundTrip.beginSample(wordMs);
  expect(roundTrip.hides(0, 12)).toBe(false);
  roundTrip.beginSession();
  expect(roundTrip.hides(0, 12)).toBe(true);

  const resultsOf = (kind: string) => [{ ...measured(10_000, 0), isUnresolved: kind === 'write' }];
  const cursor = new ProbeCursor({ measurements: resultsOf, roundTrip: new RoundTrip() });
  expect(cursor.next(0, true)).toEqual({ readProbeMs: 0, syncProbeMs: 0 });
  const current = latencyOf([reading(10_000, {})], resultsOf, { now: 10_000, everyMs: 10_000 });
  expect(current).toMatchObject({ write: null, sync: { ms: 0 } });
});

test('each result of the probe goes into one sample, and few results are kept', () => {
  let all: readonly Measurement[] = [];
  const cursor = new ProbeCursor({
    measurements: (kind) => (kind === 'sync' ? all : []),
    roundTrip: new RoundTrip(),
  });
  for (let at = 10_000; at < 3_600_000; at += 10_000) {
    const ms = at < 1_800_000 ? 500 - at / 10_000 : 1;
    all = withMeasurement(all, measured(at, ms));
    expect([cursor.next(0, true), cursor.next(0, true)]).toEqual([{ syncProbeMs: ms }, {}]);
    expect(all.length).toBeLessThanOrEqual(91);
  }
  expect(all).toHaveLength(8);
});
