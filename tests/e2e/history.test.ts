import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { JobView } from '@/lib/api/jobs';
import { ZooKeeperClient } from '@/lib/client/client';
import { JuteReader } from '@/lib/jute/reader';
import { openAcl } from '@/lib/protocol/data';
import { readMultiRequest } from '@/lib/protocol/multi';
import { ops } from '@/lib/protocol/ops';
import { extended } from '../support/extended';
import { startMember, type Member } from '../support/member';
import { otherClient } from '../support/other-client';
import { startTcpProxy, type TcpProxy } from '../support/tcp-proxy';
import { until } from '../support/wait';
import { Writer } from '../support/writer';
import { axeFaults } from './axe';
import { pageUrl, replaceValue } from './pages';
import { setStage, type Stage } from './scene';
import { chooseAction, exportShown } from './znode-menu';

// Tests the history in the browser: what changed, why, and undo. One server is configured as two clusters, one of which
// requires reasons.
let member: Member;
let proxy: TcpProxy;
let stage: Stage;
let writer: Writer;
beforeAll(async () => {
  member = await startMember('zoodeck');
  proxy = await startTcpProxy(member.port);
  writer = new Writer(member.port);
  const config = [
    'userHeader: X-Forwarded-User',
    'clusters:',
    `  - { id: plain, connect: "127.0.0.1:${proxy.port}" }`,
    `  - { id: strict, connect: "127.0.0.1:${proxy.port}", requireReason: true }`,
    '',
  ].join('\n');
  stage = await setStage([member], { config });
});
afterAll(async () => {
  await stage?.stop();
  await proxy?.stop();
});

async function changeValue(page: Page, path: string, text: string): Promise<void> {
  await replaceValue(page, path, text);
  await page.getByRole('button', { name: 'Review and save' }).click();
}

test('a change with its reason appears in the history, and is undone from there', async () => {
  await writer.create('/deploy', 'green');
  const { page, faults, close } = await stage.open({
    extraHTTPHeaders: { 'x-forwarded-user': 'ana' },
  });
  await page.goto(pageUrl(stage.console.url, 'strict', 'tree', '/deploy'));
  await changeValue(page, '/deploy', 'blue');
  const dialog = page.getByRole('dialog');
  const save = dialog.getByRole('button', { name: 'Save', exact: true });
  expect(await save.isDisabled()).toBe(true);
  await dialog.getByLabel('Reason').fill('Switch over, ticket 41');
  await save.click();
  await page.getByText('Saved as version 1').waitFor();

  await page.goto(pageUrl(stage.console.url, 'strict', 'changes'));
  const row = page.getByRole('row').filter({ hasText: '/deploy' });
  await row.filter({ hasText: 'Switch over, ticket 41' }).filter({ hasText: 'ana' }).waitFor();
  await row.getByRole('deletion').getByText('green').waitFor();
  await row.getByRole('insertion').getByText('blue').click();
  await page.waitForURL(/change=\d+/);
  await dialog.getByText('green').waitFor();
  await dialog.getByText('blue').waitFor();
  await dialog.getByText('a new mzxid and mtime').waitFor();
  expect(await axeFaults(page)).toEqual([]);
  const back = dialog.getByRole('button', { name: 'Undo change' });
  expect(await back.isDisabled()).toBe(true);
  await dialog.getByLabel('Reason').fill('Blue is broken');
  await back.click();
  await dialog.waitFor({ state: 'detached' });
  await until('the old value', async () =>
    (await writer.data('/deploy')).text === 'green' ? true : undefined,
  );
  await row.getByRole('link', { name: /^Undone by ana at / }).click();
  await dialog.getByText('Blue is broken').waitFor();
  expect(faults).toEqual([]);
  await close();
});

test('a znode’s History tab lists its own changes', async () => {
  await writer.create('/tabbed', 'x');
  const { page, faults, close } = await stage.open();
  await page.goto(pageUrl(stage.console.url, 'plain', 'tree', '/tabbed'));
  await changeValue(page, '/tabbed', 'y');
  await page.getByRole('dialog').getByRole('button', { name: 'Save', exact: true }).click();
  await page.getByText('Saved as version 1').waitFor();
  await page.getByRole('tab', { name: 'History' }).click();
  await page.getByRole('row').filter({ hasText: 'Updated' }).waitFor();
  expect(await page.getByRole('row').filter({ hasText: 'Updated' }).count()).toBe(1);
  expect(await axeFaults(page)).toEqual([]);
  expect(faults).toEqual([]);
  await close();
});

