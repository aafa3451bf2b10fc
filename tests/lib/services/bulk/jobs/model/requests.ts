import type { JobKind } from '@/lib/api/job-kinds';
import { aclView } from '@/lib/protocol/acl';
import { permissions, type Acl } from '@/lib/protocol/data';
import { findCluster } from '@/lib/services/core/clusters/find';
import { clusterRecorder } from '@/lib/services/history/recorder/recorder';
import type { Random } from '../../../../../sim/random';
import { compare, tree } from '../../../../../support/comparisons';
import { exported, type JobBody } from '../../../../../support/import-jobs';
import { until } from '../../../../../support/wait';
import type { OtherClient } from './other-client';
import { ownAcl, type Side, type World } from './world';

/** A random request for each kind of job. A kind that lacks one fails to compile here. */

export const source = '/t/a/x';
export const target = '/t/b/y';

export interface Scene {
  readonly world: World;
  readonly random: Random;
  readonly other: OtherClient;
  /** The destination of a copy or move. */
  readonly to: Side;
}

const everyone = (perms: number): Acl => ({ scheme: 'world', id: 'anyone', perms });
const ownIdentities = [{ scheme: 'auth', id: '', perms: permissions.ALL }];
const base64 = (value: Buffer): string => value.toString('base64');
const unchanged = ({ world }: Scene): string[] => world.main.tree.below(source);

/** The application changes the tree, so that there is something to restore. */
async function drift({ world, random, other }: Scene): Promise<void> {
  for (let round = 0; round < 4; round += 1)
    await other.meddle(
      [
        [
          world.main,
          random.pick(
            unchanged({ world } as Scene)
              .slice(1)
              .concat(`${source}/new`),
          ),
        ],
      ],
      false,
    );
  await world.main.client.setData(source, other.value(), -1);
}

const copyOf =
  (kind: 'copyTree' | 'moveTree') =>
  async ({ random }: Scene) => ({
    kind,
    from: { cluster: 'main', paths: [source] },
    // The random ACLs must reach the other cluster, where they get in the way of the job.
    includeAcls: true,
    ...random.pick([{ to: target }, { to: target }, { to: `${target}/deep/er`, parents: true }]),
  });

export const requests: Readonly<Record<Exclude<JobKind, 'restore'>, (scene: Scene) => Promise<JobBody>>> = {
  moveTree: copyOf('moveTree'),
  copyTree: copyOf('copyTree'),
  deleteTree: async () => ({ kind: 'deleteTree', paths: [source] }),
  deleteChildren: async ({ random }) => ({
    kind: 'deleteChildren',
    path: source,
    ...(random.chance(0.5) && { olderThanDays: 1e-9, ageOf: 'creation' }),
  }),
  aclTree: async ({ random }) => ({
    kind: 'aclTree',
    paths: [source],
    acl: aclView(random.pick([ownIdentities, ownIdentities, ownAcl(), [everyone(permissions.READ)]])),
  }),
  aclChange: async () => ({
    kind: 'aclChange',
    paths: [source],
    grant: aclView(ownIdentities),
    revoke: aclView([everyone(permissions.ALL)]),
  }),
  setValues: async (scene) => ({
    kind: 'setValues',
    values: unchanged(scene)
      .slice(0, 4)
      .map((path) => ({ path, version: 0, data: base64(scene.other.value()) })),
  }),
  replaceText: async (scene) => ({
    kind: 'replaceText',
    text: 'old',
    replacement: 'new',
    znodes: unchanged(scene).map((path) => ({ path, version: 0 })),
  }),
  change: async ({ random, other }) => ({
    kind: 'change',
    change: random.pick([
      { op: 'set', path: source, version: 0, data: base64(other.value()) },
      { op: 'create', path: `${target}/new`, data: base64(other.value()), acl: null },
      { op: 'acl', path: source, aversion: 0, acl: aclView([everyone(permissions.READ)]) },
    ]),
  }),
  async import(scene) {
    const { client } = scene.world.main;
    // The backup is from before the console had access to this znode.
    const hasOldAcl = scene.random.chance(0.8);
    if (hasOldAcl)
      await client.create(
        `${source}/rotated`,
        scene.other.value(),
        [everyone(permissions.READ)],
        'persistent',
      );
    const file = base64(await exported(source, 'backup', 'main'));
    if (hasOldAcl) await client.setACL(`${source}/rotated`, ownAcl(), -1);
    await drift(scene);
    return { kind: 'import', path: source, file, overwrite: true, prune: true };
  },
  async bringOver(scene) {
    await scene.other.grow('/left', 10);
    const { id } = await compare(
      { left: tree('main', '/left'), right: tree('main', source), all: true, includeAcls: true },
      {},
      'main',
    );
    return {
      kind: 'bringOver',
      path: source,
      comparison: id,
      lists: ['left', 'different', 'right'],
      parentAcl: false,
    };
  },
  async undoChanges(scene) {
    const recorder = clusterRecorder(findCluster('main'));
    recorder.start();
    await until('watches record', () => recorder.isInSync || undefined, undefined, 2);
    const start = Date.now();
    const from = await until(
      'the clock has advanced',
      () => (Date.now() > start + 2 ? start + 1 : undefined),
      undefined,
      1,
    );
    await drift(scene);
    return { kind: 'undoChanges', path: source, from };
  },
};
