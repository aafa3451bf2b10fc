import { writeFileSync } from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { GET as getAudit } from '@/app/api/audit/route';
import { POST as postTest } from '@/app/api/clusters/[cluster]/alert-targets/[id]/test/route';
import { GET as getAlerts } from '@/app/api/clusters/[cluster]/alerts/route';
import { GET as getOverview } from '@/app/api/clusters/[cluster]/overview/route';
import { POST as postSilence } from '@/app/api/clusters/[cluster]/silences/route';
import { GET as getClusters } from '@/app/api/clusters/route';
import { GET as getHealth } from '@/app/api/health/route';
import { GET as getMetrics } from '@/app/api/metrics/route';
import type { AlertsResponse } from '@/lib/api/alerts';
import type { ConfigurationStatus } from '@/lib/api/configuration';
import { alertEntry, alertTargetOf } from '@/lib/config/alert-targets';
import { consoleHost } from '@/lib/config/host';
import { setConfiguredSettings } from '@/lib/config/live-settings';
import { logSettingsOf, logsEntry } from '@/lib/config/logs-schema';
import { installReloader } from '@/lib/config/reloader';
import type { ClusterSettings } from '@/lib/config/settings';
import { succession } from '@/lib/services/bulk/archive/succession';
import { noteExhaustion, overload } from '@/lib/services/core/meter/overload';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { logFindings } from '@/lib/services/ensemble/logs/member-logs';
import { runAlertRound } from '@/lib/services/health/alerts/alerts';
import { callRoute, cluster, type ServicesHost, startServices } from '../../../../support/console-host';
import { asUser, loginWith } from '../../../../support/people';
import { freePorts } from '../../../../support/ports';
import { replaceConsole } from '../../../../support/replacement';
import { removeDir, tempDir } from '../../../../support/temp';
import { installTestClock, type TestClock } from '../../../../support/test-clock.ts';
import { startWebhook, webhookSecret, type Webhook } from '../../../../support/webhook';

const access = {
  ...loginWith([
    { name: 'admins', who: ['user:admin'], can: ['all'] },
    { name: 'readers', who: ['user:reader'], can: ['read'] },
    { name: 'scrapers', who: ['user:scraper'], can: ['metrics'] },
    { name: 'operators', who: ['user:operator'], can: ['members'] },
    { name: 'team', who: ['user:team'], on: { clusters: ['a'] }, can: ['all'] },
    { name: 'app', who: ['user:app'], on: { paths: ['/app/**'] }, can: ['all'] },
  ]),
  publicUrl: 'https://zk.example',
};
let clock: TestClock;
let host: ServicesHost;
let good: Webhook;
let bad: Webhook;
let a: ClusterSettings;
let b: ClusterSettings;

function setInvalid(invalid: ConfigurationStatus['invalid']): void {
  const status = { file: 'zoodeck.yaml', loadedAt: 0, invalid, needsRestart: [] };
  installReloader({ status, reload: () => Promise.resolve(status) });
}

beforeEach(async () => {
  clock = installTestClock();
  // Nothing listens on the members' ports, so each cluster has a problem once it has been read.
  const ports = await freePorts(2);
  a = cluster('a', [ports[0]!]);
  b = cluster('b', [ports[1]!]);
  good = await startWebhook();
  bad = await startWebhook(500);
  host = startServices([a, b], undefined, access);
  setInvalid(null);
});
afterEach(() => Promise.all([host.stop(), good.stop(), bad.stop()]));

const hook = ({ url }: Webhook, more = {}) => ({ type: 'webhook', url, ...more });
const reload = (entries: readonly object[], clusters = [a, b]) =>
  setConfiguredSettings({
    ...consoleHost().settings,
    clusters,
    alerts: entries.map((entry) => alertTargetOf(alertEntry.parse(entry), () => bad.url)!),
  });

async function rounds(seconds: number): Promise<void> {
  for (let passed = 0; passed <= seconds; passed += 10) {
    await Promise.all(await runAlertRound());
    await clock.advance(10_000);
  }
}

const as = (user: string) => ({ headers: asUser(user) });
const overviewOf = async (id: string, user = 'admin') =>
  (await callRoute(getOverview, 'GET', id, as(user))).body;
const pageOf = async (user: string, id = 'a'): Promise<AlertsResponse> =>
  (await callRoute(getAlerts, 'GET', id, as(user))).body;
const sendTest = (user: string, id: string) =>
  callRoute(postTest, 'POST', 'a', { ...as(user), params: { id } });
const taken = (from: Webhook) =>
  from.take().map(({ status, cluster, kind }) => `${status} ${cluster} ${kind}`);
