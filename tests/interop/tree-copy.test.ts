import type { ChildProcess } from 'node:child_process';
import { text } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import * as oneSearch from '@/app/api/clusters/[cluster]/searches/[id]/route';
import * as searches from '@/app/api/clusters/[cluster]/searches/route';
import { accessPattern } from '@/lib/access/path-pattern';
import { permissionsOfRoles } from '@/lib/access/roles';
import { visibilityOf } from '@/lib/access/visibility';
import type { ZooKeeperClient } from '@/lib/client/client';
import { consoleHost } from '@/lib/config/host';
import { openAccess } from '@/lib/config/resolve-access';
import type { ClusterSettings } from '@/lib/config/settings';
import { walkForBackup } from '@/lib/data/backup/subtrees';
import { backupText } from '@/lib/data/backup/write';
import { membersSource, type TreeSource } from '@/lib/data/subtree/source';
import type { TreeWalkOptions } from '@/lib/data/subtree/walk';
import { openAcl, type Acl } from '@/lib/protocol/data';
import { readBackupExtras } from '@/lib/services/bulk/transfer/backup-extras';
import { nodeKindOf } from '@/lib/protocol/owners';
import { digestId } from '@/lib/services/core/acls/digest';
import { treeReader } from '@/lib/services/core/clusters/walk';
import { notHidden } from '@/lib/services/core/redaction/gate';
import { openTree } from '@/lib/services/core/trees/source';
import { setRecorder } from '@/lib/services/history/recorder/control';
import { Random } from '../sim/random';
import { callRoute, cluster, startServices, type ServicesHost } from '../support/console-host';
import { MixedEnsemble } from '../support/ensemble-members';
import { plan, run } from '../support/import-jobs';
import { until } from '../support/wait';

/** Reading the recorder's copy of the tree gives the same results as reading from the members. */

const entry = (perms: number, scheme: string, id: string): Acl => ({ perms, scheme, id });
const own = (perms: number) => entry(perms, 'digest', digestId('console', 'secret'));
const other = (perms: number, user = 'other') => entry(perms, 'digest', digestId(user, 'password'));
const READ = 1;
const WRITE = 2;
const ADMIN = 16;
const ALL = 31;
const acls: readonly (readonly Acl[])[] = [
  [own(ALL)],
  [own(READ), other(ALL)],
  [own(ADMIN), other(READ)],
  [own(WRITE)],
  [other(ALL)],
  [other(ALL, 'console')],
  [entry(READ, 'world', 'anyone'), other(ALL)],
  [entry(ADMIN, 'world', 'anyone')],
  [entry(READ, 'ip', '127.0.0.0/8'), other(ADMIN)],
  [entry(ALL, 'ip', '10.0.0.1')],
  [entry(ALL, 'sasl', 'alice')],
];
const names = ['a', 'b', 'c', 'config', '订单 é'];
const never = () => false;

async function plant(client: ZooKeeperClient, random: Random): Promise<string[]> {
  const paths = ['/top'];
  await client.create('/top', null, openAcl, 'persistent');
  for (const parent of paths) {
    const depth = parent.split('/').length;
    for (const name of depth > 4 ? [] : names.filter(() => random.chance(1.4 - depth / 4))) {
      const data = random.chance(0.2) ? null : Buffer.from(name.repeat(random.pick([0, 2, 3_000])));
      const mode = random.pick(
        depth === 4 ? (['ephemeral', 'persistent'] as const) : (['container', 'persistent'] as const),
      );
      paths.push(`${parent}/${name}`);
      await client.create(paths.at(-1)!, data, openAcl, mode);
    }
  }
  await client.create('/top/ttl', null, openAcl, 'persistentWithTtl', 3_600_000);
  await client.create('/zookeeper/quota/top', null, openAcl, 'persistent');
  for (const name of ['limits', 'stats'])
    await client.create(
      `/zookeeper/quota/top/zookeeper_${name}`,
      Buffer.from('count=9999,bytes=-1'),
      openAcl,
      'persistent',
    );
  for (const path of paths.slice(1))
    if (random.chance(0.35)) await client.setACL(path, random.pick(acls), -1);
  return paths;
}

