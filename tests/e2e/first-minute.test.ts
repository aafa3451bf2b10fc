import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import path from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import type { ClusterView } from '@/lib/api/clusters';
import { openAcl } from '@/lib/protocol/data';
import { launchBrowser, openPage } from '../support/browser';
import { type Child, startChild } from '../support/child';
import { fillCompany } from '../support/company';
import { connectTo } from '../support/connect';
import { consoleEnv } from '../support/console-env';
import { fourLetter } from '../support/four-letter';
import { startLocalEnsemble } from '../support/local-ensemble';
import { root, startMember } from '../support/member';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';
import { axeFaultsLightAndDark } from './axe';
import { holdRequests } from './held-requests';

// `npm start` with the default ports, beside whatever a developer already runs on them.

/** CI itself may run as a service or in a pod. */
const unset = ['container', 'KUBERNETES_SERVICE_HOST', 'INVOCATION_ID', 'SUPERVISOR_ENABLED', 'pm_id'];
const cleanups: (() => unknown)[] = [];
let browser: Browser;
let data: string;
let page: Page;

beforeAll(async () => void (browser = await launchBrowser()));
afterAll(() => browser?.close());
beforeEach(async () => {
  data = await tempDir('first-minute');
  // Pages stay open while their cluster ends.
  const opened = await openPage(browser, {}, [/ERR_|status of (404|409|503)/]);
  page = opened.page;
  cleanups.push(
    () => removeDir(data),
    () => expect(opened.faults).toEqual([]),
    opened.close,
  );
});
afterEach(async () => {
  await leave();
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

/** A page may still be loading a script, and would crash if its console stopped then. */
const leave = () => page.goto('about:blank');

function launch(args: readonly string[] = [], more: object = {}): Child {
  const env = { ...consoleEnv, ...Object.fromEntries(unset.map((name) => [name, undefined])), ...more };
  const child = startChild(process.execPath, ['lib/launch/start.mjs', ...args], {
    cwd: root,
    env: { ...env, ZOODECK_DATA: data, ZOODECK_REVERSE_DNS: '0' },
  });
  cleanups.push(() => child.stop(20_000));
  return child;
}

async function start(...args: string[]): Promise<Child & { url: string }> {
  const child = launch(args);
  const hasEnded = () => !child.running() || child.output().includes('Press Ctrl-C') || undefined;
  await until('the console serves', hasEnded, 300_000);
  expect(child.output()).toContain('Press Ctrl-C');
  return {
    ...child,
    stop: (...given) => leave().then(() => child.stop(...given)),
    url: /^Console: +(\S+)/m.exec(child.output())![1]!,
  };
}

async function occupy(port: number): Promise<() => Promise<unknown>> {
  const server = createServer((_, response) => response.end('another program'));
  await new Promise<void>((resolve) => server.listen(port, resolve));
  const free = () => new Promise((resolve) => server.close(resolve).closeAllConnections());
  cleanups.push(free);
  return free;
}

const api = async (url: string, route: string, method = 'GET', body?: object) => {
  const headers = { origin: url, ...(body && { 'content-type': 'application/json' }) };
  return (await fetch(`${url}/api/${route}`, { method, headers, body: body && JSON.stringify(body) })).json();
};
const clustersOf = async (url: string) =>
  (await api(url, 'clusters')).clusters.map(({ id, members }: ClusterView) => `${id} ${members[0]}`);
const isServing = (port: number) =>
  fourLetter(port, 'srvr').then(
    (text) => text.includes('Mode:'),
    () => false,
  );
const button = (name: string) => page.getByRole('button', { name, exact: true });
const row = (name: string) => page.getByRole('treeitem', { name: new RegExp(`^${name}\\b`) });

test('with free ports the bundled ensemble starts, and once stopped it stays stopped with its data', async () => {
  let console = await start();
  expect(console.url).toBe('http://127.0.0.1:3000');
  const client = connectTo(2181);
  await client.create('/kept', null, openAcl, 'persistent');
  await client.close();
  await page.goto(console.url);
  await page.getByRole('link', { name: 'Tree', exact: true }).click();
  await row('kept').waitFor();

  const second = launch();
  expect(await second.exited).toBe(1);
  expect(second.output()).toMatch(/^Zoodeck is already running at http:\/\/127\.0\.0\.1:3000\n/);

  await page.getByRole('link', { name: 'Overview', exact: true }).click();
  await button('Stop ensemble').click();
  await page.getByRole('alertdialog').getByRole('button', { name: 'Stop' }).click();
  // The Overview shows the same heading until it has been left.
  await page.waitForURL(({ pathname }) => !pathname.startsWith('/c/'));
  await page.getByRole('heading', { name: 'The bundled ensemble is stopped' }).waitFor();
  await page.goBack();
  await page.getByRole('link', { name: 'Start it under Add cluster' }).waitFor();
  expect(await Promise.all([2181, 2182, 2183, 2184].map(isServing))).not.toContain(true);
  const stored = await api(console.url, 'settings/storage/clusters');
  expect(stored.clusters).toMatchObject([{ state: 'inactive' }]);

  await console.stop(20_000);
  console = await start();
  expect(console.output()).toContain('Bundled servers:   stopped');
  expect(await isServing(2181)).toBe(false);
  await page.goto(console.url);
  await button('Start').click();
  await page.getByRole('link', { name: 'Tree', exact: true }).click();
  await row('kept').waitFor();

  await console.stop(20_000);
  console = await start();
  expect(await clustersOf(console.url)).toEqual(['local 127.0.0.1:2181']);
});

test('a server on 2181 is offered, one click opens its tree, and it keeps its port from then on', async () => {
  const member = await startMember('apache', { port: 2181, isStock: true });
  cleanups.push(() => member.stop());
  const company = await fillCompany(2181);
  let console = await start();
  expect(console.output()).toContain('not started, because port 2181 is in use');
  await page.goto(console.url);
  const offer = page.getByRole('region', { name: 'A server is running on this computer' });
  expect(await offer.textContent()).toMatch(/127\.0\.0\.1:2181.*ZooKeeper 3\.\S+, standalone, [\d,]+ znodes/);
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  expect(await clustersOf(console.url)).toEqual([]);
  expect(['zk1', 'console/bundled.json'].filter((name) => existsSync(path.join(data, name)))).toEqual([]);

  await page.keyboard.press('Enter');
  await row('dubbo').click();
  await page.waitForURL(/path=(%2F|\/)dubbo/);
  expect(await api(console.url, 'settings/local-ensembles')).toEqual({ ensembles: [] });

  await page.goto(`${console.url}/settings/add-cluster`);
  await page.getByRole('textbox', { name: 'Connection string' }).fill('zookeeper://localhost:2181');
  await page.getByText('This address has already been added as localhost:2181.').waitFor();

  // The next morning, the console starts before the developer's own server.
  await company.close();
  await console.stop(20_000);
  await member.halt();
  console = await start();
  expect(await isServing(2181)).toBe(false);
  expect((await api(console.url, 'settings/bundled/start', 'POST')).bundled.connect).toMatch(
    /^127.0.0.1:2281,/,
  );
  await member.restart();
  await page.goto(console.url);
  await page.waitForURL(/\/c\/localhost-2181\/tree\?path=(%2F|\/)dubbo/);

  // The list keeps its address, and is a page to return to as well.
  await page.getByRole('link', { name: 'Zoodeck' }).click();
  await page.getByRole('heading', { name: 'All clusters' }).waitFor();
  await page.goto(console.url);
  await page.getByRole('heading', { name: 'All clusters' }).waitFor();
});

test('the three members of a tutorial are one offer, with a leader and two followers', async () => {
  const ensemble = await startLocalEnsemble([2181, 2182, 2183]);
  cleanups.push(ensemble.stop);
  await page.goto((await start()).url);
  const offer = page.getByRole('region', { name: 'An ensemble is running on this computer' });
  expect(await offer.textContent()).toContain(ensemble.connect);
  await button('Open tree').click();
  await row('zookeeper').waitFor();
  await page.getByRole('link', { name: 'Overview', exact: true }).click();
  await page.locator('[data-verdict=safe]').waitFor();
  const { members } = await api('http://127.0.0.1:3000', 'clusters/localhost-2181/overview');
  expect(members.map(({ role }: { role: string }) => role).sort()).toEqual([
    'follower',
    'follower',
    'leader',
  ]);
});

test('other programs on 2181 and 3000 move the console and the bundled ensemble, but no named port', async () => {
  const frees = [await occupy(2181), await occupy(3000)];
  for (const [args, env, port] of [
    [['--port', '3000'], {}, 3000],
    [['--server-port', '2181'], {}, 2181],
    [[], { container: 'oci' }, 3000],
    [[], { INVOCATION_ID: '1', ZOODECK_PORT: '3005' }, 2181],
  ] as const) {
    const refused = launch(args, env);
    expect(await refused.exited).toBe(1);
    expect(refused.output()).toContain(`Port ${port} on 127.0.0.1 is taken by another program.`);
  }

  const file = path.join(data, 'zoodeck.yaml');
  writeFileSync(file, 'mcp: false\n');
  let console = await start('--config', file);
  expect(console.url).toBe('http://127.0.0.1:3001');
  const reload = async () => expect((await api(console.url, 'settings/reload', 'POST')).invalid).toBeNull();
  await reload();
  expect(await clustersOf(console.url)).toEqual([]);
  await page.goto(console.url);
  await button('Start').waitFor();
  expect(await button('Open tree').count()).toBe(0);
  await button('Start').click();
  await page.getByRole('link', { name: 'Tree', exact: true }).click();
  await row('zookeeper').waitFor();
  await reload();
  expect(await clustersOf(console.url)).toEqual(['local 127.0.0.1:2281']);

  // Clients know the new ports by now.
  await console.stop(20_000);
  for (const free of frees) await free();
  console = await start();
  expect(await clustersOf(console.url)).toEqual(['local 127.0.0.1:2281']);
});

test.each(['Start', 'Open tree'])(
  'after %s, a link that is clicked while the new cluster loads is followed',
  async (name) => {
    const own = await startMember('zoodeck', { port: 2181 });
    cleanups.push(() => own.stop());
    await page.goto((await start()).url);
    const releaseCluster = await holdRequests(
      page,
      ({ pathname, searchParams }) => pathname === '/api/clusters' && searchParams.has('id'),
    );
    const releasePage = await holdRequests(page, ({ pathname }) => /^\/c\/.*\/watches$/.test(pathname));
    await button(name).click();
    await page.getByRole('link', { name: 'Watches', exact: true }).click();
    releaseCluster();
    await page.getByRole('button', { name: /switch/i }).waitFor();
    releasePage();
    await page.waitForURL(/\/c\//);
    expect(page.url()).toMatch(/\/watches$/);
  },
);

test('after Open tree, the form for another cluster stays hidden while the tree loads', async () => {
  const own = await startMember('zoodeck', { port: 2181 });
  cleanups.push(() => own.stop());
  await page.goto((await start()).url);
  const release = await holdRequests(page, ({ pathname }) => /^\/c\/.*\/tree$/.test(pathname));
  await button('Open tree').click();
  await page.getByRole('button', { name: /switch/i }).waitFor();
  await page.getByRole('region', { name: /is running on this computer/ }).waitFor();
  expect(await page.getByRole('textbox').count()).toBe(0);
  release();
  await row('zookeeper').waitFor();
  await page.goBack();
  await page.getByRole('textbox').first().waitFor();
});

test('members whose folder is in use, or whose file is the user’s own, do not move', async () => {
  const { url } = await start();
  await api(url, 'settings/bundled/stop', 'POST');
  const free = await occupy(2182);
  const failure = async () => (await api(url, 'settings/bundled/start', 'POST')).error?.details;
  const folder = path.join(data, 'zk2');
  const config = path.join(data, 'zk2/zoo.cfg');
  writeFileSync(path.join(folder, 'zookeeper_server.pid'), String(process.pid));
  expect(await failure()).toEqual({ reason: 'folderInUse', folder, pid: process.pid });

  rmSync(path.join(folder, 'zookeeper_server.pid'));
  writeFileSync(config, readFileSync(config, 'utf8').replace(/^#.*\n/, ''));
  await page.goto(url);
  await button('Start').click();
  await page.getByRole('alert').filter({ hasText: 'Another program uses port 2182' }).waitFor();
  await free();
  expect(await failure()).toBeUndefined();
  expect(await clustersOf(url)).toEqual(['local 127.0.0.1:2181']);
});

test('a second connection to the bundled ensemble stops and moves with it, and never shows another server', async () => {
  let console = await start();
  const { connect } = (await api(console.url, 'settings/bundled')).bundled;
  const auth = [{ scheme: 'digest', secret: 'ann:pw' }];
  await api(console.url, 'settings/clusters', 'POST', { id: 'ann', connect, auth });
  await api(console.url, 'settings/bundled/stop', 'POST');
  expect(await api(console.url, 'clusters')).toEqual({ clusters: [], version: expect.any(String) });
  await api(console.url, 'settings/bundled/start', 'POST');
  expect(await clustersOf(console.url)).toEqual(['local 127.0.0.1:2181', 'ann 127.0.0.1:2181']);

  await console.stop(20_000);
  const own = await startMember('zoodeck', { port: 2181 });
  cleanups.push(() => own.stop());
  console = await start();
  expect(await clustersOf(console.url)).toEqual([]);
  expect((await api(console.url, 'settings/local-ensembles')).ensembles).toMatchObject([
    { connect: own.address },
  ]);
  // The user's own cluster may have the very same addresses.
  await api(console.url, 'settings/clusters', 'POST', { id: 'own', connect });
  expect(await clustersOf(console.url)).toEqual(['own 127.0.0.1:2181']);
  await api(console.url, 'settings/bundled/start', 'POST');
  const moved = ['local 127.0.0.1:2281', 'ann 127.0.0.1:2281', 'own 127.0.0.1:2181'];
  expect(await clustersOf(console.url)).toEqual(moved);
  const { clusters, questions } = await api(console.url, 'settings/clusters');
  expect(clusters[1].storedSecrets).toEqual(['auth.0.secret']);
  // Only the moved connection is asked about, as any cluster is whose addresses have all changed.
  expect(questions.filter(({ cluster }: { cluster: string }) => cluster !== 'ann')).toEqual([]);
});
