import { afterAll, beforeAll, expect, test } from 'vitest';
import type { JobView } from '@/lib/api/jobs';
import { aclView } from '@/lib/protocol/acl';
import { openAcl, type Acl } from '@/lib/protocol/data';
import { digestId } from '@/lib/services/core/acls/digest';
import { findCluster } from '@/lib/services/core/clusters/find';
import { planText } from '@/lib/services/bulk/jobs/planners/plan-file';
import { Random } from '../../../../sim/random';
import { compare, tree } from '../../../../support/comparisons';
import { exported, type JobBody } from '../../../../support/import-jobs';
import { judgeAccess, type AclPair } from './model/access-judge';
import { ownAcl, World } from './model/world';

/** No job or undo changes anyone's access beyond what its review stated. `JOB_SEEDS=4..40` runs other seeds. */

const [first = 1, last = 6] = process.env['JOB_SEEDS']?.split('..').map(Number) ?? [];

let world: World;
beforeAll(async () => void (world = await World.start()));
afterAll(() => world.stop());

const identities = [
  ...['old', 'new'].map((password) => ({ scheme: 'digest', id: digestId('billing', password) })),
  { scheme: 'digest', id: digestId('orders', 'one') },
  { scheme: 'ip', id: '192.0.2.1' },
  { scheme: 'ip', id: '0.0.0.0/0' },
  ...Array<Pick<Acl, 'scheme' | 'id'>>(3).fill({ scheme: 'world', id: 'anyone' }),
];
const names = ['', '/a', '/a/b', '/a/c', '/d', '/e'];

class Scene {
  readonly random: Random;
  readonly left: string;
  readonly right: string;

  constructor(
    readonly root: string,
    seed: number,
  ) {
    this.random = new Random(seed);
    this.left = `${root}/left`;
    this.right = `${root}/right`;
  }

  entries(): Acl[] {
    const { random } = this;
    return Array.from({ length: random.int(0, 2) }, () => ({
      ...random.pick(identities),
      perms: random.pick([1, 1, 3, 31, random.int(1, 31)]),
    }));
  }

  acl(): readonly Acl[] {
    return this.random.chance(0.2) ? openAcl : [...this.entries(), ...ownAcl()];
  }

  /** Some ACLs name the console by the scheme `auth`. */
  typedAcl() {
    return aclView([
      ...this.entries(),
      ...this.random.pick([ownAcl(), [{ scheme: 'auth', id: '', perms: 31 }]]),
    ]);
  }

  async grow(): Promise<void> {
    const { client } = world.main;
    await client.create(this.root, null, openAcl, 'persistent');
    for (const path of [
      ...names.map((name) => this.left + name),
      ...names.slice(0, 4).map((name) => this.right + name),
    ])
      await client.create(path, Buffer.from(path), this.acl(), 'persistent');
  }

  async sync(keepAcls: boolean): Promise<JobBody> {
    const { id } = await compare(
      { left: tree('main', this.left), right: tree('main', this.right), includeAcls: true },
      {},
      'main',
    );
    return {
      kind: 'bringOver',
      path: this.right,
      comparison: id,
      lists: ['left', 'different'],
      keepAcls,
      inheritAcl: false,
      newAcl: 'source',
      parentAcl: this.random.chance(0.6),
    };
  }

  import(file: Buffer): JobBody {
    return {
      kind: 'import',
      path: this.right,
      file: file.toString('base64'),
      overwrite: true,
      prune: true,
      includeAcls: true,
      newAcl: 'source',
      parentAcl: this.random.chance(0.6),
    };
  }
}

const copy =
  (kind: 'copyTree' | 'moveTree') =>
  async ({ left, right, random }: Scene): Promise<JobBody> => ({
    kind,
    from: { cluster: 'main', paths: [left] },
    to: `${right}/copy`,
    parentAcl: random.chance(0.8),
    newAcl: 'source',
  });

const requests: Record<string, (scene: Scene) => Promise<JobBody>> = {
  copy: copy('copyTree'),
  move: copy('moveTree'),
  sync: (scene) => scene.sync(false),
  'sync of values': (scene) => scene.sync(true),
  import: async (scene) => scene.import(await exported(scene.left, 'backup', 'main')),
  async 'plan file'(scene) {
    const { id } = await world.plan({ ...(await scene.sync(false)), parentAcl: false } as JobBody);
    return scene.import(Buffer.from([...(await planText(findCluster('main'), id))].join('')));
  },
  aclTree: async (scene) => ({ kind: 'aclTree', paths: [scene.right], acl: scene.typedAcl() }),
  aclChange: async (scene) => ({
    kind: 'aclChange',
    paths: [scene.right],
    grant: aclView([...ownAcl(), { scheme: 'ip', id: '192.0.2.9', perms: 3 }]),
    revoke: aclView([{ ...scene.random.pick(identities), perms: scene.random.int(1, 31) }]),
  }),
  change: async (scene) => ({
    kind: 'change',
    change: { op: 'acl', path: scene.right, aversion: 0, acl: scene.typedAcl() },
  }),
};

/** Runs a plan, and judges it by the member's log. Each value names the znode that it was first written to. */
async function run(plan: JobView): Promise<{ done: JobView; pairs: AclPair[] }> {
  expect([plan.state, plan.error]).toEqual(['planned', null]);
  const { znodes } = world.main.tree;
  const before = new Map(znodes);
  const done = await world.run(plan);
  expect(done.state).toBe('done');
  const pairs = [...znodes].flatMap(([path, { acl, value }]) => {
    const old = before.get(path) ?? [...before.values()].find((one) => one.value === value);
    return old === undefined || old.acl === acl ? [] : { path, before: old.acl, after: acl };
  });
  expect(judgeAccess(plan, pairs)).toEqual([]);
  expect(JSON.stringify(plan.access ?? '')).not.toContain('=');
  return { done, pairs };
}

const rounds = Object.keys(requests).flatMap((kind, index) =>
  Array.from({ length: last - first + 1 }, (_, at) => ({ kind, seed: (first + at) * 100 + index })),
);

test.each(rounds)(
  '$kind and its undo state who gains and loses access, with seed $seed',
  async ({ kind, seed }) => {
    const scene = new Scene(`/s${seed}`, seed);
    await scene.grow();
    const plan = await world.plan(await requests[kind]!(scene));
    if (kind === 'sync of values') expect(plan.ops.acl).toBe(0);
    const { done, pairs } = await run(plan);
    if (done.done === 0) return;
    const { client } = world.main;
    for (const { path } of kind === 'move' ? pairs : []) {
      const act = scene.random.pick(['none', 'set', 'set', 'acl']);
      if (act === 'set') await client.setData(path, Buffer.from(`later ${path}`), -1);
      if (act === 'acl') await client.setACL(path, scene.acl(), -1);
    }
    await run(await world.plan({ kind: 'restore', job: done.id, earlierAcls: scene.random.chance(0.5) }));
  },
);
