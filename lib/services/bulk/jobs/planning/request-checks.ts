import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { ClusterSettings } from '@/lib/config/settings';
import { KeeperError } from '@/lib/protocol/errors';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { shownStat } from '@/lib/services/core/clusters/shown-stat';
import { readLatest, requireSameZnode, type ExpectedZnode } from '@/lib/services/tree/edit/conflicts';

/** The checks of a request that several kinds of job share. */

export function isSystem(cluster: ClusterSettings, path: string): boolean {
  return clusterSession(cluster).use().isSystem(path);
}

export function requireNotSystem(cluster: ClusterSettings, path: string): void {
  if (path !== '/' && !isSystem(cluster, path)) return;
  throw new ApiError('BAD_PATH', `ZooKeeper does not allow deleting or replacing ${path}.`, { path });
}

export async function requireExists(cluster: ClusterSettings, path: string): Promise<void> {
  const session = clusterSession(cluster);
  await withApiErrors(session, path, async () => {
    if ((await shownStat(session.use(), path)) === null) throw new KeeperError('NONODE', { path });
  });
}

export async function requireAbsent(cluster: ClusterSettings, path: string): Promise<void> {
  const session = clusterSession(cluster);
  await withApiErrors(session, path, async () => {
    if ((await shownStat(session.use(), path)) !== null) throw new KeeperError('NODEEXISTS', { path });
  });
}

/** Requires that the znode exists, and that it is the one that the caller saw. */
export function requireExpected(cluster: ClusterSettings, expected: ExpectedZnode): Promise<void> {
  const { path, czxid } = expected;
  if (czxid === undefined) return requireExists(cluster, path);
  const session = clusterSession(cluster);
  return withApiErrors(session, path, async () =>
    requireSameZnode(session, expected, await readLatest(session, path)),
  );
}
