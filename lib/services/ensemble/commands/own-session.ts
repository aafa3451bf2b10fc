import 'server-only';
import type { OwnEphemerals, OwnIdentities } from '@/lib/api/commands';
import type { ClusterSettings } from '@/lib/config/settings';
import { currentVisibility } from '@/lib/services/core/access/visibility';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { clusterSession } from '@/lib/services/core/clusters/sessions';

/** Implements the terminal's `whoami` and `getEphemerals` for the console's session. */

export function readOwnIdentities(cluster: ClusterSettings): Promise<OwnIdentities> {
  const session = clusterSession(cluster);
  return withApiErrors(session, '/', async () => ({ identities: [...(await session.use().whoAmI()).value] }));
}

export function readOwnEphemerals(cluster: ClusterSettings): Promise<OwnEphemerals> {
  const session = clusterSession(cluster);
  const visibility = currentVisibility(cluster.id);
  return withApiErrors(session, '/', async () => {
    const { value } = await session.use().getEphemerals('/');
    return { paths: value.filter((path) => visibility.sees(path)).sort() };
  });
}
