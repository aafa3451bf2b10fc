import { existsSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import * as changes from '@/app/api/clusters/[cluster]/changes/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import * as recorder from '@/app/api/clusters/[cluster]/recorder/route';
import { pathPattern } from '@/lib/access/path-pattern';
import { defaultHistorySettings } from '@/lib/config/history-schema';
import { consoleHost } from '@/lib/config/host';
import { toleranceMs } from '@/lib/data/history/leader-clock';
import { HistoryWriter } from '@/lib/data/history/writer';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { clusterRecorder } from '@/lib/services/history/recorder/recorder';
import { callRoute } from '../../../../support/console-host';
import { plant } from '../../../../support/plant';
import { longTest, until } from '../../../../support/wait';
import { client, clock, closedAcl, create, host, me, restart, set, start, useScene } from './scene';

useScene();

const folderIn = (dataDir: string): string => path.join(dataDir, 'console', 'recorder', 'main');

async function record(on: boolean): Promise<void> {
  await callRoute(recorder.PUT, 'PUT', 'main', { body: { on } });
  const own = clusterRecorder.made('main')!;
  await until('the recorder has taken over', () => !on || (own.isInSync && !own.users.isActive) || undefined);
}

async function pointInTime(): Promise<number> {
  const at = clock.now() + 1;
  await until('it is over', () => clock.now() > at + 1 || undefined);
  return at;
}

async function pastOf(of: string, at: number): Promise<string | number> {
  const { status, body } = await callRoute(node.GET, 'GET', 'main', { query: { path: of, at } });
  return status === 200 ? `${Buffer.from(body.data!, 'base64')} ${body.certainty!.level}` : status;
}

const filesWith = (text: string): string[] =>
  readdirSync(host.dataDir, { recursive: true, withFileTypes: true })
    .filter((one) => one.isFile() && readFileSync(path.join(one.parentPath, one.name)).includes(text))
    .map(({ name }) => name);

test('a pause of the recorder leaves its past, and a change of that time is listed once', async () => {
  start();
  await record(true);
  await me.add({ path: '/config/a', mode: 'value' });
  const at = await pointInTime();
  await set('/other', 'y');
  await clusterRecorder.made('main')!.catchUp({ stats: [] });
  await record(false);
  await me.untilState('/config/a', 'active');
  await set('/config/a', '2');
  await me.untilLine('set /config/a 1 → 2');
  await record(true);
  await set('/config/a', '3');
  await me.untilLine('set /config/a 2 → 3');
  expect(await me.lines()).toEqual(['gap /', 'set /config/a 1 → 2', 'set /config/a 2 → 3']);
  const { body } = await callRoute(changes.GET, 'GET', 'main', { query: { by: 'all' } });
  expect(body.changes.filter(({ kind }) => kind !== 'gap').map((row) => row.path)).toEqual([
    '/config/a',
    '/config/a',
    '/other',
  ]);
  expect([await pastOf('/other', at), await pastOf('/config/a', at)]).toEqual(['x exact', '1 exact']);
});

test(
  'the values of a znode that was closed stay hidden while a recorder starts and stops',
  longTest,
  async () => {
    const close = (of: string) => client.setACL(of, closedAcl, -1);
    const secrets = async () => (await me.lines()).filter((line) => line.includes('secret'));
    const losses = async () =>
      (await me.rows()).filter(({ recorded }) => recorded?.unreadable).map((row) => row.path);
    start();
    await record(true);
    await record(false);
    await create('/config/d');
    await me.add({ path: '/config' });
    for (const of of ['/config/a', '/config/b/c', '/config/d']) await set(of, 'secret');
    await expect.poll(secrets).toHaveLength(3);
    await restart(() => close('/config/a'));
    await expect.poll(secrets).toHaveLength(2);
    await close('/config/b/c');
    await record(true);
    await expect.poll(secrets).toEqual(['set /config/d "" → secret']);
    await close('/config/d');
    await record(false);
    await expect.poll(secrets).toEqual([]);
    await expect.poll(losses).toEqual(['/config/a', '/config/b/c', '/config/d']);
  },
);

test('a watch outside the recorder’s subtrees adds nothing to its history', async () => {
  start({ history: { ...defaultHistorySettings, subtrees: ['/other'] } });
  await record(true);
  await me.add({ path: '/config' });
  await set('/config/a', '2');
  await me.untilLine('set /config/a 1 → 2');
  expect([...recordedHistoryOf.made('main')!.recorder.find({})].flat()).toEqual([]);
  const { body } = await callRoute(changes.GET, 'GET', 'main', { query: { by: 'all' } });
  expect(body.changes).toMatchObject([{ path: '/config/a' }]);
});

test('a past that watches of 0.7.0 have cut off opens where the history or the present shows it', async () => {
  await plant(client, { '/lost': 'old' });
  start();
  await record(true);
  await set('/config/b/c', 'recorded');
  await clusterRecorder.made('main')!.catchUp({ stats: [] });
  // The time of a value proves nothing within the tolerance of the clocks.
  const settledAt = clock.now() + toleranceMs;
  await until('the values are older', () => clock.now() > settledAt || undefined);
  const at = await pointInTime();
  await set('/other', 'y');
  await clusterRecorder.made('main')!.catchUp({ stats: [] });
  await record(false);
  await restart(async (dataDir) => {
    // As its watches did: they took the history over, and narrowed its coverage.
    const writer = new HistoryWriter(path.join(folderIn(dataDir), 'changes'), defaultHistorySettings, () =>
      clock.now(),
    );
    writer.setWatched([], clock.now());
    writer.flush(writer.position! + 1n);
    writer.close();
    await Promise.all(['/other', '/config/b/c', '/lost'].map((one) => set(one, 'unseen')));
  });
  await record(true);
  await set('/other', 'later');
  expect(await pastOf('/other', at)).toBe('x approximate');
  expect(await pastOf('/config/a', at)).toBe('1 approximate');
  expect(await pastOf('/config/b/c', at)).toBe('recorded approximate');
  expect(await pastOf('/lost', at)).toBe(410);
});

test('the watches of 0.7.0 keep their rows, and list what changed during the upgrade', async () => {
  start();
  await me.add({ path: '/config' });
  await set('/config/a', '2');
  await me.untilLine('set /config/a 1 → 2');
  await restart(async (dataDir) => {
    const folder = folderIn(dataDir);
    const own = path.join(folderIn(dataDir), 'watched');
    rmSync(path.join(own, 'shifts.json'));
    for (const name of readdirSync(own)) renameSync(path.join(own, name), path.join(folder, name));
    rmSync(own, { recursive: true });
    writeFileSync(path.join(folder, 'watches'), '');
    await set('/config/a', '3');
  });
  await me.untilLine('set /config/a 2 → 3');
  expect((await me.lines())[0]).toBe('set /config/a 1 → 2');
  expect(existsSync(path.join(folderIn(host.dataDir), 'changes'))).toBe(false);
});

test('credentials stay off the disk, and a write to them during a restart is reported', async () => {
  await plant(client, { '/config/users/ann': 'secret-1' });
  start();
  await me.add({ path: '/config' });
  await set('/config/users/ann', 'secret-2');
  await set('/config/a', 'harmless');
  await me.untilLine('set /config/users/ann secret-1 → secret-2');
  await me.untilLine('set /config/a 1 → harmless');
  await restart(() => set('/config/users/ann', 'secret-3'));
  const unknown = async () =>
    (await me.rows())
      .filter((row) => row.path === '/config/users/ann')
      .map(({ preview }) => preview?.unknown);
  await expect.poll(unknown).toEqual(['both', 'old']);
  expect(filesWith('secret-')).toEqual([]);
  expect(filesWith('harmless')).not.toEqual([]);
});

test('a mask that is added later takes the present value off the disk, and keeps new ones off', async () => {
  await set('/config/a', 'secret-1');
  start();
  await me.add({ path: '/config' });
  expect(filesWith('secret-')).not.toEqual([]);
  const masked = [{ clusters: null, paths: [pathPattern('/config/a')] }];
  Object.assign(consoleHost().settings, { access: { ...consoleHost().settings.access, masked } });
  await set('/config/a', 'secret-2');
  await expect.poll(async () => (await me.rows()).map((row) => row.path)).toEqual(['/config/a']);
  expect(filesWith('secret-')).toEqual([]);
});
