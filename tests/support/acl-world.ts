import { expect } from 'vitest';
import * as oneScan from '@/app/api/clusters/[cluster]/acl-scans/[id]/route';
import * as scans from '@/app/api/clusters/[cluster]/acl-scans/route';
import { accessOfGroup } from '@/components/acl/subtree/group-access';
import { allPermissions } from '@/lib/api/acl-rules';
import type { AclGroup, AclScanRequest, AclScanView } from '@/lib/api/acl-scans';
import type { PermissionName } from '@/lib/api/common';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl, type Acl } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { ancestorPaths, joinPath, parentPath } from '@/lib/protocol/path';
import { digestId } from '@/lib/services/core/acls/digest';
import { Random } from '../sim/random';
import { connectTo } from './connect';
import { callRoute } from './console-host';
import { until } from './wait';

/**
 * A random tree with random ACLs on a real member. It tries real operations as each identity, and compares the results
 * with the console's summary. It has no model of ZooKeeper's rules, and its attempts change no ACL and no ACL version.
 */

/** `user:password` of the identities. The console's cluster must have `console` or `superuser` as its digest. */
export const logins = {
  superuser: 'root:secret',
  console: 'console:secret',
  alice: 'alice:one',
  bob: 'bob:two',
};
const anonymous = '';

export const digestOf = (login: string): string => digestId(...(login.split(':') as [string, string]));

/** The flags that the member needs. */
export const aclWorldFlags = [
  `-Dzookeeper.DigestAuthenticationProvider.superDigest=${digestOf(logins.superuser)}`,
];

/** Starts a scan through the routes, and returns its last view. */
export async function scanAcls(
  cluster: string,
  body: AclScanRequest,
  headers: Record<string, string> = {},
): Promise<AclScanView> {
  const started = await callRoute(scans.POST, 'POST', cluster, { body, headers });
  expect(started).toMatchObject({ status: 200 });
  return until('the ACLs are read', async () => {
    const params = { id: started.body.id };
    const view: AclScanView = (await callRoute(oneScan.GET, 'GET', cluster, { params, headers })).body;
    return view.state === 'running' ? undefined : view;
  });
}

/** Whether the member let the operation pass its ACL check. `passed` is the error of one that is made to fail later. */
export async function isAllowed(work: Promise<unknown>, passed?: 'BADVERSION'): Promise<boolean> {
  try {
    await work;
    return true;
  } catch (error) {
    if (isKeeperError(error, 'NOAUTH') || isKeeperError(error, 'NOTEMPTY')) return false;
    if (passed !== undefined && isKeeperError(error, passed)) return true;
    throw error;
  }
}

function randomAcl(random: Random, hasRanges: boolean): Acl[] {
  const bits = (): number => random.pick([31, 31, 1, 1, 2, 4, 8, 16, random.int(1, 31)]);
  const digest = (login: string, perms = bits()): Acl => ({ scheme: 'digest', id: digestOf(login), perms });
  const everyone = random.pick([
    { scheme: 'world', id: 'anyone' },
    { scheme: 'world', id: 'anyone' },
    ...(hasRanges ? ['0.0.0.0/0', '10.1.2.3/0'] : []).map((id) => ({ scheme: 'ip', id })),
  ]);
  const acl = [
    ...(random.chance(0.45) ? [{ ...everyone, perms: bits() }] : []),
    ...(random.chance(0.8) ? [digest(logins.console, random.pick([31, 31, 31, 1, 16]))] : []),
    ...[logins.alice, logins.alice, logins.bob].flatMap((login) =>
      random.chance(0.35) ? digest(login) : [],
    ),
    ...(random.chance(0.15)
      ? [{ scheme: 'ip', id: hasRanges ? '10.0.0.0/8' : '10.0.0.1', perms: bits() }]
      : []),
  ];
  return acl.length === 0 ? [digest(logins.bob)] : random.shuffled(acl);
}

