import 'server-only';
import { LRUCache } from 'lru-cache';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Acl, PermissionName } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { parentPath } from '@/lib/protocol/path';
import { clusterSession } from '../clusters/sessions';
import type { Identity } from './lockout';
import { pacesOf } from '../clusters/paces';
import { persistently } from '../clusters/walk';
import { identitiesOf } from './identities';
import { mayUnder } from './lockout';

/** ACLs kept at a time. Who goes through a tree asks for the same few again and again. */
const knownMax = 50_000;

/**
 * Whether a plan's changes would be refused: creates and deletes ask the parent's ACL, other changes the znode's own. What
 * the plan itself will have put there is noted; what stands there already is read, each once.
 */
export class PlannedAcls {
  private readonly known = new LRUCache<string, { readonly acl: readonly Acl[] | null }>({ max: knownMax });

  private constructor(
    private readonly cluster: ClusterSettings,
    private readonly identities: readonly Identity[],
    private readonly cancelled: () => boolean,
  ) {}

  static async of(cluster: ClusterSettings, cancelled: () => boolean): Promise<PlannedAcls> {
    const identities = await identitiesOf(cluster, clusterSession(cluster).use());
    return new PlannedAcls(cluster, identities, cancelled);
  }

  /** The ACL that a znode has, or will have by the time it is asked; null where it cannot be read. */
  note(path: string, acl: readonly Acl[] | null): void {
    this.known.set(path, { acl });
  }

  /** False only where an ACL is known and gives the console's identities no such permission. */
  gives(acl: readonly Acl[] | null, permission: PermissionName): boolean {
    return mayUnder(acl, permission, this.identities);
  }

  /** Whether the console may read the value. Where the known ACL does not allow it, the member decides. */
  async mayRead(path: string, acl: readonly Acl[] | null): Promise<boolean> {
    if (acl === null) return false;
    if (this.gives(acl, 'READ')) return true;
    await pacesOf(this.cluster).reads.wait(1);
    try {
      await persistently(this.cluster, this.cancelled, (client) => client.getData(path));
    } catch (error) {
      if (isKeeperError(error, 'NOAUTH')) return false;
      if (!isKeeperError(error, 'NONODE')) throw error;
    }
    return true;
  }

  /** False only where the parent's ACL is known and gives the console's identities no such permission. */
  async allow(path: string, permission: 'CREATE' | 'DELETE'): Promise<boolean> {
    return this.allowAt(parentPath(path), permission);
  }

  /** False only where the znode's own ACL is known and gives no such permission. */
  async allowAt(path: string, permission: PermissionName): Promise<boolean> {
    return this.gives(await this.at(path), permission);
  }

  /** Null where it cannot be read. */
  async at(path: string): Promise<readonly Acl[] | null> {
    const known = this.known.get(path) ?? { acl: await this.read(path) };
    this.known.set(path, known);
    return known.acl;
  }

  private async read(path: string): Promise<readonly Acl[] | null> {
    await pacesOf(this.cluster).reads.wait(1);
    try {
      return (await persistently(this.cluster, this.cancelled, (client) => client.getACL(path))).value.acl;
    } catch (error) {
      if (isKeeperError(error, 'NOAUTH') || isKeeperError(error, 'NONODE')) return null;
      throw error;
    }
  }
}
