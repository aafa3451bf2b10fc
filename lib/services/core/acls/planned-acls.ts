import 'server-only';
import { LRUCache } from 'lru-cache';
import type { AclEntry } from '@/lib/api/common';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Acl, PermissionName } from '@/lib/protocol/data';
import { parentPath } from '@/lib/protocol/path';
import { readZnodes } from '@/lib/data/subtree/read-znodes';
import type { TreeSource } from '@/lib/data/subtree/source';
import { clusterSession } from '../clusters/sessions';
import type { Identity } from './lockout';
import { identitiesOf } from './identities';
import { aclMayGrant, authenticating } from './lockout';

/** The size of the ACL cache. A tree walk needs the same few ACLs repeatedly. */
const cacheMax = 50_000;

/**
 * Predicts whether ACLs would deny a plan's changes. Creates and deletes depend on the parent's ACL, other changes on
 * the znode's own. ACLs that the plan will set are recorded; existing ones are read once and cached.
 */
export class PlannedAcls {
  private readonly cache = new LRUCache<string, { readonly acl: readonly Acl[] | null }>({ max: cacheMax });

  private constructor(
    private readonly tree: TreeSource,
    private readonly identities: readonly Identity[],
  ) {}

  static async of(cluster: ClusterSettings, tree: TreeSource): Promise<PlannedAcls> {
    const identities = await identitiesOf(cluster, clusterSession(cluster).use());
    return new PlannedAcls(tree, identities);
  }

  /** Records the ACL that a znode has or will have. Null means that it is unreadable. */
  note(path: string, acl: readonly Acl[] | null): void {
    this.cache.set(path, { acl });
  }

  /** Records a znode's current ACL, unless the plan has already set another. */
  noteExisting(path: string, acl: readonly Acl[] | null): void {
    if (!this.cache.has(path)) this.note(path, acl);
  }

  /** False only if the ACL is known and does not grant the console this permission. */
  grants(acl: readonly Acl[] | null, permission: PermissionName): boolean {
    return aclMayGrant(acl, permission, this.identities);
  }

  /** Returns an ACL as members store it if the console sets it: `auth` becomes the console's identities. */
  asStored(acl: readonly AclEntry[]): AclEntry[] {
    const logins = this.identities.filter(({ scheme }) => authenticating.includes(scheme));
    return acl.flatMap((entry) =>
      entry.scheme === 'auth' ? logins.map(({ scheme, id }) => ({ ...entry, scheme, id })) : [entry],
    );
  }

  /** Whether the console may read the value. If the known ACL does not allow it, the member decides. */
  async mayRead(path: string, acl: readonly Acl[] | null): Promise<boolean> {
    if (acl === null) return false;
    if (this.grants(acl, 'READ')) return true;
    const [node] = await readZnodes(this.tree, [path], { data: true });
    return node?.readable ?? true;
  }

  /** False only if the parent's ACL is known and does not grant the console this permission. */
  async parentAllows(path: string, permission: 'CREATE' | 'DELETE'): Promise<boolean> {
    return this.allows(parentPath(path), permission);
  }

  /** False only if the znode's own ACL is known and does not grant this permission. */
  async allows(path: string, permission: PermissionName): Promise<boolean> {
    return this.grants(await this.at(path), permission);
  }

  /** Returns null if the ACL cannot be read. */
  async at(path: string): Promise<readonly Acl[] | null> {
    const cache = this.cache.get(path) ?? { acl: await this.read(path) };
    this.cache.set(path, cache);
    return cache.acl;
  }

  private async read(path: string): Promise<readonly Acl[] | null> {
    const [node] = await readZnodes(this.tree, [path], { acl: true });
    return node?.acl ?? null;
  }
}
