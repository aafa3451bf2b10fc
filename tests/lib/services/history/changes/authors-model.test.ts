import { describe, expect, test } from 'vitest';
import * as data from '@/app/api/clusters/[cluster]/data/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import type { JobView } from '@/lib/api/jobs';
import type { ZooKeeperClient } from '@/lib/client/client';
import { isWithin } from '@/lib/protocol/path';
import { accounts } from '@/lib/services/core/access/accounts';
import { findCluster } from '@/lib/services/core/clusters/find';
import { setRecorder } from '@/lib/services/history/recorder/control';
import { Random } from '../../../../sim/random';
import { userOf, type User } from '../../../../support/authors';
import { cleanupOf } from '../../../../support/cleanups';
import { compare, tree } from '../../../../support/comparisons';
import { callRoute, cluster } from '../../../../support/console-host';
import { loginWith } from '../../../../support/people';
import { plant } from '../../../../support/plant';
import { recordedConsole } from '../../../../support/recorded-console';
import { serviceScene } from '../../../../support/service-scene';

// The truth comes from the server: a user wrote the znodes whose Stat differs after their step.

const names = ['ann', 'bob', 'cat'];
const access = loginWith([{ name: 'team', who: names.map((name) => `user:${name}`), can: ['all'] }]);
const base64 = (text: string): string => Buffer.from(text).toString('base64');

type Tree = Map<string, { readonly mark: string; readonly value: string; readonly version: number }>;

async function read(client: ZooKeeperClient, path: string, found: Tree = new Map()): Promise<Tree> {
  const { data: value, stat } = (await client.getData(path)).value;
  const mark = `${stat.czxid} ${stat.version} ${stat.aversion}`;
  found.set(path, { mark, value: String(value ?? ''), version: stat.version });
  for (const name of (await client.getChildren(path)).value.children.toSorted())
    await read(client, `${path}/${name}`, found);
  return found;
}

interface Step {
  readonly user: User;
  readonly id: string;
  readonly root: string;
  /** A name that no other step uses, and that is no part of another. */
  readonly fresh: string;
  readonly leaf: string;
  readonly folder: string;
  readonly other: string;
  readonly before: Tree;
  readonly lastJob: JobView | undefined;
}

const steps: Record<string, (step: Step) => Promise<unknown>> = {
  set: ({ user: { headers }, id, leaf, fresh, before }) => {
    const body = { path: leaf, data: base64(fresh), version: before.get(leaf)!.version };
    return callRoute(data.PUT, 'PUT', id, { body, headers });
  },
  createPath: ({ user: { headers }, id, root, fresh }) => {
    const body = { path: `${root}/${fresh}/k`, data: base64(fresh), acl: null, parents: true };
    return callRoute(node.POST, 'POST', id, { body: { ...body, mode: 'persistent' }, headers });
  },
  setValues: ({ user, leaf, other, fresh, before }) => {
    const values = [leaf, other].map((path, at) => ({
      path,
      data: base64(`${fresh}${at}`),
      version: before.get(path)!.version,
    }));
    return user.job({ kind: 'setValues', values });
  },
  async sync({ user, id, folder, other }) {
    const comparison = await compare({ left: tree(id, folder), right: tree(id, other) }, user.headers, id);
    const lists = ['left', 'right', 'different'] as const;
    return user.job({ kind: 'bringOver', path: other, comparison: comparison.id, lists: [...lists] });
  },
  rename: ({ user, id, root, folder, fresh }) =>
    user.job({ kind: 'moveTree', from: { cluster: id, paths: [folder] }, to: `${root}/${fresh}` }),
  copy: ({ user, id, root, folder, fresh }) =>
    user.job({ kind: 'copyTree', from: { cluster: id, paths: [folder] }, to: `${root}/${fresh}` }),
  import: ({ user, folder, fresh }) =>
    user.job({
      kind: 'import',
      overwrite: true,
      path: folder,
      name: 'a.properties',
      file: base64(`k=${fresh}\nn=${fresh}n\n`),
    }),
  replace: ({ user, before, folder, fresh }) => {
    const znodes = [...before].filter(([path]) => isWithin(path, folder));
    const request = { text: '-', replacement: `${fresh}-`, kind: 'replaceText' } as const;
    return user.job({ ...request, znodes: znodes.map(([path, { version }]) => ({ path, version })) });
  },
  acl: ({ user, folder, fresh }) => {
    const grant = [
      { scheme: 'digest', id: `${fresh}:zCF1zTmRqJrTnjnoHKyrTWIPGbI=`, permissions: ['READ' as const] },
    ];
    return user.job({ kind: 'aclChange', paths: [folder], grant });
  },
  cleanup: async ({ user, folder }) => user.job(await cleanupOf(folder)),
  deleteTree: ({ user, folder }) => user.job({ kind: 'deleteTree', paths: [folder] }),
  undo: async ({ user, lastJob }) => lastJob && user.job({ kind: 'restore', job: lastJob.id }),
};

