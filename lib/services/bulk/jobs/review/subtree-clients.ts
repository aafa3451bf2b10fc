import 'server-only';
import type { AclChangeFacts, SubtreeClients } from '@/lib/api/acl-change';
import { jobListedMax } from '@/lib/api/jobs';
import { dayMs } from '@/lib/base/duration';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { commonAncestorOf } from '@/lib/data/subtree/roots';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { parentPath } from '@/lib/protocol/path';
import { formatSessionId } from '@/lib/protocol/session-id';
import { fromChroot } from '@/lib/services/core/clusters/chroot';
import { isOwnSession } from '@/lib/services/core/databases/own-sessions';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import type { SessionReading } from '@/lib/services/ensemble/sessions/session-reading';
import type { WatchReading } from '@/lib/services/ensemble/sessions/watch-reading';
import { clientOf } from '@/lib/services/history/recorder/session-clients';

/** Finds the sessions that use the subtrees of an ACL change: by their ephemerals, watches and recent writes. */

const changesMax = 20_000;

type Use = Pick<SubtreeClients['listed'][number], 'ephemerals' | 'watches' | 'writes'>;

export interface ClientReadings {
  readonly watches: WatchReading | null;
  readonly sessions: SessionReading | null;
}

export async function subtreeClientsOf(
  cluster: ClusterSettings,
  { paths, owners }: AclChangeFacts,
  { watches, sessions }: ClientReadings,
): Promise<SubtreeClients> {
  const roots = new Set(paths.map((path) => fromChroot(cluster, path)));
  const isInside = (path: string): boolean => {
    let at = path;
    while (!roots.has(at) && at !== '/' && at !== '') at = parentPath(at);
    return roots.has(at);
  };
  const uses = new Map<bigint, Use>();
  const usesOf = (session: bigint): Use => {
    const id = BigInt.asUintN(64, session);
    return uses.getOrInsert(id, { ephemerals: 0, watches: 0, writes: 0 });
  };
  const slice = new TimeSlice();
  // The plan knows the first owners, even if the members refuse to list ephemerals.
  for (const { id, ephemerals } of owners) usesOf(BigInt(id)).ephemerals = ephemerals;
  for (const [id, owned] of sessions?.ephemerals ?? []) {
    await slice.yieldIfDue();
    const count = owned.filter(isInside).length;
    if (count > 0) usesOf(id).ephemerals = count;
  }
  for (const [path, ids] of watches?.byPath ?? []) {
    await slice.yieldIfDue();
    if (isInside(path)) for (const id of ids) usesOf(id).watches += 1;
  }
  const query = { path: commonAncestorOf([...roots]), scope: 'below', fromMs: clock.now() - dayMs } as const;
  let read = 0;
  let hasHistory = false;
  for (const changes of recordedHistoryOf(cluster).find(query)) {
    await slice.yieldIfDue();
    const written = changes.filter(({ session, path }) => session !== 0n && isInside(path));
    for (const { session } of written) usesOf(session).writes += 1;
    hasHistory ||= written.length > 0;
    if ((read += changes.length) >= changesMax) break;
  }
  const found: SubtreeClients['listed'] = [];
  for (const [id, use] of uses) {
    await slice.yieldIfDue();
    if (isOwnSession(cluster.id, id)) continue;
    const session = formatSessionId(id);
    const known = clientOf(cluster.id, session);
    const address = sessions?.sessions.get(id)?.connection?.address ?? known?.address ?? null;
    found.push({ session, address, user: known?.user ?? null, ...use });
  }
  return {
    total: found.length,
    unidentified: found.filter(({ user }) => user === null).length,
    hasHistory,
    listed: found.slice(0, jobListedMax),
  };
}
