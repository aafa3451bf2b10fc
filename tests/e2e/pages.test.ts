import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { describeMatrix, extended } from '../support/extended';
import { memberKinds } from '../support/member';
import { axeFaultsLightAndDark } from './axe';
import { holdRequests } from './held-requests';
import { sharedPage } from './navigation';
import { loadSample, overflowOf, pageNames, pageUrl } from './pages';
import { readOnlyCluster, setScene, type Scene } from './scene';

// Tests every page against Apache's server and ours: accessible, at every width, in both languages.
let scene: Scene;
beforeAll(async () => {
  scene = await setScene();
  for (const kind of memberKinds) await loadSample(scene.console.url, kind);
});
afterAll(async () => {
  await scene?.stop();
});

/** For each page, an element that appears only after its data has loaded. */
const landmarks = {
  overview: (page: Page) => page.getByText('The server is up'),
  members: (page: Page) => page.getByRole('region', { name: 'Members' }).getByText('Standalone'),
  systems: (page: Page) => page.getByText('No applications found'),
  tree: (page: Page) => page.getByRole('treeitem').filter({ hasText: /^zoodeck-sample/ }),
  changes: (page: Page) => page.getByRole('grid', { name: 'Changes' }).getByText('/zoodeck-sample').first(),
  metrics: (page: Page) => page.getByRole('heading', { name: 'Outstanding requests' }),
  sessions: (page: Page) => page.getByRole('grid', { name: 'Sessions' }).getByText('console'),
  locks: (page: Page) => page.getByRole('button', { name: 'Search subtree' }),
  jobs: (page: Page) => page.getByText('No jobs yet'),
  watches: (page: Page) => page.getByText('No watches yet'),
  search: (page: Page) => page.getByLabel('Text to find'),
  usage: (page: Page) => page.getByRole('option', { name: /^zoodeck-sample/ }),
  audit: (page: Page) => page.getByRole('list', { name: 'Audit log' }).getByText('/zoodeck-sample').first(),
  console: (page: Page) => page.getByRole('region', { name: 'Requests to members, by purpose' }),
  compare: (page: Page) => page.getByRole('group', { name: 'Left side' }),
  alerts: (page: Page) => page.getByText(/in the last 30 days$/),
  checks: (page: Page) => page.getByText('No checks yet'),
  backups: (page: Page) => page.getByText('No backups yet'),
  // While the first command is running, a different, disabled button is shown.
  commands: (page: Page) => page.getByRole('button', { name: 'Run again', disabled: false }),
} as const;

test.each(pageNames)(
  '%s loads against Apache’s server, is accessible, fits 390 pixels and renders in Chinese',
  async (name) => {
    const { page, faults, close } = await scene.open();
    const url = pageUrl(scene.console.url, 'apache', name);
    await page.goto(url);
    await landmarks[name](page).first().waitFor();
    expect(await axeFaultsLightAndDark(page)).toEqual([]);
    await page.setViewportSize({ width: 390, height: 844 });
    await expect.poll(() => overflowOf(page)).toBe(0);
    expect(faults).toEqual([]);
    await close();
    const chinese = await fetch(url, { headers: { 'accept-language': 'zh-CN' } });
    expect(await chinese.text()).toMatch(/<html[^>]* lang="zh-CN"[^]*<nav[^]*?\p{Script=Han}/u);
  },
);

test.each([
  ['audit', 'Path or subtree'],
  ['locks', 'Path of a lock or subtree'],
] as const)('%s takes no text before hydration, and keeps what is typed after it', async (name, label) => {
  const { page, faults, close } = await scene.open();
  // Hydration waits for the page's texts.
  const release = await holdRequests(page, ({ pathname }) =>
    pathname.startsWith('/_next/static/page-texts/'),
  );
  await page.goto(pageUrl(scene.console.url, 'apache', name));
  const field = page.getByLabel(label, { exact: true });
  const rendered = await field.inputValue();
  await field.pressSequentially('early');
  expect(await field.inputValue()).toBe(rendered);
  expect(await page.locator('input:read-write:visible, textarea:read-write:visible').count()).toBe(0);
  release();
  await field.fill('/zoodeck-sample');
  await landmarks[name](page).first().waitFor();
  expect(await field.inputValue()).toBe('/zoodeck-sample');
  expect(faults).toEqual([]);
  await close();
});