async function runModel(id: string, client: ZooKeeperClient, seed: number, settle: () => Promise<void>) {
  const random = new Random(seed);
  const pick = <One>(all: readonly One[]): One => all[random.int(0, all.length - 1)]!;
  const root = `/model${seed}`;
  const folders = Array.from({ length: 8 }, (_, at) => `${root}/f${at}`);
  const leaves = folders.flatMap((folder) => ['k', 'm', 'p'].map((name) => `${folder}/${name}`));
  await plant(client, Object.fromEntries(leaves.map((path) => [path, pick(['a-', 'b-', 'c'])])));
  const users = names.map((name) => userOf(name, id));
  const authors = new Map<string, string[]>(leaves.map((path) => [path, []]));
  const values = new Map<string, string>();
  const kinds = Object.keys(steps);
  let lastJob: JobView | undefined;
  for (let at = 0; at < 2 * kinds.length; at += 1) {
    const before = await read(client, root);
    const tops = [...before.keys()].filter((path) => path.split('/').length === 3);
    const leaf = pick([...before.keys()].filter((path) => path.split('/').length === 4));
    const folder = leaf.slice(0, leaf.lastIndexOf('/'));
    const other = pick(tops.filter((path) => path !== folder));
    const user = pick(users);
    const step = { user, id, root, fresh: `s${seed}x${at}y`, leaf, folder, other, before, lastJob };
    const result = (await steps[kinds[at] ?? pick(kinds)]!(step)) as JobView | undefined;
    lastJob = result?.state === 'done' && result.done > 0 && result.kind !== 'restore' ? result : undefined;
    const after = await read(client, root);
    for (const path of new Set([...before.keys(), ...after.keys()])) {
      if (before.get(path)?.mark === after.get(path)?.mark) continue;
      authors.set(path, [...(authors.get(path) ?? []), user.name]);
      const value = after.get(path)?.value ?? '';
      if (value.includes(step.fresh)) values.set(step.fresh, user.name);
    }
  }
  await settle();

  const reader = users[0]!;
  expect([...authors.values()].flat().length).toBeGreaterThan(30);
  // The filters include subtrees, so only a leaf has exactly its own authors.
  for (const [path, expected] of [...authors].filter(([one]) => one.split('/').length === 4)) {
    for (const query of [{ path }, { text: path }]) {
      const lines = (await reader.audit(query)).filter(({ result }) => result !== 'started');
      expect(
        lines.map(({ who }) => who),
        path,
      ).toEqual(expected.map((name) => `user:${name}`));
    }
    for (const query of [{ path }, { path, below: '1' }, { q: path }] as const) {
      const rows = (await reader.changes(query)).filter(({ name }) => name !== null);
      // The history of one znode also has the row of a job whose root it is.
      const own = 'path' in query && !('below' in query) ? rows.filter(({ items }) => items === null) : rows;
      expect(own.map(({ name }) => name).reverse(), JSON.stringify(query)).toEqual(expected);
    }
  }
  for (const [value, author] of values) {
    const rows = await reader.changes({ q: value });
    expect(rows.at(-1)?.name, value).toBe(author);
    const keys = rows.map(({ path, kind, job, zxid }) => `${path} ${kind} ${job ?? zxid}`);
    expect(new Set(keys).size, value).toBe(keys.length);
  }
  expect(accounts().audit.check().fault).toBeNull();
}

describe('without a recorder', () => {
  const scene = serviceScene('authors', (port) => [cluster('plain', [port])], access);
  test.each([1, 2])('the audit log and Changes name the authors of each znode, seed %i', (seed) =>
    runModel('plain', scene.client, seed, async () => undefined),
  );
});

describe('with a recorder', () => {
  const scene = recordedConsole('zoodeck', {}, access, 'ours');
  test.each([3])('the audit log and Changes name the authors of each znode, seed %i', (seed) =>
    runModel('ours', scene.client, seed, scene.untilCaughtUp),
  );

  test('an empty history claims no changes only since the start of the recording', async () => {
    await scene.untilCaughtUp();
    const page = await userOf('ann', 'ours').changesPage({ by: 'all', path: '/zookeeper/quota' });
    expect(page).toMatchObject({ changes: [], recordedPeriod: { since: expect.any(Number), hasAcls: true } });
    await setRecorder(findCluster('ours'), { on: false });
    const later = await userOf('ann', 'ours').changesPage({ by: 'all', path: '/zookeeper/quota' });
    expect(later).toMatchObject({ changes: [], recordedPeriod: null });
  });
});
