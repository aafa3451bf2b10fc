import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import * as clustersRoute from '@/app/api/clusters/route';
import type { ClustersResponse } from '@/lib/api/clusters';
import { openAcl } from '@/lib/protocol/data';
import { availabilityViewOf } from '@/lib/services/core/probes/impact/impact-monitor';
import { startSampler } from '@/lib/services/ensemble/metrics/sampler';
import { problemsOf } from '@/lib/services/health/diagnosis/diagnosis';
import { scrape } from '@/lib/services/health/self-monitoring/metrics';
import { callRoute, cluster, startServices } from '../../support/console-host';
import type { MixedEnsemble } from '../../support/ensemble-members';
import type { ServerKind } from '../../support/member';
import { createSlowDisk } from '../../support/slow-disk';
import { startEnsemble } from '../../support/test-ensemble';
import { until } from '../../support/wait';

/** The console samples stock members with no page open, while an independent client keeps writing. */

async function stage(kind: ServerKind) {
  const disk = await createSlowDisk();
  onTestFinished(() => disk.remove());
  const ensemble = await startEnsemble({
    kinds: [kind, kind, kind],
    isStock: true,
    isSteady: true,
    tickMs: 2_000,
    wrap: () => ['env', ...Object.entries(disk.env).map((pair) => pair.join('='))],
  });
  const writer = await startWriter(ensemble);
  const ports = ensemble.members.map(({ port }) => port);
  const settings = cluster('shop', ports, { latencyProbe: true, sessionTimeoutMs: 30_000 });
  const host = startServices([settings], undefined, undefined, 10_000);
  onTestFinished(() => host.stop());
  startSampler();
  const availability = () => availabilityViewOf(settings)!;
  await until('a sample is observed', () => availability().observedMs > 5_000 || undefined, 60_000);
  return { disk, ensemble, writer, settings, availability };
}

async function startWriter(ensemble: MixedEnsemble) {
  await ensemble.client().create('/till', null, openAcl, 'persistent');
  const writer = { wroteAt: Date.now(), downMs: 0, isOver: false };
  onTestFinished(() => void (writer.isOver = true));
  const write = async (client = ensemble.client()): Promise<void> => {
    while (!writer.isOver) {
      if (await client.setData('/till', null, -1).catch(() => null)) {
        const waitedMs = Date.now() - writer.wroteAt;
        Object.assign(writer, {
          wroteAt: Date.now(),
          downMs: writer.downMs + (waitedMs >= 3_000 ? waitedMs : 0),
        });
        await sleep(200);
      } else {
        // A new client has no backoff, which would add to the outage.
        void client.close();
        await sleep(200);
        if (!writer.isOver) client = ensemble.client();
      }
    }
  };
  void write();
  return writer;
}

type Scene = Awaited<ReturnType<typeof stage>>;

const faults: Record<string, (scene: Scene) => Promise<() => Promise<unknown>>> = {
  'a lost quorum': async ({ ensemble }) => {
    const gone = ensemble.members.slice(1);
    await Promise.all(gone.map((member) => member.kill()));
    return () => Promise.all(gone.map((member) => member.start()));
  },
  'hanging disks': async ({ disk }) => {
    await disk.setDelay(Infinity);
    return () => disk.setDelay(0);
  },
  'a power cut': async ({ ensemble }) => {
    await Promise.all(ensemble.members.map((member) => member.kill()));
    return () => Promise.all(ensemble.members.map((member) => member.start()));
  },
};

test.each<[string, ServerKind]>([
  ['a lost quorum', 'apache 3.4'],
  ['hanging disks', 'apache 3.9'],
  ['a power cut', 'zoodeck'],
])(
  'the downtime of %s on %s is that of a client, and is the same everywhere',
  async (fault, kind) => {
    const scene = await stage(kind);
    const { writer, availability } = scene;
    const repair = await faults[fault]!(scene);
    await until('the client has waited', () => Date.now() - writer.wroteAt > 35_000 || undefined, 60_000);
    await repair();
    await until('the client writes again', () => writer.downMs > 35_000 || undefined, 90_000);
    const { wroteAt } = writer;
    const observedTo = () => availability().lastHour.observed.at(-1)!.to;
    await until('the console has seen the end', () => observedTo() > wroteAt + 5_000 || undefined, 60_000);

    const { downMs } = availability();
    console.log(`${fault} on ${kind}: ${downMs} ms recorded, ${writer.downMs} ms for the client`);
    expect(Math.abs(downMs - writer.downMs)).toBeLessThanOrEqual(Math.max(10_000, writer.downMs / 5));
    const { clusters } = (await callRoute(clustersRoute.GET, 'GET', '')).body as ClustersResponse;
    expect(clusters[0]!.health).toMatchObject({ availability: { downMs } });
    expect(clusters[0]!.health!.verdict.tone).not.toBe('good');
    expect(await scrape()).toContain(`zoodeck_cluster_downtime_seconds{cluster="shop"} ${downMs / 1_000}\n`);
  },
  240_000,
);

test('stalls of 5 s, twice a minute, are one problem with only srvr', async () => {
  const { disk, writer, settings, availability } = await stage('apache 3.9');
  const began = Date.now();
  for (
    let turn = 0;
    turn < 6 && problemsOf(settings).every(({ kind }) => kind !== 'recurringStalls');
    turn += 1
  ) {
    await until('the next stall is due', () => Date.now() - began >= turn * 30_000 || undefined, 60_000);
    await disk.setDelay(Infinity);
    await until('the client has waited', () => Date.now() - writer.wroteAt > 5_000 || undefined, 60_000);
    await disk.setDelay(0);
    // A probe shows a stall on its own member at once. Only the next readings conclude that all members shared it.
    const endedAt = Date.now();
    const isRead = () => availability().lastHour.observed.some(({ to }) => to > endedAt + 1_000);
    await until('the console has read the members since', () => isRead() || undefined, 60_000);
  }
  expect(problemsOf(settings)).toMatchObject([{ kind: 'recurringStalls', words: { where: 'all' } }]);
}, 300_000);
