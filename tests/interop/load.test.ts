import { afterEach, expect, test } from 'vitest';
import * as loadRoute from '@/app/api/clusters/[cluster]/load/route';
import type { LoadResponse } from '@/lib/api/load';
import { consoleHost } from '@/lib/config/host';
import { setConfiguredSettings } from '@/lib/config/live-settings';
import type { ClusterSettings } from '@/lib/config/settings';
import { formatSessionId } from '@/lib/protocol/session-id';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { startSampler } from '@/lib/services/ensemble/metrics/sampler';
import { clusterSessions } from '@/lib/services/ensemble/sessions/session-reading';
import { startCollectingLoad } from '@/lib/services/health/load/collector';
import { setRecorder } from '@/lib/services/history/recorder/control';
import { callRoute, cluster, startServices, type ServicesHost } from '../support/console-host';
import { MixedEnsemble } from '../support/ensemble-members';
import { HostClient, loop } from '../support/host-client';
import { startMember, type MemberOptions, type ServerKind } from '../support/member';
import { asUser, loginWith } from '../support/people';
import { until } from '../support/wait';
import { Writer } from '../support/writer';

/** Real clients on their own addresses cause a load, and count their requests themselves. */

const access = loginWith([
  { name: 'all', who: ['user:sam'], can: ['all'] },
  { name: 'reader', who: ['user:rita'], can: ['read'] },
  { name: 'orders', who: ['user:ann'], on: { paths: ['/orders/**'] }, can: ['clients'] },
]);

let host: ServicesHost | undefined;
const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  await host?.stop();
  host = undefined;
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

async function collect(clusters: readonly ClusterSettings[]): Promise<void> {
  host = startServices(clusters, undefined, access);
  await setConfiguredSettings({ ...consoleHost().settings, sampleEveryMs: 2_000 });
  startSampler();
  startCollectingLoad();
}

async function ask(id: string, query: { from: number; to: number }, user = 'sam'): Promise<LoadResponse> {
  const { status, body } = await callRoute(loadRoute.GET, 'GET', id, { query, headers: asUser(user) });
  expect(status).toBe(200);
  return body;
}

/** Waits until everything up to the end of a range is summarized. */
const summarized = (id: string, range: { from: number; to: number }) =>
  until('the range is summarized', async () => {
    const reply = await ask(id, range);
    return reply.isPending ? undefined : reply;
  });

const summarizedNow = (id: string) => summarized(id, { from: Date.now() - 1_000, to: Date.now() + 200 });

async function sender(
  port: number,
  from: string,
  everyMs: number,
  send: (client: HostClient) => Promise<unknown>,
) {
  const client = await HostClient.open(port, from);
  const times: number[] = [];
  const { stop } = loop(
    everyMs,
    async () => client,
    () => (times.push(Date.now()), send(client)),
  );
  cleanups.push(stop);
  const rateIn = ({ from: start, to }: { from: number; to: number }) =>
    (times.filter((at) => at >= start && at < to).length * 1_000) / (to - start);
  return { client, times, rateIn, stop };
}

function expectNear(found: number, real: number): void {
  expect(real).toBeGreaterThan(0);
  expect(Math.abs(found / real - 1), `${found} for ${real}`).toBeLessThan(0.1);
}

