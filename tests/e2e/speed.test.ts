import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import type { JobView } from '@/lib/api/jobs';
import { openAcl } from '@/lib/protocol/data';
import { pagePaths } from '@/lib/queries/paths';
import { closePages, openPage, sharedBrowser } from '../support/browser';
import { connectTo } from '../support/connect';
import { startConsole, type RunningConsole } from '../support/console';
import { startMember, type Member } from '../support/member';
import { startTcpProxy, type TcpProxy } from '../support/tcp-proxy';
import { axeFaults } from './axe';
import { exportShown } from './znode-menu';

/** Tests long work on a distant member, which leaves time to watch and to stop it. */

const znodes = 30_000;
const distantMs = 400;
const limited = 'limited by the members or the network';

let member: Member;
let proxy: TcpProxy;
let running: RunningConsole;
let browser: Browser;
beforeAll(async () => {
  member = await startMember('zoodeck');
  proxy = await startTcpProxy(member.port);
  const clusters = [{ id: 'far', connect: `127.0.0.1:${proxy.port}`, history: { recorder: false } }];
  [running, browser] = await Promise.all([
    startConsole({ config: JSON.stringify({ clusters }) }),
    sharedBrowser(),
  ]);
  const client = connectTo(member.port);
  const create = (path: string) => ({ op: 'create', path, data: null, acl: openAcl, flags: 0 }) as const;
  await client.multi([create('/many')]);
  for (let from = 0; from < znodes; from += 1_000)
    await client.multi(Array.from({ length: 1_000 }, (_, at) => create(`/many/n${from + at}`)));
  await client.close();
});
beforeEach(() => proxy.delayReplies(0));
afterAll(async () => {
  await Promise.all([closePages(), running?.stop()]);
  await Promise.all([proxy?.stop(), member?.stop()]);
});

async function askJobs(path: string, body?: object): Promise<JobView> {
  const headers = { 'content-type': 'application/json', origin: running.url };
  const init = body && { method: 'POST', headers, body: JSON.stringify(body) };
  return (await fetch(`${running.url}/api/clusters/far/jobs${path}`, init)).json() as Promise<JobView>;
}

test('a search shows its rate, the time left and its limit until it ends', async () => {
  const { page, close } = await openPage(browser);
  await page.goto(running.url + pagePaths.search('far', '/'));
  const field = page.getByRole('searchbox', { name: 'Text to find' });
  await field.fill('absent');
  const all = page.getByRole('button', { name: 'Search all' });
  await all.waitFor();
  proxy.delayReplies(distantMs);
  await all.click();
  const note = page.getByText(new RegExp(`^[\\d,.]+ znodes/s · about .+ left · ${limited}$`));
  await note.waitFor();
  expect(await axeFaults(page)).toEqual([]);
  await page.getByRole('button', { name: 'Stop' }).click();
  await note.waitFor({ state: 'detached' });
  await close();
});

test('a job shows its speed while it plans and while it runs', async () => {
  const { page, close } = await openPage(browser);
  const from = { cluster: 'far', paths: ['/many'] };
  // The plan counts the znodes only if the member's version is known.
  await fetch(`${running.url}/api/clusters/far/overview`);
  proxy.delayReplies(distantMs);
  const { id } = await askJobs('', { kind: 'copyTree', from, to: '/copy' });
  await page.goto(running.url + pagePaths.jobs('far', id));
  const dialog = page.getByRole('dialog');
  await dialog.getByText(/^[\d,.]+ znodes\/s · about .+ left/).waitFor();
  proxy.delayReplies(0);
  await expect.poll(() => askJobs(`/${id}`), { timeout: 60_000 }).toMatchObject({ state: 'planned' });
  expect(await askJobs(`/${id}`)).not.toHaveProperty('speed');
  proxy.delayReplies(distantMs);
  await askJobs(`/${id}`, {});
  await page.reload();
  await dialog.getByText(/^[\d,.]+ changes\/s · about .+ left/).waitFor();
  await dialog.getByRole('button', { name: 'Stop' }).click();
  await expect.poll(() => askJobs(`/${id}`), { timeout: 60_000 }).toMatchObject({ state: 'cancelled' });
  await page.goto(running.url + pagePaths.changes('far'));
  await page
    .locator('[data-change]')
    .filter({ hasText: '/many → copy' })
    .getByText(/^[\d,]+ of [\d,]+$/)
    .waitFor();
  await close();
});

test('stopping a running export reports it and makes the download fail', async () => {
  const { page, close } = await openPage(browser);
  const saved = page.waitForEvent('download');
  await page.goto(running.url + pagePaths.tree('far', '/many'));
  await page.getByRole('button', { name: 'More actions' }).waitFor();
  proxy.delayReplies(distantMs);
  await exportShown(page);
  const exports = page.getByRole('region', { name: 'Exports' });
  await exports.getByText('Exporting /many').waitFor();
  await exports.getByText(/^[\d,.]+ znodes\/s/).waitFor();
  const download = await saved;
  await exports.getByRole('button', { name: 'Stop' }).click();
  await exports.getByRole('alert').getByText('The export of /many was stopped').waitFor();
  expect(await download.failure()).not.toBeNull();
  await exports.getByText('It was stopped in the console.').waitFor();
  await close();
});
