import type { JobKind } from '@/lib/api/job-kinds';
import { clock } from '@/lib/config/clock';
import { base64 } from '../markers/scene';
import { clusters, leaves, valueStart, vaults, type ClusterId, type UserName, type World } from './world';

/** A random request for each kind of job. Null if the trees offer none now. */

type Planner = (world: World, name: UserName, cluster: ClusterId) => object | null | Promise<object | null>;

const readable = [
  { scheme: 'world', id: 'anyone', permissions: ['READ', 'WRITE', 'CREATE', 'DELETE', 'ADMIN'] },
];
const reader = { scheme: 'ip', id: '192.0.2.1', permissions: ['READ'] };
const leafOf = ({ random }: World): string => `${random.pick(vaults)}/${random.pick(leaves)}`;
const sourceOf = ({ random }: World): string =>
  random.pick([...vaults, ...vaults, '/app/cfg', '/app/kafka/config']);

/** Outside of all masks, or within one that may exist. */
const newPathOf = ({ random, story }: World): string =>
  `${random.pick(['/app', '/app', ...vaults])}/new${story.length}`;

async function versioned(world: World, cluster: ClusterId, path: string) {
  const stat = (await world.clients[cluster].exists(path)).value;
  return stat && { path, version: stat.version };
}

async function newValue(world: World, name: UserName, cluster: ClusterId) {
  const znode = await versioned(world, cluster, leafOf(world));
  return (
    znode && { ...znode, data: base64(name === 'op' ? world.markedValue(cluster, znode.path) : 'plain') }
  );
}

async function storedBackup(world: World, name: UserName, cluster: ClusterId) {
  const files = world.ids['backups']!.filter((one) => one.cluster === cluster);
  const upload = await world.json(name, 'POST ./backups/[id]/files/[name]', {
    params: { ...world.random.pick(files) },
    body: {},
  });
  if (upload !== null) (world.ids['uploads'] ??= []).push({ cluster, id: upload.id });
  return upload?.id;
}

export const planners: Readonly<Record<JobKind, Planner>> = {
  deleteTree: (world) => ({ paths: [leafOf(world)] }),
  deleteChildren: ({ random }) => ({ path: random.pick(vaults) }),
  aclTree: ({ random }) => ({
    paths: [random.pick(vaults)],
    acl: [...readable, { ...reader, id: `192.0.2.${random.int(2, 250)}` }],
  }),
  aclChange: ({ random }) => ({ paths: [random.pick(vaults)], grant: [reader] }),
  copyTree: (world) => ({
    from: { cluster: world.random.pick(clusters), paths: [sourceOf(world)] },
    to: newPathOf(world),
  }),
  moveTree: (world, _, cluster) => ({ from: { cluster, paths: [leafOf(world)] }, to: newPathOf(world) }),
  async import(world, name, cluster) {
    const upload = await storedBackup(world, name, cluster);
    const path = world.random.pick([newPathOf(world), world.random.pick(vaults)]);
    return upload === undefined ? null : { path, upload, subtree: '/', overwrite: true };
  },
  restore({ random, ids }, _, cluster) {
    const ran = (ids['ran'] ?? []).filter((one) => one.cluster === cluster);
    return ran.length === 0 ? null : { job: random.pick(ran).id };
  },
  undoChanges: ({ random }) => ({ path: random.pick(vaults), from: clock.now() - 3 * 60_000 }),
  async replaceText(world, _, cluster) {
    const znode = await versioned(world, cluster, leafOf(world));
    return znode && { text: valueStart, replacement: `${valueStart}r-`, znodes: [znode] };
  },
  async bringOver(world, name, cluster) {
    const path = world.random.pick(vaults);
    const left = { kind: 'tree', cluster: world.random.pick(clusters), path: sourceOf(world) };
    const compared = await world.start(name, cluster, 'comparisons', {
      left,
      right: { kind: 'tree', cluster, path },
    });
    return compared && { comparison: compared.id, path, lists: ['left', 'different'] };
  },
  async change(world, name, cluster) {
    const value = await newValue(world, name, cluster);
    return value && { change: { op: 'set', ...value } };
  },
  async setValues(world, name, cluster) {
    const value = await newValue(world, name, cluster);
    return value && { values: [value] };
  },
};
