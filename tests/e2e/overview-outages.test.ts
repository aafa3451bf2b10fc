import type { Locator } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { startApacheEnsemble, type Ensemble } from '../support/ensemble';
import { consumerOf } from '../support/lens-trees/dubbo';
import { otherClient } from '../support/other-client';
import { plant } from '../support/plant';
import { startWebhook, type Webhook } from '../support/webhook';
import { axeFaults } from './axe';
import { overflowOf, pageUrl, problemsOn } from './pages';
import { setStage, type Stage } from './scene';

// Three Dubbo interfaces have consumers and no provider, while ZooKeeper is healthy.
const consumers = { Stock: 1, Order: 3, Pay: 2 };
const patience = { timeout: 120_000 };
let ensemble: Ensemble;
let client: ZooKeeperClient;
let hook: Webhook;
let stage: Stage;

beforeAll(async () => {
  [ensemble, hook] = await Promise.all([startApacheEnsemble(3), startWebhook()]);
  client = otherClient(ensemble.members[0]!.port, 30_000);
  const trees = Object.entries(consumers).flatMap(([name, count]) =>
    Array.from({ length: count }, (_, index) =>
      consumerOf(`com.acme.${name}`, `interface=com.acme.${name}`, `10.0.1.${index + 1}`),
    ),
  );
  await plant(client, Object.assign({}, ...trees));
  const config = JSON.stringify({
    clusters: [{ id: 'mall', connect: ensemble.address, production: true }],
    alerts: [{ type: 'webhook', url: hook.url }],
  });
  stage = await setStage([], { config });
});
afterAll(async () => {
  await client?.close();
  await Promise.all([stage?.stop(), hook?.stop(), ensemble?.stop()]);
});

/** The colour, the subject and the start of each problem. */
const factsOf = (rows: Locator) =>
  rows.evaluateAll((all) =>
    all.map((row) => [
      row.getAttribute('data-tone'),
      /com\.acme\.\w+/.exec(row.textContent)?.[0],
      row.querySelector('time')?.dateTime,
    ]),
  );

test('the Overview names what is down, fits a laptop, and agrees with Alerts and the timeline', async () => {
  const { page, faults, close } = await stage.open({ viewport: { width: 1280, height: 720 } });
  const rows = problemsOn(page, 'dubbo');
  await page.goto(pageUrl(stage.console.url, 'mall', 'overview'));
  const down = 'com.acme.Order, com.acme.Pay and 1 more are down';
  await page.getByRole('status').getByText(`${down}. ZooKeeper is healthy`).waitFor(patience);
  await expect.poll(() => page.title(), patience).toContain(`⚠ ${down} in mall`);
  await page.locator('.skeleton').first().waitFor({ state: 'detached' });
  const charts = page.locator('section', {
    has: page.getByRole('heading', { name: /latency$|^(Requests|Connections|Znodes)$/ }),
  });
  const roles = page.getByRole('region', { name: 'Members', exact: true }).getByText(/^(Leader|Follower)$/);
  const inView = (all: Locator) =>
    all.evaluateAll(
      (found) => found.filter((one) => one.getBoundingClientRect().bottom <= innerHeight).length,
    );
  expect([await inView(rows), await inView(charts), await inView(roles)]).toEqual([3, 4, 3]);
  expect([await axeFaults(page), await overflowOf(page)]).toEqual([[], 0]);
  const shown = await factsOf(rows);
  expect(shown.map(([, subject]) => subject)).toEqual(['com.acme.Order', 'com.acme.Pay', 'com.acme.Stock']);

  await rows.nth(1).getByRole('button', { name: 'Silence', exact: true }).press('Enter');
  await page.getByRole('menuitem', { name: 'For 4 h' }).press('Enter');
  await rows.nth(1).getByText('Silenced', { exact: true }).waitFor();
  expect(await rows.getByText('Silenced', { exact: true }).count()).toBe(1);

  const alerts = page
    .getByRole('navigation', { name: 'Pages' })
    .getByRole('link', { name: 'Alerts', exact: true });
  expect(await alerts.getAttribute('aria-description')).toBe('3 critical problems');
  await alerts.click();
  await page.getByRole('list', { name: 'Current problems' }).waitFor();
  expect(await factsOf(rows)).toEqual(shown);

  await page.goto(`${pageUrl(stage.console.url, 'mall', 'metrics')}?view=timeline`);
  const entries = page.locator('[data-at]').filter({ hasText: /com\.acme.*Critical/ });
  await expect.poll(() => entries.count(), patience).toBe(3);
  const starts = (facts: typeof shown) => new Set(facts.map(([, subject, start]) => `${subject} ${start}`));
  expect(starts(await factsOf(entries))).toEqual(starts(shown));
  expect(faults).toEqual([]);
  await close();
});
