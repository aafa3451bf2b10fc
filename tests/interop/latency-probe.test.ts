import { describe, expect, onTestFinished, test } from 'vitest';
import { ZooKeeperClient } from '@/lib/client/client';
import type { ClusterSettings } from '@/lib/config/settings';
import { openAcl } from '@/lib/protocol/data';
import { ops } from '@/lib/protocol/ops';
import { clusterProbe } from '@/lib/services/core/latency/cluster-probe';
import { currentLatencyOf } from '@/lib/services/core/probes/current-latency';
import { hasOnlyProbeWrites, memberProbes } from '@/lib/services/core/latency/own-probes';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { readSessions } from '@/lib/services/ensemble/sessions/sessions';
import { cluster, startServices } from '../support/console-host';
import { fourLetter } from '../support/four-letter';
import { memberKinds, startMember, type MemberOptions, type ServerKind } from '../support/member';
import { startTcpProxy } from '../support/tcp-proxy';
import { startEnsemble } from '../support/test-ensemble';
import { until } from '../support/wait';

/** Tests what the latency probe does to real members. tests/interop/charts.test.ts compares its figures with a client's. */

const on = { latencyProbe: true, writeProbe: true };
let at = 0;

function serve(...clusters: ClusterSettings[]) {
  const host = startServices(clusters);
  let stopped: Promise<void> | undefined;
  const stop = () => (stopped ??= host.stop());
  onTestFinished(stop);
  return stop;
}

/** Takes one sample of each cluster. */
async function sample(...clusters: ClusterSettings[]): Promise<void> {
  at += 10_000;
  for (const settings of clusters)
    await clusterProbe(settings).run(await clusterProber(settings).refresh(0), { at, everyMs: 10_000 });
}

const probesOf = (settings: ClusterSettings) => [...memberProbes(settings).values()];

/** Samples until each member has a result of this kind. A probe drops a result if the console itself stalled (`memberMs`). */
const measured = (settings: ClusterSettings, kind: 'read' | 'write') =>
  until(`each member has timed a ${kind}`, async () => {
    await sample(settings);
    return (
      probesOf(settings).every((probe) => probe.measurements(kind).length > 0 && !probe.isWaiting) ||
      undefined
    );
  });

async function standalone(kind: ServerKind, options?: MemberOptions) {
  const member = await startMember(kind, options);
  onTestFinished(() => member.stop());
  return member;
}

const figureOf = (text: string, key: string) => Number(new RegExp(`^${key}\\W+(\\d+)`, 'm').exec(text)![1]);
const zxidOf = async (port: number) => BigInt(/^Zxid: (\w+)/m.exec(await fourLetter(port, 'srvr'))![1]!);

describe.each(['apache 3.4', ...memberKinds] as const)('%s', (kind) => {
  test('the console is no client, its requests are counted exactly, and it leaves nothing behind', async () => {
    const ensemble = await startEnsemble({ kinds: [kind, kind, kind], isSteady: true, tickMs: 2_000 });
    const settings = cluster(
      'c',
      ensemble.members.map(({ port }) => port),
      on,
    );
    const stop = serve(settings);
    await measured(settings, 'write');
    const leader = await ensemble.leader();
    const zxid = await zxidOf(leader.port);
    const before = await clusterProber(settings).refresh(0);
    const writes = () => probesOf(settings).reduce((sum, { zxids }) => sum + zxids.size, 0);
    const written = writes();
    await until(
      'each member was written to',
      async () => (await sample(settings), writes() >= written + 3 || undefined),
    );
    await until('no probe waits', () => probesOf(settings).every(({ isWaiting }) => !isWaiting) || undefined);
    for (const [name, reading] of await clusterProber(settings).refresh(0)) {
      expect(reading).toMatchObject({ connections: 0, ownConnections: 2 });
      const was = before.get(name)!;
      expect(reading.packetsReceived! - was.packetsReceived!).toBe(reading.ownRequests! - was.ownRequests!);
    }
    const probed = await zxidOf(leader.port);
    expect(probed).toBeGreaterThan(zxid);
    expect(hasOnlyProbeWrites(settings, zxid, probed)).toBe(true);
    expect((await readSessions(settings)).reading!.sessions).toEqual([]);

    const client = ensemble.client([leader.id], 30_000);
    await client.create('/order', null, openAcl, 'persistent');
    expect(hasOnlyProbeWrites(settings, zxid, await zxidOf(leader.port))).toBe(false);
    const readings = await clusterProber(settings).refresh(0);
    expect([...readings.values()].map(({ connections }) => connections)).toEqual(
      ensemble.members.map((member) => Number(member === leader)),
    );
    const ids = probesOf(settings).flatMap((probe) => probe.ids.map((id) => `0x${id.toString(16)}`));
    const listed = async () => {
      const dump = await leader.word('dump');
      return ids.filter((id) => dump.includes(id));
    };
    expect(await listed()).toHaveLength(3);
    await stop();
    await until('the sessions are closed', async () => (await listed()).length === 0 || undefined, 20_000);
  });
});

