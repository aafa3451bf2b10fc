import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { foundZnodesOf } from '@/components/tree/found-znodes';
import { filteredTree } from '@/components/tree/tree-filter';
import { commandFor, typeAhead } from '@/components/tree/tree-keys';
import {
  countRows,
  nearestRow,
  reachable,
  visibleRows,
  withoutSubtree,
  type Folder,
  type NodeRow,
  type TreeInput,
  type TreeRow,
} from '@/components/tree/tree-model';
import { utcClock } from '@/lib/base/readable-names';
import { ancestorPaths, isWithin, nodeName, parentPath } from '@/lib/protocol/path';

type Shape = { readonly [name: string]: Shape };

function loaded(names: readonly string[], total = names.length): Folder {
  return { names, total, matching: total, loading: names.length < total, fault: null };
}

function input(tree: Shape, expanded: readonly string[]): TreeInput {
  const folders = new Map<string, Folder>();
  const visit = (path: string, children: Shape): void => {
    folders.set(path, loaded(Object.keys(children)));
    for (const [name, below] of Object.entries(children))
      visit(path === '/' ? `/${name}` : `${path}/${name}`, below);
  };
  visit('/', tree);
  return { root: '/', expanded: new Set(expanded), folders };
}

const rowsOf = (tree: TreeInput, text: string): readonly TreeRow[] =>
  text === ''
    ? visibleRows(tree)
    : filteredTree(tree, { text, clock: utcClock, found: null, closed: new Set() }).rows;

function nodes(rows: readonly TreeRow[]): NodeRow[] {
  return rows.filter((row) => row.kind === 'node');
}

const someNames = fc.constantFrom('a', 'b', 'ab', 'lock-1', 'Z');
const leaves = fc.dictionary(someNames, fc.constant<Shape>({}), { maxKeys: 4 });
const shape: fc.Arbitrary<Shape> = fc.dictionary(
  someNames,
  fc.dictionary(someNames, leaves, { maxKeys: 3 }),
  { maxKeys: 4 },
);

function allPaths(tree: Shape, at = '/'): string[] {
  return Object.entries(tree).flatMap(([name, below]) => {
    const path = at === '/' ? `/${name}` : `${at}/${name}`;
    return [path, ...allPaths(below, path)];
  });
}

describe('visible rows', () => {
  test('with everything expanded and no filter, each node shows exactly once, below its parent', async () => {
    await fc.assert(
      fc.property(shape, (tree) => {
        const paths = ['/', ...allPaths(tree)];
        const rows = visibleRows(input(tree, paths));
        expect(nodes(rows).map((row) => row.path)).toEqual(paths);
        for (const row of nodes(rows)) expect(row.level).toBe(ancestorPaths(row.path).length + 1);
      }),
    );
  });

  test('positions count from 1 to the set size among siblings, whatever the filter hides', async () => {
    await fc.assert(
      fc.property(shape, fc.constantFrom('', 'a', 'b', 'z', 'nothing'), (tree, filter) => {
        const rows = nodes(rowsOf(input(tree, ['/', ...allPaths(tree)]), filter));
        const bySet = new Map<string, NodeRow[]>();
        for (const row of rows.slice(1)) {
          const parent = row.path.slice(0, row.path.lastIndexOf('/')) || '/';
          bySet.set(parent, [...(bySet.get(parent) ?? []), row]);
        }
        for (const set of bySet.values()) {
          expect(set.map((row) => row.posInSet)).toEqual(set.map((_, index) => index + 1));
          expect(set.every((row) => row.setSize === set.length)).toBe(true);
        }
      }),
    );
  });

  test('a word shows the outermost matches with their ancestors, and all children of an expanded match', async () => {
    const word = fc.constantFrom('a', 'b', 'LOCK', 'z');
    await fc.assert(
      fc.property(shape, word, fc.func(fc.boolean()), (tree, text, isOpen) => {
        const paths = allPaths(tree);
        const whole = input(tree, ['/', ...paths.filter((path) => isOpen(path))]);
        const open = reachable(whole);
        const folders = new Map([...whole.folders].filter(([path]) => open.includes(path)));
        const all = paths.filter((path) => nodeName(path).toLowerCase().includes(text.toLowerCase()));
        const outermost = all.filter((path) => !ancestorPaths(path).some((above) => all.includes(above)));
        const expected = paths.filter((path) =>
          outermost.some(
            (one) => isWithin(one, path) || (isWithin(path, one) && open.includes(parentPath(path))),
          ),
        );
        const filter = { text, clock: utcClock, found: foundZnodesOf(all), closed: new Set<string>() };
        const { rows, matches } = filteredTree({ ...whole, folders }, filter);
        expect([...matches].sort()).toEqual(outermost.sort());
        expect(
          nodes(rows)
            .map(({ path }) => path)
            .sort(),
        ).toEqual(['/', ...expected].sort());
      }),
    );
  });

  test.each(['/dubbo/OrderS', '/dubbo/orders', 'ORDERS'])('the filter %s ignores case', (text) => {
    const tree = input({ dubbo: { OrderService: {}, UserService: {} } }, []);
    expect(nodes(rowsOf(tree, text)).map(({ path }) => path)).toEqual(['/', '/dubbo', '/dubbo/OrderService']);
  });

  test('a collapsed ancestor hides its matches, and a deleted match leaves a loaded folder', () => {
    const found = foundZnodesOf(['/a/x', '/b/x']);
    const filter = { text: 'x', clock: utcClock, found, closed: new Set(['/a']) };
    const { rows, matches } = filteredTree(input({ a: { x: {} }, b: {} }, []), filter);
    expect([rows.map(({ path }) => path), matches]).toEqual([['/', '/a'], ['/a/x']]);
  });

  test('a partly loaded list reports shown and total counts, and uses the total as set size', () => {
    const state: TreeInput = {
      root: '/',
      expanded: new Set(['/']),
      folders: new Map([['/', loaded(['a', 'b'], 100_000)]]),
    };
    const rows = visibleRows(state);
    expect(rows[1]).toMatchObject({ kind: 'node', posInSet: 1, setSize: 100_000 });
    expect(rows.at(-1)).toMatchObject({ kind: 'note', note: 'loadingMore', shown: 2, total: 100_000 });
    expect(countRows(rows)).toBe(3);
  });

  test('an unreadable child list shows an error row, not an empty node', () => {
    const fault = { code: 'NO_AUTH', message: 'READ is missing' };
    const folder: Folder = {
      names: [],
      total: null,
      matching: null,
      loading: false,
      fault,
    };
    const rows = visibleRows({
      root: '/',
      expanded: new Set(['/']),
      folders: new Map([['/', folder]]),
    });
    expect(rows).toHaveLength(2);
    expect(rows[1]).toMatchObject({ kind: 'note', note: 'fault', fault });
  });

  test('an expanded znode without children says so', () => {
    expect(visibleRows(input({}, ['/']))[1]).toMatchObject({ note: 'empty' });
  });

  test('100,000 children become rows', () => {
    const names = Array.from({ length: 100_000 }, (_, index) => `child-${index}`);
    const folders = new Map([['/', loaded(names)]]);
    const rows = visibleRows({ root: '/', expanded: new Set(['/']), folders });
    expect(rows).toHaveLength(100_001);
  });
});

