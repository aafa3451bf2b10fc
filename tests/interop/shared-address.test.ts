import { connect, createServer, type Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { GET as getMetrics } from '@/app/api/clusters/[cluster]/metrics/route';
import { GET as getOverview } from '@/app/api/clusters/[cluster]/overview/route';
import { GET as getTimeline } from '@/app/api/clusters/[cluster]/timeline/route';
import type { ConnectionTestResponse } from '@/lib/api/managed-clusters';
import type { OverviewResponse } from '@/lib/api/overview';
import type { TimelineResponse } from '@/lib/api/timeline';
import { verdictOf } from '@/lib/api/verdict';
import type { Member } from '@/lib/base/connection-string';
import type { ClusterSettings } from '@/lib/config/settings';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { form, resolveNames, startConsole } from '../lib/services/entry/managed-clusters/scene';
import { callRoute, cluster } from '../support/console-host';
import { fourLetter } from '../support/four-letter';
import { startInProcess } from '../support/in-process';
import { freePorts } from '../support/ports';
import { startForwarder } from '../support/relay';
import { removeDir, tempDir } from '../support/temp';
import { startEnsemble } from '../support/test-ensemble';
import { until } from '../support/wait';

/** Real members behind a load balancer, and under their own addresses. */

function forward(client: Socket, port: number, host: string): void {
  const member = connect(port, host).on('error', () => client.destroy());
  client.on('error', () => undefined).on('close', () => member.destroy());
  client.pipe(member).pipe(client);
}

async function startBalancer(members: readonly Member[]): Promise<{ port: number; address: string }> {
  const { port, stop } = await startForwarder(members);
  onTestFinished(stop);
  return { port, address: `127.0.0.1:${port}` };
}

const testConnection = async (address: string): Promise<ConnectionTestResponse> =>
  (await form.test({ connect: address, adminServer: false, metricsProvider: false })).body;

async function sharedOf(settings: ClusterSettings): Promise<boolean[]> {
  await clusterProber(settings).refresh(0);
  return clusterProber(settings)
    .list()
    .map(({ sharedAt }) => sharedAt !== null);
}

/** A series of words ends after 2 s, so slow members can need another reading (docs/reference/members.md). */
const untilShared = (settings: ClusterSettings) =>
  until('the balancer is noticed', async () => (await sharedOf(settings))[0] || undefined);

const overviewOf = async (id: string): Promise<OverviewResponse> =>
  (await callRoute(getOverview, 'GET', id)).body;

const installations = {
  'stock 3.9': { kind: 'apache 3.9', isStock: true },
  '3.4': { kind: 'apache 3.4', isStock: false },
  '3.9': { kind: 'apache 3.9', isStock: false },
  'our server': { kind: 'zoodeck', isStock: false },
} as const;

test.each(Object.keys(installations) as (keyof typeof installations)[])(
  'a load balancer is noticed, and srst, a restart and an election are not taken for one: %s',
  async (name) => {
    const { kind, isStock } = installations[name];
    const clientPortInLine = kind !== 'apache 3.4';
    const ensemble = await startEnsemble({
      kinds: [kind, kind, kind],
      isStock,
      clientPortInLine,
      isSteady: true,
    });
    const ports = ensemble.members.map(({ port }) => port);
    const balancer = await startBalancer(ensemble.members);
    const alone = cluster('alone', [balancer.port]);
    const beside = cluster('beside', [balancer.port, ...ports]);
    const plain = cluster('plain', ports);
    await startConsole({}, [alone, beside, plain]);
    await untilShared(alone);
    await untilShared(beside);
    for (let round = 0; round < 4; round += 1) {
      expect([await sharedOf(alone), await sharedOf(beside)]).toEqual([[true], [true, false, false, false]]);
      const own = await overviewOf('alone');
      const listed = await overviewOf('beside');
      expect([own.terms, own.problems, own.members[0]!.blindSpots[0]!.what]).toEqual([
        [],
        [],
        'sharedAddress',
      ]);
      expect([...own.events, ...listed.events].filter(({ member }) => member !== null)).toEqual([]);
      expect(own.quorum.writes).toBe('yes');
      // Only the leader's mntr shows a spare voter.
      if (isStock) expect(own.quorum.canLose).toBeNull();
      expect(listed.quorum).toMatchObject({ voters: 3, votersUp: 3, canLose: 1 });
      expect(listed.problems).toEqual([]);
    }
    expect((await callRoute(getMetrics, 'GET', 'alone')).body.sharedAddresses).toEqual([balancer.address]);
    const tested = await testConnection(balancer.address);
    expect(tested).toMatchObject({ ok: true, otherMembers: [], suggestedConnect: null });
    const members = ensemble.members.map(({ address }) => address).join(',');
    expect(tested.warnings[0]!.en).toContain(clientPortInLine ? `instead: ${members}` : 'own address');
    expect(tested.isOnlyAddress).toBe(clientPortInLine ? undefined : true);

    const notShared = async () => expect(await sharedOf(plain)).toEqual([false, false, false]);
    await notShared();
    await fourLetter(ports[0]!, 'srst');
    await notShared();
    const leader = await ensemble.leader();
    await leader.kill();
    await ensemble.leader();
    await notShared();
    await leader.start();
    await until('all serve', async () => {
      await notShared();
      const rows = clusterProber(plain).list();
      return rows.every(({ reading }) => reading?.zxid !== null) || undefined;
    });
    await notShared();
  },
);

test('behind a load balancer, a healthy ensemble is green, a missing follower is a problem, and only a lost quorum is downtime', async () => {
  const ensemble = await startEnsemble({ kinds: ['apache', 'apache', 'apache'], isSteady: true });
  const balancer = await startBalancer(ensemble.members);
  const settings = cluster('behind', [balancer.port]);
  await startConsole({}, [settings]);
  await untilShared(settings);
  const shown = (what: string, isWanted: (view: OverviewResponse) => boolean) =>
    until(what, async () => {
      await clusterProber(settings).refresh(1_000);
      const view = await overviewOf('behind');
      return isWanted(view) ? view : undefined;
    });
  const has = (wanted: string) => (view: OverviewResponse) =>
    view.problems.some(({ kind }) => kind === wanted);
  const healthy = await shown(
    'the leader has counted',
    (view) => verdictOf(view).detail === 'counted' && verdictOf(view).tone === 'good',
  );
  expect(verdictOf(healthy).line).toMatchObject({ calm: 'working', voters: { up: 3, all: 3 } });

  const leader = await ensemble.leader();
  const [first, second] = ensemble.members.filter((member) => member !== leader);
  await first!.kill();
  const short = await shown('a follower is missed', has('unlistedDown'));
  expect(short.problems).toMatchObject([{ kind: 'unlistedDown', member: null, value: 1, against: 3 }]);
  expect(short.availability!.downMs).toBe(0);

  const killedAt = Date.now();
  await second!.kill();
  await shown('the outage is a problem', has('noLeader'));
  await Promise.all([first!.start(), second!.start()]);
  const { availability } = await shown(
    'all are back',
    ({ quorum }) => quorum.votersUp === 3 && quorum.writes === 'yes',
  );
  const outages = availability!.lastHour.episodes.filter(({ isOutage }) => isOutage);
  expect(outages[0]).toMatchObject({ kind: 'noLeader', member: null });
  expect(outages[0]!.from).toBeGreaterThanOrEqual(killedAt - 1_000);
  expect(availability!.downMs).toBeGreaterThan(0);

  // The balancer then accepts each connection, and closes it.
  await Promise.all(ensemble.members.map((member) => member.kill()));
  const { problems } = await shown('the silence is a problem', has('noneAnswers'));
  expect(problems[0]).toMatchObject({ kind: 'noneAnswers', tone: 'danger' });
});

test('behind a load balancer, stock members show an election once, and no leader after the quorum is lost', async () => {
  const ensemble = await startEnsemble({
    kinds: ['apache', 'apache', 'apache'],
    isStock: true,
    isSteady: true,
  });
  const settings = cluster('behind', [(await startBalancer(ensemble.members)).port]);
  await startConsole({}, [settings]);
  await untilShared(settings);
  const shown = (what: string, isWanted: (view: OverviewResponse) => boolean) =>
    until(what, async () => {
      await clusterProber(settings).refresh(1_000);
      const view = await overviewOf('behind');
      return isWanted(view) ? view : undefined;
    });
  const hasLeader = ({ members }: OverviewResponse) =>
    members[0]!.answers!.some(({ role }) => role === 'leader');
  const electionsIn = ({ events }: OverviewResponse) => events.filter(({ kind }) => kind === 'election');
  expect(electionsIn(await shown('the leader answers', hasLeader))).toEqual([]);

  await (await ensemble.leader()).kill();
  await shown('the next leader answers', (view) => electionsIn(view).length > 0 && hasLeader(view));
  await (await ensemble.leader()).kill();
  const lost = await shown('the quorum is lost', ({ members }) => members[0]!.role === 'looking');
  expect([hasLeader(lost), lost.terms]).toEqual([false, []]);
  expect(electionsIn(lost)).toMatchObject([{ member: null, from: '1', to: '2' }]);
  const { entries }: TimelineResponse = (await callRoute(getTimeline, 'GET', 'behind')).body;
  const marked = entries.filter(({ kind }) => kind === 'election' || kind === 'leader');
  expect(marked).toMatchObject([{ kind: 'election', epoch: 2 }]);
});

test('a name with the addresses of several servers is shared, and a name with several addresses of one is not', async () => {
  const dir = await tempDir('shared-name');
  const [clientPort, port] = (await freePorts(2)) as [number, number];
  const hosts = ['127.0.0.2', '127.0.0.3'];
  const servers = await Promise.all(
    hosts.map((host) => startInProcess(`${dir}/${host}`, { clientPort, clientPortAddress: host })),
  );
  const relays = hosts.map((host) =>
    createServer((client) => forward(client, clientPort, hosts[0]!)).listen(port, host),
  );
  onTestFinished(async () => {
    for (const relay of relays) relay.close();
    for (const server of servers) await server.close();
    await removeDir(dir);
  });
  resolveNames({ 'zk.test': hosts });
  const named = (id: string, one: number) => ({
    ...cluster(id, []),
    members: [{ host: 'zk.test', port: one }],
  });
  const several = named('several', clientPort);
  const one = named('one', port);
  await startConsole({}, [several, one]);
  await untilShared(several);
  expect(await sharedOf(one)).toEqual([false]);
});

test('the connection test does not offer a member whose name does not resolve', async () => {
  const ensemble = await startEnsemble({
    kinds: ['zoodeck', 'zoodeck'],
    clientPortInLine: true,
    config: { 'server.3': 'zoo3.invalid:2888:3888:observer;2181' },
  });
  const [first, second] = ensemble.members.map(({ address }) => address);
  resolveNames({});
  await startConsole();
  expect(await testConnection(first!)).toMatchObject({ otherMembers: [second], missingMembers: 1 });
});