const ofConsole = (from: Webhook) => from.take().filter(({ cluster }) => cluster === '');
const kinds = ({ problems }: { problems: { kind: string }[] }) => problems.map(({ kind }) => kind);
async function metrics(user: string): Promise<string> {
  const request = new Request('http://127.0.0.1:3000/api/metrics', as(user));
  return (await getMetrics(request, { params: Promise.resolve({}) })).text();
}

/** Reads the clusters, and returns the kind of their problem. */
async function outage(...ids: string[]): Promise<string> {
  for (const id of ids) await overviewOf(id);
  return kinds(await pageOf('admin', ids[0]))[0]!;
}

test('the metrics permission reports the same problems and targets as read', async () => {
  const down = await outage('a', 'b');
  await reload([hook(bad)]);
  setInvalid({ since: clock.now(), issues: [{ line: 1, field: '', message: 'is wrong' }] });
  await rounds(30);
  const linesOf = async (user: string) =>
    (await metrics(user)).match(/^zoodeck_(problem|alert|conf).*/gm)!.join('\n');
  const lines = await linesOf('scraper');
  expect(lines).toBe(await linesOf('reader'));
  for (const kind of [down, 'alertTargetFailing', 'configurationInvalid']) expect(lines).toContain(kind);
});

test('alerts follow reloads of targets and clusters without duplicates', async () => {
  const down = await outage('a', 'b');
  await rounds(30);
  await reload([hook(good, { clusters: ['a'] })]);
  await rounds(30);
  expect(good.take()).toMatchObject([
    { status: 'firing', cluster: 'a', link: expect.stringMatching(/^https:\/\/zk\.example\/c\/a\/members/) },
  ]);
  await reload([hook(good, { name: 'pager' })], [{ ...a, label: 'Orders' }, b]);
  await rounds(30);
  expect(taken(good)).toEqual([`firing b ${down}`]);
  // A different secret URL is a new channel that has not received the alerts yet.
  bad.status = 200;
  await reload([{ type: 'webhook', secretFile: 'url' }, hook(good)], [{ ...a, label: 'Orders' }, b]);
  await rounds(30);
  expect([taken(good), taken(bad)]).toEqual([[], [`firing a ${down}`, `firing b ${down}`]]);
  await reload([hook(good)], [b]);
  await rounds(90);
  expect(good.take()).toMatchObject([
    { status: 'resolved', label: 'Orders', text: expect.stringContaining('so the problem may still exist') },
  ]);
  expect(taken(bad)).toEqual([]);
});

test('a dead member whose proxy starts to accept connections is neither resolved nor listed as up', async () => {
  await reload([hook(good)], [a]);
  await outage('a');
  await rounds(30);
  expect(taken(good)).toEqual(['firing a memberDown']);
  const proxy = net.createServer((socket) =>
    socket
      .on('error', () => undefined)
      .resume()
      .end(),
  );
  await new Promise<void>((resolve) => proxy.listen(a.members[0]!.port, '127.0.0.1', resolve));
  onTestFinished(() => void proxy.close());
  const readAgain = async () => (await clock.advance(5_000), outage('a'));
  await expect.poll(readAgain, { timeout: 60_000 }).toBe('outOfReach');
  await rounds(90);
  expect(good.take()).toMatchObject([{ status: 'firing', kind: 'outOfReach', event: 'changed' }]);
  const list = await callRoute(getClusters, 'GET', '', as('admin'));
  expect(list.body.clusters[0]!.health!.down).toHaveLength(1);
});

test('an alert has the cause from the log although no page is open, and none of its lines', async () => {
  const dir = await tempDir('alert-logs');
  onTestFinished(() => removeDir(dir));
  const line = `${new Date().toISOString()} ERROR Unable to load database on disk`;
  const thrown = 'java.io.IOException: Failed to process transaction type: 1 error: NoNode for /secret';
  writeFileSync(path.join(dir, 'zk.log'), `${line}\n${thrown}\n`);
  const logged = { ...a, id: 'logged', logs: logSettingsOf(logsEntry.parse('zk.log'), dir) };
  await reload([hook(good)], [logged]);
  await clusterProber(logged).refresh(0);
  await rounds(0);
  await expect.poll(() => logFindings(logged, Date.now()), { timeout: 60_000 }).toHaveLength(1);
  await rounds(30);
  const [alert] = good.take();
  expect(alert!.text).toContain('Cause: A damaged snapshot, transaction log or epoch file.');
  expect(JSON.stringify(alert)).not.toContain('/secret');
  expect(JSON.stringify(await overviewOf('logged'))).toContain('/secret');
  expect(JSON.stringify(await overviewOf('logged', 'operator'))).not.toContain('/secret');
});

