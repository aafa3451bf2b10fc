import 'server-only';
import type { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault } from '@/lib/client/faults';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import type { KnownAcl } from './hidden-images';
import { ownIdentities, reportedIdentities } from '../acls/identities';
import type { AclIdentity } from '../acls/lockout';
import type { StoredChange } from '@/lib/data/history/changes';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { recordedHistoryOf } from '../journal/recorded-history';
import { fromChroot } from '../clusters/chroot';

/** Whether a watch found that the console may no longer read the znode. */
export const isLostAccess = ({ kind, after }: StoredChange): boolean => kind === 'acl' && after === null;

/**
 * Returns the last recorded ACL of each znode, if any, from one search. It is null if the console could not read it.
 * Restricting a znode also restricts its older values.
 */
export async function laterAclsOf(
  cluster: ClusterSettings,
  paths: readonly string[],
): Promise<ReadonlyMap<string, readonly KnownAcl[]>> {
  const found = new Map<string, readonly KnownAcl[]>(paths.map((path) => [path, []]));
  const open = new Map(paths.map((path) => [fromChroot(cluster, path), path]));
  if (open.size === 0) return found;
  const slice = new TimeSlice();
  const query = open.size === 1 ? { path: [...open.keys()][0]! } : { znodes: new Set(open.keys()) };
  for (const batch of recordedHistoryOf(cluster).findInBoth(query)) {
    await slice.yieldIfDue();
    for (const change of batch) {
      const path = open.get(change.path);
      // Gaps have no image, and watches record some znodes only by their deletion.
      if (path === undefined || !(change.before ?? change.after ?? isLostAccess(change))) continue;
      const { before, after } = change.images();
      const image = after ?? before;
      if (isLostAccess(change)) found.set(path, [null]);
      else if (image) found.set(path, [image.acl]);
      open.delete(change.path);
    }
    if (open.size === 0) break;
  }
  return found;
}

export const laterAcls = async (cluster: ClusterSettings, path: string): Promise<readonly KnownAcl[]> =>
  (await laterAclsOf(cluster, [path])).get(path)!;

const reportedByConnection = singleton(
  'reportedIdentities',
  () =>
    new WeakMap<ZooKeeperClient, { readonly since: number; readonly identities: Promise<AclIdentity[]> }>(),
);

/** They are fixed for a connection, and every user's view of every recorded change needs them. */
function sharedIdentities(client: ZooKeeperClient): Promise<AclIdentity[]> {
  const { since } = client.status;
  const known = reportedByConnection().get(client);
  if (known?.since === since) return known.identities;
  const identities = reportedIdentities(client);
  reportedByConnection().set(client, { since, identities });
  identities.catch(() => reportedByConnection().delete(client));
  return identities;
}

/** Returns the console's identities. If no member is reachable, returns only those known locally. */
export async function knownIdentities(
  cluster: ClusterSettings,
  client: ZooKeeperClient,
): Promise<AclIdentity[]> {
  const own = ownIdentities(cluster, client);
  if (client.status.state !== 'connected') return own;
  const reported = await sharedIdentities(client).catch((error: unknown) => {
    if (isConnectionFault(error)) return [];
    throw error;
  });
  return [...own, ...reported];
}
