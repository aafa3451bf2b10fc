import 'server-only';
import type { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault } from '@/lib/client/faults';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import type { KnownAcl } from './hidden-images';
import { ownIdentities, reportedIdentities } from '../acls/identities';
import type { Identity } from '../acls/lockout';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { recordedHistoryOf } from '../journal/recorded-history';
import { fromChroot } from '../clusters/chroot';

/** Returns the last recorded ACL of a znode, if any. Restricting a znode also restricts its older values. */
export async function laterAcls(cluster: ClusterSettings, path: string): Promise<readonly KnownAcl[]> {
  const slice = new TimeSlice();
  for (const batch of recordedHistoryOf(cluster).find({ path: fromChroot(cluster, path) })) {
    await slice.yieldIfDue();
    // Watches record some znodes only by their deletion.
    const last = batch.find(({ before, after }) => before !== null || after !== null);
    if (last === undefined) continue;
    const { before, after } = last.images();
    const image = after ?? before;
    return image ? [image.acl] : [];
  }
  return [];
}

const reportedByConnection = singleton(
  'reportedIdentities',
  () => new WeakMap<ZooKeeperClient, { readonly since: number; readonly identities: Promise<Identity[]> }>(),
);

/** They are fixed for a connection, and every user's view of every recorded change needs them. */
function sharedIdentities(client: ZooKeeperClient): Promise<Identity[]> {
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
): Promise<Identity[]> {
  const own = ownIdentities(cluster, client);
  if (client.status.state !== 'connected') return own;
  const reported = await sharedIdentities(client).catch((error: unknown) => {
    if (isConnectionFault(error)) return [];
    throw error;
  });
  return [...own, ...reported];
}
