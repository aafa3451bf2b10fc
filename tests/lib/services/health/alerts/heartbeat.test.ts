import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { inspect } from 'node:util';
import { expect, onTestFinished, test, vi } from 'vitest';
import { GET as getAlerts } from '@/app/api/clusters/[cluster]/alerts/route';
import type { AlertsResponse } from '@/lib/api/alerts';
import { ConfigIssueCollector } from '@/lib/config/collector';
import { heartbeatEntry } from '@/lib/config/alert-targets';
import { consoleHost } from '@/lib/config/host';
import { setConfiguredSettings } from '@/lib/config/live-settings';
import { heartbeatOf } from '@/lib/config/resolve-heartbeat';
import { every } from '@/lib/services/core/periodic/every';
import { startSampler } from '@/lib/services/ensemble/metrics/sampler';
import { startAlerts } from '@/lib/services/health/alerts/alerts';
import { startHeartbeat } from '@/lib/services/health/alerts/heartbeat';
import { callRoute, cluster, startServices } from '../../../../support/console-host';
import { asUser, loginWith } from '../../../../support/people';
import { freePorts } from '../../../../support/ports';
import { installTestClock } from '../../../../support/test-clock.ts';

const secret = 'hunter2';
const access = loginWith([
  { name: 'admins', who: ['user:admin'], can: ['all'] },
  { name: 'readers', who: ['user:reader'], can: ['read'] },
  { name: 'app', who: ['user:app'], on: { paths: ['/app/**'] }, can: ['read'] },
]);

function resolved(entry: object | undefined, env: Record<string, string> = {}, fileText = '') {
  const collect = new ConfigIssueCollector();
  const file = { name: 'zoodeck.yaml', content: { heartbeat: entry && heartbeatEntry.parse(entry) } };
  return { heartbeat: heartbeatOf({ env, file, readText: () => fileText }, collect), faults: collect.faults };
}

/** Nothing listens on the cluster's port, which must not stop the heartbeat. */
async function started() {
  const clock = installTestClock();
  const monitor = { status: 200, requests: [] as string[] };
  const server = createServer(({ method, url }, response) => {
    monitor.requests.push(`${method} ${url}`);
    response.writeHead(monitor.status).end(`OK ${url}`);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const host = startServices([cluster('main', await freePorts(1))], undefined, access, 20_000);
  onTestFinished(async () => {
    await host.stop();
    server.closeAllConnections();
    server.close();
  });
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const reload = (entry?: object, env?: Record<string, string>) =>
    setConfiguredSettings({ ...consoleHost().settings, heartbeat: resolved(entry, env).heartbeat });
  startHeartbeat();
  return { clock, monitor, address, url: `http://${address}/${secret}`, reload };
}

const page = async (user: string): Promise<AlertsResponse> =>
  (await callRoute(getAlerts, 'GET', 'main', { headers: asUser(user) })).body as AlertsResponse;
const isReported = async (user: string): Promise<boolean> =>
  (await page(user)).problems.some(({ kind }) => kind === 'heartbeatFailing');

test('the URL comes from the file, a secret or a variable, and no error quotes it', () => {
  const url = `https://a.example/${secret}`;
  const other = 'https://b.example/';
  const read = (...args: Parameters<typeof resolved>) => {
    const { heartbeat } = resolved(...args);
    return heartbeat && [heartbeat.url.reveal(), heartbeat.hasSecretUrl, heartbeat.everyMs];
  };
  expect(read(undefined, { ZOODECK_HEARTBEAT_URL: '' })).toBeUndefined();
  expect(read({ url })).toEqual([url, false, 60_000]);
  expect(read({ secretEnv: 'A' }, { A: url })).toEqual([url, true, 60_000]);
  expect(read({ secretFile: 'a' }, {}, `${url}\n`)).toEqual([url, true, 60_000]);
  expect(read({ url: other, everySeconds: 20 }, { ZOODECK_HEARTBEAT_URL: url })).toEqual([url, true, 20_000]);
  const faults = [
    resolved(undefined, { ZOODECK_HEARTBEAT_URL: secret }),
    resolved({ secretFile: 'a' }, {}, secret),
  ].flatMap((one) => one.faults);
  expect(faults).toHaveLength(2);
  expect(JSON.stringify(faults)).not.toContain(secret);
  for (const wrong of [{}, { url, secretEnv: 'A' }, { url, everySeconds: 1 }])
    expect(heartbeatEntry.safeParse(wrong).success).toBe(false);
});

test('is sent only while probes and alert rounds advance, and follows reloads', async () => {
  const { clock, monitor, url, reload } = await started();
  const sent = async (ms: number) => (await clock.advance(ms), monitor.requests.splice(0));
  await reload({ url, everySeconds: 30 });
  let isHanging = false;
  const rounds = every(
    'alerts',
    () => (isHanging ? null : 10_000),
    () => undefined,
  );
  onTestFinished(() => rounds.stop());
  expect(await sent(25_000)).toEqual([]);
  startSampler();
  expect(await sent(20_000)).toEqual([`GET /${secret}`]);
  await reload({ url: `${url}2`, method: 'POST', everySeconds: 3_600 });
  expect(await sent(20_000)).toEqual([`POST /${secret}2`]);
  isHanging = true;
  await clock.advance(80_000);
  await reload({ url });
  expect(await sent(20_000)).toEqual([]);
  expect((await page('admin')).heartbeat).toMatchObject({ isPaused: true });
  rounds.runIn(0);
  expect(await sent(20_000)).toHaveLength(1);
  await reload();
  expect([await sent(70_000), (await page('admin')).heartbeat]).toEqual([[], null]);
});

test('repeated failures are a problem until it works again, and nothing shows the URL', async () => {
  const { clock, monitor, address, url, reload } = await started();
  const logged = vi.spyOn(consoleHost().log, 'error');
  startSampler();
  startAlerts();
  await clock.advance(10_000);
  monitor.status = 404;
  await reload({ url });
  await clock.advance(15_000);
  expect(await Promise.all(['admin', 'reader', 'app'].map(isReported))).toEqual([true, true, false]);
  const pages = await Promise.all(['admin', 'reader', 'app'].map(page));
  const failing = { failure: { why: 'status', code: '404' } };
  expect(pages.map(({ heartbeat }) => heartbeat)).toMatchObject([
    { host: address, failing },
    { host: null, failing },
    null,
  ]);
  const log = inspect(logged.mock.calls, { depth: null });
  expect(log).toContain('heartbeatFailed');
  expect(JSON.stringify(pages) + log).not.toContain(secret);
  monitor.status = 200;
  await clock.advance(60_000);
  expect([await isReported('admin'), (await page('admin')).heartbeat?.failing]).toEqual([false, null]);
  await reload(undefined, { ZOODECK_HEARTBEAT_URL: url });
  expect((await page('admin')).heartbeat).toMatchObject({ host: null });
});
