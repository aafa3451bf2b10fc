import path from 'node:path';
import { expect, test } from 'vitest';
import { connectDatabase } from '@/lib/store/sqlite/driver';
import { journalMigrations } from '@/lib/store/schemas/journal-schema';
import { openDatabase } from '@/lib/store/sqlite/open';
import { create, dir, me, restart, set, start, useScene } from './scene';

useScene();

test('a watch keeps its topmost ignored subtrees across a restart, and neither lists nor counts them', async () => {
  start();
  await me.add({ path: '/config/b' });
  await me.put({ path: '/config/b', isMuted: true });
  const { ignored } = await me.add({ path: '/config', ignored: ['/config/b/c', '/config/b', '/config/b'] });
  expect(ignored).toEqual(['/config/b']);
  await me.put({ path: '/config', isMuted: false });
  await restart(() => Promise.resolve());
  expect((await me.untilState('/config', 'active')).ignored).toEqual(['/config/b']);
  await me.untilState('/config/b', 'active');
  await set('/config/b/c', '3');
  await me.untilLine('set /config/b/c 2 → 3', '/config/b');
  await set('/config/a', '2');
  await me.untilLine('set /config/a 1 → 2', '/config');
  expect((await me.lines('/config')).filter((line) => line.includes('/config/b'))).toEqual([]);
  expect((await me.list()).unread).toBe(1);
});

test('patterns apply in a chroot and across a restart, also to the changes in between', async () => {
  const options = { chroot: '/config' };
  start(options);
  await me.add({ path: '/', ignored: ['/*/c'] });
  await restart(() => Promise.all([set('/config/b/c', '3'), set('/config/a', '2')]), options);
  await me.untilLine('set /a 1 → 2');
  expect(await me.untilState('/', 'active')).toMatchObject({ ignored: ['/*/c'], znodes: 3 });
  expect((await me.lines()).filter((line) => line.includes('/b/c'))).toEqual([]);
});

test.each([undefined, '/config'])(
  'stars that are no pattern are names, as in 0.8.0 (chroot %s)',
  async (chroot) => {
    const root = chroot === undefined ? '/config' : '';
    const names = ['*', '**', '*a'];
    const paths = names.map((name) => `${root}/${name}`);
    for (const name of names) await create(`/config/${name}`);
    start({ chroot });
    expect((await me.add({ path: root || '/', ignored: paths })).ignored).toEqual(paths);
    await restart(() => Promise.all(names.map((name) => set(`/config/${name}`, '2'))), { chroot });
    await set('/config/a', '2');
    await me.untilLine(`set ${root}/a 1 → 2`);
    expect((await me.lines()).filter((line) => line.includes('*'))).toEqual([]);
  },
);

test.each([
  [['/other'], /only paths below it, not \/other/],
  [['/config'], /only paths below it/],
  [['/config/'], /path/],
  [['/*/b'], /only paths below it/],
  [Array.from({ length: 51 }, (_, n) => `/config/n${n}`), /50/],
])('refusal %#', async (ignored, message) => {
  start();
  const { status, body } = await me.put({ path: '/config', ignored });
  expect([status, body.error!.message]).toEqual([400, expect.stringMatching(message)]);
  expect((await me.list()).watches).toEqual([]);
});

test('a watch that 0.7.0 stored ignores nothing', () => {
  start();
  const file = path.join(dir, 'earlier.db');
  const released = journalMigrations.findIndex((text) => String(text).includes('CREATE TABLE watches')) + 1;
  const earlier = openDatabase(file, journalMigrations.slice(0, released));
  earlier.exec(
    `INSERT INTO watches (cluster, owner, path, mode, muted, since, added, seen, openedAt, sent)
     VALUES ('main', '', '/config', 'subtree', 0, 1, 0, 0, 1, 0)`,
  );
  earlier.close();
  openDatabase(file, journalMigrations).close();
  const db = connectDatabase(file);
  expect(db.prepare('SELECT ignored, reader, listed FROM watches').all()).toEqual([
    { ignored: '[]', reader: null, listed: '{}' },
  ]);
  db.close();
});
