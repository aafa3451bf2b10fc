import net from 'node:net';
import { afterAll, beforeAll, expect, test } from 'vitest';
import * as overview from '@/app/api/clusters/[cluster]/overview/route';
import type { OverviewResponse } from '@/lib/api/overview';
import { consoleHost } from '@/lib/config/host';
import { setConfiguredSettings } from '@/lib/config/live-settings';
import { startSampler } from '@/lib/services/ensemble/metrics/sampler';
import { callRoute, cluster, startServices, type ServicesHost } from '../../support/console-host';
import { linesOf } from '../../support/first-lines';
import { HostClient, loop } from '../../support/host-client';
import { startMember, type Member } from '../../support/member';
import { freePort } from '../../support/ports';
import { until } from '../../support/wait';

/** Members refuse clients before the console starts, and it cannot read their logs. */

const installations = [
  { id: 'old', kind: 'apache 3.4', isStock: true, isCertain: false },
  { id: 'stock', kind: 'apache 3.9', isStock: true, isCertain: false },
  { id: 'words', kind: 'apache', isStock: false, isCertain: true },
  { id: 'own', kind: 'zoodeck', isStock: false, isCertain: true },
] as const;

/** Passes four-letter words on, and closes every other connection. */
const wordsOnly = (port: number): net.Server =>
  net.createServer({ allowHalfOpen: true }, (socket) => {
    socket
      .on('error', () => undefined)
      .once('data', (first: Buffer) => {
        if (first[0] === 0) return void socket.destroy();
        const far = net.connect(port, '127.0.0.1').on('error', () => socket.destroy());
        far.write(first);
        socket.resume();
        far.pipe(socket);
      });
  });

let members: Member[];
let busy: Member;
let proxy: net.Server;
let host: ServicesHost;
let loops: ReturnType<typeof loop>[];
beforeAll(async () => {
  const starting = installations.map(({ kind, isStock }) => startMember(kind, { isStock }));
  [busy, ...members] = await Promise.all([startMember('zoodeck'), ...starting]);
  const proxyPort = await freePort();
  proxy = wordsOnly(busy.port).listen(proxyPort, '127.0.0.1');
  loops = [
    ...members.map(({ port }) =>
      loop(
        200,
        () => HostClient.open(port, '127.0.0.71', 1n << 40n),
        async () => null,
      ),
    ),
    loop(
      200,
      () => HostClient.open(busy.port, '127.0.0.72'),
      (client) => client.close().then(() => null),
    ),
  ];
  host = startServices([
    ...installations.map(({ id }, index) => cluster(id, [members[index]!.port], { latencyProbe: true })),
    cluster('busy', [busy.port], { latencyProbe: true }),
    cluster('closed', [proxyPort], { latencyProbe: true }),
  ]);
  // The samples run the latency probe. At this interval, it skips none after a failure.
  await setConfiguredSettings({ ...consoleHost().settings, sampleEveryMs: 11_000 });
  startSampler();
});
afterAll(async () => {
  await Promise.all(loops.map(({ stop }) => stop()));
  await host?.stop();
  proxy?.close();
  await Promise.all([busy, ...members].map((member) => member.stop()));
});

const admission = async (id: string) =>
  ((await callRoute(overview.GET, 'GET', id)).body as OverviewResponse).criteria!.admission;

test('the counters show clients that have seen a newer zxid, and short sessions are not taken for them', async () => {
  const lines = await until('all report it', async () => {
    const [ofBusy, ...all] = await Promise.all(['busy', ...installations.map(({ id }) => id)].map(linesOf));
    expect(ofBusy!.map(({ problem }) => problem.kind)).not.toContain('clientsAhead');
    const found = all.flatMap((own) => own.filter(({ problem }) => problem.kind === 'clientsAhead'));
    return found.length === all.length ? found : undefined;
  });
  for (const [index, { id, isCertain }] of installations.entries()) {
    const { problem, english } = lines[index]!;
    expect(problem.isCertain, id).toBe(isCertain);
    expect(english).toContain(isCertain ? 'Clients are refused because' : 'got no answer');
    expect(await admission(id)).toEqual({ state: 'failed', because: 'problem' });
  }
  expect(await admission('busy')).toEqual({ state: 'met', because: 'sessionOpened' });
});

test('a member that answers only four-letter words gives no session', async () => {
  const { english } = await until('it is reported', async () =>
    (await linesOf('closed')).find(({ problem }) => problem.kind === 'noSessions'),
  );
  expect(english).toContain('answers four-letter words, but gives the console no session');
  expect(await admission('closed')).toEqual({ state: 'failed', because: 'problem' });
});
