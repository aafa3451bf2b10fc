import { describe, expect, test } from 'vitest';
import {
  canDrop,
  pathsBetweenRows,
  marksMax,
  marksOf,
  siblings,
  startingMarks,
  successorOf,
  withoutDescendants,
  withoutDeletedMarks,
  toggled,
} from '@/components/tree/marks';
import { visibleRows, type Folder } from '@/components/tree/tree-model';
import { jobRootsMax } from '@/lib/api/limits';

const folder = (names: readonly string[], more: Partial<Folder> = {}): Folder => ({
  names,
  total: names.length,
  matching: names.length,
  loading: false,
  fault: null,
  ...more,
});
const folders = new Map([
  ['/', folder(['a', 'b', 'c'])],
  ['/a', folder(['x', 'y'])],
]);
const rows = visibleRows({ root: '/', expanded: new Set(['/', '/a']), folders });

describe('multi-selection', () => {
  test('a range includes all rows between its ends in either direction, but never the root', () => {
    expect(pathsBetweenRows(rows, 1, 4)).toEqual(['/a', '/a/x', '/a/y', '/b']);
    expect(pathsBetweenRows(rows, 4, 1)).toEqual(['/b', '/a/y', '/a/x', '/a']);
    expect([...marksOf(pathsBetweenRows(rows, 0, 1))]).toEqual(['/a']);
  });

  test('siblings are the rows with the same parent', () => {
    expect(siblings(rows, '/b')).toEqual(['/a', '/b', '/c']);
    expect(siblings(rows, '/a/x')).toEqual(['/a/x', '/a/y']);
  });

  test('a first Ctrl+click keeps the shown znode selected, unless it is hidden or a folder above the row', () => {
    expect([...startingMarks(rows, '/a/x', '/b')]).toEqual(['/a/x']);
    expect([...startingMarks(rows, '/b/hidden', '/a')]).toEqual([]);
    expect([...startingMarks(rows, '/a', '/a/x')]).toEqual([]);
    expect([...startingMarks(rows, '/a', '/a')]).toEqual([]);
  });

  test('the next sibling takes the place of deleted rows, else the previous one, else the parent', () => {
    expect(successorOf(rows, ['/a'])).toBe('/b');
    expect(successorOf(rows, ['/a', '/a/x'])).toBe('/b');
    expect(successorOf(rows, ['/c', '/b'])).toBe('/a');
    expect(successorOf(rows, ['/a/y'])).toBe('/a/x');
    expect(successorOf(rows, ['/a/x', '/a/y'])).toBe('/a');
  });

  test('closing a folder deselects only what it hides', () => {
    expect([...withoutDescendants(marksOf(['/a', '/a/x', '/ab']), '/a')]).toEqual(['/a', '/ab']);
  });

  test('rows cannot be dropped into themselves, or moved to where they are', () => {
    expect(canDrop(['/a', '/b'], '/a/x', false)).toBe(false);
    expect(canDrop(['/a'], '/a', false)).toBe(false);
    expect(canDrop(['/a/x'], '/a', true)).toBe(false);
    expect(canDrop(['/a/x'], '/a', false)).toBe(true);
    expect(canDrop(['/a'], '/ab', true)).toBe(true);
  });

  test('the selection is limited to the number of paths that one job accepts', () => {
    expect(marksMax).toBe(jobRootsMax);
    const full = marksOf(Array.from({ length: marksMax }, (_, index) => `/n${index}`));
    expect(toggled(full, '/one-more').size).toBe(marksMax);
    expect(toggled(toggled(full, '/n7'), '/one-more').has('/one-more')).toBe(true);
  });

  test('drops a selected path only if a complete child list shows that it is gone', () => {
    const marks = marksOf(['/a', '/gone', '/a/x', '/a/gone', '/elsewhere/z']);
    expect([...withoutDeletedMarks(marks, folders)]).toEqual(['/a', '/a/x', '/elsewhere/z']);
    const partial = new Map([['/', folder(['a'], { total: 3 })]]);
    expect(withoutDeletedMarks(marks, partial)).toBe(marks);
    const unreadable = new Map([['/', folder([], { fault: { code: 'NO_AUTH', message: '' } })]]);
    expect(withoutDeletedMarks(marks, unreadable)).toBe(marks);
  });
});
