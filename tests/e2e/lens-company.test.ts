import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { pagePaths } from '@/lib/queries/paths';
import { startCompany, type Company } from '../support/company';
import { companyZnodes, interfaceOf } from '../support/company-data';
import { axeFaults } from './axe';
import { setStage, type Stage } from './scene';

// A developer's questions about a company's services, on an Apache server that allows only srvr.
const service = `/dubbo/${interfaceOf('order', 'OrderQuery')}`;
const provider = companyZnodes.find(({ path }) => path.startsWith(`${service}/providers/`))!.path;
const advice = /4lw\.commands\.whitelist|zoo\.cfg|admin\.enableServer/;
let company: Company;
let stage: Stage;

beforeAll(async () => {
  company = await startCompany();
  stage = await setStage([], { config: `clusters: [{ id: mall, connect: '${company.member.address}' }]` });
  // This waits for the first scan.
  await fetch(`${stage.console.url}/api/clusters/mall/lenses`);
});
afterAll(async () => {
  await stage?.stop();
  await company?.stop();
});

async function inPage(url: string, locale: string, work: (page: Page) => Promise<void>): Promise<void> {
  const { page, faults, close } = await stage.open({ locale, viewport: { width: 1280, height: 720 } });
  try {
    await page.goto(`${stage.console.url}${url}`);
    await work(page);
    expect(faults).toEqual([]);
  } finally {
    await close();
  }
}

const pathShown = (page: Page, path: string) =>
  page.waitForURL((url) => url.searchParams.get('path') === path);

describe.each([
  {
    locale: 'en-US',
    providers: 'Providers',
    ask: 'Show owner',
    refusal: 'allow the four-letter words',
  },
  { locale: 'zh-CN', providers: '提供者', ask: '查看所属会话', refusal: '需要四字命令' },
])('in $locale', ({ locale, providers, ask, refusal }) => {
  test('Applications lists all services of a host in view, and keeps the search in its address', () =>
    inPage(pagePaths.systems('mall'), locale, async (page) => {
      await page.getByRole('searchbox').fill('10.20.1.11');
      const links = page.getByRole('region', { name: providers, exact: true }).getByRole('link');
      await expect.poll(() => links.count()).toBe(7);
      const last = (await links.last().boundingBox())!;
      expect(last.y + last.height).toBeLessThan(720);
      expect(await axeFaults(page)).toEqual([]);
      await page.waitForURL(/q=10\.20\.1\.11/);
      await page.reload();
      await links.filter({ hasText: 'OrderQueryService' }).last().click();
      await pathShown(page, provider);
    }));

  test('a provider opens without advice, and says once why its owner cannot be read', () =>
    inPage(pagePaths.tree('mall', provider), locale, async (page) => {
      const main = page.getByRole('main');
      await main.getByText('mall-order').first().waitFor();
      const button = page.getByRole('button', { name: ask });
      await button.waitFor();
      expect(await main.innerText()).not.toMatch(advice);
      await button.click();
      await main.getByText(refusal).waitFor();
      const text = await main.innerText();
      expect(text.split('4lw.commands.whitelist')).toHaveLength(2);
      expect(text).not.toMatch(/AdminServer|Refresh to find/);
    }));
});

test('a host’s row leads to the services that it consumes, and Back returns to the hosts', () =>
  inPage(pagePaths.systems('mall', { system: 'dubbo', root: '/dubbo' }), 'en-US', async (page) => {
    await page.getByRole('button', { name: 'Hosts 15' }).click();
    await page.waitForURL(/view=hosts/);
    const row = page.getByRole('row', { name: /^10\.20\.2\.11 mall-pay 4 interfaces/ });
    await row.getByRole('link').last().click();
    await page
      .getByRole('region', { name: 'Consumers', exact: true })
      .getByText('10.20.2.11')
      .first()
      .waitFor();
    expect(await page.getByRole('searchbox').inputValue()).toBe('host=10.20.2.11');
    await page.goBack();
    await row.waitFor();
  }));

test('in a new browser, Ctrl+K opens a service or a host with one Enter, and typing reads no znode', () =>
  inPage(pagePaths.alerts('mall'), 'en-US', async (page) => {
    const input = page.getByRole('dialog').getByRole('combobox');
    const open = async (text: string): Promise<void> => {
      await page.getByRole('dialog').waitFor({ state: 'detached' });
      await page.getByRole('button', { name: 'Command palette' }).first().click();
      await input.pressSequentially(text);
    };
    const requested: string[] = [];
    page.on('request', (request) => requested.push(new URL(request.url()).pathname));
    await open('OrderQueryService');
    await page.getByRole('option', { selected: true, name: /Providers in \/dubbo/ }).waitFor();
    expect(requested.filter((path) => /\/(children|node|searches|known-names)$/.test(path))).toEqual([
      '/api/clusters/mall/known-names',
    ]);
    expect(await axeFaults(page)).toEqual([]);
    await input.press('Enter');
    await pathShown(page, `${service}/providers`);
    await open('gateway');
    await input.press('Enter');
    await pathShown(page, '/services/gateway');
    await open('10.20.1.11');
    await input.press('Enter');
    await page.getByRole('button', { name: 'Providers 7', pressed: true }).waitFor();
  }));

test('the Overview links to Members, which has the advice', () =>
  inPage(pagePaths.overview('mall'), 'en-US', async (page) => {
    const main = page.getByRole('main');
    const link = main.getByRole('link', { name: 'Open Members' });
    await main.getByText('The members do not expose some metrics.').waitFor();
    expect(await main.innerText()).not.toMatch(advice);
    await link.click();
    await main
      .getByText(/^4lw\.commands\.whitelist=/)
      .first()
      .waitFor();
  }));
