import 'server-only';
import pMap from 'p-map';
import type { Visibility } from '@/lib/access/visibility';
import { isApiError } from '@/lib/api/errors';
import type { PartError } from '@/lib/api/common';
import type { ChildSummary, StatsResponse } from '@/lib/api/znodes';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { ClusterSettings } from '@/lib/config/settings';
import { isKeeperError } from '@/lib/protocol/errors';
import { joinPath, nodeName, parentPath, pathError } from '@/lib/protocol/path';
import { currentVisibility, requireVisible } from '@/lib/services/core/access/visibility';
import { asApiError, withApiErrors } from '@/lib/services/core/clusters/failures';
import { clusterSession, type ClusterSession } from '@/lib/services/core/clusters/sessions';
import { visibleStat } from './visible-children';
import { readStat } from '@/lib/services/core/clusters/shown-stat';
import { requirePath } from '@/lib/services/core/clusters/views';

/** Enough to hide the round trip without crowding out other requests. */
const concurrency = 16;

/**
 * Checks whether the session may read the znode, which a Stat alone does not show. It requests the ACL instead of the
 * value, because that is always small. The ACL needs READ or ADMIN.
 */
export async function readAccessError(client: ZooKeeperClient, path: string): Promise<PartError | null> {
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
  visibility: Visibility,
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
    if (!visibility.sees(path))
      return { name, stat: null, fault: visibility.showsName(path) ? null : noNode, system };
    const [{ value }, fault] = await Promise.all([readStat(client, path), readAccessError(client, path)]);
    if (value === null) return { name, stat: null, fault: noNode, system };
    return { name, stat: await visibleStat(session, path, value), fault, system };
  } catch (error) {
    const known = asApiError(error, session, path);
    if (!isApiError(known)) throw error;
    return { name, stat: null, fault: { code: known.code, message: known.message }, system };
  }
}

/** Like `readStats`, for znodes with any parents. The root and invalid paths are left out. */
export function readStatsOfPaths(
  cluster: ClusterSettings,
  paths: readonly string[],
): Promise<(ChildSummary & { path: string })[]> {
  const session = clusterSession(cluster);
  const visibility = currentVisibility(cluster.id);
  const read = async (path: string) => ({
    path,
    ...(await summary(session, visibility, parentPath(path), nodeName(path))),
  });
  const valid = paths.filter((path) => path !== '/' && pathError(path) === null);
  return withApiErrors(session, '/', () => pMap(valid, read, { concurrency }));
}

/** Returns the Stats of the named children. An unreadable child gets its own error and does not fail the rest. */
export function readStats(
  cluster: ClusterSettings,
  path: string,
  names: readonly string[],
): Promise<StatsResponse> {
  requirePath(path);
  const visibility = requireVisible(cluster, path);
  const session = clusterSession(cluster);
  return withApiErrors(session, path, async () => {
    const children = await pMap(names, (name) => summary(session, visibility, path, name), { concurrency });
    return { path, children };
  });
}
