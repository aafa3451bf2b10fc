import { expect, test } from 'vitest';
import { changesQuery, type NodeImage } from '@/lib/api/changes';
import type { NewChange } from '@/lib/services/core/journal/entry-writer';
import { JournalStore } from '@/lib/services/core/journal/journal-store';
import { planUndo } from '@/lib/services/history/changes/undo-plan';
import { aclHash, imageOf } from '@/lib/services/core/journal/image';
import { openDatabase } from '@/lib/services/core/databases/database';
import { journalMigrations } from '@/lib/store/schemas/journal-schema';

const open = (bounds?: { bytes: number; entries: number }) =>
  new JournalStore(openDatabase(':memory:', journalMigrations), bounds);
const query = (input: Record<string, unknown> = {}) => changesQuery.parse(input);
const actor = { address: '127.0.0.1', name: 'ana', reason: 'because' };

function change(path: string, more: Partial<NewChange> = {}): NewChange {
  return { cluster: 'c', at: 1, path, kind: 'set', actor, before: null, after: null, ...more };
}

function image(more: Partial<NodeImage> = {}): NodeImage {
  const stat = {
    czxid: 5n,
    mzxid: 6n,
    pzxid: 5n,
    ctime: 0n,
    mtime: 0n,
    version: 2,
    cversion: 0,
    aversion: 1,
  };
  const acl = [{ scheme: 'world', id: 'anyone', perms: 31 }];
  const full = { ...stat, ephemeralOwner: 0n, dataLength: 1, numChildren: 0, isReadable: true };
  return { ...imageOf({ stat: full, data: Buffer.from('x'), acl }), ...more };
}

test('an entry’s outcome is unknown until it is settled', () => {
  const store = open();
  const id = store.add(change('/a', { before: image() }));
  expect(store.get('c', id)?.row).toMatchObject({ outcome: 'unknown', name: 'ana', reason: 'because' });
  store.settle(id, { outcome: 'done', after: image({ version: 3 }), path: '/a1' });
  expect(store.get('c', id)).toMatchObject({
    row: { outcome: 'done', path: '/a1' },
    before: { data: 'eA==', version: 2 },
    after: { version: 3 },
  });
  expect(store.get('other', id)).toBeNull();
});

test('lists entries newest first, by path or subtree, with paging', () => {
  const store = open();
  for (const path of ['/a', '/a/b', '/a0', '/a.b', '/a/%', '/b']) store.add(change(path));
  const paths = (input: Record<string, unknown>) =>
    store.list('c', query(input)).changes.map((row) => row.path);
  expect(paths({})).toEqual(['/b', '/a/%', '/a.b', '/a0', '/a/b', '/a']);
  expect(paths({ path: '/a' })).toEqual(['/a']);
  expect(paths({ path: '/a', below: '1' })).toEqual(['/a/%', '/a/b', '/a']);
  expect(paths({ path: '/', below: '1' })).toHaveLength(6);
  const first = store.list('c', query({ limit: 4 }));
  expect(first.next).toBe(first.changes.at(-1)!.id);
  expect(store.list('c', query({ limit: 4, before: first.next }))).toMatchObject({
    next: null,
    changes: [{ path: '/a/b' }, { path: '/a' }],
  });
});

test('pages of a long journal add up to all matching entries, even if some pages are empty', () => {
  const store = open();
  const pathOf = (index: number) =>
    index % 2_300 === 0 ? '/t/rare' : index % 7 === 0 ? '/t-x' : `/t/${index % 2}`;
  const jobOf = (index: number) => (index % 2_300 === 0 || index % 2 === 1 ? null : 'j');
  const added = Array.from({ length: 4_700 }, (_, index) =>
    change(index > 300 && index % 2 === 1 ? '/u' : pathOf(index), { job: jobOf(index) }),
  );
  const rows = store.addAll(added).map((id, index) => ({ id, ...added[index]! }));
  const filters: [object, (row: NewChange) => boolean][] = [
    [{ path: '/t', below: '1' }, ({ path, job }) => job === null && path.startsWith('/t/')],
    [{ path: '/t/rare', below: '1' }, ({ path }) => path === '/t/rare'],
    [{ path: '/u' }, ({ path }) => path === '/u'],
    [{ path: '/u', job: 'j' }, () => false],
    [{ path: '/t', below: '1', job: 'j' }, ({ path, job }) => job === 'j' && path.startsWith('/t/')],
  ];
  for (const [filter, matches] of filters) {
    const listed: number[] = [];
    for (let before: number | null = 2 ** 50; before !== null;) {
      const page = store.list('c', query({ ...filter, before, limit: 200 }));
      listed.unshift(...page.changes.map(({ id }) => id).reverse());
      before = page.next;
    }
    expect(listed).toEqual(rows.filter(matches).map(({ id }) => id));
  }
});

test('a job is one row in the list, and its items are found by job ID or path', () => {
  const store = open();
  store.add(change('/t', { kind: 'deleteTree', job: 'j', isJobHead: true, items: 2 }));
  store.addAll([change('/t/x', { kind: 'delete', job: 'j' }), change('/t', { kind: 'delete', job: 'j' })]);
  const kinds = (input: Record<string, unknown>) =>
    store.list('c', query(input)).changes.map((row) => row.kind);
  expect(kinds({})).toEqual(['deleteTree']);
  expect(kinds({ job: 'j' })).toEqual(['delete', 'delete']);
  expect(kinds({ path: '/t/x' })).toEqual(['delete']);
  expect(store.jobItems('j', Number.MAX_SAFE_INTEGER, 10).map(({ row }) => row.path)).toEqual(['/t', '/t/x']);
});

