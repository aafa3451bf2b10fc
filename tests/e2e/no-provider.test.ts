import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { RecorderView } from '@/lib/api/recorder';
import type { ZooKeeperClient } from '@/lib/client/client';
import { pagePaths } from '@/lib/queries/paths';
import { startCompany, type Company } from '../support/company';
import { connectTo } from '../support/connect';
import { consumerOf, instanceIn, providerOf } from '../support/lens-trees/dubbo';
import { plant } from '../support/plant';
import { axeFaults } from './axe';
import { setStage, type Stage } from './scene';

// From Dubbo's "No provider available" to its cause, on an Apache server that allows only srvr.
const [refund, cart, pay, gone] = ['Refund', 'Cart', 'Pay', 'Gone'].map(
  (name) => `com.example.trade.${name}Facade`,
) as [string, string, string, string];
const providersOf = (name: string): string => `/dubbo/${name}/providers`;
const errorFor = (key: string, release = '3.3.6'): string =>
  `org.apache.dubbo.rpc.RpcException: No provider available from registry zk:2181 for service ${key} on consumer 10.0.1.1 use dubbo version ${release}, please check status of providers.`;
let company: Company;
let client: ZooKeeperClient;
let stage: Stage;

beforeAll(async () => {
  company = await startCompany();
  client = connectTo(Number(company.member.address.split(':').at(-1)));
  await plant(client, {
    ...consumerOf(refund, 'version=1.0.0'),
    ...consumerOf(refund, 'version=1.1.0', '10.0.1.2'),
    ...providerOf(refund, 'version=1.1.0'),
    ...providerOf(refund, 'version=1.0.0&group=gray', '10.0.0.7:20880', '/shop'),
    [`/dubbo/mapping/${cart}`]: 'trade',
    [`/dubbo/mapping/${pay}`]: 'trade',
    ...instanceIn('/services', 'trade', '10.0.0.3'),
    ...providerOf(pay, 'version=1.0.0'),
    ...consumerOf(gone, ''),
    ...providerOf(gone, '', '10.0.0.4:20880'),
  });
  stage = await setStage([], { config: `clusters: [{ id: mall, connect: '${company.member.address}' }]` });
  await fetch(`${stage.console.url}/api/clusters/mall/lenses`);
});
afterAll(async () => {
  client?.close();
  await stage?.stop();
  await company?.stop();
});

async function inPage(url: string, locale: string, work: (page: Page) => Promise<void>): Promise<void> {
  const { page, faults, close } = await stage.open({ locale, viewport: { width: 1280, height: 720 } });
  try {
    await page.goto(`${stage.console.url}${url}`);
    await work(page);
    // The browser logs that this interface has no znode.
    expect(faults.filter((fault) => !/404.*CartFacade/.test(fault))).toEqual([]);
  } finally {
    await close();
  }
}

async function jump(page: Page, text: string): Promise<void> {
  await page.getByRole('treeitem').first().waitFor();
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill(text);
  await page.keyboard.press('Enter');
}

const says = (page: Page, text: string | RegExp) => page.getByRole('main').getByText(text).first().waitFor();
const start = pagePaths.tree('mall', '/');

describe.each([
  {
    locale: 'en-US',
    cause: 'The consumer asks for version 1.0.0. The providers have 1.1.0.',
    other: 'has a matching provider',
    level: 'runs Dubbo 2',
  },
  {
    locale: 'zh-CN',
    cause: '它还需要分组 gray，而提供者未设置分组。',
    other: '有匹配的提供者',
    level: '使用 Dubbo 2',
  },
])('in $locale', ({ locale, cause, other, level }) => {
  test('a pasted error opens its cause, and names the other registry', () =>
    inPage(start, locale, async (page) => {
      await jump(page, errorFor(`gray/${refund}:1.0.0`));
      await says(page, cause);
      await says(page, other);
      expect(await axeFaults(page)).toEqual([]);
      await page.reload();
      await says(page, cause);
      await jump(page, errorFor(cart, '2.7.23'));
      await says(page, level);
    }));
});

test('the folder compares what its consumers ask for with what is offered, and forgets a key', () =>
  inPage(start, 'en-US', async (page) => {
    await jump(page, `${refund}:1.1.0`);
    await says(page, '1 provider matches RefundFacade:1.1.0');
    await page.getByRole('button', { name: 'Show the registered consumer without a provider' }).click();
    await says(page, '1 consumer asks for version 1.0.0. The providers have 1.1.0. (cart)');
    await page.waitForURL((url) => !url.searchParams.has('key'));
  }));

test('instances are in the table of providers, also without its znode', () =>
  inPage(pagePaths.tree('mall', providersOf(pay)), 'en-US', async (page) => {
    const rows = page.getByRole('grid').getByRole('row');
    await expect
      .poll(() => rows.allInnerTexts())
      .toEqual([
        expect.stringContaining('Registered by'),
        expect.stringMatching(/10\.0\.0\.1:20880.*interface.*1\.0\.0/s),
        expect.stringMatching(/10\.0\.0\.3:20880.*application.*not stored/s),
      ]);
    await jump(page, 'cart facade');
    await says(page, 'Provided by the application trade');
    expect(await axeFaults(page)).toEqual([]);
    await page.getByRole('button', { name: '10.0.0.3:20880' }).click();
    await page.waitForURL((url) => url.searchParams.get('path') === '/services/trade/10.0.0.3:20880');
  }));

test('Applications has one row for a registry and its instances', () =>
  inPage(pagePaths.systems('mall', { system: 'dubbo', root: '/dubbo' }), 'en-US', async (page) => {
    await page.getByRole('link', { name: /CartFacade/ }).waitFor();
    const rows = await page.getByRole('list', { name: 'Applications' }).getByRole('button').allInnerTexts();
    expect(
      rows
        .filter((text) => text.startsWith('Dubbo'))
        .map((text) => text.split('\n').at(-1))
        .sort(),
    ).toEqual(['/dubbo', '/shop']);
    expect(await page.getByText('Provider addresses').count()).toBe(0);
  }));

test('an empty folder says when its last provider left, and not who created it', async () => {
  const recorder = `${stage.console.url}/api/clusters/mall/recorder`;
  const headers = { 'content-type': 'application/json', origin: stage.console.url };
  expect((await fetch(recorder, { method: 'PUT', headers, body: '{"on":true}' })).status).toBe(200);
  const state = async () => ((await (await fetch(recorder)).json()) as RecorderView).state;
  await expect.poll(state, { timeout: 60_000 }).toBe('level');
  await inPage(pagePaths.tree('mall', providersOf(gone)), 'en-US', async (page) => {
    await says(page, 'Its consumer has a matching provider.');
    await client.delete(Object.keys(providerOf(gone, '', '10.0.0.4:20880'))[0]!, -1);
    await says(page, 'No provider is registered here');
    await page.reload();
    await says(page, /The last one, 10\.0\.0\.4:20880, left at/);
    expect(await page.getByRole('main').innerText()).not.toContain('10.9.9.9');
  });
});
