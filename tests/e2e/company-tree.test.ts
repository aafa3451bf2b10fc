import type { Locator, Page } from 'playwright-core';
import { describe, expect, onTestFinished, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { pagePaths } from '@/lib/queries/paths';
import { companyZnodes, gateways, interfaceOf } from '../support/company-data';
import { cluster, companyStage } from './company-stage';
import { laptop, phone } from './everyday-stage';
import { valueText } from './pages';
import { treeRow } from './znode-menu';

// The tree with a company's names: how they are shortened, the cursor, and a renamed row.
const { stage, open } = companyStage();

const openTree = async (path: string, screen = laptop): Promise<Page> => {
  const page = await open(pagePaths.tree(cluster, path), screen);
  await page.getByRole('navigation', { name: 'Path' }).waitFor();
  return page;
};
const pathOf = (page: Page) => new URL(page.url()).searchParams.get('path');
const query = interfaceOf('order', 'OrderQuery');

/** Returns the names as they are drawn. One that runs over its edge ends in `CLIPPED`. */
const drawnNames = (within: Locator): Promise<string[]> =>
  within.locator('bdi').evaluateAll((names) =>
    names.map((name) => {
      const over = name.getBoundingClientRect().right - name.parentElement!.getBoundingClientRect().right;
      return name.textContent + (over > 1 ? 'CLIPPED' : '');
    }),
  );

describe('names', () => {
  test('each row has its whole class name, and what distinguishes its package', async () => {
    const page = await openTree(`/dubbo/${query}`);
    const services = () =>
      drawnNames(page.getByRole('tree')).then((names) => names.filter((name) => name.includes('.')));
    await expect.poll(services).toContain('c.e.m.order.a.s.OrderQueryService');
    const names = await services();
    expect(names.filter((name) => !/^c\.e\.m\.\w+\.a\.s\.[A-Z]\w+Service$/.test(name))).toEqual([]);
    expect(new Set(names).size).toBe(names.length);
    await page.setViewportSize({ width: 1920, height: 1080 });
    await expect.poll(services).toContain(query);
  });

  test.each([390, 1100, 1280, 1500])(
    'the classes of a package line up at %i px, also after scrolling',
    async (width) => {
      const page = await open(`${pagePaths.tree(cluster)}?open=/dubbo`, { viewport: { width, height: 720 } });
      const forms = new Map<string, Set<string>>();
      const rows = page.getByRole('treeitem').filter({ hasText: 'com.example.mall.' });
      for (const top of [0, 600, 1_500, 0]) {
        await page.getByRole('tree').evaluate((tree, y) => tree.parentElement!.scrollTo(0, y), top);
        await rows.getByTitle(/child/).first().waitFor();
        const names = await rows
          .locator('bdi')
          .evaluateAll((all) =>
            all.map((name) =>
              [name.parentElement!.firstChild!.textContent!, name.textContent].map((text) =>
                text.replace(/[A-Z].*/, ''),
              ),
            ),
          );
        for (const [whole = '', drawn = ''] of names)
          forms.set(whole, (forms.get(whole) ?? new Set<string>()).add(drawn));
      }
      expect(forms.size).toBeGreaterThan(1);
      expect([...forms.values()].filter(({ size }) => size > 1)).toEqual([]);
    },
  );

  test.each([laptop, phone])(
    'the heading and the breadcrumbs keep it at $viewport.width px',
    async (screen) => {
      const page = await openTree(`/dubbo/${query}/providers`, screen);
      const bar = page.getByRole('navigation', { name: 'Path' });
      const kept = expect.stringMatching(/^[a-z.…]+OrderQueryService$/);
      await expect.poll(() => drawnNames(bar)).toEqual(['dubbo', kept, 'providers']);
      await bar.getByRole('button', { name: query }).click();
      await expect.poll(() => drawnNames(bar)).toEqual(['dubbo', kept]);
    },
  );

  test('only providers that would look alike have a checksum, and none offers a child', async () => {
    const { path } = companyZnodes.find((znode) => znode.path.includes('CartService/providers/'))!;
    const page = await openTree(path);
    const checksums = async () =>
      (await drawnNames(page.getByRole('tree'))).filter((name) => name.includes('#'));
    await page.getByRole('treeitem').filter({ hasText: '10.20.1.13' }).waitFor();
    expect(await checksums()).toEqual([]);
    await page.getByRole('tab', { name: 'Value' }).waitFor();
    expect(await page.getByRole('button', { name: 'Create child' }).count()).toBe(0);
    await stage.company.client.create(path.replace('pid%3D', 'pid%3D9'), null, openAcl, 'ephemeral');
    await expect.poll(async () => new Set(await checksums()).size).toBe(2);
  });
});

test('a folder shows the size of a real value, but not of its creator’s address', async () => {
  const values = {
    '': '10.20.1.11',
    '/providers': '10.20.1.11',
    '/db.host': '10.20.1.11',
    '/app': 'owner=anna',
    '/app/a': '',
  };
  for (const [path, text] of Object.entries(values))
    await stage.company.client.create(`/a-folder${path}`, Buffer.from(text), openAcl, 'persistent');
  onTestFinished(async () => {
    for (const path of Object.keys(values).reverse())
      await stage.company.client.delete(`/a-folder${path}`, -1);
  });
  const page = await openTree('/a-folder/app');
  for (const name of ['app', 'db.host']) await treeRow(page, name).getByText('10 B').waitFor();
  await treeRow(page, 'a-folder').getByTitle('3 children').waitFor();
  for (const name of ['a-folder', 'providers'])
    expect(await treeRow(page, name).innerText()).not.toMatch(/\d\sB/);
  await stage.company.client.setData('/a-folder', Buffer.from('owner=bert'), -1);
  await treeRow(page, 'a-folder').getByText('10 B').waitFor();
});

test.each(['', '/'])('a cluster’s address that ends in %j opens its Overview', async (end) => {
  const page = await open(`/c/${cluster}${end}`);
  await page.waitForURL(({ pathname }) => pathname === pagePaths.overview(cluster));
});

test('an instance’s row has its whole address beside its id', async () => {
  const [id, host] = Object.entries(gateways)[0]!;
  const page = await openTree(`/services/gateway/${id}`);
  const label = treeRow(page, id).getByText(`${host}:8080`);
  const hiddenPx = await label.evaluate((one) => {
    const text = document.createRange();
    text.selectNodeContents(one);
    return text.getBoundingClientRect().width - one.getBoundingClientRect().width;
  });
  expect(hiddenPx).toBeLessThan(0.1);
});

test('a long address keeps its port, and takes no column’s place', async () => {
  const folder = `/dubbo/${interfaceOf('user', 'Login')}/providers`;
  const url =
    'tri://user-0.user-headless.production.svc.cluster.local:50051/x?application=user&dubbo.tag=gray';
  await stage.company.client.create(`${folder}/${encodeURIComponent(url)}`, null, openAcl, 'ephemeral');
  const grid = (await openTree(folder)).getByRole('grid');
  await expect.poll(() => drawnNames(grid)).toContainEqual(expect.stringMatching(/^user-0.*….*:50051$/));
  const widths = await grid
    .getByRole('columnheader')
    .evaluateAll((heads) => heads.map((head) => head.clientWidth));
  expect(widths).toHaveLength(8);
  expect(Math.min(...widths)).toBeGreaterThan(25);
});

test.each(['en-GB', 'zh-CN'])('a service’s hosts are three actions away in %s', async (locale) => {
  const page = await open(pagePaths.overview(cluster), { ...laptop, locale });
  const answerTo = async (text: string, answer: RegExp): Promise<void> => {
    await page
      .getByRole('button', { name: /^(Command palette|搜索节点、服务或命令)/ })
      .first()
      .click();
    await page.getByRole('dialog').getByRole('combobox').fill(text);
    await page.getByRole('option', { selected: true, name: /\/(dubbo|services)/ }).waitFor();
    await page.keyboard.press('Enter');
    await expect.poll(() => page.getByRole('grid').innerText()).toMatch(answer);
  };
  await answerTo(
    'OrderQueryService',
    /1\.11:20880\s[^]*?\s10\s[^]*1\.12:20880\s[^]*?\s50\s[^]*1\.13:20880\s/,
  );
  await answerTo('gateway', /10\.20\.9\.1:8080[^]*10\.20\.9\.2:8080[^]*10\.20\.9\.3:8080/);
});

describe('the cursor', () => {
  const settings = '/config/mall-order';
  async function clickFirstSetting(): Promise<Page> {
    const page = await openTree(`${settings}/server.port`);
    await treeRow(page, 'feature.newCheckout').click();
    await expect.poll(() => pathOf(page)).toBe(`${settings}/feature.newCheckout`);
    return page;
  }

  test('the page follows the keys, F2 acts on the shown znode, and Back leaves all that they passed', async () => {
    const page = await clickFirstSetting();
    for (const name of ['logging.level.root', 'notice.text', 'server.port']) {
      await page.keyboard.press('ArrowDown');
      await valueText(page, `${settings}/${name}`).waitFor();
      await expect.poll(() => pathOf(page)).toBe(`${settings}/${name}`);
    }
    await page.keyboard.press('F2');
    expect(await page.getByRole('textbox', { name: 'New name' }).inputValue()).toBe('server.port');
    await page.keyboard.press('Escape');
    await page.goBack();
    await valueText(page, `${settings}/feature.newCheckout`).getByText('false').waitFor();
  });

  test('a held key reads only the znodes at which it starts and ends', async () => {
    const page = await clickFirstSetting();
    const read = new Set<string>();
    page.on('request', (request) => {
      const url = new URL(request.url());
      if (url.pathname.endsWith('/node')) read.add(url.searchParams.get('path')!.slice(settings.length + 1));
    });
    // A busy machine must not look like a pause.
    await page.clock.install();
    await page.clock.pauseAt(Date.now() + 60_000);
    for (let step = 0; step < 8; step += 1) await page.keyboard.down('ArrowDown');
    await page.keyboard.up('ArrowDown');
    await page.clock.resume();
    await valueText(page, `${settings}/spring.redis.host`).waitFor();
    read.delete('feature.newCheckout');
    read.delete('logging.level.root');
    expect([...read]).toEqual(['spring.redis.host']);
  });

  test('Delete acts on the shown znode, also if its folder was closed', async () => {
    const page = await clickFirstSetting();
    await treeRow(page, 'mall-order').locator('[data-chevron]').click();
    await page.keyboard.press('Delete');
    const title = page.getByRole('dialog').getByRole('heading');
    expect(await title.innerText()).toContain('feature.newCheckout');
  });

  test('typing a class name moves to it', async () => {
    const page = await openTree(`/dubbo/${query}`);
    await treeRow(page, query).waitFor();
    await page.getByRole('tree').focus();
    await page.clock.install();
    await page.clock.pauseAt(Date.now() + 60_000);
    await page.keyboard.type('Settle');
    await page.clock.resume();
    await expect.poll(() => pathOf(page)).toBe(`/dubbo/${interfaceOf('pay', 'Settlement')}`);
  });

  test('in a narrow window, the keys keep the tree in view until Enter', async () => {
    const page = await open(pagePaths.tree(cluster), { viewport: { width: 600, height: 800 } });
    await treeRow(page, 'dubbo').waitFor();
    await page.getByRole('tree').focus();
    for (const key of ['ArrowDown', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
    await expect.poll(() => pathOf(page)).toBe('/dubbo');
  });
});

test('a renamed folder changes its name and stays open, and nothing is shown as deleted', async () => {
  const page = await openTree('/config/mall-pay/server.port');
  await treeRow(page, 'mall-pay').click();
  await page.getByRole('grid', { name: 'Children' }).getByText('8080').waitFor();
  const seen: string[] = [];
  await page.exposeFunction('report', (text: string) => seen.push(text));
  await page.getByRole('main').evaluate((main: HTMLElement) => {
    const { report } = window as unknown as { report: (text: string) => void };
    const look = () =>
      /deleted|no longer exists|unknown/.exec(main.innerText)?.forEach((text) => report(text));
    new MutationObserver(look).observe(main, { childList: true, subtree: true, characterData: true });
  });
  await page.keyboard.press('F2');
  await page.getByRole('textbox', { name: 'New name' }).fill('mall-payment');
  await page.keyboard.press('Enter');
  await page.getByRole('region', { name: '/config/mall-payment' }).getByText('8080').waitFor();
  await treeRow(page, 'mall-pay').waitFor({ state: 'detached' });
  await page.getByRole('treeitem', { name: /^mall-payment/, expanded: true }).waitFor();
  expect(seen).toEqual([]);
  await page.getByRole('button', { name: 'Undo', exact: true }).click();
  await page.getByRole('treeitem', { name: /^mall-pay /, expanded: true, selected: true }).waitFor();
  await page.getByRole('region', { name: '/config/mall-pay', exact: true }).getByText('8080').waitFor();
  await treeRow(page, 'mall-payment').waitFor({ state: 'detached' });
});
