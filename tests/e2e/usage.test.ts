import { readFile } from 'node:fs/promises';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import type { UsageView } from '@/lib/api/usage';
import { minuteMs } from '@/lib/base/duration';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { pagePaths } from '@/lib/queries/paths';
import { startLeader } from '../bench/large-tree';
import { otherClient } from '../support/other-client';
import { removeDir, tempDir } from '../support/temp';
import { axeFaults } from './axe';
import { setStage, type Stage } from './scene';

let dir: string;
let stage: Stage;
let client: ZooKeeperClient;
const patience = { timeout: 60_000 };
const get = async <View>(route: string) =>
  (await (await fetch(`${stage.console.url}/api/clusters/main/${route}`)).json()) as View;

beforeAll(async () => {
  dir = await tempDir('usage');
  const member = await startLeader('zoodeck', dir, 0);
  stage = await setStage([member], {
    config: `clusters: [{ id: main, connect: '${member.address}', history: { recorder: true } }]\n`,
    env: { ZOODECK_SAMPLE_SECONDS: '60' },
  });
  await vi.waitFor(async () => expect(await get('recorder')).toMatchObject({ state: 'level' }), patience);
  client = otherClient(member.port, 30_000);
  const queue = Array.from({ length: 30 }, (_, index) => `/app/queue/item-${index}`);
  for (const path of [
    '/app',
    '/app/queue',
    ...queue,
    '/app/offset',
    '/blobs',
    '/blobs/a',
    '/blobs/b',
    '/blobs/c',
  ])
    await client.create(path, Buffer.alloc(path === '/blobs/a' ? 900_000 : 1), openAcl, 'persistent');
  for (let count = 0; count < 50; count += 1) await client.setData('/app/offset', Buffer.from('1'), -1);
});
afterAll(async () => {
  client?.close();
  await stage?.stop();
  await removeDir(dir);
});

test('a usage summary comes from the recorder’s copy, and writes are counted with their writers', async () => {
  await expect
    .poll(() => get('usage/writes?path=/app'), patience)
    .toMatchObject({
      paths: [
        { path: '/app/offset', writes: 50, writers: [{ session: expect.any(String) }] },
        { path: '/app/queue', creates: 30 },
        { path: '/app', creates: 2 },
      ],
    });
  const summary = async () => {
    await stage.console.advance(5 * minuteMs);
    return (await get<UsageView>('usage?path=/app')).result;
  };
  await expect
    .poll(summary, patience)
    .toMatchObject({ isStored: true, source: 'recorder', total: { znodes: 33 } });
});

test('the Usage page shows the largest subtrees, and drills down by keyboard', async () => {
  const { page, faults, close } = await stage.open();
  await page.goto(`${stage.console.url}${pagePaths.usage('main')}`);
  await page.getByText(/^\/app\/queue holds \d+% of the znodes/).waitFor();
  await page.getByRole('list', { name: 'Largest values' }).getByText('Near jute.maxbuffer').waitFor();
  await page.getByRole('list', { name: 'Most written' }).getByText('50 writes').waitFor();
  expect(await axeFaults(page)).toEqual([]);

  const map = page.getByRole('listbox', { name: 'Treemap' });
  await map.press('ArrowRight');
  await map.getByRole('option', { name: /^blobs/, selected: true }).waitFor();
  await map.press('ArrowLeft');
  await map.press('Enter');
  await map.getByRole('option', { name: 'queue: 31 znodes, 31 B' }).waitFor();
  await page.waitForURL(/path=(%2F|\/)app$/);
  const table = page.getByRole('region', { name: 'Children by size' });
  const cleanup = table.getByRole('link', { name: 'Clean up children older than 30 days: /app/queue' });
  expect(await cleanup.getAttribute('href')).toBe(pagePaths.cleanup('main', '/app/queue'));
  await table.getByRole('button', { name: 'Name' }).click();
  await table.getByRole('row').nth(1).getByRole('link', { name: 'offset', exact: true }).waitFor();

  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Download CSV' }).click(),
  ]);
  expect(await readFile(await download.path(), 'utf8')).toContain('\r\n/app/queue,31,31,0,0,');
  await map.press('Backspace');
  await map.getByRole('option', { name: /^blobs/ }).waitFor();
  expect(faults).toEqual([]);
  await close();
});
