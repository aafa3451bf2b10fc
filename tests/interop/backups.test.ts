import { afterAll, beforeAll, expect, test } from 'vitest';
import type { JobView } from '@/lib/api/jobs';
import { snapshotClusterId } from '@/lib/api/snapshots';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl, permissions, type Acl } from '@/lib/protocol/data';
import { isEphemeral, nodeKindOf, type NodeKind } from '@/lib/protocol/owners';
import { Pacer } from '@/lib/data/subtree/pace';
import { walkTree } from '@/lib/data/subtree/walk';
import { scanSnapshotsDirectly } from '@/lib/services/core/trees/snapshot-scans';
import { openedSnapshot, OpenedSnapshot } from '@/lib/snapshot/opened-snapshot';
import { findSource } from '@/server/source/find';
import { loadSource } from '@/server/source/load';
import { column } from '@/server/tree/node-store';
import { connectTo } from '../support/connect';
import { cluster, startServices, type ServicesHost } from '../support/console-host';
import { exported, plan, run, upload } from '../support/import-jobs';
import { startMember, type Member, type MemberKind } from '../support/member';

/** A restored backup must equal its source znode by znode: from Apache's server to ours, and back. */

const kinds: readonly MemberKind[] = ['apache', 'zoodeck'];
const members = new Map<MemberKind, { readonly member: Member; readonly client: ZooKeeperClient }>();
const credentials = [{ scheme: 'digest', auth: Buffer.from('ops:secret') }];
let host: ServicesHost;
beforeAll(async () => {
  await Promise.all(
    kinds.map(async (kind) => {
      const member = await startMember(kind, { config: { extendedTypesEnabled: true } });
      members.set(kind, { member, client: connectTo(member.port, { credentials }) });
    }),
  );
  host = startServices(
    kinds.map((kind) => cluster(kind, [members.get(kind)!.member.port], { digest: 'ops:secret' })),
  );
});
afterAll(async () => {
  for (const { client } of members.values()) client.close();
  await openedSnapshot()?.discard();
  await host?.stop();
  await Promise.all([...members.values()].map(({ member }) => member.stop()));
});

/** Returns a deterministic generator of numbers from 0 up to, but not including, `end`. */
function seeded(seed: number): (end: number) => number {
  let state = seed;
  return (end) => {
    state = (Math.imul(state, 1_103_515_245) + 12_345) & 0x7fff_ffff;
    return state % end;
  };
}

const opsDigest = 'ops:w4PIv8/Wzcq4qj4/MfEQ8pvUSS4=';
const readable: Acl = { perms: permissions.READ, scheme: 'world', id: 'anyone' };
const names = [
  'a b',
  ' lead',
  'trail ',
  'é',
  '数据',
  'x%2Fy',
  'q?=&',
  '"quoted"',
  "it's",
  '-x',
  '#1',
  'a-',
  'a!',
];

async function plant(client: ZooKeeperClient): Promise<void> {
  const pick = seeded(16);
  const bytes = (length: number) => Buffer.from(Array.from({ length }, () => pick(256)));
  const values = [null, Buffer.alloc(0), Buffer.from('text'), bytes(40), bytes(3_000)];
  const make = (path: string, data: Buffer | null = values[pick(values.length)]!, acl = openAcl) =>
    client.create(path, data, acl, 'persistent');
  await make('/seed');
  for (const name of names) {
    await make(`/seed/${name}`);
    await Promise.all(names.map((child) => make(`/seed/${name}/${child}`)));
  }
  await make('/seed/flat');
  await Promise.all(Array.from({ length: 400 }, (_, index) => make(`/seed/flat/n${index}`)));
  for (let depth = 1, path = '/seed/deep'; depth <= 60; depth += 1, path += '/d') await make(path);
  for (const name of ['one', 'two']) await make(`/seed/large-${name}`, bytes(1_000_000));
  await make('/seed/closed', Buffer.from('s'), [{ perms: 31, scheme: 'digest', id: opsDigest }, readable]);
  await client.create('/seed/container', Buffer.from('c'), openAcl, 'container');
  await make('/seed/container/child');
  await client.create('/seed/ttl', Buffer.from('t'), openAcl, 'persistentWithTtl', 86_400_000);
  // Znodes that cannot be restored exactly.
  await client.create('/seed/session', Buffer.from('e'), openAcl, 'ephemeral');
  const alice: Acl = { perms: 31, scheme: 'digest', id: 'alice:zCF1zTmRqJrTnjnoHKyrTWIPGbI=' };
  await make('/seed/alice', Buffer.from('x'), [alice, readable]);
  await make('/seed/queue');
  for (let index = 0; index < 4; index += 1)
    await client.create('/seed/queue/item-', null, openAcl, 'persistentSequential');
  for (let index = 0; index < 3; index += 1) await client.delete(`/seed/queue/item-000000000${index}`, 0);
}

