import 'server-only';
import pMap from 'p-map';
import type { Sight } from '@/lib/access/sight';
import { isApiError } from '@/lib/api/errors';
import type { PartFault } from '@/lib/api/common';
import type { ChildSummary, StatsResponse } from '@/lib/api/znodes';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { ClusterSettings } from '@/lib/config/settings';
import { isKeeperError } from '@/lib/protocol/errors';
import { joinPath } from '@/lib/protocol/path';
import { requireShown } from '@/lib/services/core/access/sight';
import { asApiError, guarded } from '@/lib/services/core/clusters/failures';
import { clusterSession, type ClusterSession } from '@/lib/services/core/clusters/sessions';
import { seenStat } from '@/lib/services/core/clusters/seen-children';
import { readStat } from '@/lib/services/core/clusters/shown-stat';
import { requirePath } from '@/lib/services/core/clusters/views';

/** Enough to hide the round trip without crowding out other requests. */
const concurrency = 16;

/**
 * Checks whether the session may read the znode, which a Stat alone does not show. It requests the ACL instead of the
 * value, because that is always small. The ACL needs READ or ADMIN.
 */
export async function readFault(client: ZooKeeperClient, path: string): Promise<PartFault | null> {
  try {
    await client.getACL(path);
    return null;
  } catch (error) {
    if (isKeeperError(error, 'NOAUTH')) return { code: 'NO_AUTH', message: `READ is missing on ${path}.` };
    if (isKeeperError(error, 'NONODE')) return null;
    throw error;
  }
}

async function summary(
  session: ClusterSession,
  sight: Sight,
  parent: string,
  name: string,
): Promise<ChildSummary> {
  const path = joinPath(parent, name);
  const client = session.use();
  const system = client.isSystem(path);
  try {
    requirePath(path);
    const noNode = { code: 'NO_NODE', message: `There is no node ${path}.` };
    // A hidden znode appears not to exist, and is not read.
    if (!sight.sees(path)) return { name, stat: null, fault: sight.shows(path) ? null : noNode, system };
    const [{ value }, fault] = await Promise.all([readStat(client, path), readFault(client, path)]);
    if (value === null) return { name, stat: null, fault: noNode, system };
    return { name, stat: await seenStat(session.settings.id, client, path, value), fault, system };
  } catch (error) {
    const known = asApiError(error, session, path);
    if (!isApiError(known)) throw error;
    return { name, stat: null, fault: { code: known.code, message: known.message }, system };
  }
}

/** Returns the Stats of the named children. An unreadable child gets its own error and does not fail the rest. */
export function readStats(
  cluster: ClusterSettings,
  path: string,
  names: readonly string[],
): Promise<StatsResponse> {
  requirePath(path);
  const sight = requireShown(cluster, path);
  const session = clusterSession(cluster);
  return guarded(session, path, async () => {
    const children = await pMap(names, (name) => summary(session, sight, path, name), { concurrency });
    return { path, children };
  });
}
