import { afterAll, beforeAll, expect, test } from 'vitest';
import type { AclOptions } from '@/lib/api/job-requests';
import type { JobView } from '@/lib/api/jobs';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl, permissions, type Acl } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { digestId } from '@/lib/services/core/acls/digest';
import { Random } from '../../../../sim/random';
import { compare, linesOf, listed, tree, withRules } from '../../../../support/comparisons';
import { connectTo } from '../../../../support/connect';
import { exported, type JobBody } from '../../../../support/import-jobs';
import { ownAcl, World } from './model/world';

/**
 * Staging and production have their own users. Real clients of each user show who can read what a job has created.
 * `JOB_SEEDS=7..100` runs other seeds.
 */

const [first = 1, last = 8] = process.env['JOB_SEEDS']?.split('..').map(Number) ?? [];
const users = ['live', 'test', 'audit'];

let world: World;
let clients: Map<string, ZooKeeperClient>;
beforeAll(async () => {
  world = await World.start();
  const clientOf = (user: string) =>
    connectTo(world.far.server.port, {
      credentials: user === 'anyone' ? [] : [{ scheme: 'digest', auth: Buffer.from(`${user}:example`) }],
    });
  clients = new Map([...users, 'anyone'].map((user) => [user, clientOf(user)]));
});
afterAll(async () => {
  for (const client of clients.values()) client.close();
  await world.stop();
});

const entryOf = (user: string, perms = 31): Acl => ({
  scheme: 'digest',
  id: digestId(user, 'example'),
  perms,
});
const aclOf = (user: string): Acl[] => [entryOf(user), ...ownAcl()];

async function plant(side: 'main' | 'far', acls: Record<string, readonly Acl[]>, value = 'x') {
  for (const [path, acl] of Object.entries(acls))
    await world[side].client.create(path, Buffer.from(value), acl, 'persistent');
}

async function readersOf(path: string): Promise<string[]> {
  const readers: string[] = [];
  for (const [user, client] of clients)
    try {
      await client.getData(path);
      readers.push(user);
    } catch (error) {
      if (!isKeeperError(error, 'NOAUTH')) throw error;
    }
  return readers;
}

const compared = (root: string, includeAcls?: boolean) =>
  compare({ left: tree('main', root), right: tree('far', root), includeAcls }, {}, 'far');

/** Each brings `ROOT/new` and its child from staging to production. */
const methods: Record<string, (root: string, options: AclOptions) => Promise<JobBody>> = {
  sync: async (path, { includeAcls, ...options }) => {
    const { id: comparison } = await compared(path, includeAcls);
    return { kind: 'bringOver', path, comparison, lists: ['left'], ...options };
  },
  import: async (root, options) => {
    const file = (await exported(`${root}/new`, 'backup', 'main')).toString('base64');
    return { kind: 'import', path: `${root}/new`, file, overwrite: true, prune: false, ...options };
  },
  copy: async (root, options) => ({
    kind: 'copyTree',
    from: { cluster: 'main', paths: [`${root}/new`] },
    to: `${root}/new`,
    ...options,
  }),
};

const planned = (request: JobBody) => world.plan(request, 'far');
const run = async (plan: JobView) => expect((await world.run(plan)).state).toBe('done');

const namedBy = ({ parentAccess }: JobView, verb: string, path: string): string[] =>
  (parentAccess?.rows ?? [])
    .filter((row) => row.verb === verb && row.permissions.includes('READ') && row.paths.includes(path))
    .map(({ id }) => id);

const rounds = Object.keys(methods).flatMap((method, index) =>
  Array.from({ length: last - first + 1 }, (_, at) => ({ method, seed: (first + at) * 10 + index })),
);

test.each(rounds)(
  'a new znode has the readers of its parent, or the review names the others: $method, seed $seed',
  async ({ method, seed }) => {
    const random = new Random(seed);
    const randomAcl = (): readonly Acl[] => {
      if (random.chance(0.15)) return openAcl;
      const named = users
        .filter(() => random.chance(0.5))
        .map((user) => entryOf(user, random.pick([1, 2, 31])));
      return [...named, ...(random.chance(0.2) ? [{ ...openAcl[0]!, perms: 1 }] : []), ...ownAcl()];
    };
    const root = `/s${seed}`;
    const source = { [root]: randomAcl(), [`${root}/new`]: randomAcl(), [`${root}/new/key`]: randomAcl() };
    const parentAcl = randomAcl();
    await plant('main', source);
    await plant('far', { [root]: parentAcl });
    const inheritAcl = random.pick([true, true, false, undefined]);
    const options: AclOptions =
      inheritAcl === undefined ? { includeAcls: true, parentAcl: false } : { inheritAcl, newAcl: 'source' };
    const plan = await planned(await methods[method]!(root, options));
    await run(plan);
    expect(JSON.stringify([plan.parentAccess, plan.inheritance])).not.toContain('=');
    const ofParent = await readersOf(root);
    let above = parentAcl;
    for (const path of [`${root}/new`, `${root}/new/key`]) {
      const own = source[path]!;
      const wasPublic = own.some(({ scheme }) => scheme === 'world');
      const inherited = above.filter(({ scheme }) => wasPublic || scheme !== 'world');
      const { acl } = (await world.far.client.getACL(path)).value;
      above = inheritAcl && above !== openAcl ? inherited : own;
      expect(acl, path).toEqual(above);
      const readers = await readersOf(path);
      const isPublic = readers.includes('anyone');
      expect(isPublic && !wasPublic, 'a secret stays secret').toBe(false);
      const sides = { loses: [ofParent, readers], gains: [readers, ofParent] };
      for (const [verb, [has, lacks]] of Object.entries(sides)) {
        const differing = has!.filter((user) => !lacks!.includes(user));
        const named = namedBy(plan, verb, path);
        if (differing.includes('anyone')) expect(named).toContain('anyone');
        else expect(named.filter((id) => id !== 'deck').sort(), `${verb} ${path}`).toEqual(differing.sort());
      }
    }
  },
);