test('a failing target is one problem, one alert and a metric, until it accepts a message', async () => {
  await outage('a', 'b');
  await reload([hook(good), { type: 'slack', secretEnv: 'URL' }]);
  const { body } = await sendTest('admin', 'slack');
  expect(body.failure).toEqual({ why: 'status', code: '500' });
  await rounds(60);
  expect(ofConsole(good)).toMatchObject([
    {
      status: 'firing',
      kind: 'alertTargetFailing',
      target: 'slack',
      text: expect.stringContaining('“slack” is failing: it responds with HTTP status 500'),
      link: 'https://zk.example/c/a/alerts?tab=targets',
    },
  ]);
  const health = (await callRoute(getHealth, 'GET', '')).body;
  expect([health.status, kinds(health)]).toEqual(['degraded', ['alertTargetFailing']]);
  const text = await metrics('reader');
  expect(text).toContain('zoodeck_alert_target_failing{target="slack",type="slack"} 1');
  expect(text).toContain('zoodeck_alert_target_failing{target="webhook",type="webhook"} 0');
  expect(text.match(/kind="alertTargetFailing"/g)).toHaveLength(1);

  bad.status = 200;
  expect((await sendTest('admin', 'slack')).body.target).toMatchObject({ failing: null });
  await rounds(70);
  expect(ofConsole(good)).toMatchObject([{ status: 'resolved', target: 'slack' }]);
  expect((await pageOf('admin', 'b')).past).toMatchObject([{ problem: { target: 'slack' } }]);
});

test('users see and test only the targets of their clusters, and nobody sees a secret', async () => {
  await reload([{ type: 'slack', secretEnv: 'URL' }, hook(bad, { name: 'of-b', clusters: ['b'] })]);
  const codes = async (...tests: [string, string][]) =>
    Promise.all(tests.map(async (one) => (await sendTest(...one)).body.error?.code));
  expect(await codes(['reader', 'slack'], ['app', 'slack'], ['team', 'of-b'], ['admin', 'none'])).toEqual([
    'FORBIDDEN',
    'FORBIDDEN',
    'UNKNOWN_TARGET',
    'UNKNOWN_TARGET',
  ]);
  const [other, ...twice] = await codes(['admin', 'of-b'], ['team', 'slack'], ['team', 'slack']);
  expect([other, twice.sort()]).toEqual([undefined, ['TOO_MANY', undefined]]);
  await rounds(0);
  const seen = async (user: string) => {
    const { targets } = await pageOf(user);
    const { problems } = await overviewOf('a', user);
    // Both tests ran at once, so either target may have failed first.
    const failing = (problems as AlertsResponse['problems']).flatMap(({ target }) => target ?? []);
    return [targets?.map(({ name, addresses }) => `${name} ${addresses.length}`), failing.sort()];
  };
  expect(await seen('admin')).toEqual([
    ['slack 0', 'of-b 1'],
    ['of-b', 'slack'],
  ]);
  expect(await seen('reader')).toEqual([
    ['slack 0', 'of-b 0'],
    ['of-b', 'slack'],
  ]);
  expect(await seen('team')).toEqual([['slack 0'], ['slack']]);
  expect(await seen('app')).toEqual([undefined, []]);
  expect(await metrics('team')).not.toContain('of-b');
  const request = new Request('http://127.0.0.1:3000/api/audit?act=testAlert', as('admin'));
  const audit = await (await getAudit(request, { params: Promise.resolve({}) })).text();
  expect(
    audit
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line)),
  ).toContainEqual(
    expect.objectContaining({ who: 'user:team', result: 'failed', details: { name: 'slack', code: '500' } }),
  );
  const shown = [await pageOf('admin'), await overviewOf('a'), await metrics('admin'), audit];
  expect(JSON.stringify(shown)).not.toContain(webhookSecret);
});

test('an invalid file raises a console problem whose details need the settings permission', async () => {
  await reload([hook(good)]);
  setInvalid({
    since: clock.now(),
    issues: [{ line: 12, field: 'clusters[1].id', message: 'is "payroll"' }],
  });
  await rounds(60);
  const [alert, ...others] = ofConsole(good);
  expect([alert!.text, others]).toEqual([expect.stringContaining('is invalid at line 12'), []]);
  expect(alert!.text).not.toContain('payroll');
  const wordsFor = async (user: string) =>
    (await pageOf(user)).problems.find(({ kind }) => kind === 'configurationInvalid')?.words;
  expect(await wordsFor('admin')).toEqual({ atLine: '12', errors: 'Line 12: clusters[1].id: is "payroll".' });
  expect(await wordsFor('team')).toEqual({ atLine: 'no', errors: 'no' });
  expect(await wordsFor('app')).toBeUndefined();
  expect(await metrics('reader')).toContain('zoodeck_configuration_invalid 1');
  expect(kinds(await overviewOf('b'))).toContain('configurationInvalid');
  const list = await callRoute(getClusters, 'GET', '', as('admin'));
  expect(JSON.stringify(list.body.clusters)).not.toContain('configurationInvalid');
});