test('without a recorder, changes by other clients appear while the page is open', async () => {
  await writer.create('/ticks', '0');
  const { page, faults, close } = await stage.open();
  await page.goto(`${pageUrl(stage.console.url, 'plain', 'changes')}?path=/ticks`);
  // The watch moves from the filtered path to the whole tree if the cluster turns out to be quiet.
  const row = page.getByRole('row').filter({ hasText: 'Updated' }).filter({ hasText: 'Another client' });
  await until(
    'a watch reports a write',
    async () => {
      await writer.set('/ticks', 'tick');
      return (await row.count()) > 0 || undefined;
    },
    60_000,
  );
  expect(faults).toEqual([]);
  await close();
});

test('a subtree is copied, deleted, and the deletion is undone', async () => {
  await writer.create('/fleet', 'root');
  for (const name of ['a', 'b']) await writer.create(`/fleet/${name}`, name);
  const { page, faults, close } = await stage.open({}, [/404/]);
  const dialog = page.getByRole('dialog');
  await page.goto(pageUrl(stage.console.url, 'plain', 'tree', '/fleet'));
  await chooseAction(page, 'Duplicate…');
  await dialog.getByLabel('To path').fill('/fleet-b');
  await dialog.getByText('3 znodes, 6 B').waitFor();
  expect(await axeFaults(page)).toEqual([]);
  await dialog.getByRole('button', { name: 'Copy 3 znodes' }).click();
  await page.getByText('Copied /fleet → /fleet-b').waitFor();
  expect((await writer.data('/fleet-b/a')).text).toBe('a');

  await page.goto(pageUrl(stage.console.url, 'plain', 'tree', '/fleet'));
  await page.getByRole('button', { name: 'More actions' }).click();
  await page.getByRole('menuitem', { name: /^Delete/ }).click();
  await dialog.getByRole('button', { name: 'Delete 3 znodes' }).click();
  await page.getByText('Deleted 3 znodes').waitFor();
  expect(await writer.exists('/fleet')).toBe(false);

  await page.goto(pageUrl(stage.console.url, 'plain', 'changes'));
  await page.getByRole('row').filter({ hasText: 'Deleted subtree' }).getByText('/fleet').click();
  await dialog.getByRole('button', { name: 'Undo job…' }).click();
  await dialog.getByRole('button', { name: 'Undo 3 changes' }).click();
  await page.getByText('Undid 3 changes').waitFor();
  expect((await writer.data('/fleet/b')).text).toBe('b');
  await page
    .getByRole('row')
    .filter({ hasText: 'Deleted subtree' })
    .getByRole('link', { name: /^Undone at / })
    .waitFor();
  expect(faults).toEqual([]);
  await close();
});

test('an export is downloaded as a file, and imported after its plan is reviewed', async () => {
  await writer.create('/site', 'root');
  await writer.create('/site/a', 'one');
  const { page, faults, close } = await stage.open({}, [/404/]);
  const dialog = page.getByRole('dialog');
  await page.goto(pageUrl(stage.console.url, 'plain', 'tree', '/site'));
  const [file] = await Promise.all([page.waitForEvent('download'), exportShown(page)]);
  expect(file.suggestedFilename()).toBe('plain-site.jsonl.gz');
  const saved = await file.path();
  await writer.set('/site/a', 'two');
  await writer.create('/site/extra');
  const holder = otherClient(member.port);
  await holder.create('/site/held', null, openAcl, 'ephemeral');
  await chooseAction(page, 'Import…');
  await dialog.getByLabel('File', { exact: true }).setInputFiles(saved);
  await dialog.getByRole('switch', { name: 'Delete znodes that are not in the file' }).click();
  expect(await axeFaults(page)).toEqual([]);
  await dialog.getByRole('button', { name: 'Review changes' }).click();
  await dialog.getByText('1 value to set · 1 znode to delete').waitFor();
  await dialog.getByRole('button', { name: 'Import', exact: true }).click();
  await page.getByText('Imported with 2 changes').waitFor();
  expect((await writer.data('/site/a')).text).toBe('one');
  expect(await writer.exists('/site/extra')).toBe(false);
  // It is an ephemeral znode of a live session.
  expect(await writer.exists('/site/held')).toBe(true);
  holder.close();
  expect(faults).toEqual([]);
  await close();
});