describe('collapsing and losing rows', () => {
  test('collapsing forgets the subtree, but not siblings with the same prefix', () => {
    const left = withoutSubtree(new Set(['/', '/a', '/a/b', '/ab']), '/a');
    expect([...left]).toEqual(['/', '/ab']);
  });

  test('focus moves to the nearest remaining ancestor', () => {
    const rows = visibleRows(input({ a: { b: {} } }, ['/', '/a']));
    expect(rows[nearestRow(rows, '/a/b/c/d')]).toMatchObject({ path: '/a/b' });
    expect(rows[nearestRow(rows, '/gone/x')]).toMatchObject({ path: '/' });
  });
});

describe('keys', () => {
  const tree = { a: { b: {} }, c: {}, cc: {} };
  const rows = visibleRows(input(tree, ['/', '/a']));
  const at = (path: string): number => rows.findIndex((row) => row.kind === 'node' && row.path === path);
  const press = (key: string, path: string, leaf = false) =>
    commandFor({ key }, { rows, index: at(path), pageRows: 10, isLeaf: () => leaf, marked: false });

  test('Right expands, then goes to the first child; Left collapses, then goes to the parent', () => {
    expect(press('ArrowRight', '/c')).toEqual({ kind: 'expand', paths: ['/c'] });
    expect(press('ArrowRight', '/a')).toEqual({ kind: 'move', index: at('/a/b') });
    expect(press('ArrowLeft', '/a')).toEqual({ kind: 'collapse', path: '/a' });
    expect(press('ArrowLeft', '/a/b')).toEqual({ kind: 'move', index: at('/a') });
    expect(press('ArrowRight', '/c', true)).toBeNull();
  });

  test('moves stay within the list from any row', async () => {
    await fc.assert(
      fc.property(
        fc.nat(rows.length - 1),
        fc.constantFrom('ArrowUp', 'ArrowDown', 'PageUp', 'PageDown', 'Home', 'End'),
        (index, key) => {
          const command = commandFor(
            { key },
            { rows, index, pageRows: 3, isLeaf: () => false, marked: false },
          );
          expect(command?.kind).toBe('move');
          if (command?.kind === 'move') expect(rows[command.index]).toBeDefined();
        },
      ),
    );
  });

  test('* expands the subtree of a folder', () => {
    expect(press('*', '/c')).toEqual({ kind: 'expandSubtree', path: '/c' });
    expect(press('*', '/c', true)).toBeNull();
  });

  test('bare letters are never commands', () => {
    for (const key of 'abcdefghijklmnopqrstuvwxyz') expect(press(key, '/a')).toBeNull();
    expect(press('Delete', '/a')).toBeNull();
    expect(press('Backspace', '/a')).toBeNull();
  });

  test('typing jumps to the next matching name', () => {
    expect(typeAhead(rows, at('/'), 'c')).toBe(at('/c'));
    expect(typeAhead(rows, at('/c'), 'cc')).toBe(at('/cc'));
    expect(typeAhead(rows, at('/cc'), 'c')).toBe(at('/c'));
    expect(typeAhead(rows, at('/'), 'zz')).toBeNull();
  });
});
