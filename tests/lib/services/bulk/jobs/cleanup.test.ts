import * as fc from 'fast-check';
import { afterEach, expect, test, vi } from 'vitest';
import type { JobRequest } from '@/lib/api/jobs';
import { dayMs } from '@/lib/base/duration';
import { clock } from '@/lib/config/clock';
import { openAcl } from '@/lib/protocol/data';
import { isWithin } from '@/lib/protocol/path';
import { readPlanCommands } from '@/lib/services/bulk/jobs/review/plan-commands';
import { reportOf } from '@/lib/services/bulk/jobs/lifecycle/read-jobs';
import { findCluster } from '@/lib/services/core/clusters/find';
import { cluster } from '../../../../support/console-host';
import { plan, run } from '../../../../support/import-jobs';
import { plant } from '../../../../support/plant';
import { serviceScene } from '../../../../support/service-scene';
import { until } from '../../../../support/wait';

const scene = serviceScene('cleanup', (port) => [cluster('c', [port])]);
afterEach(() => void vi.restoreAllMocks());

/** Returns a time after all changes so far and no later than the next change. */
async function cutoff(): Promise<number> {
  const now = Date.now();
  return until('the clock has moved', () => (Date.now() > now ? Date.now() : undefined));
}

/** Plans with the clock set to 30 days after `before`. */
async function planOld(path: string, before: number, ageOf?: 'subtree' | 'creation') {
  const now = vi.spyOn(clock, 'now').mockReturnValue(before + 30 * dayMs);
  return plan({ kind: 'deleteChildren', path, olderThanDays: 30, ageOf }).finally(() => now.mockRestore());
}

const childrenOf = async (path: string) => (await scene.client.getChildren(path)).value.children.sort();

const znodes = fc.array(
  fc.record({
    parent: fc.nat(),
    state: fc.constantFrom('old', 'old', 'old', 'old', 'old', 'changed', 'new', 'ephemeral', 'deleted'),
  }),
  { maxLength: 20 },
);

test('a child is deleted with its whole subtree, and only if it is old and has no ephemeral', async () => {
  let trees = 0;
  await fc.assert(
    fc.property(znodes, fc.constantFrom('subtree', 'creation'), async (planned, ageOf) => {
      const { client } = scene;
      const root = `/random${(trees += 1)}`;
      const parents = [root];
      const nodes = planned.map(({ parent, state }, at) => {
        const path = `${parent % 3 === 0 ? root : parents[parent % parents.length]}/n${at}`;
        if (state === 'old' || state === 'changed') parents.push(path);
        return { path, state };
      });
      const each = (states: string[], act: (path: string, state: string) => Promise<unknown>) =>
        Promise.all(
          nodes.filter(({ state }) => states.includes(state)).map(({ path, state }) => act(path, state)),
        );
      const create = (path: string, state: string) =>
        client.create(path, null, openAcl, state === 'ephemeral' ? state : 'persistent');
      await create(root, 'old');
      await each(['old', 'changed', 'ephemeral', 'deleted'], create);
      const before = await cutoff();
      await each(['new'], create);
      await each(['changed'], (path) => client.setData(path, Buffer.from('x'), -1));
      await each(['deleted'], (path) => client.delete(path, -1));

      const expected = (await childrenOf(root)).flatMap((name) => {
        const top = `${root}/${name}`;
        const subtree = nodes.filter(({ path }) => isWithin(path, top));
        const isKept = subtree.some(({ path, state }) =>
          ageOf === 'subtree' ? state !== 'old' : state === 'ephemeral' || (state === 'new' && path === top),
        );
        return isKept ? [] : subtree.filter(({ state }) => state !== 'deleted').map(({ path }) => path);
      });
      const view = await planOld(root, before, ageOf);
      const paths = [...(await reportOf(findCluster('c'), view.id))].map(({ path }) => path);
      expect([view.state, paths.sort()]).toEqual(['planned', expected.sort()]);
    }),
    { numRuns: 20 },
  );
});

test('a cleanup lists what it keeps, skips znodes changed after planning, and can be undone', async () => {
  const { client } = scene;
  await plant(client, { '/q/drained/item': 'a', '/q/busy/item': 'b' });
  await client.delete('/q/drained/item', -1);
  await plant(client, { '/q/old/a': 'a', '/q/late': 'b', '/q/held/lock': { owner: 1n } });
  const before = await cutoff();
  await client.delete('/q/busy/item', -1);
  await plant(client, { '/q/new': 'c' });
  const view = await planOld('/q', before);
  expect(view).toMatchObject({
    items: 4,
    source: 'members',
    cleanup: { before, ageOf: 'subtree', recent: 1 },
  });
  expect(view.left.map(({ path, why }) => `${path} ${why}`).sort()).toEqual([
    '/q/busy childDeleted',
    '/q/held aboveStaying',
  ]);
  await client.setData('/q/late', Buffer.from('in use'), -1);
  expect(await run(view, 'q')).toMatchObject({
    state: 'done',
    done: 3,
    faults: [],
    skipped: { children: 1, listed: [{ path: '/q/late', why: 'value' }] },
  });
  expect(await childrenOf('/q')).toEqual(['busy', 'held', 'late', 'new']);
  expect(await run(await plan({ kind: 'restore', job: view.id }))).toMatchObject({
    state: 'done',
    ops: { create: 3, counter: 1 },
  });
  expect((await client.getData('/q/old/a')).value.data?.toString()).toBe('a');
});

test('without an age limit, deletes all children, lists the ephemerals and keeps the parent', async () => {
  await plant(scene.client, { '/all/a/b': 'a', '/all/lock': { owner: 1n } });
  const view = await plan({ kind: 'deleteChildren', path: '/all' });
  expect(view).toMatchObject({ items: 3, ephemerals: [{ path: '/all/lock' }] });
  expect(JSON.stringify(await readPlanCommands(findCluster('c'), view.id))).not.toContain('deleteall');
  expect(await run(view)).toMatchObject({ state: 'planned' });
  expect(await run(view, 'all')).toMatchObject({ state: 'done' });
  expect(await childrenOf('/all')).toEqual([]);
});

test.each([
  [{ path: '/' }, 'children of /'],
  [{ path: '/zookeeper' }, '/zookeeper'],
  [{ path: '/missing' }, '/missing'],
  [{ path: '/all', olderThanDays: 0 }, 'olderThanDays'],
  [{ path: '/all', olderThan: 30 }, 'olderThan'],
  [{ path: '/all', ageOf: 'creation' }, 'olderThanDays'],
])('rejects %o', async (fields, message) => {
  await expect(plan({ kind: 'deleteChildren', ...fields } as JobRequest)).rejects.toThrow(message);
});
