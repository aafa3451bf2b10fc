import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { ClusterSettings } from '@/lib/config/settings';
import { KeeperError } from '@/lib/protocol/errors';
import { requirePath } from '@/lib/services/core/clusters/views';
import { imageOf, intendedOf } from '@/lib/services/core/journal/image';
import { withJournalEntry } from '@/lib/services/core/journal/journal';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { visibleStat } from '../browse/visible-children';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { withOutcome } from '@/lib/services/core/journal/outcome';
import { readLatest, requireSameZnode } from './conflicts';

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
    const parts = await readLatest(session, path);
    if (parts === null) throw new KeeperError('NONODE', { path });
    await requireSameZnode(session, deletion, parts);
    if (parts.stat !== null && (aversion ?? parts.stat.aversion) !== parts.stat.aversion) {
      throw new ApiError('VERSION_CONFLICT', `${path} got another ACL since.`, {
        path,
        expectedVersion: version,
        stat: await visibleStat(session, path, parts.stat),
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
