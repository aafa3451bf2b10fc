import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { changesResponse } from '@/lib/api/changes';
import type { SeriesName } from '@/lib/api/measures';
import { sessionsResponse } from '@/lib/api/sessions';
import { median } from '../bench/median';
import {
  drawnSeries,
  hasSlowWrites,
  measuredMs,
  sentPerSecond,
  steadyPoints,
  valuesOf,
  writeTimesOf,
  type Point,
} from '../support/charts/compare';
import { diskMs, startChartScene, type ChartScene, type SceneOptions } from '../support/charts/scene';
import { workloadPath, type Load, type Workload } from '../support/charts/workload';
import { until } from '../support/wait';

// Compares a real console with independent clients. How soon it shows a change, and the error of its latency, depend on
// the machine: `npm run bench -- console --figure charts` measures those.

type WriteSeries = 'updateMean' | 'writeProbeMs' | 'syncProbeMs';
type Row = readonly [title: string, options: SceneOptions, writeSeries: WriteSeries];
const rows: readonly Row[] = [
  ['3.4.10 with the write probe', { installation: '3.4', writeProbe: true }, 'writeProbeMs'],
  ['stock 3.9', { installation: '3.9', writeProbe: false }, 'syncProbeMs'],
  ['3.4.10', { installation: '3.4', writeProbe: false }, 'syncProbeMs'],
  ['3.5.10 with the write probe', { installation: '3.5', writeProbe: true }, 'writeProbeMs'],
  ['3.5.10', { installation: '3.5', writeProbe: false }, 'syncProbeMs'],
  ['stock 3.9 with the write probe', { installation: '3.9', writeProbe: true }, 'writeProbeMs'],
  ['our server with the write probe', { installation: 'zoodeck', writeProbe: true }, 'updateMean'],
  ['our server', { installation: 'zoodeck', writeProbe: false }, 'updateMean'],
  ['distant 3.9', { installation: '3.9', writeProbe: true, networkMs: 200 }, 'writeProbeMs'],
];

const light: Load = { connections: 2, readsPerSecond: 12, writesPerSecond: 2 };
const heavy: Load = { connections: 7, readsPerSecond: 48, writesPerSecond: 4 };
const pointsCompared = 3;
/** Far from both delays of the disk, and half of the distant console's round trip. */
const slowMs = 100;

/**
 * A point has the time at which its sample was due, and the member may be read later. That moves requests between
 * neighbouring points, so the comparison is over all of them. The effect at both ends shrinks as points are added, while
 * a wrong count, such as one that includes the console's 2 requests a second, never comes within the margin.
 */
function expectRate(points: readonly Point[], workload: Workload): void {
  const period = { from: points[0]!.at, to: points.at(-1)!.at };
  const requests = points
    .slice(1)
    .map(({ at, receivedPerSecond = NaN }, index) => receivedPerSecond * (at - points[index]!.at));
  const shown = requests.reduce((sum, one) => sum + one, 0) / (period.to - period.from);
  const sent = sentPerSecond(workload, period);
  expect(Math.abs(shown - sent), `${shown} requests a second for ${sent}`).toBeLessThan(
    Math.max(0.3, sent / 10),
  );
}

/** Waits for new points of each member, which cover only the time since this call, and returns them. */
async function expectConnectionsAndRates(scene: ChartScene, timed: SeriesName): Promise<Point[][]> {
  const from = Date.now();
  const collect = async () => {
    const charts = await scene.charts();
    const all = scene.members.map(({ name }) => steadyPoints(charts, name, { from, to: Infinity }));
    // The probe reports nothing if the console was too busy to time it.
    if (all.some((own) => valuesOf(own, timed).length < pointsCompared)) return undefined;
    const withRate = (own: Point[]) => own.filter((point) => point.receivedPerSecond !== undefined);
    for (const [index, { workload }] of scene.members.entries()) expectRate(withRate(all[index]!), workload);
    return all;
  };
  const points = await until("each member's new points have its clients' rate", collect, 120_000, 1_000);
  const open = scene.members.map(({ workload }) => workload.openIds.length);
  expect(points.map((own) => [...new Set(valuesOf(own, 'connections'))])).toEqual(open.map((one) => [one]));
  expect((await scene.overview()).members.map(({ connections }) => connections)).toEqual(open);
  return points;
}

const untilSlowWrites = (scene: ChartScene, isSlow: boolean) =>
  until(`slow writes are ${isSlow ? 'a' : 'no'} problem`, async () =>
    hasSlowWrites(await scene.overview()) === isSlow ? true : undefined,
  );