/** Returns each znode's data and ACL, without versions and times. Skips ephemerals. */
async function treeOf(client: ZooKeeperClient, root: string): Promise<Map<string, string>> {
  const tree = new Map<string, string>();
  const reader = {
    run: <T>(work: (one: ZooKeeperClient) => Promise<T>) => work(client),
    reads: new Pacer(1_000_000),
  };
  for await (const nodes of walkTree(reader, [root], { acl: true, data: true })) {
    for (const { path, stat, acl, data } of nodes) {
      const owner = stat?.ephemeralOwner ?? 0n;
      if (isEphemeral(owner)) continue;
      const is = { data: data?.toString('base64') ?? null, acl };
      tree.set(path.slice(root.length), JSON.stringify(is));
    }
  }
  return tree;
}

/** Members report containers and TTL znodes as persistent, so only their files show the kinds. */
async function kindsOf(kind: MemberKind, root: string): Promise<Record<string, NodeKind>> {
  const { tree } = (await loadSource(await findSource(members.get(kind)!.member.dataDir))).database;
  const paths = [...tree.containers, ...tree.ttls].filter((path) => path.startsWith(`${root}/`));
  const ownerAt = (path: string): bigint => tree.nodes.getLong(tree.nodes.find(path), column.ephemeralOwner);
  return Object.fromEntries(paths.map((path) => [path.slice(root.length), nodeKindOf(ownerAt(path))]));
}

/** Restores the file with its ACLs, and returns the plan that was run. */
async function restore(kind: MemberKind, path: string, file: Buffer): Promise<JobView> {
  const { id } = await upload(file, kind);
  const planned = await plan({ kind: 'import', path, upload: id, overwrite: true, includeAcls: true }, kind);
  expect(planned).toMatchObject({ state: 'planned', error: null });
  expect(await run(planned)).toMatchObject({ state: 'done', faults: [] });
  return planned;
}

test('restores a tree from Apache’s server to ours and back, and lists what cannot be restored', async () => {
  const [apache, own] = kinds.map((kind) => members.get(kind)!.client) as [ZooKeeperClient, ZooKeeperClient];
  await plant(apache);
  const source = await treeOf(apache, '/seed');
  // Its ACL hides a digest from the console, so restoring it would lock alice out.
  source.delete('/alice');
  const there = await restore('zoodeck', '/seed', await exported('/seed', 'backup', 'apache'));
  expect(there.left).toEqual([
    { path: '/seed/alice', why: 'aclHidden' },
    { path: '/seed/session', why: 'ephemeral' },
  ]);
  expect(there).toMatchObject({
    madePersistent: 0,
    counters: [],
    counterSteps: { listed: [{ path: '/seed/queue' }] },
  });
  expect(await treeOf(own, '/seed')).toEqual(source);
  const back = await restore('apache', '/back', await exported('/seed', 'backup', 'zoodeck'));
  expect(back.left).toEqual([]);
  expect(await treeOf(apache, '/back')).toEqual(source);

  expect([there.missing, await kindsOf('zoodeck', '/seed')]).toEqual([['ttls', 'containers'], {}]);
  scanSnapshotsDirectly();
  const snapshot = new OpenedSnapshot('command', 'data');
  await snapshot.show(await snapshot.serve({ path: members.get('apache')!.member.dataDir }));
  const whole = await restore('zoodeck', '/whole', await exported('/seed', 'backup', snapshotClusterId));
  const planted = { '/container': { kind: 'container' }, '/ttl': { kind: 'ttl', ttlMs: 86_400_000 } };
  expect([whole.missing, await kindsOf('zoodeck', '/whole')]).toEqual([[], planted]);
});
