import { fireEvent } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { all } from '../../support/dom/read-page';
import {
  contentsOf,
  dialog,
  expectExactly,
  fill,
  find,
  partsOf,
  press,
  pressInMenu,
} from '../../support/dom/screen-text';
import { expectSaved, openPath, review, treeScene, valueLines, writtenAt } from './tree-scene';

const { client, show, create, write, valueOf } = treeScene('children');

const grid = () => document.querySelector('[role=grid]');
const names = () => contentsOf('[data-name]', grid());
const count = () => contentsOf('[role=tabpanel] span[role=status]')[0];
/** A phone shows each figure's name before it, and a narrow pane shows the age. */
const rows = () =>
  all('[role=row][data-index]', grid()).map((row) =>
    partsOf(row)
      .filter((part) => !/^(Size|Children|Version|All below|Total size|New in 24 h)$| ago$|^now$/.test(part))
      .join(' | '),
  );

/** No two columns have the same order, and none has that of `ctime`, `cversion` or the sizes as text. */
async function createFamily(): Promise<void> {
  await create({ '/p': null });
  await writtenAt('2020-01-01T00:00Z', () => create({ '/p/n10': '', '/p/n10/a': 'abc', '/p/n10/b': '' }));
  await writtenAt('2020-01-02T00:00Z', () =>
    create({ '/p/n2': '', '/p/n2/a': '', '/p/n2/b': '', '/p/n2/c': '' }),
  );
  await writtenAt('2020-01-03T00:00Z', () => create({ '/p/a': '', '/p/a/a': '' }));
  await writtenAt('2020-01-04T00:00Z', () => create({ '/p/z': '' }));
  for (const name of ['a', 'b', 'c']) await client().delete(`/p/n2/${name}`, 0);
  await create({ '/p/z/a': '', '/p/z/b': '', '/p/z/c': '' });
  const writes = [
    ['n2', 'größe ändern', 1],
    ['z', 'on', 2],
    ['a', 'nine char', 10],
    ['n10', 'one\ntwo', 3],
  ] as const;
  for (const [index, [name, value, times]] of writes.entries())
    for (let time = 0; time < times; time += 1)
      await writtenAt(`2021-05-0${index + 1}T06:07:08Z`, () => write(`/p/${name}`, value));
}

test('the table shows each child’s value and Stat, and sorts by every column in both directions', async () => {
  await createFamily();
  show('/p');
  await expectExactly(rows, [
    'a | nine char | 9 B | 1 | 10 | 2021-05-03 06:07:08',
    'n2 | größe ändern | 15 B | 0 | 1 | 2021-05-01 06:07:08',
    'n10 | one↵two | 7 B | 2 | 3 | 2021-05-04 06:07:08',
    'z | on | 2 B | 3 | 2 | 2021-05-02 06:07:08',
  ]);
  expect(contentsOf('[role=columnheader]')).toEqual([
    'Name',
    'Value',
    'Size',
    'Children',
    'Version',
    'Modified',
  ]);
  expect(count()).toBe('4 of 4 shown');
  const sorted = () => [contentsOf('[aria-sort]'), all('[aria-sort]')[0]?.getAttribute('aria-sort'), names()];
  const expectSorts = async (orders: Record<string, string[]>) => {
    for (const [column, ascending] of Object.entries(orders)) {
      await press(column, grid);
      await expectExactly(sorted, [[column], 'ascending', ascending]);
      await press(column, grid);
      await expectExactly(sorted, [[column], 'descending', ascending.toReversed()]);
    }
  };
  await expectSorts({
    Size: ['z', 'n10', 'a', 'n2'],
    Children: ['n2', 'a', 'n10', 'z'],
    Version: ['n2', 'z', 'n10', 'a'],
    Name: ['a', 'n2', 'n10', 'z'],
    Modified: ['n2', 'z', 'a', 'n10'],
  });

  await writtenAt('2022-02-02T02:02:02Z', () => write('/p/z', 'changed'));
  await expectExactly(() => rows()[0], 'z | changed | 7 B | 3 | 3 | 2022-02-02 02:02:02');

  await pressInMenu('Subtree sizes', 'Measure subtrees');
  await press('All below', grid);
  await expectExactly(rows, [
    'n2 | 1 | 15 B | 0 | 15 B | 0',
    'a | 2 | 9 B | 0 | 9 B | 1',
    'n10 | 3 | 10 B | 0 | 7 B | 2',
    'z | 4 | 7 B | 3 | 7 B | 3',
  ]);
  await press('Total size', grid);
  await expectExactly(names, ['z', 'a', 'n10', 'n2']);
});

test('the table names values that it cannot show, filters by name and follows the member', async () => {
  await create({
    '/q': null,
    '/q/Binary': Buffer.from([0xff, 0]),
    '/q/empty': '',
    '/q/long': 'x'.repeat(3_072),
    '/q/null': null,
  });
  await create({ '/q/secret': 'x' }, [{ scheme: 'ip', id: '10.0.0.1', perms: 31 }]);
  await client().create('/q/session', Buffer.from('mine'), openAcl, 'ephemeral');
  show('/q');
  await expectExactly(
    () => contentsOf('[data-value]'),
    ['binary', 'empty', 'long value, 3 KiB', 'null', 'no READ', 'mine'],
  );
  expect(all('[role=row]:has([aria-label=ephemeral]) [data-name]').map(partsOf)).toEqual([['session']]);

  await fill('Filter children', ' bIN');
  await expectExactly(() => [names(), count()], [['Binary'], '1 of 6 shown']);
  await create({ '/q/cabin': 'wood' });
  await expectExactly(() => [contentsOf('[data-value]'), count()], [['binary', 'wood'], '2 of 7 shown']);
  await client().delete('/q/Binary', 0);
  await expectExactly(() => [rows()[0], count()], ['Binary | deleted', '1 of 6 shown']);
  await press('cabin', grid);
  await expectExactly(() => [openPath(), valueLines()], ['/q/cabin', ['wood']]);
});

test('values that are typed into the table are reviewed, and saved in one transaction', async () => {
  await create({ '/r': null, '/r/host': 'old', '/r/port': '80', '/r/user': 'root' });
  await write('/r/port', '8080');
  show('/r');
  fireEvent.click(await find('[data-value]', 'old'));
  fireEvent.keyDown(await fill('Value of host', 'größer'), { key: 'Enter' });
  fireEvent.keyDown(await fill('Value of port', '9090'), { key: 'Enter' });
  fireEvent.keyDown(await fill('Value of user', 'typo'), { key: 'Escape' });
  await expectExactly(() => contentsOf('[data-value]'), ['größer', '9090', 'root']);
  expect(contentsOf('[data-action-bar] [aria-live]')).toEqual(['2 unsaved values']);
  await press('Review and save');
  await expectExactly(review, ['Save 2 values?', 'host', 'old', '→', 'größer', 'port', '8080', '→', '9090']);
  await press('Save 2 values', dialog);
  await expectSaved();
  expect(await Promise.all(['/r/host', '/r/port', '/r/user'].map(valueOf))).toEqual([
    'größer',
    '9090',
    'root',
  ]);
  const [host, port] = await Promise.all(['/r/host', '/r/port'].map((path) => client().exists(path)));
  expect(host!.value!.mzxid).toBe(port!.value!.mzxid);
});
