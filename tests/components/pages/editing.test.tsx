import { EditorView } from '@codemirror/view';
import { act, fireEvent, waitFor } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { all } from '../../support/dom/read-page';
import {
  choose,
  contentsOf,
  dialog,
  expectExactly,
  fill,
  find,
  partsOf,
  press,
} from '../../support/dom/screen-text';
import {
  expectSaved,
  openPath,
  pressInTree,
  review,
  toast,
  treeRow,
  treeRows,
  treeScene,
  undo,
} from './tree-scene';

const { show, create, write, statOf, valueOf, aclOf, namesIn } = treeScene('editing');

const editor = () => waitFor(() => EditorView.findFromDOM(all('.cm-editor', dialog() ?? document)[0]!)!);

/** jsdom cannot type into CodeMirror, so this sends it the same change. */
async function replaceText(old: string, insert: string): Promise<void> {
  const view = await editor();
  await expectExactly(() => view.state.doc.toString().includes(old), true);
  const from = view.state.doc.toString().indexOf(old);
  act(() => view.dispatch({ changes: { from, to: from + old.length, insert }, userEvent: 'input.type' }));
}

const changedFields = (selector = '') => contentsOf(`${selector} [aria-label="Changed fields"] li`, dialog());

test('a save writes the reviewed change and nothing else, and Undo restores the value', async () => {
  const stored = '{"limit":10,"id":12345678901234567890,"name":"größe"}';
  await create({ '/config': '' });
  await write('/config', '{}');
  await write('/config', stored);
  show('/config');
  await press('Edit');
  await replaceText('10', '2500');
  await expectExactly(() => treeRows()[1], '  config | draft | 55 B');
  await press('Review and save');
  await expectExactly(changedFields, ['limit: 10 → 2500']);
  await press('Details', dialog);
  await find('p', 'Size: 55 B → 57 B', dialog);
  await expectExactly(
    () => contentsOf('.cm-content', dialog()).map((side) => /"limit": (\d+)/.exec(side)?.[1]),
    ['10', '2500'],
  );
  expect(review()).toEqual(
    expect.arrayContaining([
      'Save config?',
      'Current, version 2',
      `set -v 2 /config ${stored.replace('10', '2500')}`,
    ]),
  );
  expect(await valueOf('/config')).toBe(stored);
  await press('Save', dialog);
  await expectSaved();
  expect(await valueOf('/config')).toBe(stored.replace('10', '2500'));
  await expectExactly(() => treeRows()[1], '  config | 57 B');
  await undo('Saved as version 3');
  await toast('Change undone');
  expect(await valueOf('/config')).toBe(stored);

  await replaceText('10,', '11,');
  await press('Discard');
  await expectSaved();
  expect((await statOf('/config')).version).toBe(4);
});

test('another client’s change is merged with the draft, and the user decides each conflict', async () => {
  await create({ '/shared': '{"a":1,"b":2,"c":3,"d":4}' });
  show('/shared');
  await press('Edit');
  await replaceText('1', '11');
  await replaceText('2', '21');
  await replaceText('3', '31');
  await write('/shared', '{"a":1,"b":22,"c":32,"d":42}');
  await find('[role=alert] *', 'The znode changed while you were editing');
  await press('Compare');
  const conflicts = () => all('[role=group]', dialog()).map((card) => partsOf(card).join(' | '));
  await expectExactly(conflicts, [
    'b | Original | 2 | Theirs | 22 | Use theirs | Mine | 21 | Overwrite with mine',
    'c | Original | 3 | Theirs | 32 | Use theirs | Mine | 31 | Overwrite with mine',
  ]);
  expect(contentsOf('[data-confirm]:disabled')).toEqual(['Merge and save']);
  await press('Use theirs', () => all('[role=group]', dialog())[0]!);
  await find('[role=status]', '1 conflict needs your decision.');
  await press('Overwrite with mine', () => all('[role=group]', dialog())[1]!);
  await expectExactly(() => changedFields('[aria-label="Changes to save"]'), ['a: 1 → 11', 'c: 32 → 31']);
  expect(changedFields('[aria-label="Their changes"]')).toEqual(['b: 2 → 22', 'c: 3 → 32', 'd: 4 → 42']);
  await press('Merge and save', dialog);
  await expectSaved();
  expect(await valueOf('/shared')).toBe('{"a":11,"b":22,"c":31,"d":42}');

  await replaceText('42', '5');
  await write('/shared', '{"a":0,"b":22,"c":31,"d":42}');
  await press('Compare');
  await press('Overwrite theirs', dialog);
  await expectSaved();
  expect(await valueOf('/shared')).toBe('{"a":11,"b":22,"c":31,"d":5}');
});

test('a new znode gets the typed name, value and mode, its missing parents and its parent’s ACL', async () => {
  const acl = [
    { scheme: 'ip', id: '127.0.0.1', perms: 31 },
    { ...openAcl[0]!, perms: 1 },
  ];
  await create({ '/app': 'x' }, acl);
  show('/app');
  await press('Create child');
  await fill('Name', 'db/url-');
  await replaceText('', 'größe');
  await choose('Persistent', 'Ephemeral, sequential');
  await find(
    '[aria-live]',
    'The missing parent /app/db will be created too, with the same ACL and no value.',
  );
  await expectExactly(
    () => contentsOf('[aria-label=ACL] li', dialog()),
    ['Address 127.0.0.1 has all permissions', 'Everyone has Read'],
  );
  await press('Create', dialog);
  const path = '/app/db/url-0000000000';
  await expectExactly(openPath, path);
  await expectExactly(
    () => treeRows().slice(2, 4),
    ['    db | 1 | 1 child', '      url-0000000000 | protected | ephemeral | sequential | 7 B'],
  );
  expect([await valueOf('/app/db'), await valueOf(path)]).toEqual([null, 'größe']);
  expect([await aclOf('/app/db'), await aclOf(path)]).toEqual([acl, acl]);
});

test('a rename keeps the subtree, and a deletion removes the reviewed subtree and nothing else', async () => {
  await create({
    '/d': 'top',
    '/d/old': 'größe',
    '/d/old/a': 'abc',
    '/d/old/a/b': null,
    '/d/newer': 'stays',
  });
  show('/d/old');
  await treeRow('old');
  pressInTree('F2');
  fireEvent.submit((await fill('New name', 'new')).closest('form')!);
  await expectExactly(() => [dialog(), openPath()], [null, '/d/new']);
  expect(await namesIn('/d')).toEqual(['new', 'newer']);
  expect(await Promise.all(['/d/new', '/d/new/a', '/d/new/a/b'].map(valueOf))).toEqual([
    'größe',
    'abc',
    null,
  ]);

  await expectExactly(() => treeRows()[2], '    new | 7 B | 1 | 1 child');
  act(() => all('[role=tree]')[0]!.focus());
  pressInTree('Delete');
  await expectExactly(review, ['Delete /d/new?', 'This deletes 3 znodes (10 B), and you can undo it.']);
  expect(await namesIn('/d')).toEqual(['new', 'newer']);
  await press('Delete 3 znodes', dialog);
  await toast('Deleted 3 znodes');
  expect(await namesIn('/d')).toEqual(['newer']);
  await expectExactly(openPath, '/d/newer');
});
