import * as fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { aclView } from '@/lib/protocol/acl';
import { openAcl, permissions } from '@/lib/protocol/data';
import { isDescendant } from '@/lib/protocol/path';
import { formatZxid } from '@/lib/protocol/zxid';
import type { AppliedItem, PreparedItem } from '@/lib/services/bulk/jobs/items/apply';
import { ItemSender } from '@/lib/services/bulk/jobs/running/item-sender';
import type { JobItem } from '@/lib/services/bulk/jobs/items/item';
import { jobs } from '@/lib/services/bulk/jobs/lifecycle/registry';
import { StateReader } from '@/lib/services/bulk/jobs/running/state-reader';
import { UpcomingItems } from '@/lib/services/bulk/jobs/running/upcoming-items';
import { findCluster } from '@/lib/services/core/clusters/find';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { readParts } from '@/lib/services/core/journal/image';
import { cluster } from '../../../../support/console-host';
import { plan, run } from '../../../../support/import-jobs';
import { serviceScene } from '../../../../support/service-scene';

// A job skips reads and groups writes. It must get the same results as one request for each znode.
const scene = serviceScene('chunks', (port) => [cluster('c', [port], { juteMaxBuffer: 2_000 })]);

const runs = { numRuns: 15 };
const paths = ['a', 'b', 'c'].flatMap((one) => [
  `/${one}`,
  ...['x', 'y', 'z'].flatMap((two) => [`/${one}/${two}`, `/${one}/${two}/n`]),
]);
const readOnly = [{ ...openAcl[0]!, perms: permissions.READ | permissions.ADMIN }];
const unreadable = [{ ...openAcl[0]!, perms: permissions.CREATE | permissions.DELETE | permissions.ADMIN }];
const otherWrites = fc.array(
  fc.tuple(fc.constantFrom('create', 'delete', 'set', 'lock', 'hide'), fc.constantFrom(...paths)),
  { maxLength: 12 },
);

let roots = 0;
async function newRoot(present: readonly string[] = []): Promise<string> {
  const root = `/r${(roots += 1)}`;
  await Promise.all(['', ...present].map((path) => write('create', root + path)));
  return root;
}

/** Returns the member's error, or `OK`. */
function write(op: string, path: string): Promise<string> {
  const { client } = scene;
  const sent =
    op === 'create'
      ? client.create(path, Buffer.from(path), openAcl, 'persistent')
      : op === 'delete'
        ? client.delete(path, -1)
        : op === 'set'
          ? client.setData(path, Buffer.from('set'), -1)
          : client.setACL(path, op === 'lock' ? readOnly : unreadable, -1);
  return sent.then(
    () => 'OK',
    ({ code }: { code: string }) => code,
  );
}

const oneByOne = (all: readonly string[]) => Promise.all(all.map((path) => readParts(scene.client, path)));
const itemOf = (op: JobItem['op'], path: string, args: JobItem['args']): JobItem => ({
  seq: 0,
  cluster: 'c',
  op,
  path,
  args,
});

async function send(items: readonly PreparedItem[]): Promise<AppliedItem[]> {
  const results: AppliedItem[] = [];
  await new ItemSender(findCluster('c')).send(scene.client, items, {
    begin: () => undefined,
    settle: async (settled) => void results.push(...settled.filter(({ how }) => how !== 'unsent')),
  });
  return results;
}

test('finds every znode that is in the way of a create, whatever other clients did between the chunks', async () => {
  const chunks = fc.array(fc.tuple(fc.integer({ min: 1, max: 9 }), otherWrites), { minLength: 4 });
  const property = fc.property(chunks, async (steps) => {
    const root = await newRoot();
    const reader = new StateReader(findCluster('c'));
    const left = paths.map((path) => root + path);
    for (const [size, others] of steps) {
      for (const [op, path] of others) await write(op, root + path);
      const chunk = left.splice(0, size);
      expect(await reader.readNew(scene.client, chunk)).toEqual(await oneByOne(chunk));
      for (const path of chunk) if ((await write('create', path)) === 'OK') reader.noteCreated(path);
    }
  });
  await fc.assert(property, runs);
});

test('uses the ACL of the plan only while the znode still has it', async () => {
  const property = fc.property(otherWrites, async (others) => {
    const root = await newRoot(paths);
    const all = paths.map((path) => root + path);
    const items = (await oneByOne(all)).map((seen, at) =>
      itemOf('delete', all[at]!, { czxid: formatZxid(seen!.stat!.czxid), aversion: 0, seenAcl: seen!.acl! }),
    );
    for (const [op, path] of others) await write(op, root + path);
    const reader = new StateReader(findCluster('c'));
    const expected = await oneByOne(all);
    expect(await reader.readToDelete(scene.client, items, 'images')).toEqual(expected);
    const stats = (await reader.readToDelete(scene.client, items, 'stats')).map((one) => one?.stat);
    expect(stats).toEqual(expected.map((one) => one?.stat));
  });
  await fc.assert(property, runs);
});

