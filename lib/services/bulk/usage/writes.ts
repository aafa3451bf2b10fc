import 'server-only';
import type { WritesQuery, WritesView } from '@/lib/api/usage';
import { dayMs, hourMs } from '@/lib/base/duration';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { isFrozen } from '@/lib/config/snapshot';
import type { StoredChange } from '@/lib/data/history/changes';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { parentPath } from '@/lib/protocol/path';
import { formatSessionId } from '@/lib/protocol/session-id';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { requireVisible } from '@/lib/services/core/access/visibility';
import { belowChroot, fromChroot } from '@/lib/services/core/clusters/chroot';
import { requirePath } from '@/lib/services/core/clusters/views';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { clusterRecorder } from '@/lib/services/history/recorder/recorder';
import { clientOf } from '@/lib/services/history/recorder/session-clients';

/** Counts recorded changes by path. Creations and deletions count for the parent, because each child has only one. */

/** The history is read newest first. At either limit, the counted span ends there. */
const workMs = 1_500;
const pathsMax = 50_000;
const shownPaths = 50;
const countedWriters = 20;
const shownWriters = 3;

interface Tally {
  writes: number;
  creates: number;
  deletes: number;
  /** Only kept changes have a session, so these numbers give no more than the order. */
  readonly sessions: Map<bigint, number>;
}

const totalOf = ({ writes, creates, deletes }: Tally): number => writes + creates + deletes;

function count(tally: Tally, { kind, thinned, session }: StoredChange, showsSession: boolean): void {
  if (kind === 'create') tally.creates += 1;
  else if (kind === 'set' || kind === 'acl') tally.writes += 1 + thinned;
  else tally.deletes += 1;
  const before = tally.sessions.get(session);
  if (showsSession && session !== 0n && (before !== undefined || tally.sessions.size < countedWriters))
    tally.sessions.set(session, (before ?? 0) + 1 + thinned);
}

function pathView(
  cluster: string,
  path: string,
  { sessions, ...counts }: Tally,
): WritesView['paths'][number] {
  const writers = [...sessions]
    .sort(([, left], [, right]) => right - left)
    .slice(0, shownWriters)
    .map(([id]) => formatSessionId(id))
    .map((session) => ({ session, address: null, user: null, ...clientOf(cluster, session) }));
  return { path, ...counts, writers, hasMoreWriters: sessions.size > writers.length };
}

export async function mostWritten(
  cluster: ClusterSettings,
  { path, range }: WritesQuery,
): Promise<WritesView> {
  requirePath(path);
  const visibility = requireVisible(cluster, path);
  const permissions = currentPermissions(cluster.id);
  const history = recordedHistoryOf(cluster);
  const { sinceMs } = history;
  if (sinceMs === null) return { from: null, isIncomplete: false, paths: [] };
  const fromMs = (cluster.snapshot?.at ?? clock.now()) - (range === 'hour' ? hourMs : dayMs);
  let from = Math.max(sinceMs, fromMs);
  const recorder = clusterRecorder.made(cluster.id);
  let isIncomplete = !isFrozen(cluster) && (recorder?.isInSync !== true || recorder.isWatching);
  const tallies = new Map<string, Tally>();
  const slice = new TimeSlice();
  const began = performance.now();
  for (const batch of history.find({ path: fromChroot(cluster, path), scope: 'below', fromMs })) {
    isIncomplete ||= batch.isDamaged;
    for (const change of batch) {
      const changed = change.kind === 'gap' ? null : belowChroot(cluster, change.path);
      if (changed === null || !visibility.sees(changed)) continue;
      const isOwn = change.kind === 'set' || change.kind === 'acl';
      if (!isOwn && changed === path) continue;
      const at = isOwn ? changed : parentPath(changed);
      const tally = tallies.getOrInsert(at, { writes: 0, creates: 0, deletes: 0, sessions: new Map() });
      count(tally, change, permissions.at('clients', changed));
    }
    if (batch.length > 0 && (tallies.size > pathsMax || performance.now() - began > workMs)) {
      from = batch.at(-1)!.atMs;
      break;
    }
    await slice.yieldIfDue();
  }
  for (const gaps of history.find({ kinds: ['gap'], fromMs: from })) isIncomplete ||= gaps.length > 0;
  const most = [...tallies]
    .sort(([, left], [, right]) => totalOf(right) - totalOf(left))
    .slice(0, shownPaths);
  return { from, isIncomplete, paths: most.map(([at, tally]) => pathView(cluster.id, at, tally)) };
}
