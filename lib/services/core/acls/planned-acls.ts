import 'server-only';
import type { AclEntry } from '@/lib/api/common';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Acl, PermissionName } from '@/lib/protocol/data';
import { readZnodes } from '@/lib/data/subtree/read-znodes';
import type { TreeSource } from '@/lib/data/subtree/source';
import { clusterSession } from '../clusters/sessions';
import type { AclIdentity } from './lockout';
import { identitiesOf } from './identities';
import { aclMayGrant, authenticating } from './lockout';

/** Predicts what ACLs allow the console, for a plan. */
export class PlannedAcls {
  private constructor(
    private readonly tree: TreeSource,
    readonly identities: readonly AclIdentity[],
  ) {}

  static async of(cluster: ClusterSettings, tree: TreeSource): Promise<PlannedAcls> {
    const identities = await identitiesOf(cluster, clusterSession(cluster).use());
    return new PlannedAcls(tree, identities);
  }

  /** False only if the ACL is known and does not grant the console this permission. */
  grants(acl: readonly Acl[] | null, permission: PermissionName): boolean {
    if (aclMayGrant(acl, permission, this.identities)) return true;
    // Without Admin, the console sees its own digest as `user:x`.
    const hidden = this.identities
      .map((one) => ({ ...one, id: `${one.id.split(':')[0]}:x` }))
      .filter(({ scheme }) => scheme === 'digest');
    return permission !== 'ADMIN' && aclMayGrant(acl, permission, hidden);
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
}
