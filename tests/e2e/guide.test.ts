import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { guidePath, sceneIds, sceneOf, type SceneId } from '@/lib/api/scenes';
import { guide as texts } from '@/lib/i18n/en/guide';
import type { ClustersResponse } from '@/lib/api/clusters';
import type { OverviewResponse } from '@/lib/api/overview';
import { closePages, openPage, sharedBrowser } from '../support/browser';
import { startConsole, type RunningConsole } from '../support/console';
import { until } from '../support/wait';
import { Writer } from '../support/writer';
import { axeFaultsLightAndDark } from './axe';
import { pageUrl, replaceValue } from './pages';

/**
 * Plays each guided scene by keyboard, like a newcomer, on the ensemble of `npm start`. Each scene must leave nothing
 * changed.
 */

const cluster = 'local';
let console: RunningConsole;
let browser: Browser;
beforeAll(async () => {
  console = await startConsole({ ensemble: true });
  browser = await sharedBrowser();
  await call('living', 'POST');
});
afterAll(async () => {
  await closePages();
  await console?.stop();
});

async function call<Reply>(name: string, method = 'GET', body?: object): Promise<Reply> {
  const response = await fetch(`${console.url}/api/clusters/${cluster}/${name}`, {
    method,
    headers: { 'content-type': 'application/json' },
    body: body && JSON.stringify(body),
  });
  if (!response.ok) throw new Error(`${method} ${name}: ${response.status} ${await response.text()}`);
  return (await response.json()) as Reply;
}

/** Checks that all members serve and that the guide left no znode behind. */
async function isAsBefore(): Promise<true | undefined> {
  const { members } = await call<OverviewResponse>('overview');
  const roles = members.map(({ role }) => role).toSorted();
  if (roles.join() !== 'follower,follower,leader,observer') return undefined;
  return (await new Writer(console.serverPort).exists(guidePath)) ? undefined : true;
}

/** Presses Tab until the control with that name has the focus. */
async function tabTo(page: Page, name: string): Promise<void> {
  const focused = () =>
    page.evaluate(() => {
      const { activeElement: element } = document;
      return element instanceof HTMLButtonElement ? element.innerText.split('\n')[0] : '';
    });
  for (let presses = 0; presses < 30; presses += 1) {
    if ((await focused()) === name) return;
    await page.keyboard.press('Tab');
  }
  throw new Error(`Tab does not reach "${name}"`);
}

async function press(page: Page, name: string): Promise<void> {
  await page.getByRole('complementary').getByRole('button', { name }).waitFor();
  await tabTo(page, name);
  await page.keyboard.press('Enter');
}

/** The steps of a scene that the user must perform. */
const ownPart: { readonly [Id in SceneId]?: (page: Page) => Promise<void> } = {
  versions: async (page) => {
    await replaceValue(page, guidePath, 'price = 11');
    await page.getByRole('button', { name: texts.scenes.versions.cue }).press('Enter');
    await page.getByText('Your colleague saved').waitFor();
    // The editor is notified separately. Until then, saving opens the normal review.
    await page.getByText('The znode changed while you were editing').waitFor();
    await page.locator('.cm-content').focus();
    await page.keyboard.press('Control+s');
    // It is disabled until the review has its advice, and a key press does not wait for that.
    await page.getByRole('button', { name: 'Overwrite theirs', disabled: false }).press('Enter');
  },
};

test('every scene is played by keyboard, shows its facts and leaves everything as it was', async () => {
  const { page, faults, close } = await openPage(browser, {}, [/status of 4\d\d/]);
  await page.goto(pageUrl(console.url, cluster, 'overview'));
  await page.getByRole('link', { name: 'zk4, Observer' }).waitFor();
  await page.keyboard.press('Control+k');
  await page.getByRole('option', { name: 'See ZooKeeper at work' }).waitFor();
  await page.keyboard.type('ZooKeeper at work');
  await page.getByRole('option', { name: 'See ZooKeeper at work', selected: true }).waitFor();
  await page.keyboard.press('Enter');
  const panel = page.getByRole('complementary', { name: texts.title });
  await panel.getByRole('heading', { name: texts.title }).waitFor();
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  await press(page, texts.scenes[sceneIds[0]!].title);
  for (const [index, id] of sceneIds.entries()) {
    const { title, act, why } = texts.scenes[id];
    await panel.getByRole('heading', { name: title }).waitFor();
    await press(page, act);
    if (ownPart[id] !== undefined) {
      await panel.getByText(`${guidePath} exists`).waitFor();
      await ownPart[id](page);
    }
    await panel.getByText(why).waitFor({ timeout: 60_000 });
    expect(await panel.getByRole('log').getByRole('listitem').count()).toBe(sceneOf(id).moments.length);
    expect(await panel.getByRole('log').innerText()).not.toMatch(/[{}]/);
    await until(`all is as before ${id}`, isAsBefore, 30_000);
    const next = sceneIds[index + 1];
    if (next !== undefined) await press(page, `Next: ${texts.scenes[next].title}`);
  }
  // The position in the guide survives a reload, and the guide can be closed.
  await page.reload();
  await panel.getByRole('heading', { name: texts.scenes[sceneIds.at(-1)!].title }).waitFor();
  await panel.getByRole('button', { name: texts.close }).press('Enter');
  await panel.waitFor({ state: 'detached' });
  expect(faults).toEqual([]);
  await close();
});

test('a console killed during the quorum scene restores the full ensemble on its next start', async () => {
  await call('guide', 'POST', { scene: 'quorum' });
  await until('the majority is gone', async () => {
    const { run } = await call<{ run: { moments: unknown[] } }>('guide');
    return run.moments.length >= 2 || undefined;
  });
  await console.killAndRestart();
  await until('all is as before', isAsBefore, 60_000);
});

test('a console killed during the configuration scene restores the value on its next start', async () => {
  const writer = new Writer(console.serverPort);
  const path = '/zoodeck-sample/live/configuration';
  const text = async () => (await writer.data(path)).text;
  const before = await text();
  await call('living', 'POST');
  await call('guide', 'POST', { scene: 'configuration' });
  await until('the value is another one', async () => (await text()) !== before || undefined);
  await console.killAndRestart();
  await until('the value is as before', async () => (await text()) === before || undefined, 60_000);
});

test('only the bundled cluster has scenes, even if another cluster has the same members', async () => {
  const connected = await startConsole({ connect: `127.0.0.1:${console.serverPort}` });
  try {
    const reply = (await (await fetch(`${connected.url}/api/clusters`)).json()) as ClustersResponse;
    const response = await fetch(`${connected.url}/api/clusters/${reply.clusters[0]!.id}/guide`);
    expect(response.status).toBe(501);
  } finally {
    await connected.stop();
  }
});