test.each<ServerKind>(['apache', 'zoodeck'])(
  'the busiest client and path of a spike on %s come first, for each role and after a restart',
  async (kind) => {
    const ensemble = await MixedEnsemble.start({ kinds: [kind, kind, kind], isSteady: true });
    cleanups.push(() => ensemble.stop());
    const ports = ensemble.members.map(({ port }) => port);
    for (const path of ['/payroll', '/payroll/rates', '/orders', '/orders/offset', '/orders/queue'])
      await new Writer(ports[0]!).create(path);
    const clusters = [
      cluster('main', ports, { latencyProbe: true, writeProbe: true }),
      cluster('top', ports, { chroot: '/orders' }),
      cluster('deep', ports, { chroot: '/orders/queue' }),
    ];
    await collect(clusters);
    const main = consoleHost().settings.clusters[0]!;
    await setRecorder(main, { on: true });
    const steady = await sender(ports[0]!, '127.0.0.62', 100, (client) => client.write('/orders/offset'));
    await steady.client.createEphemeral('/orders/owner');
    await until(
      'the recorder has writes',
      async () => (await ask('main', { from: steady.times[0]!, to: Date.now() })).writes.top[0],
    );
    await summarizedNow('main');

    const from = Date.now();
    const hot = await sender(ports[1]!, '127.0.0.61', 4, (client) => client.read('/payroll/rates'));
    const second = await sender(ports[2]!, '127.0.0.61', 250, (client) => client.read('/payroll/rates'));
    const queue = await sender(ports[2]!, '127.0.0.63', 200, (client) =>
      client.createMany('/orders/queue/n-', 1),
    );
    const brief = await HostClient.open(ports[0]!, '127.0.0.64');
    await brief.close();
    const own = clusterSession(main).use();
    for (let count = 0; count < 400; count += 1) await own.exists('/');
    await until('the spike has lasted', () => Date.now() - from > 8_000 || undefined);
    const range = { from, to: Date.now() };
    const { clients, paths, writes } = await summarized('main', range);

    const [first, next] = clients!.top;
    expect(clients!.top.map(({ address }) => address)).toEqual(['127.0.0.61', '127.0.0.62', '127.0.0.63']);
    expect(first!.session.id).toBe(formatSessionId(hot.client.sessionId));
    const period = clients!.period!;
    expectNear(first!.perSecond, hot.rateIn(period) + second.rateIn(period));
    expectNear(first!.session.perSecond, hot.rateIn(period));
    const all = [hot, second, steady, queue].reduce((sum, one) => sum + one.rateIn(period), 0);
    expectNear(first!.share, (hot.rateIn(period) + second.rateIn(period)) / all);
    expectNear(next!.perSecond, steady.rateIn(period));
    expect(clients!.unattributed!.share).toBeLessThan(0.1);
    expect((clients!.consolePerSecond * period.knownMs) / 1_000).toBeGreaterThan(400);
    expect([clients!.gaps, paths.gaps]).toEqual([[], []]);

    expect(paths.top.map(({ path }) => path)).toEqual(['/payroll', '/orders']);
    expectNear(paths.top[0]!.readsPerSecond, hot.rateIn(paths.period!) + second.rateIn(paths.period!));
    expectNear(paths.top[1]!.writesPerSecond, steady.rateIn(paths.period!) + queue.rateIn(paths.period!));
    expect(writes.top.slice(0, 2)).toMatchObject([
      { path: '/orders/offset', isChildren: false },
      { path: '/orders/queue', isChildren: true },
    ]);
    expectNear(writes.top[0]!.perSecond, steady.rateIn(writes.period!));
    expectNear(writes.top[1]!.perSecond, queue.rateIn(writes.period!));

    expect((await summarized('top', range)).paths.top).toMatchObject([{ path: '/', share: 1 }]);
    expect((await summarized('deep', range)).paths).toMatchObject({
      period: null,
      gaps: [{ reason: 'chroot' }],
    });

    expect(await ask('main', range, 'rita')).toMatchObject({ clients: null, paths });
    await clusterSessions(main).fresh(Infinity);
    const partial = await ask('main', range, 'ann');
    expect(partial.clients).toMatchObject({
      top: [{ address: '127.0.0.62' }],
      others: null,
      unattributed: null,
    });
    expect(partial.paths).toMatchObject({ top: [{ path: '/orders', share: 1 }], others: null });
    expect(JSON.stringify(partial)).not.toMatch(/payroll|127\.0\.0\.6[13]/);

    const keptAs = `${host!.dataDir}-kept`;
    await host!.stop({ keptAs });
    host = startServices(clusters, keptAs, access);
    expect(await ask('main', range)).toMatchObject({ clients, paths });
    expect(await ask('main', { from: from - 7_200_000, to: from - 3_600_000 })).toMatchObject({
      clients: { period: null, top: [] },
      paths: { period: null },
      writes: { period: null },
    });
  },
);

test('members that refuse a word or lack the counters are named, and the AdminServer replaces the words', async () => {
  const setups: [ServerKind, MemberOptions][] = [
    ['apache', { isStock: true, admin: true }],
    ['apache', { isStock: true }],
    ['apache 3.4', {}],
  ];
  const members = await Promise.all(setups.map(([kind, options]) => startMember(kind, options)));
  cleanups.push(...members.map((member) => () => member.stop()));
  const [admin, stock, old] = members;
  for (const { port } of members) await new Writer(port).create('/app');
  await collect([
    cluster('admin', [admin!.port], { adminServer: `http://{host}:${admin!.adminPort}/commands` }),
    cluster('mixed', [stock!.port, old!.port]),
  ]);
  // A probe waits for 2 s (`probeTimeoutMs`), and a new AdminServer's first replies can take longer.
  const source = () => clusterProber.made('admin')?.list()[0]!.reading?.source;
  await until('the AdminServer answers', () => source() === 'adminServer' || undefined);
  await Promise.all(['admin', 'mixed'].map(summarizedNow));
  const from = Date.now();
  const [byAdmin, unlisted, listed] = await Promise.all(
    members.map(({ port }, index) => sender(port, `127.0.0.7${index}`, 10, (client) => client.read('/app'))),
  );
  await until('the spike has lasted', () => Date.now() - from > 5_000 || undefined);
  const range = { from, to: Date.now() };

  const whole = await summarized('admin', range);
  expect(whole).toMatchObject({
    clients: { top: [{ address: '127.0.0.70' }] },
    paths: { top: [{ path: '/app' }] },
  });
  expectNear(whole.clients!.top[0]!.perSecond, byAdmin!.rateIn(whole.clients!.period!));
  expectNear(whole.paths.top[0]!.readsPerSecond, byAdmin!.rateIn(whole.paths.period!));

  const { clients, paths } = await summarized('mixed', range);
  const refused = {
    reason: 'refused',
    members: [stock!.address],
    enableWith: expect.stringContaining('cons'),
  };
  expect(clients).toMatchObject({ top: [{ address: '127.0.0.72' }], gaps: [refused] });
  expectNear(clients!.top[0]!.perSecond, listed!.rateIn(clients!.period!));
  expectNear(clients!.unattributed!.perSecond, unlisted!.rateIn(clients!.period!));
  expect(paths).toMatchObject({
    period: null,
    gaps: [refused, { reason: 'release', members: [old!.address], enableWith: null }],
  });
});
