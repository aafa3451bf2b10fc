import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { GET as getMetrics } from '@/app/api/clusters/[cluster]/metrics/route';
import type { SeriesName } from '@/lib/api/measures';
import type { MetricsResponse } from '@/lib/api/metrics';
import { minuteMs } from '@/lib/base/duration';
import type { ClusterSettings } from '@/lib/config/settings';
import { openAcl } from '@/lib/protocol/data';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { memberProbes } from '@/lib/services/core/latency/own-probes';
import { currentLatencyOf } from '@/lib/services/core/probes/current-latency';
import { SampleStore } from '@/lib/services/ensemble/metrics/sample-store';
import { startSampler } from '@/lib/services/ensemble/metrics/sampler';
import { connectTo } from '../support/connect';
import { callRoute, cluster, startServices } from '../support/console-host';
import { startFakeMember } from '../support/fake-member';
import { fourLetter } from '../support/four-letter';
import { Browser } from '../support/live-browser';
import { startMember, type Member } from '../support/member';
import { installTestClock } from '../support/test-clock.ts';
import { until } from '../support/wait';

/** A new cluster's first minute, with Apache's members and the console's default interval. */

const clock = installTestClock();
const members = {} as Record<'stock' | 'mntr', Member>;
beforeAll(async () => {
  [members.stock, members.mntr] = await Promise.all([
    startMember('apache', { isStock: true }),
    startMember('apache'),
  ]);
  // Members keep real time, so an uptime below the clock's jumps would count as a restart.
  await until('the member is older than an interval', async () => {
    const uptime = /^zk_uptime\t(\d+)/m.exec(await fourLetter(members.mntr.port, 'mntr'))![1];
    return Number(uptime) > 10_000 || undefined;
  });
});
afterAll(() => Promise.all(Object.values(members).map((member) => member.stop())));

const probed = (ports: readonly number[], writeProbe = false) =>
  cluster('new', ports, { latencyProbe: true, writeProbe, sessionTimeoutMs: 40_000 });

function serve(settings: ClusterSettings, everyMs = 10_000, before?: () => void): void {
  const host = startServices([settings], undefined, undefined, everyMs);
  onTestFinished(() => host.stop());
  before?.();
  startSampler();
}

async function openPage(): Promise<Browser> {
  const page = new Browser('new');
  onTestFinished(() => page.close());
  await page.open();
  return page;
}

async function charts(isEarly = true): Promise<MetricsResponse> {
  const query = {
    range: '1h',
    fit: 'true',
    sparse: 'true',
    ...(isEarly && { early: 'true' as const }),
  } as const;
  return (await callRoute(getMetrics, 'GET', 'new', { query })).body as MetricsResponse;
}

const valuesOf = ({ members: [first] }: MetricsResponse, name: SeriesName) => first!.series[name] ?? [];
/** A character for each point, so that a failure shows the shape of the line. */
const shapeOf = (reply: MetricsResponse, name: SeriesName): string =>
  valuesOf(reply, name)
    .map((value) => (value === null ? '.' : 'x'))
    .join('');
const counted = ['receivedPerSecond', 'connections', 'znodes'] as const;

/** Returns how many requests the member counts while the clock advances. */
async function requestsIn({ port }: Member, ms: number): Promise<number> {
  const received = async () => Number(/^Received: (\d+)/m.exec(await fourLetter(port, 'srvr'))![1]);
  const before = await received();
  await clock.advance(ms);
  return (await received()) - before - 1;
}

/** Two words, a read and up to two syncs in each of six or seven samples, and some pings. */
const usualMax = 7 * 5 + 5;
/** Logins, and the series of `srvr` that look for a load balancer. */
const setUpMax = 30;

