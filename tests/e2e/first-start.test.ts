import { expect, onTestFinished, test } from 'vitest';
import { openPage, sharedBrowser } from '../support/browser';
import { startHeldBuild } from '../support/held-build';
import { axeFaultsLightAndDark } from './axe';

/** The page that `npm start` serves while it builds. */

test('the page shows progress, survives a failed start, and then opens the requested URL', async () => {
  const first = await startHeldBuild({ BUILD_FAILS: '1' });
  const expected = [/status of (503|404 .*start-progress)/, /net::ERR_.*start-progress/];
  const { page, faults, close } = await openPage(
    await sharedBrowser(),
    { viewport: { width: 390, height: 700 } },
    expected,
  );
  onTestFinished(close);
  await page.goto(`${first.url}/c/local/tree?path=/zookeeper`);
  await expect
    .poll(() => page.getByRole('listitem').allTextContents())
    .toEqual([
      'Build the console In progress',
      'Start the bundled ZooKeeper Waiting',
      'Open the console Waiting',
    ]);
  const elapsed = await page.getByRole('timer').textContent();
  await expect.poll(() => page.getByRole('timer').textContent()).not.toBe(elapsed);
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);

  first.endBuild();
  await page.getByRole('heading', { name: 'Zoodeck could not start' }).waitFor();
  await first.child.exited;
  const second = await startHeldBuild({}, first.port);
  await page.getByRole('heading', { name: 'Zoodeck is starting' }).waitFor();
  await page.setViewportSize({ width: 1280, height: 800 });
  second.endBuild();
  await page.getByRole('treeitem', { selected: true }).getByText('zookeeper').waitFor();
  expect(faults).toEqual([]);
});

test('the page reports a silent stream, and opens a new one', async () => {
  const build = await startHeldBuild({});
  const { page, close } = await openPage(await sharedBrowser());
  onTestFinished(close);
  let connect!: () => void;
  const mayConnect = new Promise<void>((resolve) => (connect = resolve));
  await page.route('**/start-progress', async (route) => {
    await mayConnect;
    await route.fallback();
  });
  await page.clock.install();
  await page.goto(build.url);
  await page.clock.runFor(30_000);
  await page.getByRole('heading', { name: 'Zoodeck does not respond' }).waitFor();
  connect();
  await page.getByRole('heading', { name: 'Zoodeck is starting' }).waitFor();
});
