import type { Page, Request } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { ClustersResponse } from '@/lib/api/clusters';
import type { OverviewResponse } from '@/lib/api/overview';
import { zhCN } from '@/lib/i18n/zh-CN';
import { refusalPage } from '@/lib/i18n/zh-CN/refusal-page';
import { sample } from '@/lib/i18n/zh-CN/sample';
import { openAcl } from '@/lib/protocol/data';
import { pagePaths } from '@/lib/queries/paths';
import { closePages, openPage, sharedBrowser } from '../support/browser';
import { startCompany, type Company } from '../support/company';
import { companyZnodes, interfaceOf } from '../support/company-data';
import { apiCallerOf, startConsole, type RunningConsole } from '../support/console';
import { MixedEnsemble } from '../support/ensemble-members';
import { until } from '../support/wait';
import { hasEnglish, textsOn, tooltipsOn } from './english-text';
import { navigate } from './navigation';
import { liveIndicator } from './pages';

// Walks the main pages in Chinese, and fails on English. It names no Chinese text itself, so it survives a rewording.

afterAll(closePages);

/** A browser tab in Chinese that collects the English on the pages that it shows. */
async function openWalk(running: RunningConsole) {
  const { page } = await openPage(await sharedBrowser(), { locale: 'zh-CN' });
  const pending = new Set<Request>();
  // Live pages never stop asking, so only the first request of a visit to each route is awaited.
  const asked = new Set<string>();
  page.on('request', (request) => {
    const { pathname } = new URL(request.url());
    if (request.resourceType() !== 'eventsource' && !asked.has(pathname)) pending.add(request);
    asked.add(pathname);
  });
  page.on('requestfinished', (request) => pending.delete(request));
  page.on('requestfailed', (request) => pending.delete(request));
  const english = new Map<string, string>();
  const seen = new Set<string>();
  const isLoaded = async () =>
    pending.size === 0 && (await page.locator('.skeleton:visible').count()) === 0 && pending.size === 0;
  const look = async (): Promise<void> => {
    await page.locator('main').waitFor();
    await until(`${page.url()} has loaded`, async () => (await isLoaded()) || undefined);
    for (const text of [...(await textsOn(page)), ...(await tooltipsOn(page))]) {
      seen.add(text);
      if (hasEnglish(text)) english.set(text, page.url().slice(running.url.length));
    }
  };
  const visit = async (...addresses: readonly string[]): Promise<void> => {
    for (const address of addresses) {
      asked.clear();
      await navigate(page, running.url + address);
      await look();
    }
  };
  /** Returns what was read since the last call. */
  const finish = () => {
    const result = { english: Object.fromEntries(english), text: [...seen].join('\n') };
    english.clear();
    seen.clear();
    return result;
  };
  return { page, look, visit, finish };
}
type Walk = Awaited<ReturnType<typeof openWalk>>;

const tabOf = (cluster: string, path: string, tab: string): string =>
  `${pagePaths.tree(cluster, path)}&tab=${tab}`;

async function lookAtProblems({ page, look }: Walk): Promise<void> {
  for (const problem of await page
    .locator(':is([data-problem], [data-verdict]) button[aria-expanded]')
    .elementHandles()) {
    await problem.evaluate((button: HTMLElement) => button.ariaExpanded === 'false' && button.click());
    await look();
  }
}

async function lookAtSession({ page, look }: Walk): Promise<void> {
  await liveIndicator(page).click();
  const panel = page.getByRole('dialog');
  await panel.getByRole('heading', { name: zhCN.frame.session.label }).waitFor();
  await look();
  await page.keyboard.press('Escape');
  await panel.waitFor({ state: 'hidden' });
}

/** The pages that show the state of the members. */
async function walkHealth(walk: Walk, cluster: string, member: string): Promise<void> {
  await walk.visit(pagePaths.overview(cluster));
  await lookAtProblems(walk);
  await lookAtSession(walk);
  await walk.visit(
    pagePaths.members(cluster),
    pagePaths.member(cluster, member),
    pagePaths.metrics(cluster),
    pagePaths.sessions(cluster),
    pagePaths.alerts(cluster),
    pagePaths.fleet(),
  );
}