describe.each(['stock', 'mntr'] as const)('%s', (kind) => {
  test('three tabs get lines within five seconds, share one minute of samples, and change nothing that is stored', async () => {
    const member = members[kind];
    const settings = probed([member.port]);
    serve(settings);
    await Promise.all([openPage(), openPage(), openPage()]);
    let requests = await requestsIn(member, 4_500);
    const first = await charts();
    expect(first).toMatchObject({ hasEarlySamples: true, isSamplingEarly: true, sampleEveryMs: 10_000 });
    for (const name of [...counted, 'syncProbeMs', 'readProbeMs'] as const)
      expect(shapeOf(first, name), name).toContain('xx');
    // The table of members is as recent as the charts.
    expect(currentLatencyOf(settings, member.address).sync!.to).toBeGreaterThan(first.times[1]!);

    requests += await requestsIn(member, minuteMs - 4_500);
    // Each second: two words, a sync and a read.
    expect(requests).toBeGreaterThan(3 * usualMax);
    expect(requests).toBeLessThanOrEqual(60 * 4 + usualMax + setUpMax);
    await clock.advance(1_000);
    expect(await requestsIn(member, minuteMs)).toBeLessThanOrEqual(usualMax);

    const later = await charts();
    expect(later.isSamplingEarly).toBeUndefined();
    for (const name of counted) expect(shapeOf(later, name), name).toMatch(/^\.{0,3}x{30,70}$/);
    const stored = new SampleStore(metricsDatabase()).samples('new', 0, Infinity).map(({ at }) => at);
    expect(stored.slice(1).filter((at) => at % 10_000 !== 0)).toEqual([]);
    const judged = memberProbes(settings).get(member.address)!.measurements('read');
    expect(new Set(judged.map(({ sample }) => sample)).size).toBe(judged.length);
    const plain = await charts(false);
    expect(plain.hasEarlySamples).toBeUndefined();
    expect(plain.times).toEqual(plain.times.map((_, index) => plain.times[0]! + index * 10_000));

    await clock.advance(3 * minuteMs);
    const settled = await charts();
    expect(settled.hasEarlySamples).toBeUndefined();
    expect(shapeOf(settled, 'znodes')).toMatch(/^\.*x{30,}\.?$/);
  });
});

test('without a page, and after its last page has closed, a new cluster has the usual samples', async () => {
  serve(probed([members.stock.port]));
  expect(await requestsIn(members.stock, 20_000)).toBeLessThanOrEqual(usualMax / 2 + setUpMax);
  const page = await openPage();
  expect(await requestsIn(members.stock, 10_000)).toBeGreaterThan(usualMax / 2);
  page.close();
  expect(await requestsIn(members.stock, 20_000)).toBeLessThanOrEqual(usualMax / 2);
  expect(shapeOf(await charts(), 'receivedPerSecond')).toMatch(/^\.x{7,}$/);
});

test('a cluster with samples from before a restart is not new', async () => {
  const rows = [{ at: clock.now() - 2 * minuteMs, member: members.stock.address, sample: { znodes: 5 } }];
  serve(probed([members.stock.port]), 10_000, () => new SampleStore(metricsDatabase()).add('new', rows));
  await openPage();
  expect(await requestsIn(members.stock, minuteMs)).toBeLessThanOrEqual(usualMax + setUpMax);
  expect(await charts()).not.toHaveProperty('hasEarlySamples');
});

test('with a long interval, a page that opens minutes later gets lines, for one minute', async () => {
  serve(probed([members.stock.port]), 5 * minuteMs);
  await clock.advance(3 * minuteMs);
  await openPage();
  await clock.advance(4_500);
  for (const name of counted) expect(shapeOf(await charts(), name), name).toContain('xx');
  expect(await requestsIn(members.stock, 3 * minuteMs)).toBeLessThanOrEqual(60 * 4 + usualMax);
  expect(await requestsIn(members.stock, minuteMs)).toBeLessThanOrEqual(usualMax);
});

test('the console’s logins are not shown as write latency, but a client’s write is', async () => {
  const { port, address } = members.mntr;
  const settings = probed([port]);
  serve(settings);
  await clock.advance(30_000);
  const idle = await charts(false);
  expect(shapeOf(idle, 'updateMean')).toMatch(/^\.+$/);
  expect(shapeOf(idle, 'updateWorst')).not.toContain('x');
  expect(currentLatencyOf(settings, address).write).toBeNull();

  const client = connectTo(port);
  await client.create('/order', null, openAcl, 'ephemeral');
  await client.close();
  await clock.advance(20_000);
  expect(shapeOf(await charts(false), 'updateMean')).toContain('x');
  expect(currentLatencyOf(settings, address).write).toMatchObject({ source: 'member', count: 3 });
});

test('a member that is down is not asked each second, and the other one has its write probes', async () => {
  const down = await startFakeMember(() => 'HTTP/1.1 400 Bad Request\r\n\r\n');
  onTestFinished(() => down.stop());
  serve(probed([members.stock.port, down.member.port], true));
  await openPage();
  await clock.advance(20_000);
  const reply = await charts();
  expect(shapeOf(reply, 'writeProbeMs')).toContain('xxx');
  expect(reply.members[1]!.series.znodes).toBeUndefined();
  expect(down.words.length).toBeLessThanOrEqual(2 * 4);
});