function optionsOf(random: Random, paths: readonly string[]): TreeWalkOptions {
  const patterns = Array.from({ length: random.int(1, 4) }, () => {
    const path = random
      .pick(paths)
      .replace(/[^/]+/g, (name) => (random.chance(0.3) ? `${name.slice(0, random.int(0, 2))}*` : name));
    return accessPattern(random.chance(0.5) && path !== '/' ? `${path}/**` : path);
  });
  const role = { name: 'r', who: ['*'], clusters: null, paths: patterns, can: new Set(['read' as const]) };
  const skipped = random.pick(names);
  const masked = random.pick(names);
  return {
    data: random.chance(0.6),
    acl: random.chance(0.5),
    withoutSystem: random.chance(0.3),
    ...(random.chance(0.4) && { visibility: visibilityOf(permissionsOfRoles([role])) }),
    ...(random.chance(0.3) && { depth: random.int(0, 2) }),
    ...(random.chance(0.3) && { skip: (path: string) => path.endsWith(skipped) }),
    ...(random.chance(0.4) && {
      isMasked: (path: string) => (path.endsWith(masked) ? Promise.resolve(true) : notHidden),
    }),
  };
}

async function walked(tree: TreeSource, roots: readonly string[], options: TreeWalkOptions) {
  const found = new Map<string, object>();
  for await (const nodes of tree.walk(roots, options))
    for (const { path, place, stat, readable, acl, data } of nodes) {
      expect(found.has(path)).toBe(false);
      found.set(path, { parent: place.parent?.path, stat, readable, acl, data: data && data.toString() });
    }
  return Object.fromEntries(found);
}

/** `openTree` returns the members if the recorder is behind, or silent for a second (docs/use/recorder.md). */
const copyOf = (of: ClusterSettings): Promise<TreeSource> =>
  until('the copy is up to date', async () => {
    const tree = await openTree(of, never);
    return tree.origin.source === 'recorder' ? tree : undefined;
  });

