import { expect, onTestFinished, test } from 'vitest';
import * as overviewRoute from '@/app/api/clusters/[cluster]/overview/route';
import { isSharedAddress } from '@/lib/api/blind-spots';
import type { OverviewResponse } from '@/lib/api/overview';
import type { ProblemKind } from '@/lib/api/problem-kinds';
import { verdictOf } from '@/lib/api/verdict';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { ClusterSettings } from '@/lib/config/settings';
import { openAcl } from '@/lib/protocol/data';
import { clusterProbe } from '@/lib/services/core/latency/cluster-probe';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { connectTo } from '../../support/connect';
import { callRoute, cluster, startServices } from '../../support/console-host';
import { startMember, type ServerKind } from '../../support/member';
import { startForwarder } from '../../support/relay';
import { createSlowDisk, type SlowDisk } from '../../support/slow-disk';
import { startEnsemble } from '../../support/test-ensemble';
import { until } from '../../support/wait';

/** The members answer four-letter words and keep their roles, but fsync does not return. */

async function newDisk(): Promise<SlowDisk> {
  const disk = await createSlowDisk();
  onTestFinished(() => disk.remove());
  return disk;
}

function watch(ports: readonly number[], latencyProbe: boolean): ClusterSettings {
  const settings = cluster('shop', ports, { latencyProbe, sessionTimeoutMs: 30_000 });
  const host = startServices([settings]);
  onTestFinished(() => host.stop());
  return settings;
}

async function writerAt(port: number): Promise<ZooKeeperClient> {
  const client = connectTo(port, { sessionTimeoutMs: 30_000 });
  onTestFinished(() => client.close());
  await client.create('/till', null, openAcl, 'persistent');
  return client;
}

/** Writes and reads the Overview once a second, until that shows what is wanted. */
function untilShown(
  what: string,
  settings: ClusterSettings,
  writer: ZooKeeperClient,
  isShown: (overview: OverviewResponse) => boolean,
): Promise<OverviewResponse> {
  const look = async () => {
    writer.setData('/till', null, -1).catch(() => undefined);
    const overview = (await callRoute(overviewRoute.GET, 'GET', 'shop')).body as OverviewResponse;
    const readings = await clusterProber(settings).refresh(Infinity);
    await clusterProbe(settings).run(readings, { at: Date.now(), everyMs: 2_000 });
    return isShown(overview) ? overview : undefined;
  };
  return until(what, look, 120_000, 1_000);
}

const progresses = ({ criteria }: OverviewResponse) => criteria?.progress.state === 'met';
const has = (wanted: ProblemKind) => (overview: OverviewResponse) =>
  overview.problems.some(({ kind }) => kind === wanted);

test.each<[string, ServerKind, isStock: boolean, latencyProbe: boolean]>([
  ['only srvr and no probe', 'apache', true, false],
  ['mntr and the probe', 'apache', false, true],
  ['3.4 without the probe', 'apache 3.4', true, false],
  ['3.4 with the probe', 'apache 3.4', true, true],
  ['our server without the probe', 'zoodeck', false, false],
  ['our server with the probe', 'zoodeck', false, true],
])('a standalone server whose disk hangs accepts no writes: %s', async (_, kind, isStock, latencyProbe) => {
  const disk = await newDisk();
  const member = await startMember(kind, { env: disk.env, isStock, config: { tickTime: 2_000 } });
  onTestFinished(() => member.kill().then(() => member.stop()));
  const writer = await writerAt(member.port);
  const settings = watch([member.port], latencyProbe);
  await untilShown('requests complete', settings, writer, progresses);

  await disk.setDelay(Infinity);
  const stalled = await untilShown('the stall is reported', settings, writer, has('writesStalled'));
  expect(stalled.quorum.writes).toBe('no');
  expect(stalled.criteria).toMatchObject({ progress: { state: 'failed' }, admission: { state: 'failed' } });
  expect(verdictOf(stalled)).toMatchObject({ title: 'stalled', tone: 'danger' });
  expect(stalled.problems[0]).toMatchObject({ kind: 'writesStalled', tone: 'danger' });
  expect(stalled.problems[0]!.candidates![0]!.cause).toBe('diskHangs');

  await disk.setDelay(0);
  const after = await untilShown('requests complete again', settings, writer, progresses);
  expect(after.quorum.writes).toBe('yes');
  expect(after.problems.map(({ kind }) => kind)).not.toContain('breakingConnections');
});

test('the leader’s disk hangs, and then a follower’s', async () => {
  const disks = [await newDisk(), await newDisk(), await newDisk()];
  const ensemble = await startEnsemble({
    kinds: ['apache', 'apache', 'apache'],
    isSteady: true,
    tickMs: 2_000,
    wrap: (id) => ['env', ...Object.entries(disks[id - 1]!.env).map((pair) => pair.join('='))],
  });
  const leader = await ensemble.leader();
  const [first, second] = ensemble.members.filter((member) => member !== leader);
  const writer = await writerAt(first!.port);
  const ports = ensemble.members.map(({ port }) => port);
  const settings = watch(ports, true);
  await untilShown('requests complete', settings, writer, progresses);

  await disks[leader.id - 1]!.setDelay(Infinity);
  const weakened = await untilShown('the leader is named', settings, writer, has('memberStalled'));
  expect(weakened.quorum).toMatchObject({ writes: 'yes', canLose: 0 });
  expect(weakened.problems[0]).toMatchObject({ member: leader.address, words: { of: 'disk' } });

  await disks[second!.id - 1]!.setDelay(Infinity);
  const stalled = await untilShown('the stall is reported', settings, writer, has('writesStalled'));
  expect(stalled.quorum.writes).not.toBe('yes');
  expect(verdictOf(stalled).title).toBe('stalled');

  for (const disk of disks) await disk.setDelay(0);
  await untilShown('requests complete again', settings, writer, progresses);
});

test('behind a load balancer, the leader’s disk hangs and a follower stops', async () => {
  const disks = [await newDisk(), await newDisk(), await newDisk()];
  const ensemble = await startEnsemble({
    kinds: ['apache', 'apache', 'apache'],
    isStock: true,
    isSteady: true,
    tickMs: 2_000,
    wrap: (id) => ['env', ...Object.entries(disks[id - 1]!.env).map((pair) => pair.join('='))],
  });
  const leader = await ensemble.leader();
  const [first, second] = ensemble.members.filter((member) => member !== leader);
  const writer = await writerAt(first!.port);
  const balancer = await startForwarder(ensemble.members);
  onTestFinished(balancer.stop);
  const settings = watch([balancer.port], false);
  await untilShown('the balancer is noticed', settings, writer, ({ members }) =>
    isSharedAddress(members[0]!),
  );

  await second!.kill();
  await disks[leader.id - 1]!.setDelay(Infinity);
  await untilShown('the stall is reported', settings, writer, has('writesStalled'));
  // The connections reach each member in turn.
  for (let round = 0; round < 6; round += 1) {
    await clusterProber(settings).refresh(0);
    const { problems, quorum } = await untilShown('the next reading', settings, writer, () => true);
    expect([problems.map(({ kind }) => kind), quorum.writes]).toEqual([['writesStalled'], 'unknown']);
  }

  await disks[leader.id - 1]!.setDelay(0);
  await untilShown('writes work again', settings, writer, ({ quorum }) => quorum.writes === 'yes');
});
