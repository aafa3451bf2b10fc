import type { Locator } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { pagePaths } from '@/lib/queries/paths';
import { closePages, openPage, sharedBrowser } from '../support/browser';
import { startConsole, type RunningConsole } from '../support/console';
import { startMember, type Member } from '../support/member';

// The regular samples are five minutes apart, so only the early ones can make a line.
let stock: Member;
let running: RunningConsole;
beforeAll(async () => {
  [stock, running] = await Promise.all([
    startMember('apache', { isStock: true }),
    startConsole({ env: { ZOODECK_SAMPLE_SECONDS: '300' } }),
  ]);
});
afterAll(async () => {
  await closePages();
  await Promise.all([running?.stop(), stock?.stop()]);
});

/** The part of the chart's width that its longest line takes, if that joins at least three points. */
const lineShareOf = (section: Locator): Promise<number> =>
  section.evaluate((element) => {
    const lines = [...element.querySelectorAll('path.recharts-line-curve')];
    const joined = lines.filter((line) => /L[^M]*L/.test(line.getAttribute('d') ?? ''));
    return Math.max(0, ...joined.map((line) => line.getBoundingClientRect().width)) / element.clientWidth;
  });

test('a cluster that was just added has wide lines on the Overview and on Metrics', async () => {
  const added = await fetch(`${running.url}/api/settings/clusters`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', origin: running.url },
    body: JSON.stringify({ id: 'stock', connect: stock.address, adminServer: false, metricsProvider: false }),
  });
  expect(added.status).toBe(200);
  const { page, faults, close } = await openPage(await sharedBrowser());
  const sectionOf = (name: string | RegExp) =>
    page.locator('section').filter({ has: page.getByRole('heading', { name, exact: true }) });
  const expectLines = async (...names: (string | RegExp)[]) => {
    for (const name of names)
      await expect.poll(() => lineShareOf(sectionOf(name)), { timeout: 30_000 }).toBeGreaterThan(0.3);
  };
  await page.goto(running.url + pagePaths.overview('stock'));
  // The chart shows syncs instead of reads if one took 100 ms (docs/operate/latency.md).
  const latency = /^(Read|Sync) latency$/;
  await expectLines(latency, 'Requests', 'Connections', 'Znodes');
  const hint = await sectionOf(latency)
    .getByRole('button', { name: /^About/ })
    .getAttribute('aria-description');
  expect(hint).toMatch(/(read|sync) probe at the chart’s point of [^]*one point per second/);

  await page.getByRole('navigation').getByRole('link', { name: 'Metrics', exact: true }).click();
  await expectLines('Latency', 'Requests', 'Connections');
  expect(faults).toEqual([]);
  await close();
});