const walkData = (walk: Walk, cluster: string, path: string): Promise<void> =>
  walk.visit(
    pagePaths.tree(cluster, path),
    pagePaths.watches(cluster),
    pagePaths.changes(cluster),
    pagePaths.systems(cluster),
  );

async function watch(running: RunningConsole, cluster: string, path: string): Promise<void> {
  // The toast of a change has the value as plain text, without markup.
  const body = { watches: [{ path, mode: 'subtree', isMuted: true }] };
  expect((await apiCallerOf(running, cluster)('PUT', 'saved-watches', body)).status).toBe(200);
}

describe('the detector', () => {
  test.each([
    '127.0.0.1:2181 does not allow the word cons, and no AdminServer of its own answers.',
    'No AdminServer answers at 127.0.0.1:8080.',
    '控制台 · start the sample',
    'Bundled ensemble',
    '概览 · Bundled server · Zoodeck',
    '无法读取：The console may not read /kafka.',
    'zk1 refuses connections.',
  ])('reports %s', (text) => expect(hasEnglish(text)).toBe(true));

  test.each([
    'Apache ZooKeeper 3.8.0',
    'Spring Cloud、ClickHouse Keeper 和 Kafka Broker',
    'zk1 Leader',
    'Controller epoch: 7',
    '请设置 4lw.commands.whitelist=srvr, mntr, cons',
    'com.example.mall.order.api.service.OrderQueryService /dubbo/config world:anyone',
    'gateway host-1.example:8080',
    '12 ms 0x100000002 maxClientCnxns',
  ])('passes %s', (text) => expect(hasEnglish(text)).toBe(false));

  test('reads attributes and sentences across elements, but neither code, data nor folded text', async () => {
    const { page, close } = await openPage(await sharedBrowser());
    await page.setContent(`<title>the title</title>
      <p>Bundled <b>ensemble</b></p> <button title="a tooltip" aria-label="a label"></button>
      <p lang="en">marked as English</p> <code>some code</code> <p translate="no">a user’s value</p>
      <details><summary>zk1</summary><p>a folded message</p></details> <p hidden>a hidden text</p>
      <div style="display: flex"><span>one</span> <span>cell</span></div>`);
    expect((await textsOn(page)).filter(hasEnglish).sort()).toEqual(
      ['the title', 'Bundled ensemble', 'a tooltip', 'a label', 'marked as English'].sort(),
    );
    await close();
  });
});

describe('the bundled ensemble', () => {
  const cluster = 'local';
  let running: RunningConsole;
  let walk: Walk;
  let page: Page;
  beforeAll(async () => {
    running = await startConsole({ ensemble: true, env: { ZOODECK_SAMPLE_SECONDS: '2' } });
    walk = await openWalk(running);
    ({ page } = walk);
  });
  afterAll(async () => {
    await page?.close();
    await running?.stop();
  });

  test('has no English with its sample', async () => {
    await walk.visit(pagePaths.overview(cluster));
    await page.getByRole('button', { name: zhCN.overview.sample.start }).click();
    await page.getByRole('heading', { name: sample.title }).first().waitFor();
    await watch(running, cluster, '/zoodeck-sample');
    await walkHealth(walk, cluster, `127.0.0.1:${running.serverPort}`);
    await walkData(walk, cluster, '/zoodeck-sample');
    await walk.visit(
      tabOf(cluster, '/zoodeck-sample', 'children'),
      tabOf(cluster, '/zoodeck-sample', 'history'),
      pagePaths.clusterSettings(),
    );
    const { english, text } = walk.finish();
    expect(english).toEqual({});
    expect(text).toContain(zhCN.apiTexts.bundledEnsemble);
    expect(text).toContain(zhCN.apiTexts.reasons.startSample);
    expect(await tooltipsOn(page)).not.toEqual([]);
  });

  test('follows a switch of the language, while its label in the API stays', async () => {
    await walk.visit(pagePaths.fleet());
    const listed = await page.request.get(`${running.url}/api/clusters`);
    expect(((await listed.json()) as ClustersResponse).clusters[0]!.label).toBe('Bundled ensemble');
    await page.getByRole('button', { name: zhCN.frame.display.label }).click();
    await page.getByRole('menuitemradio', { name: 'English' }).click();
    await page.getByRole('main').getByText('Bundled ensemble').first().waitFor();
  });

  test('the launcher refuses an address in Chinese', async () => {
    const other = await openPage(await sharedBrowser(), { locale: 'zh-CN' });
    expect((await other.page.goto(`${running.url}/c/%E0`))!.status()).toBe(400);
    await other.page.getByRole('heading', { name: refusalPage.request.title }).waitFor();
    expect((await textsOn(other.page)).filter(hasEnglish)).toEqual([]);
    await other.close();
  });
});

