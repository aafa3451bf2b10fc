import { afterAll, beforeAll, expect, test } from 'vitest';
import { startMember } from '../support/member';
import { startWebhook, webhookSecret, type Webhook } from '../support/webhook';
import { axeFaults } from './axe';
import { pageUrl } from './pages';
import { setStage, type Stage } from './scene';

let stage: Stage;
let monitor: Webhook;
beforeAll(async () => {
  monitor = await startWebhook(404);
  const member = await startMember('zoodeck');
  const config = JSON.stringify({
    clusters: [{ id: 'orders', connect: member.address }],
    heartbeat: { url: monitor.url },
  });
  stage = await setStage([member], { config });
});
afterAll(() => Promise.all([stage?.stop(), monitor?.stop()]));

test('a failing heartbeat is a problem that leads to its state, and ends when it is accepted', async () => {
  const { page, faults, close } = await stage.open();
  await stage.console.advance(40_000);
  await page.goto(pageUrl(stage.console.url, 'orders', 'alerts'));
  await page.getByText('The heartbeat URL is failing: it responds with HTTP status 404').first().waitFor();
  await page.getByRole('navigation', { name: 'Alerts' }).getByRole('link', { name: 'Targets' }).click();
  const panel = page.locator('section', { has: page.getByRole('heading', { name: 'Heartbeat' }) });
  await panel.getByText(/Failing since .*: it responds with HTTP status 404/).waitFor();
  expect(await page.content()).not.toContain(webhookSecret);
  expect(await axeFaults(page)).toEqual([]);
  monitor.status = 204;
  await stage.console.advance(60_000);
  await page.reload();
  await panel.getByText('Working', { exact: true }).waitFor();
  expect(faults).toEqual([]);
  await close();
});