test('a new container is in one transaction with its first child, even with a large one', async () => {
  const root = await newRoot();
  const acl = aclView(openAcl);
  const items = [
    { item: itemOf('create', `${root}/box`, { acl, kind: { kind: 'container' } }), data: null },
    { item: itemOf('create', `${root}/box/large`, { acl }), data: Buffer.alloc(1_200) },
    { item: itemOf('create', `${root}/box/next`, { acl }), data: null },
  ].map((one) => ({ ...one, now: null }));
  const results = await send(items);
  const [box, large, next] = results.map(({ place }) => place!.zxid!);
  expect([large, next]).toEqual([box, box! + 1n]);
});

test('the chunks of an ACL change are limited by the values that it reads for the journal', async () => {
  const root = await newRoot();
  const value = Buffer.alloc(900_000);
  for (const name of 'abcde') await scene.client.create(`${root}/${name}`, value, openAcl, 'persistent');
  const { id } = await plan({ kind: 'aclTree', paths: [root], acl: aclView(readOnly) });
  const upcoming = new UpcomingItems(jobs().store.items, id);
  upcoming.first();
  expect(upcoming.take(100).filter(({ path }) => path !== root)).toHaveLength(4);
});

test('the undo of a delete restores an ACL that was set while the plan read the znode', async () => {
  const root = await newRoot(['/a']);
  const client = clusterSession(findCluster('c')).use();
  const readEach = client.readEach.bind(client);
  const acl = [...openAcl, { scheme: 'ip', id: '192.0.2.1', perms: permissions.READ }];
  const spy = vi.spyOn(client, 'readEach').mockImplementation(async (op, read) => {
    if (op === 'getChildren2' && read.includes(root)) await scene.client.setACL(root, acl, -1);
    return readEach(op, read);
  });
  const planned = await plan({ kind: 'deleteTree', paths: [root] }).finally(() => spy.mockRestore());
  expect(await run(planned, root.slice(1))).toMatchObject({ state: 'done', done: 2 });
  await run(await plan({ kind: 'restore', job: planned.id }));
  expect((await scene.client.getACL(root)).value.acl).toEqual(acl);
});

test('reads Stats before values once a value is larger than the plan saw', async () => {
  const root = await newRoot(['/a', '/b']);
  const wanted = ['/a', '/b'].map((path) => ({ path: root + path, bytes: undefined }));
  const reader = new StateReader(findCluster('c'));
  const readEach = vi.spyOn(scene.client, 'readEach');
  onTestFinished(() => readEach.mockRestore());
  const readsStats = async (): Promise<boolean> => {
    readEach.mockClear();
    await reader.readValues(scene.client, wanted);
    return readEach.mock.calls.some(([op]) => op === 'exists');
  };
  expect([await readsStats(), await readsStats()]).toEqual([false, false]);
  await scene.client.setData(`${root}/b`, Buffer.alloc(1_025), -1);
  expect([await readsStats(), await readsStats()]).toEqual([false, true]);
});

test.each(['create', 'delete'] as const)(
  'a chunk with failures changes the same znodes as one %s after the other',
  async (op) => {
    const ordered = op === 'create' ? paths : paths.toReversed();
    const property = fc.property(otherWrites, fc.nat(400), async (others, bytes) => {
      const root = await newRoot(op === 'create' ? [] : paths);
      const twin = await newRoot(op === 'create' ? [] : paths);
      for (const [other, path] of others) for (const top of [root, twin]) await write(other, top + path);
      const applied: string[] = [];
      const failed: string[] = [];
      for (const path of ordered) {
        const needs = (other: string) =>
          op === 'create' ? isDescendant(path, other) : isDescendant(other, path);
        const result = failed.some(needs) ? 'DEPENDS' : await write(op, twin + path);
        if (result === 'OK') applied.push(path);
        else if (op === 'create' || result !== 'NONODE') failed.push(path);
      }
      const items = ordered.map((path) => ({
        item: itemOf(op, root + path, { acl: aclView(openAcl), version: -1 }),
        now: null,
        data: Buffer.alloc(bytes),
      }));
      const results = await send(items);
      expect(new Set(results.map(({ item }) => item)).size).toBe(items.length);
      expect(results).toHaveLength(items.length);
      const sent = results
        .filter(({ how }) => how === 'sent')
        .map(({ item }) => item.path.slice(root.length));
      expect(sent).toEqual(applied);
      const existing = async (top: string) => (await oneByOne(paths.map((path) => top + path))).map(Boolean);
      expect(await existing(root)).toEqual(await existing(twin));
    });
    await fc.assert(property, runs);
  },
);