describe('a company’s clusters', () => {
  let company: Company;
  let ensemble: MixedEnsemble;
  let running: RunningConsole;
  let walk: Walk;
  beforeAll(async () => {
    [company, ensemble] = await Promise.all([
      startCompany(),
      MixedEnsemble.start({ kinds: ['zoodeck', 'zoodeck', 'zoodeck'] }),
    ]);
    const trio = ensemble.members.map(({ address }) => address).join(',');
    const config = `clusters: [{ id: mall, connect: '${company.member.address}' }, { id: trio, connect: '${trio}' }]`;
    running = await startConsole({ config, env: { ZOODECK_SAMPLE_SECONDS: '2' } });
    walk = await openWalk(running);
  });
  afterAll(async () => {
    await walk?.page.close();
    await running?.stop();
    await Promise.all([company?.stop(), ensemble?.stop()]);
  });

  const untilProblem = (cluster: string, kind: string) =>
    until(`${cluster} has the problem ${kind}`, async () => {
      const { body } = await apiCallerOf(running, cluster)('GET', 'overview');
      return (body as OverviewResponse).problems.some((problem) => problem.kind === kind) || undefined;
    });
  const refuses = (member: string): string => zhCN.faults.refused.replace('{member}', member);

  test('have no English on a stock server', async () => {
    const providers = `/dubbo/${interfaceOf('order', 'OrderQuery')}/providers`;
    const ephemeral = companyZnodes.find(({ path }) => path.startsWith(`${providers}/`))!.path;
    const value = '/config/application/application.yml';
    await watch(running, 'mall', '/config');
    await walkHealth(walk, 'mall', company.member.address);
    await company.client.create('/config/added', Buffer.from('x=1'), openAcl, 'persistent');
    await walk.visit(
      ...[value, ephemeral, '/secure'].map((path) => pagePaths.tree('mall', path)),
      tabOf('mall', providers, 'children'),
      tabOf('mall', ephemeral, 'stat'),
      tabOf('mall', value, 'acl'),
    );
    await walkData(walk, 'mall', '/missing');
    for (const [system, root] of [
      ['dubbo', '/dubbo'],
      ['kafka', '/kafka'],
    ])
      await walk.visit(pagePaths.systems('mall', { system, root }));
    const { english, text } = walk.finish();
    expect(english).toEqual({});
    expect(text).toContain('OrderQueryService');
  });

  test('have no English while a member is down', async () => {
    const member = ensemble.member(1);
    await walk.visit(pagePaths.tree('trio', '/'));
    await member.kill();
    await untilProblem('trio', 'memberDown');
    await walkHealth(walk, 'trio', member.address);
    const { english, text } = walk.finish();
    expect(english).toEqual({});
    expect(text).toContain(refuses(member.address));
  });

  test('have no English without a quorum', async () => {
    await ensemble.member(2).kill();
    await untilProblem('trio', 'noLeader');
    await walkHealth(walk, 'trio', ensemble.member(3).address);
    await walkData(walk, 'trio', '/zookeeper');
    const { english, text } = walk.finish();
    expect(english).toEqual({});
    expect(text).toContain(zhCN.errors.DISCONNECTED.title);
  });

  test('have no English after the only server has gone', async () => {
    await company.member.kill();
    await untilProblem('mall', 'memberDown');
    await walkHealth(walk, 'mall', company.member.address);
    await walkData(walk, 'mall', '/kafka');
    await walk.visit(pagePaths.metrics('mall', { view: 'timeline' }));
    const { english, text } = walk.finish();
    expect(english).toEqual({});
    expect(text).toContain(refuses(company.member.address));
  });
});
