import { expect, test } from 'vitest';
import { withoutMoved } from '@/lib/queries/deleted-children';
import type { OwnMove } from '@/lib/queries/own-moves';

/** A name after a minus sign was just deleted. */
function shown(parent: string, rows: string, move: OwnMove): string {
  const names = rows.split(' ').map((row) => row.replace('-', ''));
  const deleted = new Map(names.filter((name) => rows.includes(`-${name}`)).map((name) => [name, 1]));
  const list = withoutMoved(parent, { names, deleted }, [move]);
  return list.names.map((name) => (list.deleted.has(name) ? `-${name}` : name)).join(' ');
}

const rename = (isRunning: boolean): OwnMove => ({ from: '/a/old', renamedTo: '/a/new', isRunning });

test.each([
  ['before the copy exists', '/a', 'old x', true, 'old x'],
  ['while both exist', '/a', 'new old x', true, 'new x'],
  ['afterwards', '/a', 'new -old x', false, 'new x'],
  ['after it stopped halfway', '/a', 'new old x', false, 'new old x'],
  ['after its undo', '/a', '-new old x', false, 'old x'],
  ['after the renamed znode was deleted', '/a', '-new x', false, '-new x'],
  ['beside a deletion', '/a', 'new -old -x', false, 'new -x'],
  ['in its old children', '/a/old', '-x y', true, 'y'],
  ['in another folder with the same names', '/b', 'new -old', true, 'new -old'],
])('a rename %s', (_when, parent, rows, isRunning, expected) => {
  expect(shown(parent, rows, rename(isRunning))).toBe(expected);
});