test('without ACLs, a comparison counts them, and is empty after a sync', async () => {
  await plant('main', { '/shop': aclOf('test'), '/shop/same': aclOf('test'), '/shop/new': aclOf('test') });
  await plant('main', { '/shop/pool': aclOf('test') }, '50');
  await plant('far', { '/shop': aclOf('live'), '/shop/same': aclOf('live'), '/shop/pool': aclOf('live') });
  const all = await compared('/shop', true);
  expect(all.counts).toMatchObject({ different: 3, acls: 3 });
  const view = await withRules(all, { includeAcls: false });
  expect(view.counts).toMatchObject({ left: 1, different: 1, equal: 2, acls: 3 });
  expect(linesOf(await listed(view))).toEqual(['left /new', 'different /pool: value']);
  const lists = ['left', 'different', 'right'] as const;
  const plan = await planned({ kind: 'bringOver', path: '/shop', comparison: view.id, lists: [...lists] });
  expect(plan).toMatchObject({ ops: { create: 1, set: 1, acl: 0 }, inheritance: { count: 1, isUsed: true } });
  expect(plan.keptAcls ?? plan.parentAccess).toBeUndefined();
  await run(plan);
  for (const path of ['/shop/new', '/shop/pool']) expect(await readersOf(path)).toEqual(['live']);
  expect(await listed(await compared('/shop', false))).toEqual([]);
});

test('an import with the parent’s ACL leaves the ACLs of existing znodes alone', async () => {
  await plant('main', { '/pay': aclOf('test'), '/pay/open': aclOf('test'), '/pay/new': aclOf('test') });
  await plant('far', { '/pay': aclOf('live'), '/pay/open': openAcl });
  const file = (await exported('/pay', 'backup', 'main')).toString('base64');
  const request = { kind: 'import', path: '/pay', file, overwrite: true, prune: false } as const;
  const withAcls = await planned({ ...request, includeAcls: true });
  expect([withAcls.ops.acl, withAcls.inheritance]).toEqual([2, undefined]);
  expect(await planned(request)).toMatchObject({ ops: { acl: 0 }, inheritance: { count: 1, isUsed: true } });
  await run(await planned({ ...request, inheritAcl: true }));
  expect([await readersOf('/pay'), await readersOf('/pay/new')]).toEqual([['live'], ['live']]);
  expect(await readersOf('/pay/open')).toContain('anyone');
});

test('a sync needs no Admin on the left side, and names the users of a parent whose ACL it cannot use', async () => {
  const readOnly = [entryOf('test'), ...ownAcl(permissions.READ)];
  await plant('main', {
    '/hid': readOnly,
    '/hid/new': readOnly,
    '/use': aclOf('test'),
    '/use/new': aclOf('test'),
  });
  await plant('far', { '/hid': aclOf('live'), '/use': [entryOf('live'), ...ownAcl(15)] });
  await run(await planned(await methods.sync!('/hid', { inheritAcl: true })));
  expect(await readersOf('/hid/new')).toEqual(['live']);
  expect((await planned(await methods.sync!('/use', { inheritAcl: true }))).error?.code).toBe(
    'ACL_UNDECIDED',
  );
  const plan = await planned(await methods.sync!('/use', { inheritAcl: true, newAcl: 'source' }));
  expect(plan).toMatchObject({ refusedCount: 0, parentAccess: { unknown: 1 } });
  expect(plan.inheritance).toBeUndefined();
  const hidden = { left: tree('main', '/hid'), right: tree('main', '/hid/new') };
  expect((await compare(hidden, {}, 'main')).counts).toMatchObject({ acls: 0, hiddenAcls: 1 });
  expect((await compared('/use', false)).counts).toMatchObject({ acls: 0, hiddenAcls: 1 });
  expect([namedBy(plan, 'loses', '/use/new'), namedBy(plan, 'gains', '/use/new')]).toEqual([
    ['live'],
    ['test'],
  ]);
});

test('a plan names one ACL for new znodes only if all get it, and counts those that an answer hides', async () => {
  await plant('main', { '/mix': aclOf('test'), '/mix/a': aclOf('test'), '/mix/a/new': aclOf('test') });
  await plant('main', { '/mix/new': aclOf('test'), '/mix/secret': [entryOf('audit'), ...ownAcl(1)] });
  await plant('far', { '/mix': aclOf('live'), '/mix/a': aclOf('audit') });
  const { id: comparison } = await compared('/mix');
  const newAcl = [{ scheme: 'sasl', id: 'orders', permissions: ['READ' as const] }];
  const plan = await planned({ kind: 'bringOver', path: '/mix', comparison, lists: ['left'], newAcl });
  expect(plan.inheritance).toEqual({ count: 2, parent: '/mix/a', isUsed: true });
  expect(plan.aclQuestion).toMatchObject({ listed: ['/mix/secret'], isAnswered: true, unreadable: 1 });
});
