import { expect, test } from 'vitest';
import { cellValueOf, inPlaceText, recordWith } from '@/components/node/children/cell-value';
import { reviewValues } from '@/components/node/children/values-review';
import { firstTab } from '@/components/node/first-tab';
import type { StatView } from '@/lib/api/common';
import { ApiError } from '@/lib/api/errors';
import { setValuesMax } from '@/lib/api/limits';
import type { NodeResponse } from '@/lib/api/znodes';
import { planSave } from '@/lib/data/editing/edit';
import { DraftStore, type DraftKey } from '@/lib/queries/draft-store';
import { memoryStorage } from '../support/memory-storage';

type Stored = string | Buffer | null;

function nodeOf(value: Stored, more: Partial<NodeResponse> = {}, stat: Partial<StatView> = {}): NodeResponse {
  const bytes = value === null ? null : Buffer.from(value);
  return {
    path: '/app/a',
    data: bytes && bytes.toString('base64'),
    dataOmitted: null,
    masked: false,
    protobuf: null,
    encoding: 'utf-8',
    stat: { czxid: '0x1', version: 0, dataLength: bytes?.length ?? 0, numChildren: 0, ...stat },
    ...more,
  } as NodeResponse;
}

const keyOf = (path: string): DraftKey => ({ user: '', cluster: 'c', path, part: 'value' });

/** Types into the cell of each znode, reloads the page, and reviews the drafts against `current`. */
function review(nodes: readonly NodeResponse[], text: string, current = nodes) {
  const { storage } = memoryStorage();
  const [typed, store] = [1, 2].map(
    () =>
      new DraftStore(
        () => storage,
        'draft:',
        () => undefined,
      ),
  ) as [DraftStore, DraftStore];
  for (const node of nodes) typed.keep(keyOf(node.path), recordWith(node, null, text)!, false);
  typed.flush();
  const read = (path: string) => {
    const node = current.find((one) => one.path === path);
    return node ? Promise.resolve(node) : Promise.reject(new ApiError('NO_NODE', path));
  };
  return reviewValues(
    nodes.map(({ path }) => keyOf(path)),
    { store, read, mayEdit: (path) => path !== '/app/denied' },
  );
}

test.each([
  ['', 'children'],
  ['10.20.3.11', 'children'],
  ['fe80::1', 'children'],
  ['{}', 'children'],
  ['10.20.3.11:8080', 'value'],
  ['8080', 'value'],
  ['12:30:00', 'value'],
])('a folder with the value "%s" opens on the tab %s', (value, tab) => {
  expect([firstTab(nodeOf(value, {}, { numChildren: 2 }), []), firstTab(nodeOf(value), [])]).toEqual([
    tab,
    'value',
  ]);
});

const gbk = { encoding: 'gbk' } as const;

test.each([
  ['follows a new declaration', nodeOf('old'), nodeOf('old', gbk), 'b6a9'],
  ['keeps its encoding if its base would be another text', nodeOf('ϵͳ'), nodeOf('ϵͳ', gbk), 'e8aea2'],
  [
    'keeps its encoding if the declaration is removed, or was a guess of an earlier release',
    nodeOf(Buffer.from('b5a5', 'hex'), gbk),
    nodeOf(Buffer.from('b5a5', 'hex')),
    'b6a9',
  ],
])('a draft %s', async (_, typedOn, current, digits) => {
  const { values } = await review([typedOn], '订', [current]);
  expect(Buffer.from(values[0]!.edit.draft!).toString('hex')).toBe(digits);
});

test('a draft with a character that its encoding lacks is excluded, and the character is named', async () => {
  const { excluded } = await review([nodeOf('old', gbk)], 'a😀');
  expect(excluded).toMatchObject([{ lacked: { encoding: 'GBK', character: '😀 (U+1F600)' } }]);
});

test.each<[string, NodeResponse, string, boolean]>([
  ['null', nodeOf(null), 'null', true],
  ['empty', nodeOf(''), 'empty', true],
  ['the word null', nodeOf('null'), 'text', true],
  ['two lines', nodeOf('a\nb'), 'text', false],
  ['a final line break', nodeOf('a\n'), 'text', false],
  ['a byte order mark', nodeOf('\uFEFFa'), 'text', false],
  ['a long line', nodeOf('a '.repeat(300)), 'text', false],
  ['invalid UTF-8', nodeOf(Buffer.from([0xff])), 'undecoded', false],
  ['declared GBK', nodeOf(Buffer.from('b6a9b5a5', 'hex'), { encoding: 'gbk' }), 'text', true],
  ['invalid GBK', nodeOf('订', { encoding: 'gbk' }), 'undecoded', false],
  ['control characters', nodeOf('\0\x01'), 'binary', false],
  ['a masked value', nodeOf(null, { dataOmitted: 'masked', masked: true }), 'masked', false],
  ['an empty masked value', nodeOf('', { masked: true }), 'empty', false],
  ['an unreadable value', nodeOf(null, { dataOmitted: 'noAuth' }), 'noAuth', false],
])('the cell of %s', (_, node, kind, isEditable) => {
  const row = { stat: node.stat, fault: null, system: false, changes: 0 };
  const shown = cellValueOf(row, { path: node.path, node, fault: null }, null);
  expect([shown.kind, inPlaceText(node, null) !== null]).toEqual([kind, isEditable]);
});

test('saves exactly the typed text, whatever the stored value looks like', async () => {
  const stored = [
    null,
    '',
    '8080',
    '{"a":1}',
    '{ "a": 1 }',
    '<a/>',
    'a=1',
    'aGVsbG8gd29ybGQgYWdhaW4=',
    '订单',
  ];
  const nodes = stored.map((value, at) => nodeOf(value, { path: `/app/n${at}` }));
  for (const text of [' 007 ', '{"a":2,  "b":[1]}', '支付']) {
    const { values } = await review(nodes, text);
    const saved = values.map(
      ({ merger, edit, current }) => planSave(merger, edit, current, new Map()).content,
    );
    expect(saved.map((bytes) => Buffer.from(bytes!).toString())).toEqual(stored.map(() => text));
  }
});

test('the review reports a conflict with a recreated znode', async () => {
  const { values } = await review([nodeOf('{"a":1}')], '{"a":', [nodeOf('{"a":3}', {}, { czxid: '0x2' })]);
  const [{ merger, edit, current }] = values as [(typeof values)[0]];
  expect(planSave(merger, edit, current, new Map())).toMatchObject({
    drift: 'recreated',
    state: 'conflicts',
  });
});

test('the review names each draft that the transaction cannot contain', async () => {
  const names = [
    'deleted',
    'masked',
    'denied',
    ...Array.from({ length: setValuesMax - 2 }, (_, at) => `n${at}`),
  ];
  const nodes = names.map((name) => nodeOf('old', { path: `/app/${name}` }));
  const masked = nodeOf(null, { path: '/app/masked', masked: true, dataOmitted: 'masked' });
  const { values, excluded } = await review(nodes, 'new', [masked, ...nodes.slice(2)]);
  expect(excluded.map(({ cause }) => cause)).toEqual(['deleted', 'masked', 'denied', 'tooMany']);
  expect(values.length + excluded.length).toBe(nodes.length);
});