const kafkaSigns = ['brokers', 'controller_epoch', 'admin', 'cluster'];
const kafkaUsers = ['ann', 'ben', 'cy'];
const wrongVersion = 1_000_000;

export class AclWorld {
  /** Parents come first. */
  readonly paths: string[] = [];
  private readonly clients = new Map<string, ZooKeeperClient>();

  private constructor(
    private readonly port: number,
    /** A child of `/`. */
    readonly root: string,
  ) {
    for (const login of [anonymous, ...Object.values(logins)]) this.as(login);
  }

  /** ZooKeeper 3.4.10 rejects address ranges. */
  static async plant(port: number, root: string, seed: number, hasRanges = true): Promise<AclWorld> {
    const world = new AclWorld(port, root);
    const random = new Random(seed);
    const acls = new Map<string, readonly Acl[]>();
    const add = async (path: string, acl?: readonly Acl[]): Promise<void> => {
      const inherited = random.chance(0.3) ? random.shuffled(acls.get(parentPath(path)) ?? openAcl) : null;
      acls.set(path, acl ?? inherited ?? randomAcl(random, hasRanges));
      const value = path.endsWith('/users') ? null : Buffer.from('v');
      await world.as(logins.superuser).create(path, value, acls.get(path)!, 'persistent');
      world.paths.push(path);
    };
    await add(root, [
      ...randomAcl(random, hasRanges),
      { scheme: 'digest', id: digestOf(logins.console), perms: 31 },
    ]);
    for (const parent of world.paths) {
      const chance = [0.9, 0.6, 0.3][parent.split('/').length - 2] ?? 0;
      for (const name of ['a', 'b', 'c', '订单']) if (random.chance(chance)) await add(`${parent}/${name}`);
    }
    for (const name of ['', ...kafkaSigns.map((sign) => `/${sign}`)])
      await add(`${root}/kafka${name}`, openAcl);
    for (const name of ['', '/users', ...kafkaUsers.map((user) => `/users/${user}`)])
      await add(`${root}/kafka/config${name}`);
    return world;
  }

  /** Returns the session of `user:password`, or the anonymous one. A new login is part of all later comparisons. */
  as(login = anonymous): ZooKeeperClient {
    const credentials = login === anonymous ? [] : [{ scheme: 'digest', auth: Buffer.from(login) }];
    if (!this.clients.has(login)) this.clients.set(login, connectTo(this.port, { credentials }));
    return this.clients.get(login)!;
  }

  /** Tries each of the five operations. */
  async permissionsOf(login: string, path: string): Promise<PermissionName[]> {
    const client = this.as(login);
    const superuser = this.as(logins.superuser);
    const child = joinPath(path, 'attempt');
    const CREATE = await isAllowed(client.create(child, null, openAcl, 'persistent'));
    if (!CREATE) await superuser.create(child, null, openAcl, 'persistent');
    const DELETE = await isAllowed(client.delete(child, -1));
    if (!DELETE) await superuser.delete(child, -1);
    const allowed = {
      CREATE,
      DELETE,
      READ: await isAllowed(client.getData(path)),
      WRITE: await isAllowed(client.setData(path, null, wrongVersion), 'BADVERSION'),
      ADMIN: await isAllowed(client.setACL(path, openAcl, wrongVersion), 'BADVERSION'),
    };
    return allPermissions.filter((name) => allowed[name]);
  }

  private async attempts(login: string, paths: readonly string[]): Promise<Map<string, PermissionName[]>> {
    const tried = paths.map(async (path) => [path, await this.permissionsOf(login, path)] as const);
    return new Map(await Promise.all(tried));
  }

  /** Returns what a client finds when it walks the tree. */
  private async walkAs(login: string) {
    const client = this.as(login);
    const found = { reached: [this.root], aclUnread: [] as string[], childrenUnread: [] as string[] };
    const leaves = new Set<string>();
    for (const path of found.reached) {
      const showsAcl = await isAllowed(client.getACL(path));
      if (!showsAcl) found.aclUnread.push(path);
      const children = this.paths.filter((other) => parentPath(other) === path);
      if (children.length === 0 && (showsAcl || (await isAllowed(client.exists(path))))) leaves.add(path);
      else if (await isAllowed(client.getChildren(path))) found.reached.push(...children);
      else found.childrenUnread.push(path);
    }
    return { ...found, leaves };
  }

