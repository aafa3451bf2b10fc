import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { ClusterSettings } from '@/lib/config/settings';
import { KeeperError } from '@/lib/protocol/errors';
import { formatZxid } from '@/lib/protocol/zxid';
import { requirePath } from '@/lib/services/core/clusters/views';
import { imageOf, intendedOf, readParts } from '@/lib/services/core/journal/image';
import { withJournalEntry } from '@/lib/services/core/journal/journal';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { visibleStat } from '@/lib/services/core/clusters/visible-children';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { withOutcome } from '@/lib/services/core/journal/outcome';

export interface NodeDeletion {
  readonly path: string;
  readonly version: number;
  /** The expected `czxid`, because a version alone cannot detect a recreated znode. */
  readonly czxid: string;
  /** The expected ACL version, if a later ACL must prevent the deletion. ZooKeeper cannot check this itself. */
  readonly aversion?: number;
  readonly undoes?: number;
}

export function deleteNode(cluster: ClusterSettings, deletion: NodeDeletion): Promise<void> {
  const { path, version, czxid, aversion, undoes } = deletion;
  requirePath(path);
  const session = clusterSession(cluster);
  return withApiErrors(session, path, async () => {
    const parts = await readParts(session.use(), path);
    if (parts === null) throw new KeeperError('NONODE', { path });
    const isOther = parts.stat !== null && formatZxid(parts.stat.czxid) !== czxid;
    if (parts.stat !== null && (isOther || (aversion ?? parts.stat.aversion) !== parts.stat.aversion)) {
      const what = isOther ? 'was deleted and created again' : 'got another ACL';
      throw new ApiError('VERSION_CONFLICT', `${path} ${what} since.`, {
        path,
        expectedVersion: version,
        stat: await visibleStat(cluster.id, session.use(), path, parts.stat),
      });
    }
    const before = imageOf(parts);
    const intended = intendedOf(null, null);
    await withJournalEntry(
      cluster,
      { kind: 'delete', path, before, undoes, intended },
      () =>
        withOutcome(session, { kind: 'delete', path, before: { ...before, czxid }, intended }, (client) =>
          client.delete(path, version),
        ),
      () => ({ after: null }),
    );
  });
}
