import { openAcl } from '@/lib/protocol/data';
import { expect, test } from 'vitest';
import { eventTypes } from '@/lib/protocol/proto';
import { WatchTable, type Watcher } from '@/server/tree/watch-manager';

const { NodeCreated, NodeDataChanged, NodeDeleted, NodeChildrenChanged } = eventTypes;
const change = { zxidHigh: 1, zxidLow: 7 };

class Recorder implements Watcher {
  readonly seen: string[] = [];

  notify(type: number, path: string): void {
    this.seen.push(`${type} ${path}`);
  }
}

test('a standard watch fires once, however often it was set', () => {
  const table = new WatchTable();
  const watcher = new Recorder();
  table.add('/a', watcher);
  table.add('/a', watcher);
  expect(table.size).toBe(1);
  table.trigger('/a', NodeDataChanged, openAcl, change);
  table.trigger('/a', NodeDataChanged, openAcl, change);
  expect(watcher.seen).toEqual([`${NodeDataChanged} /a`]);
  expect([table.size, table.pathCount, table.watcherCount]).toEqual([0, 0, 0]);
});

test('notifies every watcher of a path, and no watchers of other paths', () => {
  const table = new WatchTable();
  const one = new Recorder();
  const two = new Recorder();
  const other = new Recorder();
  table.add('/a', one);
  table.add('/a', two);
  table.add('/ab', other);
  table.trigger('/a', NodeDeleted, openAcl, change);
  expect([one.seen.length, two.seen.length, other.seen.length]).toEqual([1, 1, 0]);
});

test('a persistent watch keeps firing, only for its own path', () => {
  const table = new WatchTable();
  const watcher = new Recorder();
  table.add('/a', watcher, 'persistent');
  table.trigger('/a', NodeCreated, openAcl, change);
  table.trigger('/a', NodeChildrenChanged, openAcl, change);
  table.trigger('/a/b', NodeCreated, openAcl, change);
  expect(watcher.seen).toEqual([`${NodeCreated} /a`, `${NodeChildrenChanged} /a`]);
});

test('a recursive watch fires for every descendant, also when set on the root', () => {
  const table = new WatchTable();
  const below = new Recorder();
  const all = new Recorder();
  table.add('/a', below, 'persistentRecursive');
  table.add('/', all, 'persistentRecursive');
  table.trigger('/a', NodeCreated, openAcl, change);
  table.trigger('/a/b/c', NodeDataChanged, openAcl, change);
  table.trigger('/ab', NodeCreated, openAcl, change);
  expect(below.seen).toEqual([`${NodeCreated} /a`, `${NodeDataChanged} /a/b/c`]);
  expect(all.seen).toEqual([`${NodeCreated} /a`, `${NodeDataChanged} /a/b/c`, `${NodeCreated} /ab`]);
});

test('watch modes on one path are independent, and one event notifies a watcher once', () => {
  const table = new WatchTable();
  const watcher = new Recorder();
  table.add('/a', watcher, 'persistentRecursive');
  table.add('/a', watcher, 'persistent');
  table.add('/a', watcher);
  expect(table.size).toBe(1);
  const modes = ['standard', 'persistent', 'persistentRecursive'] as const;
  const held = (): boolean[] => modes.map((mode) => table.has('/a', watcher, mode));
  table.trigger('/a', NodeDataChanged, openAcl, change);
  expect(watcher.seen).toEqual([`${NodeDataChanged} /a`]);
  expect(held()).toEqual([false, true, true]);
  expect(table.remove('/a', watcher, 'standard')).toBe(false);
  expect(table.remove('/a', watcher, 'persistentRecursive')).toBe(true);
  table.trigger('/a/b', NodeCreated, openAcl, change);
  table.trigger('/a', NodeDataChanged, openAcl, change);
  expect(watcher.seen).toEqual([`${NodeDataChanged} /a`, `${NodeDataChanged} /a`]);
  expect(held()).toEqual([false, true, false]);
  expect(table.remove('/a', watcher, 'persistent')).toBe(true);
  expect([table.size, table.pathCount, table.watcherCount]).toEqual([0, 0, 0]);
});

test('skips a notified watcher and removes its one-time watch', () => {
  const table = new WatchTable();
  const watcher = new Recorder();
  table.add('/a', watcher);
  table.trigger('/a', NodeDeleted, openAcl, change, new Set([watcher]));
  expect(watcher.seen).toEqual([]);
  expect(table.size).toBe(0);
});

test('removing a watcher removes all its watches', () => {
  const table = new WatchTable();
  const gone = new Recorder();
  const stays = new Recorder();
  for (const path of ['/a', '/b', '/c'])
    table.add(path, gone, path === '/b' ? 'persistentRecursive' : 'standard');
  table.add('/a', stays);
  Array.from(table.removeWatcher(gone));
  expect([table.size, table.pathCount, table.watcherCount]).toEqual([1, 1, 1]);
  expect([...table.paths()].map(([path]) => path)).toEqual(['/a']);
  table.trigger('/b/x', NodeCreated, openAcl, change);
  expect(gone.seen).toEqual([]);
});

test('only its own watcher can find and remove a watch', () => {
  const table = new WatchTable();
  const owner = new Recorder();
  const other = new Recorder();
  table.add('/a', owner);
  expect([table.has('/a', owner), table.has('/a', other)]).toEqual([true, false]);
  expect(table.remove('/a', other)).toBe(false);
  expect(table.remove('/a', owner)).toBe(true);
  expect(table.remove('/a', owner)).toBe(false);
});

test.each(['none', 'persistent', 'persistentRecursive'] as const)(
  'one event removes standard watches, with a persistent watch elsewhere: %s',
  (lasting) => {
    const table = new WatchTable();
    const fired: number[] = [];
    table.onFired = (_, watches) => fired.push(watches);
    const one = new Recorder();
    const two = new Recorder();
    const elsewhere = new Recorder();
    if (lasting !== 'none') table.add('/z', elsewhere, lasting);
    const lastingSize = table.size;
    for (const watcher of [one, two]) table.add('/a', watcher);
    table.add('/b', one);
    table.trigger('/a', NodeDataChanged, openAcl, change);
    table.trigger('/a', NodeDataChanged, openAcl, change);
    expect([one.seen, two.seen, fired]).toEqual([[`${NodeDataChanged} /a`], [`${NodeDataChanged} /a`], [2]]);
    expect([table.has('/a', one), table.has('/b', one), table.has('/a', two)]).toEqual([false, true, false]);
    expect([table.size, table.watcherCount]).toEqual([lastingSize + 1, lastingSize + 1]);
    table.trigger('/b', NodeDeleted, openAcl, change);
    expect([table.size, table.pathCount, fired]).toEqual([lastingSize, lastingSize, [2, 1]]);
    table.remove('/z', elsewhere);
    table.add('/a', one, 'persistent');
    table.add('/a', one);
    table.trigger('/a', NodeCreated, openAcl, change);
    expect([table.has('/a', one, 'standard'), table.has('/a', one, 'persistent')]).toEqual([false, true]);
  },
);
