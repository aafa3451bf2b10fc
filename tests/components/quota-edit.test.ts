import { expect, test } from 'vitest';
import { isQuotaEdit, quotaMerger, revisionOf, withLimit } from '@/components/quota/quota-edit';
import { planSave } from '@/lib/data/editing/edit';

const limits = { count: 5, bytes: 100, countHard: null, bytesHard: null };
const base = revisionOf({ czxid: '0x1', version: 0, limits });
const edit = withLimit({ base, draft: base.content, reason: '' }, 'count', '6', null);
const merger = quotaMerger((name) => name, 'none');
const recreated = revisionOf({ czxid: '0x2', version: 0, limits: { ...limits, bytes: 200 } });

test('a recreated quota with the same version keeps its other limits', () => {
  expect(planSave(merger, edit, recreated, new Map())).toMatchObject({
    state: 'ready',
    content: { count: '6', bytes: '200' },
  });
});

test('typing over a merged limit is not a conflict', () => {
  const next = withLimit(edit, 'bytes', '100', '200');
  expect(planSave(merger, next, recreated, new Map())).toMatchObject({
    state: 'ready',
    content: { bytes: '100' },
  });
});

test('a deleted quota conflicts with a changed limit, and its other limits stay deleted', () => {
  const deleted = revisionOf({ czxid: null, version: null, limits: null });
  expect(planSave(merger, edit, deleted, new Map())).toMatchObject({
    conflicts: [{ place: 'count', mine: '6', theirs: 'none' }],
    content: { bytes: '' },
  });
});

test('a stored draft with a different structure is ignored', () => {
  expect([edit, { ...edit, base: {} }, 1].map(isQuotaEdit)).toEqual([true, false, false]);
});
