import { EditorView } from '@codemirror/view';
import { act, fireEvent, waitFor } from '@testing-library/react';
import { beforeEach, expect, test } from 'vitest';
import type { Encoding } from '@/lib/base/encodings';
import { clusterApi } from '@/lib/queries/api';
import { all } from '../../support/dom/read-page';
import { contentsOf, dialog, expectExactly, fill, find, press } from '../../support/dom/screen-text';
import { toLegacy } from '../../support/legacy-encodings';
import { expectSaved, toast, treeScene, valueLines } from './tree-scene';

const { client, show, create } = treeScene('encodings');
const send = clusterApi('encodings');

const gbk = (text: string): Buffer => toLegacy(text, 'gbk');
const bytesAt = async (path: string) => Buffer.from((await client().getData(path)).value.data!);
const declared = async () => (await send('GET clusters/[cluster]/encodings')).paths;
const declare = (path: string, encoding: Encoding | null) =>
  send('PUT clusters/[cluster]/encodings', { body: { path, encoding } });

const choicesKey = (): string => Object.keys(localStorage).find((key) => key.includes('values'))!;

beforeEach(async () => {
  for (const { path } of await declared()) await declare(path, null);
});

/** jsdom cannot type into CodeMirror, so this sends it the same change. */
async function type(insert: string): Promise<void> {
  const view = await waitFor(() => EditorView.findFromDOM(all('.cm-editor', dialog() ?? document)[0]!)!);
  const changes = { from: 0, to: view.state.doc.length, insert };
  act(() => view.dispatch({ changes, userEvent: 'input.type' }));
}

async function saveAs(encoding: string): Promise<void> {
  await press('Review and save');
  await find('p', `Encoding: ${encoding}`, dialog);
  await press('Save', dialog);
  await expectSaved();
}

test('a value that is saved in a chosen encoding is written in it, although it was not kept', async () => {
  await create({ '/a': null, '/a/title': gbk('title=订单') });
  show('/a/title');
  fireEvent.click(await find('section li span', 'title=订单'));
  await expectExactly(valueLines, ['title=订单']);
  await press('Edit');
  await type('title=发货');
  await saveAs('GBK');
  expect([await bytesAt('/a/title'), await declared()]).toEqual([gbk('title=发货'), []]);
});

test('the znode itself is declared if its folder would lose, and the declaration can be removed', async () => {
  await create({ '/b': null, '/b/title': gbk('title=订单') });
  await declare('/*/title', 'utf-8');
  show('/b/title');
  fireEvent.click(await find('section li span', 'title=订单'));
  await press('Keep for this znode');
  expect(contentsOf('button')).not.toContain('Keep for /b');
  await toast('Values in /b/title are now read as GBK');
  await expectExactly(() => localStorage.getItem(choicesKey())?.includes('/b/title'), false);
  // The Edit button would lose the focus if the value were undecoded for a moment.
  await find('button:focus', 'Edit');
  await press('GBK');
  await find('[role=menuitem] span', 'GBK is declared for /b/title in the console');
  fireEvent.click(await find('[role=menuitem]', 'Remove declaration'));
  await find('button', 'not UTF-8');
  expect(await declared()).toEqual([{ path: '/*/title', encoding: 'utf-8', isConfigured: false }]);
});

test('a null value is written in the declared encoding, which refuses a character by name', async () => {
  await create({ '/c': null });
  await declare('/c', 'gbk');
  show('/c');
  await press('Set a value');
  await type('订单 😀');
  await find('[role=alert]', 'GBK has no character 😀 (U+1F600). Remove or replace it.');
  await type('订单');
  await saveAs('GBK');
  expect(await bytesAt('/c')).toEqual(gbk('订单'));
});

test('Children shows and writes the declared encoding', async () => {
  await create({ '/d': null, '/d/ascii': 'old', '/d/other': '订', '/d/title': gbk('订单') });
  await declare('/d', 'gbk');
  show('/d');
  await expectExactly(() => contentsOf('[data-value]'), ['old', 'not GBK', '订单']);
  fireEvent.click(await find('[data-value]', 'old'));
  fireEvent.keyDown(await fill('Value of ascii', '北京'), { key: 'Enter' });
  await press('Review and save');
  await find('p', 'Encoding: GBK', dialog);
  await press('Save 1 value', dialog);
  await expectSaved();
  expect(await bytesAt('/d/ascii')).toEqual(gbk('北京'));
});

test('a new znode is written in the encoding of its own path', async () => {
  await create({ '/e': 'folder' });
  await declare('/e/old', 'gbk');
  show('/e');
  await press('Create child');
  await fill('Name', 'old');
  await find('p', 'The text is written in GBK.', dialog);
  await type('😀');
  await find('p', 'GBK has no character 😀 (U+1F600). Remove or replace it.', dialog);
  await type('订单');
  await press('Create', dialog);
  await expectExactly(dialog, null);
  expect(await bytesAt('/e/old')).toEqual(gbk('订单'));
});