describe.each(memberKinds)('%s', (kind) => {
  test('the session of a killed member is closed through another, and does not expire', async () => {
    const ensemble = await startEnsemble({ kinds: [kind, kind, kind], isSteady: true, tickMs: 2_000 });
    const settings = cluster(
      'c',
      ensemble.members.map(({ port }) => port),
      on,
    );
    serve(settings);
    await measured(settings, 'read');
    const leader = await ensemble.leader();
    const follower = ensemble.members.find((member) => member !== leader)!;
    const { ids } = memberProbes(settings).get(follower.address)!;
    await follower.kill();
    await until(
      'the session is gone',
      async () => !(await leader.word('dump')).includes(ids[0]!.toString(16)) || undefined,
    );
    expect(figureOf(await leader.word('mntr'), 'zk_stale_sessions_expired')).toBe(0);
    await sample(settings);
    expect(currentLatencyOf(settings, follower.address)).toMatchObject({
      read: null,
      write: null,
      sync: null,
    });

    await follower.start();
    await follower.serving();
    await until('it is timed again', async () => {
      await sample(settings);
      return currentLatencyOf(settings, follower.address).sync ?? undefined;
    });
  });

  test('clusters on one member share three requests and one session, and a read-only cluster never writes', async () => {
    const member = await standalone(kind);
    const guarded = { ...cluster('guarded', [member.port], { ...on, readOnly: true }), chroot: '/a' };
    const other = { ...cluster('other', [member.port], on), chroot: '/b' };
    serve(guarded, other);
    await measured(guarded, 'read');
    const zxid = await zxidOf(member.port);
    await sample(guarded);
    expect(await zxidOf(member.port)).toBe(zxid);
    const connections = async () =>
      (await fourLetter(member.port, 'cons')).split('\n').filter((line) => line.includes('sid='));
    const received = async () => Number(/recved=(\d+)/.exec((await connections())[0]!)![1]);
    await measured(other, 'write');
    expect(currentLatencyOf(guarded, member.address).write?.source).not.toBe('probe');
    const before = await received();
    await sample(guarded, other);
    await until('no probe waits', () => !probesOf(other)[0]!.isWaiting || undefined);
    expect((await received()) - before).toBeLessThanOrEqual(3);
    expect(await connections()).toHaveLength(1);
    expect((await clusterProber(other).refresh(0)).get(member.address)!.connections).toBe(0);
  });
});

test('a cut connection resumes its session, and a request without a reply is a lower bound', async () => {
  const proxy = await startTcpProxy((await standalone('apache')).port);
  onTestFinished(() => proxy.stop());
  const { port } = proxy;
  const settings = cluster('c', [port], on);
  serve(settings);
  await measured(settings, 'write');
  const [probe] = probesOf(settings);
  const { ids } = probe!;
  const count = probe!.zxids.size;
  proxy.cutAtReplyTo(ops.exists.code);
  await until(
    'it writes again',
    async () => (await sample(settings), probe!.zxids.size > count || undefined),
  );
  expect(probe).toMatchObject({ ids, lapsed: 0 });

  const readings = await clusterProber(settings).refresh(0);
  proxy.swallowReplies(true);
  await clusterProbe(settings).run(readings, { at: (at += 10_000), everyMs: 10_000 });
  const waiting = await until('the sync is overdue', () => {
    const { sync } = currentLatencyOf(settings, `127.0.0.1:${port}`);
    return sync?.atLeast === true ? sync : undefined;
  });
  expect(waiting.ms).toBeGreaterThanOrEqual(1_000);
});

test('a closed root and a closed /zookeeper do not keep the probe from timing', async () => {
  const member = await standalone('apache 3.9');
  const admin = new ZooKeeperClient({
    connection: { members: [{ host: '127.0.0.1', port: member.port }], chroot: '' },
    sessionTimeoutMs: 30_000,
  });
  admin.connect();
  const closed = [{ perms: 31, scheme: 'digest', id: 'admin:x1nq8J5GOJVPY6zgzhtTtA9izLc=' }];
  for (const path of ['/zookeeper', '/']) await admin.setACL(path, closed, -1);
  await admin.close();
  const settings = cluster('c', [member.port], on);
  serve(settings);
  await measured(settings, 'read');
  const zxid = await zxidOf(member.port);
  await sample(settings);
  await until('the check is logged', async () => (await zxidOf(member.port)) > zxid || undefined);
  await measured(settings, 'write');
});

test('after a refused login the probe says why, and does not try again with each sample', async () => {
  const member = await standalone('apache', {
    flags: ['-Dzookeeper.sessionRequireClientSASLAuth=true'],
    config: { 'authProvider.1': 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider' },
  });
  const settings = cluster('c', [member.port], on);
  serve(settings);
  await until('it is refused', async () => {
    await sample(settings);
    return currentLatencyOf(settings, member.address).probeFault?.includes('SASL') === true || undefined;
  });
  const connects = async () => figureOf(await fourLetter(member.port, 'mntr'), 'zk_connection_request_count');
  const before = await connects();
  for (let count = 0; count < 3; count += 1) await sample(settings);
  expect(await connects()).toBe(before);
});

test('a cluster without the probe gets no session', async () => {
  const member = await standalone('zoodeck');
  const settings = cluster('c', [member.port], { latencyProbe: false, writeProbe: true });
  serve(settings);
  await sample(settings);
  expect(await zxidOf(member.port)).toBe(0n);
  expect(currentLatencyOf(settings, member.address)).toMatchObject({ sync: null, probeFault: null });
});
