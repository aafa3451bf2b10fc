import { fireEvent } from '@testing-library/react';
import { expect, onTestFinished, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { all } from '../../support/dom/read-page';
import { contentsOf, expectExactly, fill, find, press } from '../../support/dom/screen-text';
import { openPath, pressInTree, treeRow, treeRows, treeScene, valueLines } from './tree-scene';

const { client, connect, show, create, write, statOf } = treeScene('tree');

const system = '  zookeeper | system | 2 | 2 children';
const names = () => contentsOf('[role=treeitem] bdi');
const status = () => contentsOf('main p[role=status]')[0];
const toggle = async (name: string) =>
  fireEvent.click((await treeRow(name)).querySelector('[data-chevron]')!);

test('rows show the sizes, counts and marks of the member’s znodes, and follow its changes', async () => {
  await create({
    '/app': 'größe',
    '/app/n10': 'x'.repeat(1_536),
    '/app/n9': null,
    '/app/n9/in': '',
    '/app/old': '',
  });
  await create({ '/app/secret': 'abc' }, [{ scheme: 'ip', id: '10.0.0.1', perms: 31 }]);
  await client().delete('/app/old', 0);
  const owner = connect();
  onTestFinished(() => void owner.close());
  await owner.create('/app/lock-', Buffer.from('me'), openAcl, 'ephemeralSequential');
  show('/app/n10');
  await expectExactly(treeRows, [
    '/',
    '  app | 7 B | 4 | 4 children',
    '    lock-0000000004 | ephemeral | sequential | 2 B',
    '    n9 | 1 | 1 child',
    '    n10 | 1.5 KiB',
    '    secret | no READ',
    system,
  ]);
  expect(status()).toBe('7 znodes shown');
  expect(contentsOf('[role=treeitem][aria-selected=true] bdi')).toEqual(['n10']);
  expect(contentsOf('[role=treeitem][aria-expanded=false] bdi')).toEqual(['n9', 'secret', 'zookeeper']);
  const session = (await statOf('/app/lock-0000000004')).ephemeralOwner.toString(16);
  expect(all(`[title="Ephemeral: deleted when session 0x${session} ends"]`)).toHaveLength(1);

  // One change at a time, so that no event makes up for a lost one.
  await write('/app/n9', 'four');
  await expectExactly(() => treeRows()[3], '    n9 | 4 B | 1 | 1 child');
  await create({ '/app/n9/more': '' });
  await expectExactly(() => treeRows()[3], '    n9 | 4 B | 2 | 2 children');
  await create({ '/app/n2': 'new' });
  await expectExactly(
    () => treeRows().slice(1, 4),
    ['  app | 7 B | 5 | 5 children', '    lock-0000000004 | ephemeral | sequential | 2 B', '    n2 | 3 B'],
  );
  owner.close();
  await expectExactly(
    () => treeRows().slice(1, 3),
    ['  app | 7 B | 4 | 4 children', '    lock-0000000004 | deleted'],
  );
  expect(status()).toBe('7 znodes shown');
});

test('clicks and keys open folders and znodes, and the field finds names in closed folders', async () => {
  await create({
    '/a': 'A',
    '/a/db': 'D',
    '/a/db/Primary-Url': 'P',
    '/a/web': 'W',
    '/b': 'B',
    '/b/url': 'U',
  });
  show('/b');
  await expectExactly(names, ['/', 'a', 'b', 'zookeeper']);
  fireEvent.click(await treeRow('a'));
  await expectExactly(() => [names(), valueLines()], [['/', 'a', 'db', 'web', 'b', 'zookeeper'], ['A']]);
  pressInTree('ArrowDown');
  await expectExactly(() => [openPath(), valueLines()], ['/a/db', ['D']]);
  pressInTree('ArrowRight');
  await expectExactly(names, ['/', 'a', 'db', 'Primary-Url', 'web', 'b', 'zookeeper']);
  await toggle('a');
  await expectExactly(names, ['/', 'a', 'b', 'zookeeper']);

  const field = await fill('Find a name or /path', 'URL');
  await expectExactly(() => [names(), status()], [['/', 'a', 'db', 'Primary-Url', 'b', 'url'], '2 matches']);
  expect(contentsOf('[role=treeitem] mark')).toEqual(['Url', 'url']);
  fireEvent.keyDown(field, { key: 'Enter' });
  await expectExactly(() => [openPath(), valueLines()], ['/a/db/Primary-Url', ['P']]);
  fireEvent.keyDown(field, { key: 'Escape' });
  await expectExactly(names, ['/', 'a', 'db', 'Primary-Url', 'web', 'b', 'zookeeper']);

  fireEvent.click(await find('nav[aria-label=Path] ol button', 'db'));
  await expectExactly(openPath, '/a/db');
  await press('Collapse all');
  await expectExactly(names, ['/', 'a', 'b', 'zookeeper']);
  await fill('Find a name or /path', '/b/u');
  await expectExactly(names, ['/', 'b', 'url']);
  fireEvent.keyDown(field, { key: 'Escape' });
  await expectExactly(names, ['/', 'a', 'db', 'web', 'b', 'zookeeper']);
  fireEvent.click(await treeRow('b'), { shiftKey: true });
  await find('[role=toolbar]', '3 selected');
  expect(contentsOf('[role=treeitem][aria-selected=true] bdi')).toEqual(['db', 'web', 'b']);
});

test('a list that comes in pages shows its progress, and then each child once', async () => {
  const children = ['c1', 'c2', 'c3', 'c10', 'c11', 'c20', 'c100'];
  await create(
    Object.fromEntries(['/wide', ...children.map((name) => `/wide/${name}`)].map((path) => [path, null])),
  );
  let release!: () => void;
  const released = new Promise<void>((resolve) => (release = resolve));
  const { fetch } = globalThis;
  onTestFinished(() => {
    release();
    globalThis.fetch = fetch;
  });
  // A real page has 20,000 names.
  globalThis.fetch = async (url, init) => {
    if (!String(url).includes('/children?')) return fetch(url, init);
    if (!String(url).includes('offset=0')) await released;
    return fetch(String(url).replace(/limit=\d+/, 'limit=3'), init);
  };
  show('/wide/c1');
  await expectExactly(() => treeRows().slice(2, -1), ['    c1', '    c2', '    c3', '    3 of 7 loaded']);
  release();
  await expectExactly(
    () => treeRows().slice(2, -1),
    children.map((name) => `    ${name}`),
  );
});