test('missing secret files are one warning if that lasts, and readers do not see their names', async () => {
  await reload([hook(good)]);
  const setMissing = (...files: string[]) => {
    const missingSecrets = files.map((file) => ({
      file,
      since: clock.now(),
      line: 1,
      field: '',
      message: '',
    }));
    const status = { file: 'zoodeck.yaml', loadedAt: 0, invalid: null, needsRestart: [], missingSecrets };
    installReloader({ status, reload: () => Promise.resolve(status) });
  };
  setMissing('payroll.txt');
  await rounds(10);
  setMissing();
  await rounds(90);
  expect(ofConsole(good)).toEqual([]);
  setMissing('payroll.txt', 'b', 'c', 'd');
  await rounds(30);
  const text = expect.stringContaining('The secret files payroll.txt, b, c, … are missing');
  expect(ofConsole(good)).toMatchObject([{ status: 'firing', kind: 'clusterFileLost', text }]);
  expect(JSON.stringify(await pageOf('admin'))).toContain('payroll.txt');
  expect(kinds(await pageOf('team'))).toContain('clusterFileLost');
  expect(JSON.stringify(await pageOf('team')) + (await metrics('reader'))).not.toContain('payroll.txt');
  setMissing();
  await rounds(90);
  expect(ofConsole(good)).toMatchObject([{ status: 'resolved', kind: 'clusterFileLost' }]);
});

test('an admin can silence a console problem for all clusters, but a team cannot', async () => {
  await reload([hook(good)]);
  setInvalid({ since: clock.now(), issues: [{ line: null, field: '', message: 'is empty' }] });
  const silence = (user: string, until: number) =>
    callRoute(postSilence, 'POST', 'a', {
      ...as(user),
      body: { kind: 'configurationInvalid', member: null, until },
    });
  expect((await silence('team', Number.MAX_SAFE_INTEGER)).status).toBe(403);
  await silence('admin', Number.MAX_SAFE_INTEGER);
  await rounds(60);
  expect(ofConsole(good)).toEqual([]);
  expect((await pageOf('admin', 'b')).silences).toMatchObject([{ until: Date.UTC(2200, 0) }]);
  await silence('admin', 0);
  await rounds(0);
  expect(ofConsole(good)).toMatchObject([{ status: 'firing', kind: 'configurationInvalid' }]);
});

test('an overloaded console raises an alert, and does not resolve alerts for lack of readings', async () => {
  await reload([hook(good)], [a]);
  const down = await outage('a');
  await rounds(30);
  expect(taken(good)).toEqual([`firing a ${down}`]);
  noteExhaustion();
  await expect.poll(overload, { timeout: 60_000 }).not.toBeNull();
  // The console no longer has a reading of the member that was down.
  await reload([hook(good)], [{ ...b, id: 'a' }]);
  for (let round = 0; round < 12; round += 1) {
    noteExhaustion();
    await rounds(0);
  }
  expect(taken(good).filter((one) => one !== `firing a ${down}`)).toEqual(['firing  consoleOverloaded']);
  expect(kinds(await pageOf('app'))).toContain('consoleOverloaded');
  expect(await metrics('reader')).toContain('zoodeck_overloaded 1');
});

test('a replaced console keeps alerting and says so, until a takeover resolves that', async () => {
  const down = await outage('a');
  await reload([hook(good)], [a]);
  replaceConsole();
  await rounds(30);
  const sent = good.take();
  expect(sent.map(({ kind }) => kind).sort()).toEqual(['consoleReplaced', down].sort());
  for (const { text } of sent) expect(text).toMatch(/^From the replaced console on \S+:\d+: /);
  await rounds(120);
  expect(good.take()).toEqual([]);
  await succession().takeOver();
  await rounds(70);
  expect(good.take()).toMatchObject([
    { status: 'resolved', kind: 'consoleReplaced', text: expect.stringMatching(/^This console/) },
  ]);
});

test.each([
  ['consoleReplaced', 1],
  ['archiveShared', null],
])('a target for critical alerts gets the warning %s, and its resolution', async (kind, generation) => {
  await reload([hook(good, { least: 'danger' })], []);
  setInvalid({ since: 0, issues: [] });
  replaceConsole(generation);
  await rounds(30);
  await rounds(70);
  expect(good.take()).toMatchObject([{ status: 'firing', kind, tone: 'warn' }]);
  await succession().takeOver();
  await rounds(70);
  expect(good.take()).toMatchObject([{ status: 'resolved', kind }]);
});

test('a rehearsal sends nothing, even if its data is that of a replaced console', async () => {
  await outage('a');
  await setConfiguredSettings({ ...consoleHost().settings, isRehearsal: true });
  await reload([hook(good)]);
  replaceConsole();
  await rounds(120);
  expect(good.take()).toEqual([]);
});
