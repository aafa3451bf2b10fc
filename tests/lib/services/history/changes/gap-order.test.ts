import { expect, test } from 'vitest';
import type { ChangeDraft } from '@/lib/data/history/changes';
import { withDeletionsFirst } from '@/lib/services/history/recorder/watching/watch-history';

function ordered(...lines: string[]) {
  const drafts = [...lines, 'gap /'].map((line) => {
    const [kind, path] = line.split(' ');
    return { kind, path, sinceMs: 1_000 } as ChangeDraft;
  });
  return withDeletionsFirst(drafts)
    .slice(0, -1)
    .map(({ kind, path }) => `${kind} ${path}`);
}

test('lists the deletions of a gap before the changes of other znodes', () => {
  expect(ordered('create /s/new', 'delete /s/old/x', 'delete /s/old')).toEqual([
    'delete /s/old/x',
    'delete /s/old',
    'create /s/new',
  ]);
});

test.each([
  ['set /a', 'delete /a', 'create /a'],
  ['create /a', 'delete /a'],
  ['set /a/x', 'delete /a/x', 'delete /a'],
])('keeps a deletion after earlier changes of its subtree: %s, %s', (...lines) => {
  expect(ordered(...lines)).toEqual(lines);
});
