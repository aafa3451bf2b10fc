import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { pagePaths } from '@/lib/queries/paths';
import { startMember, type Member } from '../support/member';
import { otherClient } from '../support/other-client';
import { plant } from '../support/plant';
import { axeFaults } from './axe';
import { everydayZnodes, serviceOf } from './everyday-data';
import { everydayStage, laptop, phone } from './everyday-stage';
import { fleetRow, overflowOf } from './pages';
import { setStage, type Stage } from './scene';

const patience = { timeout: 60_000 };
const redAndGreen = (scope: Locator) => scope.locator('del, ins').allInnerTexts();
const differences = (page: Page) => page.getByRole('list', { name: 'Differences' });

describe('with a login', () => {
  const { stage, create, open, valueOf } = everydayStage();
  const openCompare = async (query: string, options: Parameters<typeof open>[1] = {}) => {
    const page = await open(undefined, { expected: [/status of 40[04]/], ...options });
    await page.goto(`${stage.running.url}${pagePaths.compare('dev')}?${query}`);
    return page;
  };

  test.each([
    ['laptop', laptop],
    ['phone', phone],
  ])('the list, the details and the plan show what a sync does, on a %s', async (name, screen) => {
    const root = `/ports-${name}`;
    await create({ [`${root}/port`]: '5555' });
    await create({ [`/staging${root}/port`]: '8080' }, stage.other);
    const page = await openCompare(`left=${root}`, { screen });
    await page.getByRole('group', { name: 'Right side' }).getByText('staging').waitFor();
    await page.getByRole('button', { name: 'Compare', exact: true }).click();
    await differences(page).getByText('5555').waitFor();
    expect(await redAndGreen(page.getByRole('main'))).toEqual([
      'staging now',
      'after a sync from dev',
      '8080',
      '5555',
    ]);
    await page.getByRole('button', { name: /^\/port / }).click();
    await expect
      .poll(() => differences(page).innerText(), patience)
      .toMatch(/−\s*staging now[^]*\+\s*after a sync from dev[^]*8080[^]*5555/);
    expect([await axeFaults(page), await overflowOf(page)]).toEqual([[], 0]);
    await page.getByRole('button', { name: `Sync all to staging ${root}` }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByText('1 value to set').waitFor();
    await expect.poll(() => dialog.innerText(), patience).toMatch(/8080[^]*5555/);
    await dialog.getByRole('button', { name: 'Sync', exact: true }).click();
    await page.getByText('Both sides are equal').waitFor();
    expect(await valueOf(`/staging${root}/port`, stage.other)).toBe('5555');
  });

  test('a reader gets no default target, and is shown why a sync cannot run', async () => {
    const page = await openCompare('left=/config', { user: 'rita' });
    const right = page.getByRole('group', { name: 'Right side' });
    const compare = page.getByRole('button', { name: 'Compare', exact: true });
    await right.getByText('Choose a cluster').waitFor();
    expect(await compare.isDisabled()).toBe(true);
    await right.getByRole('combobox', { name: 'Cluster' }).click();
    await page.getByRole('option', { name: /^prod/ }).click();
    await right.getByLabel('Path').fill('/');
    await compare.click();
    await page.getByText('You don’t have permission to run a sync at this path of prod.').waitFor();
    expect(await page.getByRole('button', { name: /^Sync all/ }).isDisabled()).toBe(true);
  });

  test('an invalid rule is marked in its field, and the page recovers when it is corrected', async () => {
    const page = await openCompare('left=/config/payment&right=/config/order-service');
    await page.getByText('3 znodes differ.').waitFor();
    await page.getByRole('button', { name: 'Ignore rules' }).click();
    const ignore = page.getByLabel('Ignore', { exact: true });
    await ignore.fill('/spring.flyway.url\n\nspring.datasource.url');
    await page.getByRole('button', { name: 'Apply rules' }).click();
    const alert = page.getByRole('main').getByRole('alert');
    const message = /^Line 3 is not a valid rule\. spring\.datasource\.url must begin with \//;
    expect(await alert.innerText()).toMatch(message);
    await page.goto(page.url().replace(/&run=[^&]*/, ''));
    expect(await alert.innerText()).toMatch(message);
    await ignore.fill('/spring.flyway.url\n/spring.datasource.url');
    await page.getByRole('button', { name: 'Compare', exact: true }).click();
    await page.getByText('1 znode differs.').waitFor();
    expect(await alert.count()).toBe(0);
  });
});

describe('without a login', () => {
  let stage: Stage;
  let member: Member;
  beforeAll(async () => {
    member = await startMember('apache');
    const client = otherClient(member.port);
    const consumer = `consumer://10.20.4.7/${serviceOf('Invoice')}?application=shop&side=consumer`;
    await plant(client, {
      ...everydayZnodes,
      [`/dubbo/${serviceOf('Invoice')}/providers`]: '',
      [`/dubbo/${serviceOf('Invoice')}/consumers/${encodeURIComponent(consumer)}`]: '',
    });
    client.close();
    const prod = `{ id: prod, connect: '${member.address}/config', production: true, readOnly: true }`;
    stage = await setStage([member], {
      config: `clusters: [{ id: dev, connect: '${member.address}' }, ${prod}]\n`,
    });
  });
  afterAll(() => stage?.stop());
  const visit = async (path: string, steps: (page: Page) => Promise<void>) => {
    const { page, faults, close } = await stage.open(laptop);
    await page.goto(stage.console.url + path);
    await steps(page);
    expect([await axeFaults(page), faults]).toEqual([[], []]);
    await close();
  };

  test('a sync to a read-only cluster is disabled, with the reason', () =>
    visit(
      pagePaths.compare('dev', { left: '/config/payment', right: 'tree:prod:/order-service' }),
      async (page) => {
        await page.getByText('A sync cannot run, because prod is read-only.').waitFor();
        await differences(page).getByText('/spring.flyway.url').waitFor();
        expect(await page.getByRole('button', { name: /^Sync all/ }).isDisabled()).toBe(true);
        expect(await page.getByRole('checkbox').count()).toBe(0);
      },
    ));

  test('Settings has one Access tab, and the earlier addresses lead to it', () =>
    visit(pagePaths.access(), async (page) => {
      for (const name of ['users', 'roles', 'rights', 'tokens', 'password'] as const) {
        await page.goto(stage.console.url + pagePaths[name]());
        await page.getByRole('heading', { name: 'Access', exact: true }).waitFor();
      }
      const tabs = page.getByRole('navigation', { name: 'Settings' }).getByRole('link');
      expect(await tabs.allInnerTexts()).toEqual(['Clusters', 'Access', 'API', 'Console', 'Audit log']);
    }));

  test('a Dubbo problem is visible everywhere, and makes ZooKeeper unhealthy nowhere', () =>
    visit(pagePaths.overview('dev'), async (page) => {
      await page
        .getByRole('list', { name: 'Problems' })
        .getByText(/InvoiceService has no provider/)
        .waitFor();
      await page.getByText('The server is up').waitFor();
      await expect.poll(() => page.title(), patience).toMatch(/^⚠ \S*InvoiceService is down in dev · /);
      await page.getByRole('button', { name: /Switch cluster/ }).click();
      await page.getByRole('option', { name: 'dev Applications down' }).waitFor();
      await page.getByRole('link', { name: 'All clusters' }).click();
      await page.getByRole('heading', { name: '1 of 2 clusters has problems' }).waitFor();
      expect(await fleetRow(page, 'dev').innerText()).toMatch(
        /InvoiceService is down\. ZooKeeper is healthy[^]*InvoiceService has no provider/,
      );
    }));

  test('charts fill the Overview of one server, and come first on its page', () =>
    visit(pagePaths.overview('dev'), async (page) => {
      const chart = page.getByRole('heading', { name: /^(Write|Read|Sync) latency$/ }).first();
      const verdict = await page.getByRole('region', { name: 'Health' }).boundingBox();
      expect((await chart.boundingBox())!.x - verdict!.x).toBeLessThan(30);
      await page.getByRole('link', { name: member.address }).click();
      await page.getByRole('button', { name: 'Analyze a log' }).waitFor();
      await chart.waitFor();
      expect(await page.getByRole('heading', { level: 2 }).first().innerText()).toMatch(
        /^(Write|Read|Sync) latency$/,
      );
      expect(await page.getByRole('region', { name: 'Log', exact: true }).count()).toBe(0);
    }));
});