// bundled.test.ts checks their accessibility against our server.
describe('each page loads its data from our server', extended, () => {
  const visit = sharedPage(() => scene.open());

  test.each(pageNames)('%s', (name) =>
    visit(pageUrl(scene.console.url, 'zoodeck', name), (page) => landmarks[name](page).first().waitFor()),
  );
});

describeMatrix(memberKinds, { extended: ['zoodeck'] })('against %s', (kind) => {
  const visit = sharedPage(() => scene.open());

  test('the overview shows the member’s state', () =>
    visit(pageUrl(scene.console.url, kind, 'overview'), async (page) => {
      await page.getByText('The server is up').waitFor();
      await page.getByText(scene.members[kind].address).first().waitFor();
      await page.getByText('standalone').first().waitFor();
      await page
        .getByText(kind === 'apache' ? '3.8.' : '3.9.')
        .first()
        .waitFor();
    }));

  test('metric charts are drawn and update', () =>
    visit(pageUrl(scene.console.url, kind, 'metrics'), async (page) => {
      // This line gets a point with every sample. A latency has none while no client sends requests.
      const heading = page.getByRole('heading', { name: 'Znodes', exact: true });
      const lines = page.locator('section', { has: heading }).locator('path.recharts-line-curve');
      await lines.first().waitFor({ state: 'attached' });
      await page.getByRole('button', { name: 'Range Last 15 min' }).waitFor();
      const before = await lines.first().getAttribute('d');
      await expect.poll(() => lines.first().getAttribute('d')).not.toBe(before);
    }));

  test('the time cursor from the pointer or keyboard appears on every chart', () =>
    visit(pageUrl(scene.console.url, kind, 'metrics'), async (page) => {
      const charts = page.locator('svg.recharts-surface');
      await charts.locator('path.recharts-curve').first().waitFor({ state: 'attached' });
      const cursors = charts.locator('line[stroke="var(--ink-3)"]');
      const onEvery = () => expect.poll(async () => (await charts.count()) - (await cursors.count())).toBe(0);
      await charts.nth(0).hover();
      await onEvery();
      await page.getByRole('heading', { name: 'Metrics' }).hover();
      await expect.poll(() => cursors.count()).toBe(0);
      await charts.nth(1).focus();
      await page.keyboard.press('ArrowRight');
      await onEvery();
    }));

  test('a four-letter word is run, and its output is shown parsed and raw', () =>
    visit(`${pageUrl(scene.console.url, kind, 'commands')}?word=srvr`, async (page) => {
      await page.getByRole('button', { name: /^Run/ }).first().click();
      await page.getByText('Node count').first().waitFor();
      await page.getByText('Raw', { exact: true }).first().click();
      await page.getByText('Mode: standalone').waitFor();
    }));
});

describe('a read-only cluster', () => {
  test('disables changes in the browser', async () => {
    const { page, faults, close } = await scene.open();
    await page.goto(pageUrl(scene.console.url, readOnlyCluster, 'tree'));
    await page
      .getByRole('treeitem')
      .filter({ hasText: /^zoodeck-sample/ })
      .waitFor();
    const create = page.getByRole('button', { name: 'Create child' }).first();
    expect(await create.getAttribute('aria-disabled')).toBe('true');
    await page.getByText('Read-only').filter({ visible: true }).first().waitFor();
    expect(faults).toEqual([]);
    await close();
  });

  test('rejects write requests on the server side', async () => {
    const base = `${scene.console.url}/api/clusters/${readOnlyCluster}`;
    const open = [{ scheme: 'world', id: 'anyone', permissions: ['READ', 'ADMIN'] }];
    const routes = [
      ['POST', 'node', { path: '/x', data: null, mode: 'persistent', acl: null }],
      ['PUT', 'data', { path: '/zoodeck-sample', data: '', version: 0 }],
      ['PUT', 'acl', { path: '/zoodeck-sample', acl: open, aversion: 0, allowLockout: true }],
      ['POST', 'jobs', { kind: 'deleteTree', paths: ['/zoodeck-sample'] }],
      ['POST', 'jobs/1', {}],
      ['POST', 'sample', undefined],
      ['DELETE', 'sample', undefined],
    ] as const;
    for (const [method, name, body] of routes) {
      const response = await fetch(`${base}/${name}`, {
        method,
        headers: { origin: scene.console.url, 'content-type': 'application/json' },
        body: JSON.stringify(body),
      });
      const { error } = (await response.json()) as { error: { code: string } };
      expect(`${method} ${name} ${error.code}`).toBe(`${method} ${name} READ_ONLY_CLUSTER`);
    }
  });
});
