import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ChecksResponse } from '@/lib/api/checks';
import type { OverviewResponse } from '@/lib/api/overview';
import type { TimelineResponse } from '@/lib/api/timeline';
import { pagePaths } from '@/lib/queries/paths';
import { memberKinds } from '../support/member';
import { axeFaults } from './axe';
import { pageUrl, problemsOn } from './pages';
import { type Scene, setScene } from './scene';

let scene: Scene;
beforeAll(async () => void (scene = await setScene()));
afterAll(() => scene?.stop());

test.each(memberKinds)(
  'a check previews its failures before saving, and then becomes a problem (%s)',
  async (kind) => {
    for (const path of ['/app', '/app/a', '/app/a/leader', '/app/<b>'])
      await scene.writers[kind].create(path);
    const { page, faults, close } = await scene.open();
    await page.goto(pageUrl(scene.console.url, kind, 'checks'));
    await page.getByText('No checks yet').waitFor();
    // No alert target is configured.
    await page.getByText(/A failing check appears on the Overview\.$/).waitFor();
    await page.getByRole('button', { name: 'Add check' }).press('Enter');
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('Name').fill('Each app has a leader');
    await dialog.getByLabel('Path').fill('/app/*/leader');
    await dialog.getByText('1 of 2 znodes fails').waitFor();
    await dialog.getByText('/app/<b>/leader is missing').waitFor();
    expect(await axeFaults(page)).toEqual([]);
    await page.keyboard.press('Enter');
    await page.getByText('1 check is failing').waitFor();
    await dialog.waitFor({ state: 'detached' });
    expect(await axeFaults(page)).toEqual([]);
    await page.getByRole('link', { name: 'Overview' }).click();
    await problemsOn(page)
      .getByText('/app/<b>/leader is missing. The check “Each app has a leader” fails')
      .waitFor();
    await page.goBack();
    await scene.writers[kind].create('/app/<b>/leader');
    await page.getByRole('button', { name: 'Remove Each app has a leader' }).click();
    await page.getByRole('button', { name: 'Undo' }).click();
    await page.getByText('All 2 znodes pass').waitFor();
    expect(faults).toEqual([]);
    await close();
  },
);

test('a check is created from a znode, and its failure start time survives a console restart', async () => {
  await scene.writers.zoodeck.create('/orders');
  const { page, faults, close } = await scene.open();
  const address = `${scene.console.url}${pagePaths.checks('zoodeck', '/orders/leader')}`;
  await page.goto(address);
  const dialog = page.getByRole('dialog');
  await dialog.getByText('/orders/leader is missing').waitFor();
  await dialog.getByLabel('Name').fill('Orders have a leader');
  await dialog.getByRole('button', { name: 'Save check' }).click();
  await dialog.waitFor({ state: 'detached' });
  await page.waitForURL((url) => url.search === '');
  expect(faults).toEqual([]);
  await close();

  const read = async <Reply>(name: string) =>
    (await (await fetch(`${scene.console.url}/api/clusters/zoodeck/${name}`)).json()) as Reply;
  const name = 'Orders have a leader';
  const starts = async () => [
    (await read<ChecksResponse>('checks')).checks.find(({ check }) => check.name === name)?.since,
    (await read<OverviewResponse>('overview')).problems.find(({ check }) => check === name)?.since,
    ...(await read<TimelineResponse>('timeline')).entries.flatMap((entry) =>
      entry.kind === 'problem' && entry.problem.check === name ? entry.at : [],
    ),
  ];
  const [since] = await starts();
  await expect.poll(starts, { timeout: 60_000 }).toEqual([since, since, since]);
  await scene.console.killAndRestart();
  await expect.poll(starts, { timeout: 60_000 }).toEqual([since, since, since]);
});
