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

/** Reads under way at a time: enough to hide the round trip, too few to crowd out anyone else. */
const concurrency = 16;

/**
 * Whether this session may not read the node: its Stat needs no permission and so does not tell. The ACL is asked for
 * instead of the data, because it is small whatever the value's size; it needs READ or ADMIN.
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
    // What is hidden looks as if it did not exist, and is not read.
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

/** The Stats of the named children; one that cannot be read carries its own fault and the rest still come. */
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