test('drops and counts the oldest entries over its limits, and keeps the counts after reopening', () => {
  const db = openDatabase(':memory:', journalMigrations);
  const store = new JournalStore(db, { bytes: 1_000_000, entries: 10 });
  for (let index = 0; index < 30; index += 1) store.add(change(`/n${index}`));
  const kept = store.kept();
  expect(kept.entries).toBeLessThanOrEqual(10);
  expect(kept.entries + kept.dropped).toBe(30);
  expect(store.list('c', query()).changes[0]?.path).toBe('/n29');
  expect(new JournalStore(db).kept()).toMatchObject({ entries: kept.entries, dropped: kept.dropped });
  const small = open({ bytes: 2_000, entries: 1_000 });
  for (let index = 0; index < 20; index += 1) small.add(change(`/n${index}`, { before: image() }));
  expect(small.kept().bytes).toBeLessThanOrEqual(2_000);
  expect(small.list('c', query()).changes[0]?.path).toBe('/n19');
});

test('job items have their own size limit and are evicted one whole job at a time', async () => {
  const db = openDatabase(':memory:', journalMigrations);
  const store = new JournalStore(db, { bytes: 5_000, entries: 100, jobBytes: 20_000 });
  const single = store.add(change('/single', { before: image() }));
  const jobItems = (job: string) => store.jobItems(job, 1_000_000, 1_000).length;
  for (const job of ['old', 'new']) {
    store.add(change('/t', { kind: 'deleteTree', job, isJobHead: true, items: 15 }));
    store.addAll(
      Array.from({ length: 15 }, (_, index) =>
        change(`/t/${index}`, { kind: 'delete', job, before: image() }),
      ),
    );
  }
  const { bytes } = store.kept();
  expect(bytes).toBeGreaterThan(20_000);
  await store.reserve('new', 2_000);
  expect([jobItems('old'), jobItems('new')]).toEqual([0, 15]);
  expect(store.get('c', single)).not.toBeNull();
  expect(store.list('c', query()).changes.map(({ job }) => job)).toEqual(['new', 'old', null]);
  expect(new JournalStore(db).kept().bytes).toBe(store.kept().bytes);
  store.add(change('/t/0', { kind: 'delete', job: 'newest' }));
  await store.reserve('new', 20_000);
  expect([jobItems('new'), jobItems('newest')]).toEqual([15, 0]);
});

test('a change is marked as undone only after its undo succeeds', () => {
  const store = open();
  const id = store.add(change('/a', { outcome: 'done' }));
  const back = store.add(change('/a', { undoes: id }));
  expect(store.get('c', id)?.row.undoneBy).toBeNull();
  store.settle(back, { outcome: 'done' });
  expect(store.get('c', id)?.row.undoneBy).toBe(back);
});

test('whether a change can be undone depends on the znode’s current state', () => {
  const store = open();
  const kept = (kind: NewChange['kind'], before: NodeImage | null, after: NodeImage | null) =>
    store.get('c', store.add(change('/a', { kind, before, after, outcome: 'done' })))!;
  const now = { version: 3, aversion: 1, czxid: '0x5', numChildren: 0, isReadable: true };
  const set = kept('set', image(), image({ version: 3 }));
  expect(planUndo(set, now)).toEqual({ does: 'set', block: null, loses: ['versions', 'mzxid'] });
  expect(planUndo(set, { ...now, version: 4 }).block).toBe('changedSince');
  expect(planUndo(set, { ...now, czxid: '0x9' }).block).toBe('changedSince');
  expect(planUndo(set, { ...now, mzxid: set.after!.mzxid! }).block).toBeNull();
  expect(planUndo(set, { ...now, mzxid: '0x271100000002' }).block).toBe('changedSince');
  expect(planUndo(set, null).block).toBe('gone');
  const large = image({ data: null, dataOmitted: 'tooLarge' });
  expect(planUndo(kept('set', large, image({ version: 3 })), now).block).toBe('valueNotKept');
  expect(planUndo(kept('acl', image({ acl: null }), image()), now).block).toBe('aclNotKept');
  const made = kept('create', null, image({ version: 0 }));
  expect(planUndo(made, { ...now, version: 0, numChildren: 1 }).block).toBe('hasChildren');
  expect(planUndo(made, { ...now, version: 0 })).toMatchObject({ does: 'delete', block: null });
  const gone = kept('delete', image(), null);
  expect(planUndo(gone, now).block).toBe('exists');
  expect(planUndo(gone, null)).toMatchObject({ does: 'create', block: null });
  expect(planUndo(kept('delete', image({ ephemeralOwner: '0x1' }), null), null).block).toBe('ephemeral');
  const failed = store.get('c', store.add(change('/a', { outcome: 'failed' })))!;
  expect(planUndo(failed, now).block).toBe('notDone');
});

test('ACL hashes ignore order, and empty data has a hash but null data does not', () => {
  const acl = [
    { scheme: 'world', id: 'anyone', permissions: ['READ' as const] },
    { scheme: 'digest', id: 'u:h', permissions: ['WRITE' as const, 'READ' as const] },
  ];
  const other = [{ ...acl[1]!, permissions: ['READ' as const, 'WRITE' as const] }, acl[0]!];
  expect(aclHash(acl)).toBe(aclHash(other));
  expect(imageOf({ stat: null, data: null, acl: null })).toMatchObject({ dataHash: null, dataLength: 0 });
  expect(imageOf({ stat: null, data: Buffer.alloc(0), acl: null }).dataHash).toHaveLength(64);
  const long = imageOf({ stat: null, data: Buffer.alloc(9_000_000), acl: null });
  expect(long).toMatchObject({ data: null, dataOmitted: 'tooLarge', dataLength: 9_000_000 });
  expect(long.dataHash).toHaveLength(64);
});