test('a subtree is searched by value, and Back from a result keeps the results', async () => {
  await writer.create('/find');
  await writer.create('/find/db', 'jdbc:mysql://primary/orders');
  const { page, faults, close } = await stage.open();
  await page.goto(pageUrl(stage.console.url, 'plain', 'tree', '/find'));
  await chooseAction(page, 'Tools', 'Search below');
  await page.getByLabel('Text to find').fill('PRIMARY');
  await page.getByText('1 found in 2 znodes').waitFor();
  await page.getByRole('button', { name: 'jdbc:mysql://primary/orders' }).waitFor();
  expect(await axeFaults(page)).toEqual([]);
  await page.getByRole('button', { name: '/find/db' }).click();
  await page.waitForURL(/path=(%2F|\/)find(%2F|\/)db/);
  await page.goBack();
  await page.getByText('1 found in 2 znodes').waitFor();
  expect(faults).toEqual([]);
  await close();
});

const doomed = 20_000;

async function createMany(parent: string): Promise<void> {
  const client = new ZooKeeperClient({
    connection: { members: [{ host: '127.0.0.1', port: member.port }], chroot: '' },
    sessionTimeoutMs: 20_000,
  });
  client.connect();
  await client.create(parent, null, openAcl, 'persistent');
  for (let at = 0; at < doomed - 1; at += 1000) {
    const names = Array.from({ length: Math.min(1000, doomed - 1 - at) }, (_, index) => at + index);
    await Promise.all(
      names.map((name) => client.create(`${parent}/n${name}`, Buffer.from('x'), openAcl, 'persistent')),
    );
  }
  client.close();
}

/** Kills the console while it waits for a transaction, once more than `count` changes are done. */
function killAfter(count: number): Promise<void> {
  let sent = 0;
  return new Promise((resolve) =>
    proxy.onFrame((frame) => {
      if (frame.length < 8 || frame.readInt32BE(0) <= 0 || frame.readInt32BE(4) !== ops.multi.code) return;
      if (sent <= count) return void (sent += readMultiRequest(new JuteReader(frame.subarray(8))).length);
      proxy.onFrame(() => undefined);
      resolve(stage.console.killAndRestart());
    }),
  );
}

test(
  'a deletion of 20,000 znodes interrupted by kill -9 resumes and reports every znode',
  extended,
  async () => {
    await createMany('/doomed');
    const api = `${stage.console.url}/api/clusters/plain/jobs`;
    const send = async (url: string, body: object): Promise<JobView> => {
      const headers = { 'content-type': 'application/json', origin: stage.console.url };
      const reply = await fetch(url, { method: 'POST', headers, body: JSON.stringify(body) });
      return (await reply.json()) as JobView;
    };
    const { id } = await send(api, { kind: 'deleteTree', paths: ['/doomed'] });
    const read = async () => (await (await fetch(`${api}/${id}`)).json()) as JobView;
    await until('it is planned', async () => ((await read()).state === 'planned' ? true : undefined), 60_000);
    await Promise.all([killAfter(1000), send(`${api}/${id}`, { confirm: 'doomed' })]);

    const { page, faults, close } = await stage.open();
    const dialog = page.getByRole('dialog');
    await page.goto(pageUrl(stage.console.url, 'plain', 'overview'));
    await page.getByRole('link', { name: '1 job interrupted' }).click();
    await page.getByRole('button', { name: 'Delete: /doomed' }).click();
    await dialog.getByText(/^Interrupted after /).waitFor();
    const half = await read();
    expect(half.done).toBeGreaterThan(1000);
    expect(half.done).toBeLessThan(doomed);
    expect(await axeFaults(page)).toEqual([]);
    await dialog.getByLabel('Type doomed to confirm').fill('doomed');
    await dialog.getByRole('button', { name: 'Resume' }).click();
    await dialog.getByText('20,000 of 20,000 done').waitFor({ timeout: 120_000 });
    expect(await writer.exists('/doomed')).toBe(false);
    const lines = (await (await fetch(`${api}/${id}/report`)).text()).trim().split(/\r?\n/);
    expect(lines.filter((line) => /\bdone\b/.test(line))).toHaveLength(doomed);
    // Every znode has a history entry, including those of the interrupted batch, so the whole job can be undone.
    const back = await send(api, { kind: 'restore', job: id });
    const planned = await until(
      'the way back is planned',
      async () => {
        const view = (await (await fetch(`${api}/${back.id}`)).json()) as JobView;
        return view.state === 'planning' ? undefined : view;
      },
      60_000,
    );
    expect(planned).toMatchObject({ state: 'planned', items: doomed, left: [] });
    expect(faults).toEqual([]);
    await close();
  },
);
