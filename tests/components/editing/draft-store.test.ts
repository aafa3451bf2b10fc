import { expect, test } from 'vitest';
import { isAclEdit } from '@/components/acl/acl-draft';
import { storedOf } from '@/components/node/value/draft';
import { isValueRecord, type ValueRecord } from '@/components/node/value/value-record';
import { ValueSession } from '@/components/node/value/value-session';
import { draftMarksOf } from '@/components/tree/draft-marks';
import { encodeText } from '@/lib/data/values/bytes';
import { DraftStore, draftCharactersMax, type DraftKey, type DraftStorage } from '@/lib/queries/draft-store';
import { memoryStorage } from '../../support/memory-storage';

const key: DraftKey = { user: 'ann', cluster: 'test', path: '/a', part: 'value' };
const storeOn = (storage: () => DraftStorage) => new DraftStore(storage, 'zoodeck.draft:', () => undefined);

function twoTabs() {
  const { storage, items } = memoryStorage((name) => other.noteChange(name));
  const other = storeOn(() => storage);
  return { tab: storeOn(() => storage), other, items };
}

test('a draft belongs to one user, cluster, znode and part, and other tabs see it', () => {
  const { tab, other } = twoTabs();
  for (const text of ['first', 'second']) {
    tab.keep(key, { text }, false);
    expect(tab.flush()).toBe(true);
    expect([other.read(key), other.list()]).toEqual([{ text }, [key]]);
  }
  for (const change of [{ user: 'bob' }, { cluster: 'prod' }, { path: '/b' }, { part: 'acl' } as const])
    expect(other.read({ ...key, ...change })).toBeNull();
  tab.drop(key);
  expect([other.read(key), other.list()]).toEqual([null, []]);
});

test.each([
  ['secret', 'password'],
  ['full', 'x'.repeat(draftCharactersMax)],
])('a draft that is not stored (%s) stays in memory, and leaves no older copy', (cause, text) => {
  const { tab, items } = twoTabs();
  tab.keep(key, { text: 'older' }, false);
  tab.flush();
  tab.keep(key, { text }, cause === 'secret');
  expect([tab.flush(), tab.memoryOnlyCause(key), items.size]).toEqual([false, cause, 0]);
  expect(tab.read(key)).toEqual({ text });
});

test('the copy of a request is not listed, and is evicted to make room for a draft', () => {
  const { tab, other } = twoTabs();
  const copy = { ...key, part: 'requests' } as const;
  const text = 'x'.repeat(draftCharactersMax * 0.6);
  tab.keep(copy, { text }, false);
  expect([tab.flush(), other.list(), other.read(copy) !== null]).toEqual([true, [], true]);
  tab.keep(key, { text }, false);
  expect([tab.flush(), other.list(), other.read(copy)]).toEqual([true, [key], null]);
});

test('drafts work in a browser that blocks storage', () => {
  const tab = storeOn(() => {
    throw new Error('denied');
  });
  tab.keep(key, { text: 'mine' }, false);
  expect([tab.flush(), tab.read(key), tab.list()]).toEqual([false, { text: 'mine' }, [key]]);
});

test('after the storage is cleared, tabs forget their drafts and do not store them again', () => {
  const { tab, other, items } = twoTabs();
  tab.keep(key, { text: 'stored' }, false);
  tab.flush();
  other.keep({ ...key, path: '/secret' }, { text: 'password' }, true);
  other.keep({ ...key, path: '/pending' }, { text: 'typing' }, false);
  items.clear();
  tab.forgetUnstored();
  other.forgetUnstored();
  other.flush();
  expect([tab.list(), other.list(), items.size]).toEqual([[], [], 0]);
});

test('drafts in the first stored format open, and damaged ones are ignored', async () => {
  const { tab, items } = twoTabs();
  items.set(
    'zoodeck.draft:["ann","test","/a","value"]',
    `{"base":{"czxid":"0x5","version":2,"content":"eyJhIjoxLjB9"},"znode":{"path":"/a","stat":{"czxid":"0x5"},"protobuf":null},
      "draft":{"raw":false,"chosenForm":null,"shape":"json","marked":false,"text":"{\\n  \\"b\\": 1.0\\n}","toNull":false,
      "started":false,"form":"utf-8","style":true}}`,
  );
  items.set('zoodeck.draft:{', '{');
  expect(tab.list()).toEqual([key]);
  const record = tab.read(key) as ValueRecord;
  const session = new ValueSession(tab, key);
  await session.follow({ ...record.znode, encoding: 'utf-8', data: null }, {}, record);
  expect(await storedOf(session.get()!)).toEqual(encodeText('{"b":1.0}'));
  const acl = {
    base: { czxid: '0x5', version: 0, content: [] },
    draft: [{ scheme: 'ip', id: '', permissions: [] }],
  };
  expect(
    [record, acl, 7, { base: null }].map((stored) => [isValueRecord(stored), isAclEdit(stored)]),
  ).toEqual([
    [true, false],
    [false, true],
    [false, false],
    [false, false],
  ]);
});

test('the tree marks drafts and their ancestors', () => {
  const marks = draftMarksOf([{ ...key, path: '/a/b/c' }, key]);
  expect(Object.fromEntries(marks)).toEqual({ '/': 'below', '/a': 'own', '/a/b': 'below', '/a/b/c': 'own' });
});