async function expectIdleEnsemble(scene: ChartScene, { networkMs = 0 }: SceneOptions): Promise<void> {
  const points = await expectConnectionsAndRates(scene, 'readProbeMs');
  for (const own of points) {
    expect(Math.min(...valuesOf(own, 'ownConnections'))).toBeGreaterThanOrEqual(1);
    // A probe counts the console's wait for a CPU as the member's time (docs/operate/latency.md).
    expect(Math.min(...valuesOf(own, 'readProbeMs'))).toBeLessThan(slowMs);
    expect(Math.abs(median(valuesOf(own, 'networkMs')) - networkMs)).toBeLessThan(slowMs);
  }
  expect(await scene.stats()).toEqual(scene.firstStats);
}

async function expectSlowdown(scene: ChartScene, writeSeries: WriteSeries): Promise<void> {
  await scene.disk.setDelay(diskMs.slow);
  const from = Date.now();
  const points = await expectConnectionsAndRates(scene, writeSeries);
  const period = { from, to: Date.now() };
  expect(points.map((own) => drawnSeries(own, 'write'))).toEqual(points.map(() => writeSeries));
  const shown = median(writeTimesOf(points.flat()));
  const felt = median(scene.members.flatMap(({ workload }) => measuredMs(workload, 'write', period)));
  // A write waits for the flush in progress and for its own, and a sync only for those of earlier writes.
  expect(shown).toBeGreaterThan(writeSeries === 'syncProbeMs' ? slowMs : felt / 2);
  expect(shown).toBeLessThan(felt * 2);
  await untilSlowWrites(scene, true);
  for (const { latency } of (await scene.overview()).members) {
    const source = { updateMean: 'member', writeProbeMs: 'probe', syncProbeMs: undefined }[writeSeries];
    expect(latency?.write?.source).toBe(source);
  }
}

async function expectRecovery(scene: ChartScene, writeSeries: WriteSeries): Promise<void> {
  await scene.disk.setDelay(diskMs.fast);
  for (const own of await expectConnectionsAndRates(scene, writeSeries))
    expect(Math.min(...writeTimesOf(own))).toBeLessThan(slowMs);
  await untilSlowWrites(scene, false);
}

async function expectOnlyClientsListed(scene: ChartScene, { installation }: SceneOptions): Promise<void> {
  const { reading } = await scene.ask('POST', 'sessions', sessionsResponse);
  const others = reading!.sessions.filter(({ own }) => !own).map(({ id }) => id);
  // A member that allows only srvr lists no sessions.
  const clients = installation === '3.9' ? [] : scene.members.flatMap(({ workload }) => workload.openIds);
  expect(others.sort()).toEqual(clients.sort());
  expect(reading!.sessions.length - others.length).toBeLessThanOrEqual(1);
}

async function expectOnlyClientsChanges(scene: ChartScene): Promise<void> {
  const clients = scene.members.flatMap(({ workload }) => workload.usedIds);
  // These are the clients' writes of several seconds, so that probes were sent between them.
  const changes = await until('the recorder has changes', async () => {
    const listed = (await scene.ask('GET', 'changes?by=all&limit=200', changesResponse)).changes;
    return listed.length > 0 && listed[0]!.at - listed.at(-1)!.at > 3_000 ? listed : undefined;
  });
  const others = changes.filter(({ path, session }) => path !== workloadPath || !clients.includes(session!));
  expect(others).toEqual([]);
}

async function expectNoExpiry(scene: ChartScene, { writeProbe }: SceneOptions): Promise<void> {
  // Before the probe has begun, a member that refuses conf gets a short session to read its server list.
  const [open, short] = [true, false].map((isOpen) =>
    scene.probeSessions().filter(({ state }) => (state === 'open') === isOpen),
  );
  expect(open!.map(({ writes }) => writes > 0)).toEqual(scene.members.map(() => writeProbe));
  expect(short!.filter(({ writes }) => writes > 0)).toEqual([]);
  await scene.console.child.stop(60_000);
  // A session that the console leaves open would expire later.
  const sessions = await until("the probe's sessions have ended", () => {
    const logged = scene.probeSessions();
    return logged.some(({ state }) => state === 'open') ? undefined : logged;
  });
  expect(sessions.filter(({ state }) => state === 'expired')).toEqual([]);
}

// The rows mostly wait for samples.
describe.concurrent('the charts follow independent clients, and the probe leaves no trace', () => {
  test.each(rows)('%s', async (_, options, writeSeries) => {
    const scene = await startChartScene({ ...options, sampleSeconds: 2 });
    try {
      await expectIdleEnsemble(scene, options);
      await scene.setLoad(heavy);
      await expectSlowdown(scene, writeSeries);
      await scene.setLoad(light);
      await scene.ask('PUT', 'recorder', z.unknown(), { on: true });
      await expectRecovery(scene, writeSeries);
      await expectOnlyClientsListed(scene, options);
      await expectOnlyClientsChanges(scene);
      expect(scene.members.flatMap(({ workload }) => workload.errors)).toEqual([]);
      await expectNoExpiry(scene, options);
    } finally {
      await scene.stop();
    }
  });
});
