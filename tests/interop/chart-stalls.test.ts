import { expect, onTestFinished, test } from 'vitest';
import { firstLatencySpec, mainValues } from '@/components/metrics/chart-specs';
import { stallBands } from '@/components/metrics/stalls';
import { metrics } from '@/lib/services/ensemble/metrics/metrics';
import { startSampler } from '@/lib/services/ensemble/metrics/sampler';
import { PlainSession } from '../support/charts/plain-session';
import { Workload, workloadPath } from '../support/charts/workload';
import { cluster, startServices } from '../support/console-host';
import { createSlowDisk } from '../support/slow-disk';
import { startEnsemble } from '../support/test-ensemble';
import { until } from '../support/wait';

/** Stalls real members, and compares the chart with the time that an independent client waited. */

const sampleEveryMs = 2_000;
const stallMs = 7_000;

test.each([
  { kind: 'apache 3.4', isStock: true, latencyProbe: true },
  { kind: 'apache 3.4', isStock: true, latencyProbe: false },
  { kind: 'apache 3.9', isStock: false, latencyProbe: true },
  { kind: 'apache 3.9', isStock: false, latencyProbe: false },
  // A stock 3.9 allows only srvr.
  { kind: 'apache 3.9', isStock: true, latencyProbe: true },
  { kind: 'apache 3.9', isStock: true, latencyProbe: false },
] as const)(
  'a hanging disk and a paused member are charted ($kind, stock: $isStock, probe: $latencyProbe)',
  async ({ kind, isStock, latencyProbe }) => {
    const disk = await createSlowDisk();
    onTestFinished(() => disk.remove());
    const ensemble = await startEnsemble({
      kinds: [kind, kind, kind],
      isStock,
      env: disk.env,
      tickMs: 2_000,
      isSteady: true,
    });
    const leader = await ensemble.leader();
    const follower = ensemble.members.find((member) => member !== leader)!;
    const session = await PlainSession.open(follower.port);
    await session.create(workloadPath).finally(() => session.close());
    const workload = new Workload(follower.port, 1);
    await workload.set({ connections: 2, readsPerSecond: 10, writesPerSecond: 5 });
    onTestFinished(() => workload.set(null));
    const settings = cluster(
      'c',
      ensemble.members.map(({ port }) => port),
      { latencyProbe, sessionTimeoutMs: 30_000 },
    );
    const host = startServices([settings], undefined, undefined, sampleEveryMs);
    onTestFinished(() => host.stop());
    startSampler();

    const chartAfter = (at: number) =>
      until('the follower has three more samples', async () => {
        const reply = await metrics(settings, { range: '5m' });
        const member = reply.members[follower.id - 1]!;
        const later = member.series.znodes!.filter(
          (value, index) => value !== null && reply.times[index]! > at,
        );
        return later.length >= 3 ? { ...reply, members: [member] } : undefined;
      });
    await chartAfter(0);
    for (const [fault, begin, end] of [
      ['disk', () => disk.setDelay(Infinity), () => disk.setDelay(0)],
      ['pause', async () => follower.suspend(), async () => follower.resume()],
    ] as const) {
      await begin();
      const { at } = await until('a request has waited', () =>
        workload.requests.find((one) => one.ms === null && Date.now() - one.at >= stallMs),
      ).finally(end);
      const chart = await chartAfter(Date.now());
      const middle = at + stallMs / 2;
      const band = stallBands(chart).find(({ from, to }) => from <= middle && middle <= to);
      expect(band, fault).toBeDefined();
      const line = mainValues(chart.members[0]!, firstLatencySpec(chart.members));
      const inBand = line.filter(
        (_, index) => chart.times[index]! >= band!.from && chart.times[index]! <= band!.to,
      );
      expect(
        inBand.some((ms) => ms === null || ms >= stallMs / 2),
        fault,
      ).toBe(true);
    }
  },
);
