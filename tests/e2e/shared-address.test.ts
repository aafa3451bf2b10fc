import { expect, onTestFinished, test } from 'vitest';
import { pagePaths } from '@/lib/queries/paths';
import { closePages, openPage, sharedBrowser } from '../support/browser';
import { startConsole } from '../support/console';
import { startForwarder } from '../support/relay';
import { startEnsemble } from '../support/test-ensemble';
import { axeFaults } from './axe';

test('the Overview is green behind one address, and offers the members’ own addresses', async () => {
  const ensemble = await startEnsemble({ kinds: ['zoodeck', 'zoodeck', 'zoodeck'], isSteady: true });
  const balancer = await startForwarder(ensemble.members);
  onTestFinished(balancer.stop);
  const address = `127.0.0.1:${balancer.port}`;
  const config = `clusters:\n  - { id: lb, connect: "${address}", adminServer: false, metricsProvider: false }\n`;
  const console = await startConsole({ config, env: { ZOODECK_SAMPLE_SECONDS: '2' } });
  onTestFinished(async () => {
    await closePages();
    await console.stop();
  });
  const { page, faults } = await openPage(await sharedBrowser());
  const advice = page.getByText(/List each member’s own address in the connection string instead/);

  await page.goto(console.url + pagePaths.overview('lb'));
  const health = page.getByRole('region', { name: 'Health' });
  await health.getByText('The leader reports 3 of 3 voters in sync.').waitFor();
  await health.getByText('Working', { exact: true }).waitFor();
  expect(await page.getByRole('main').innerText()).not.toMatch(/[12] of 3|cannot verify/);
  expect(await axeFaults(page)).toEqual([]);

  await page.getByRole('link', { name: 'Add their own addresses for figures by member' }).click();
  await page.getByText('Several members', { exact: true }).waitFor();
  await advice.waitFor();

  await page.goto(console.url + pagePaths.metrics('lb'));
  await page.getByText(`${address} leads to several members, so the charts show only the ensemble`).waitFor();
  expect([...(await axeFaults(page)), ...faults]).toEqual([]);
});
