import { afterAll, beforeAll, expect, test } from 'vitest';
import { startMember } from '../support/member';
import { startWebhook, webhookSecret, type Webhook } from '../support/webhook';
import { axeFaults } from './axe';
import { pageUrl, problemsOn } from './pages';
import { setStage, type Stage } from './scene';

let stage: Stage;
let hook: Webhook;
beforeAll(async () => {
  hook = await startWebhook(500);
  const member = await startMember('zoodeck');
  const config = JSON.stringify({
    clusters: [{ id: 'orders', connect: member.address }],
    alerts: [{ type: 'webhook', name: 'On call', url: hook.url }],
  });
  stage = await setStage([member], { config });
});
afterAll(() => Promise.all([stage?.stop(), hook?.stop()]));

test('a failed test alert becomes a problem, which can be silenced, and ends with the next test', async () => {
  const { page, faults, close } = await stage.open();
  const tab = (name: string) => page.getByRole('navigation', { name: 'Alerts' }).getByRole('link', { name });
  const sendTest = page.getByRole('button', { name: 'Send test alert to On call' });
  const title = 'The alert target “On call” is failing: it responds with HTTP status 500';
  await page.goto(pageUrl(stage.console.url, 'orders', 'checks'));
  await tab('Targets').click();
  await sendTest.press('Enter');
  await page.getByText(/failed at .*: it responds with HTTP status 500/).waitFor();
  expect(await page.content()).not.toContain(webhookSecret);

  await page.goto(pageUrl(stage.console.url, 'orders', 'overview'));
  await page.getByRole('list', { name: 'Problems', exact: true }).getByText(title).waitFor();
  await page.getByRole('navigation', { name: 'Pages' }).getByRole('link', { name: 'Alerts' }).click();
  // The page returns on the tab that it was left on.
  await sendTest.waitFor();
  await tab('Problems').click();
  const problem = page
    .getByRole('list', { name: 'Current problems' })
    .locator(problemsOn(page))
    .filter({ hasText: title });
  await problem.getByRole('button', { name: 'Silence', exact: true }).waitFor();
  expect(await axeFaults(page)).toEqual([]);
  await problem.getByRole('button', { name: 'Silence', exact: true }).click();
  await page.getByRole('menuitem', { name: 'For 4 h' }).click();
  await problem.getByText('Silenced', { exact: true }).waitFor();
  await tab('Silences').click();
  await page
    .getByRole('region', { name: 'Active silences' })
    .getByRole('button', { name: 'End silence' })
    .click();
  await page.getByText('No alerts are silenced').waitFor();

  hook.status = 200;
  await stage.console.advance(10_000);
  await tab('Targets').click();
  await sendTest.press('Enter');
  await page.getByText('Working', { exact: true }).waitFor();
  const link = `${pageUrl(stage.console.url, 'orders', 'alerts')}?tab=targets`;
  expect(hook.take()).toContainEqual(expect.objectContaining({ kind: 'test', cluster: 'orders', link }));
  await tab('Problems').click();
  await page.getByRole('region', { name: 'Past problems' }).getByRole('link', { name: title }).waitFor();
  expect(faults).toEqual([]);
  await close();
});