  /** Scans the tree with a cluster that logs in as `login`, and checks every claim of the summary. */
  async expectSummary(cluster: string, login = logins.console): Promise<AclScanView> {
    const view = await scanAcls(cluster, { path: this.root });
    const { reached, leaves, aclUnread, childrenUnread } = await this.walkAs(login);
    const read = reached.filter((path) => !aclUnread.includes(path));
    const tried = await this.attempts(anonymous, ['/', ...read]);
    // The test of takeovers shows that ADMIN leads to all permissions.
    const everyone = (path: string): readonly PermissionName[] =>
      tried.get(path)?.includes('ADMIN') === true ? allPermissions : (tried.get(path) ?? []);
    const isOpen = (path: string): boolean => everyone(path).some((name) => name !== 'READ');
    const exposed = reached.filter((path) => !isOpen(path) && everyone(parentPath(path)).includes('DELETE'));
    const all = (paths: readonly string[]) => ({
      znodes: paths.length,
      starts: paths.length,
      paths: paths.toSorted(),
    });
    const open = read.filter(isOpen);
    expect(view).toMatchObject({ state: 'done', znodes: reached.length, unlisted: 0 });
    expect(view.findings).toEqual({
      open: {
        ...all(open.filter((path) => path === this.root || !isOpen(parentPath(path)))),
        znodes: open.length,
      },
      openBelowProtected: all(open.filter((path) => !isOpen(parentPath(path)))),
      deletable: all(exposed.filter((path) => leaves.has(path))),
      deletableOnceEmpty: all(exposed.filter((path) => !leaves.has(path))),
      credentials: all(read.filter((path) => path.includes('/users/') && everyone(path).includes('READ'))),
      aclUnread: all(aclUnread),
      childrenUnread: all(childrenUnread),
      parentUnread: all(reached.filter((path) => aclUnread.includes(parentPath(path)))),
    });

    // A znode has the ACL that starts nearest above it.
    const starts = new Map(view.acls.flatMap((group) => group.paths.map((path) => [path, group] as const)));
    const groupOf = (path: string): AclGroup =>
      starts.get([...ancestorPaths(path), path].findLast((above) => starts.has(above))!)!;
    expect(view.acls.map(({ znodes }) => znodes)).toEqual(
      view.acls.map((group) => read.filter((path) => groupOf(path) === group).length),
    );
    for (const one of this.clients.keys()) {
      if (one === logins.superuser) continue;
      for (const [path, real] of one === anonymous ? tried : await this.attempts(one, read)) {
        const claimed = path === '/' ? null : this.claimFor(one, groupOf(path));
        const reachable = allPermissions.filter(
          (name) => real.includes(name) || everyone(path).includes(name),
        );
        if (claimed !== null) expect(claimed, `${one || 'anonymous'} at ${path}`).toEqual(reachable);
      }
    }
    return view;
  }

  /** Returns what the page says that a login can do, or null if a hidden hash may be that of its other password. */
  private claimFor(login: string, group: AclGroup): readonly PermissionName[] | null {
    if (login === anonymous) return group.everyone;
    const user = login.split(':')[0]!;
    const own = accessOfGroup(group).filter(({ id }) => id === digestOf(login) || id === `${user}:x`);
    const hasTwin = [...this.clients.keys()].some((other) => other !== login && other.startsWith(`${user}:`));
    if (hasTwin && own.some(({ id }) => id === `${user}:x`)) return null;
    return allPermissions.filter(
      (name) => group.everyone.includes(name) || own.some(({ permissions }) => permissions.includes(name)),
    );
  }

  close(): void {
    for (const client of this.clients.values()) client.close();
  }
}
