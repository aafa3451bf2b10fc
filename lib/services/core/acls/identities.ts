import 'server-only';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { ClusterSettings } from '@/lib/config/settings';
import { isFrozen } from '@/lib/config/snapshot';
import { isKeeperError } from '@/lib/protocol/errors';
import { digestId } from './digest';
import { authenticating, type AclIdentity } from './lockout';
import { restorerOf, type Restorer } from './temporary-acl';

/** Returns the console's identities that it knows without querying a member. */
export function ownIdentities(cluster: ClusterSettings, client: ZooKeeperClient): AclIdentity[] {
  // A snapshot enforces no ACLs, in its history either.
  const identities: AclIdentity[] = isFrozen(cluster) ? [{ scheme: 'super', id: '' }] : [];
  for (const { scheme, secret } of cluster.credentials) {
    if (scheme !== 'digest') continue;
    const [user = '', ...password] = secret.reveal().split(':');
    identities.push({ scheme, id: digestId(user, password.join(':')) });
  }
  if (cluster.sasl !== null) identities.push({ scheme: 'sasl', id: cluster.sasl.username });
  const address = client.localAddress;
  if (address !== null) identities.push({ scheme: 'ip', id: address });
  return identities;
}

/**
 * Returns the identities that the member reports: the address that it sees, a certificate's subject, the superuser. The
 * list is empty before 3.7 and for ClickHouse Keeper.
 */
export async function reportedIdentities(client: ZooKeeperClient): Promise<AclIdentity[]> {
  try {
    const { value } = await client.whoAmI();
    // The member reports only the user part of a digest, without the password hash.
    return value.filter((identity) => identity.scheme !== 'digest');
  } catch (error) {
    if (!isKeeperError(error, 'UNIMPLEMENTED')) throw error;
    return [];
  }
}

export function restorerIn(cluster: ClusterSettings, client: ZooKeeperClient): Promise<Restorer> {
  const schemes = [...(cluster.kerberos === null ? [] : ['sasl']), ...(cluster.tls?.cert ? ['x509'] : [])];
  return restorerOf(client, [
    ...ownIdentities(cluster, client),
    ...schemes.map((scheme) => ({ scheme, id: '' })),
  ]);
}

/** Returns the identities that an `auth` entry expands to. Before 3.7, those of Kerberos and certificates have an empty id. */
export async function loginsIn(cluster: ClusterSettings, client: ZooKeeperClient): Promise<AclIdentity[]> {
  const { identities } = await restorerIn(cluster, client);
  return identities.filter(({ scheme }) => authenticating.includes(scheme));
}

export async function identitiesOf(
  cluster: ClusterSettings,
  client: ZooKeeperClient,
): Promise<AclIdentity[]> {
  return [...ownIdentities(cluster, client), ...(await reportedIdentities(client))];
}