describe.each(['zoodeck', 'apache'] as const)('with a member of kind %s', (kind) => {
  let ensemble: MixedEnsemble;
  let host: ServicesHost;
  let client: ZooKeeperClient;
  let paths: string[];
  let clusters: { whole: ClusterSettings; inner: ClusterSettings };
  const recorders: ChildProcess[] = [];

  beforeAll(async () => {
    const properties = [
      '-Dzookeeper.extendedTypesEnabled=true',
      `-Dzookeeper.DigestAuthenticationProvider.superDigest=${digestId('root', 'secret')}`,
      '-Dznode.container.checkIntervalMs=3600000',
    ];
    ensemble = await MixedEnsemble.start({
      kinds: [kind],
      isSteady: true,
      config: {
        standaloneEnabled: false,
        forceSync: 'no',
        'authProvider.1': 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
      },
      properties,
    });
    client = ensemble.client();
    const ports = ensemble.members.map(({ port }) => port);
    clusters = {
      whole: cluster(`${kind}-whole`, ports, { digest: 'console:secret' }),
      inner: cluster(`${kind}-inner`, ports, {
        digest: kind === 'apache' ? 'root:secret' : undefined,
        chroot: '/top',
      }),
    };
    const masked = [{ clusters: null, paths: [accessPattern('/search/*/7')] }];
    host = startServices(Object.values(clusters), undefined, { ...openAccess, masked });
    const { startProgram } = consoleHost();
    vi.spyOn(consoleHost(), 'startProgram').mockImplementation((name, ...rest) => {
      const child = startProgram(name, ...rest);
      if (name === 'recorder/main') recorders.push(child);
      return child;
    });
    // One recorder gets the tree as transactions, the other as a snapshot.
    await setRecorder(clusters.whole, { on: true });
    (await copyOf(clusters.whole)).close();
    paths = await plant(client, new Random(kind.length));
    await setRecorder(clusters.inner, { on: true });
  });
  afterAll(async () => {
    await host?.stop();
    await ensemble?.stop();
  });

  test.each(['whole', 'inner'] as const)(
    'both sources apply ACLs, roles and masks alike (%s)',
    async (name) => {
      const of = clusters[name];
      const copy = await copyOf(of);
      const members = membersSource(treeReader(of, never));
      const known = ['/', '/absent', ...paths.map((path) => path.slice(of.chroot.length) || '/')];
      const random = new Random(49);
      for (let round = 0; round < 30; round += 1) {
        const options = round === 0 ? { data: true, acl: true } : optionsOf(random, known);
        const roots = [round % 2 === 0 ? '/' : random.pick(known.slice(0, 20))];
        expect(await walked(copy, roots, options), `round ${round}`).toEqual(
          await walked(members, roots, options),
        );
      }
      const listed = (tree: TreeSource, path: string) =>
        tree.children(path).then((found) => found?.toSorted(), String);
      for (const path of known) expect(await listed(copy, path)).toEqual(await listed(members, path));
      copy.close();
    },
  );

  test.each(['whole', 'inner'] as const)(
    'a backup from the copy has TTLs and containers (%s)',
    async (name) => {
      const of = clusters[name];
      await client.create(`/top/box-${name}`, null, openAcl, 'container');
      const copy = await copyOf(of);
      const top = '/top'.slice(of.chroot.length);
      const paths = [`${top}/ttl`, `${top}/box-${name}`];
      const nodes = walkForBackup(copy, { paths }, { masked: 0 });
      const source = {
        cluster: of.id,
        root: top || '/',
        paths,
        ...(await readBackupExtras(of, copy, top || '/')),
        nodes,
      };
      const lines = (await text(backupText(source, { nodes: 0, unread: 0, bytes: 0 }))).trim().split('\n');
      copy.close();
      await client.delete(`/top/box-${name}`, -1);
      expect(lines.map((line) => JSON.parse(line) as object)).toMatchObject([
        { missing: name === 'whole' ? [] : ['quotas'] },
        { path: '/ttl', ttlMs: 3_600_000 },
        { container: true },
        { end: true },
      ]);
    },
  );

  test('a copy, and the undo of a deletion, keep TTLs and containers if they are planned from the recorder', async () => {
    const { whole } = clusters;
    await client.create('/kinds', null, openAcl, 'container');
    await client.create('/kinds/ttl', null, openAcl, 'persistentWithTtl', 3_600_000);
    const from = { cluster: whole.id, paths: ['/kinds'] };
    const runFromCopy = async (request: Parameters<typeof plan>[0]) => {
      const planned = await until('the plan is made from the recorder', async () => {
        const view = await plan(request, whole.id);
        return view.source === 'recorder' ? view : undefined;
      });
      const done = await run(planned, 'kinds-copy');
      expect(done).toMatchObject({ state: 'done' });
      return done;
    };
    await runFromCopy({ kind: 'copyTree', from, to: '/kinds-copy', into: false });
    const { id } = await runFromCopy({ kind: 'deleteTree', paths: ['/kinds-copy'] });
    const undo = await plan({ kind: 'restore', job: id }, whole.id);
    expect(await run(undo)).toMatchObject({ state: 'done', done: 2 });
    const copy = await copyOf(whole);
    const kinds = [];
    for await (const nodes of copy.walk(['/kinds-copy'], { kinds: true }))
      kinds.push(...nodes.map(({ stat }) => nodeKindOf(stat!.ephemeralOwner).kind));
    copy.close();
    expect(kinds).toEqual(['container', 'ttl']);
  });

  test('an opened copy has every earlier acknowledged write and no later write', async () => {
    for (let round = 0; round < 20; round += 1) {
      await client.setData('/top', Buffer.from(`before ${round}`), -1);
      const tree = await openTree(clusters.whole, never);
      if (tree.origin.source === 'recorder') await client.setData('/top', Buffer.from('after'), -1);
      expect(await walked(tree, ['/top'], { data: true, depth: 0 })).toMatchObject({
        '/top': { data: `before ${round}` },
      });
      tree.close();
    }
  });

  test('checks each kind of ACL with a member once, and skips unreadable subtrees of any size', async () => {
    const add = (path: string, acl: readonly Acl[]) => ({
      op: 'create' as const,
      path,
      data: null,
      acl: [...acl],
      flags: 0,
    });
    const many = (parent: string, count: number, aclOf: (index: number) => readonly Acl[]) =>
      client.multi([
        add(parent, openAcl),
        ...Array.from({ length: count }, (_, index) => add(`${parent}/${index}`, aclOf(index))),
      ]);
    await many('/tenants', 500, (index) => [own(READ), other(ALL, `tenant${index}`)]);
    await many('/tenants/closed', 13_000, () => openAcl);
    await client.setACL('/tenants/closed', [other(ALL)], -1);
    const { whole } = clusters;
    const copy = await copyOf(whole);
    const reader = await treeReader(whole, never).run(async (session) => session);
    const asked = vi.spyOn(reader, 'getData');
    expect(Object.keys(await walked(copy, ['/tenants'], { data: true }))).toHaveLength(502);
    expect(asked.mock.calls.filter(([path]) => path.startsWith('/tenants'))).toHaveLength(2);
    expect(await copy.count?.('/tenants')).toBe(13_502);
    copy.close();
  });

  test('deleting or restricting a znode after the copy is opened does not affect other znodes', async () => {
    const all = ['/race', '/race/kept', '/race/closed', '/race/deleted'];
    for (const path of all)
      await client.create(
        path,
        Buffer.from('v'),
        path === '/race' ? openAcl : [own(READ), entry(ADMIN, 'world', 'anyone')],
        'persistent',
      );
    const copy = await copyOf(clusters.whole);
    await client.delete('/race/deleted', -1);
    await client.setACL('/race/closed', [other(ALL)], -1);
    expect(await walked(copy, ['/race'], { data: true })).toMatchObject({
      '/race/deleted': { data: 'v' },
      '/race/closed': { data: null, readable: false },
      '/race/kept': { data: 'v' },
    });
    copy.close();
  });

  test('a search reports its zxid, finds compressed values and counts the filtered-out znodes', async () => {
    const { id: of } = clusters.whole;
    const values = new Map([
      [3, Buffer.from('a NEEDLE')],
      [7, Buffer.from('a needle')],
      [20, gzipSync('a needle inside')],
    ]);
    const add = (path: string, data: Buffer | null, acl: readonly Acl[]) => ({
      op: 'create' as const,
      path,
      data,
      acl: [...acl],
      flags: 0,
    });
    const family = (parent: string, acl: readonly Acl[]) => [
      add(parent, null, openAcl),
      ...Array.from({ length: 30 }, (_, index) =>
        add(`${parent}/${index}`, values.get(index) ?? Buffer.from('hay'), acl),
      ),
    ];
    const { zxid } = await client.multi([
      add('/search', null, openAcl),
      ...family('/search/open', openAcl),
      ...family('/search/closed', [other(ALL)]),
    ]);
    for (const [text, syntax, found] of [
      ['needle', 'text', ['/search/open/3', '/search/open/20']],
      ['ne+dle', 'regex', ['/search/open/3', '/search/open/20']],
      ['absent', 'text', []],
    ] as const) {
      const body = { path: '/search', text, syntax, places: ['value'] } as const;
      const view = await until('a search of the copy ends', async () => {
        const { id } = (await callRoute(searches.POST, 'POST', of, { body })).body;
        const ended = await until('the search ends', async () => {
          const reply = await callRoute(oneSearch.GET, 'GET', of, { params: { id } });
          return reply.body.state === 'running' ? undefined : reply.body;
        });
        return ended.source === 'recorder' ? ended : undefined;
      });
      // The masked value is counted whether or not it matches.
      expect(view).toMatchObject({
        state: 'done',
        read: 63,
        expected: 63,
        unreadable: 31,
        skipped: { masked: ['/search/closed/7', '/search/open/7'], unreadable: ['/search/closed/29'] },
        results: found.map((path) => ({ path })),
      });
      expect(BigInt(view.zxid!)).toBeGreaterThanOrEqual(zxid);
    }
    // The recorder skips the siblings that cannot match, and must not take the words for one text.
    const body = { path: '/search/open', text: '2 1', places: ['name'], words: true } as const;
    const { id } = (await callRoute(searches.POST, 'POST', of, { body })).body;
    const { source, results } = await until('the search for words ends', async () => {
      const reply = await callRoute(oneSearch.GET, 'GET', of, { params: { id } });
      return reply.body.state === 'running' ? undefined : reply.body;
    });
    expect(source).toBe('recorder');
    expect(results.map(({ path }) => path).sort()).toEqual(['/search/open/12', '/search/open/21']);
  });

  test('bypasses a frozen recorder, and fails the scan if the recorder exits', async () => {
    const copy = await copyOf(clusters.whole);
    recorders[0]!.kill('SIGSTOP');
    expect((await openTree(clusters.whole, never)).origin).toEqual({ source: 'members', zxid: null });
    recorders[0]!.kill('SIGKILL');
    await expect(walked(copy, ['/'], {})).rejects.toMatchObject({ code: 'SCAN_INTERRUPTED' });
  });
});
