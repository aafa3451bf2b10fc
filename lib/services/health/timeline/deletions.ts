import 'server-only';
import type { TimelineEntry } from '@/lib/api/timeline';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import type { ReadChange } from '@/lib/data/history/reader';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { OwnRows } from '@/lib/services/history/changes/own-rows';
import { historyQuery } from '@/lib/services/history/recorder/recorded-rows';
import { DeletedSubtrees, deletionSpanMs, type DeletedSubtree } from './deleted-subtrees';

/**
 * The subtrees that other clients deleted, from the recorded history. The history is searched in windows whose results
 * all viewers share, so that a refresh reads only the newest window again.
 */

const windowMs = 600_000;
/** The recorder may still add changes to a window for this long after its end. */
const lateMs = 120_000;
/** A window that is not final is searched again after this time. */
const freshMs = 2_000;
/** The time budget of one response. The next request continues with the older windows. */
const workMs = 1_000;
const windowsKeptMax = 5_000;
/** The limit for one window, and for one response. */
const subtreesMax = 201;

type Subtrees = readonly DeletedSubtree<ReadChange>[];

interface Window {
  readonly searchedAt: number;
  readonly subtrees: Promise<Subtrees>;
}

const windowsOf = perCluster('deletionWindows', (_: ClusterSettings) => new Map<number, Window>(), 'forget');

async function search(cluster: ClusterSettings, start: number): Promise<Subtrees> {
  const range = { below: true, from: start - deletionSpanMs, to: start + windowMs };
  const subtrees = new DeletedSubtrees<ReadChange>();
  const slice = new TimeSlice();
  for (const batch of recordedHistoryOf(cluster).find({
    ...historyQuery(cluster, range),
    kinds: ['delete'],
  })) {
    for (const change of batch) subtrees.add(change);
    await slice.yieldIfDue();
  }
  return subtrees
    .large()
    .filter(({ root }) => root.atMs >= start)
    .slice(0, subtreesMax);
}

function subtreesIn(cluster: ClusterSettings, start: number, now: number): Promise<Subtrees> {
  const windows = windowsOf(cluster);
  const known = windows.get(start);
  if (
    known !== undefined &&
    (known.searchedAt > start + windowMs + lateMs || Math.abs(now - known.searchedAt) < freshMs)
  )
    return known.subtrees;
  if (windows.size >= windowsKeptMax) windows.clear();
  const subtrees = search(cluster, start);
  windows.set(start, { searchedAt: now, subtrees });
  subtrees.catch(() => windows.delete(start));
  return subtrees;
}

export interface Deletions {
  readonly entries: readonly TimelineEntry[];
  /** The older part of the range was not searched. */
  readonly isCut: boolean;
}

export async function deletionsIn(
  cluster: ClusterSettings,
  { from, to }: { readonly from: number; readonly to: number },
  now: number,
): Promise<Deletions> {
  const { sinceMs } = recordedHistoryOf(cluster);
  if (sinceMs === null) return { entries: [], isCut: false };
  const others = new OwnRows(cluster, { by: 'others', below: '0', limit: 1 });
  const permissions = currentPermissions(cluster.id);
  const entries: TimelineEntry[] = [];
  const deadline = performance.now() + workMs;
  const slice = new TimeSlice();
  const newest = Math.floor(Math.min(to, now) / windowMs) * windowMs;
  for (let start = newest; start + windowMs > Math.max(from, sinceMs); start -= windowMs) {
    for (const { root, count } of await subtreesIn(cluster, start, now)) {
      const row = others.rowOf(root)?.row ?? null;
      // The count would reveal hidden descendants.
      if (row === null || !permissions.below('read', row.path)) continue;
      const { id, at, path, undoneBy, session = null, client = null } = row;
      const deletion = { id, path, count, undoneBy, session, client, user: row.recorded?.user ?? null };
      entries.push({ kind: 'deletion', at, until: null, lasts: false, deletion });
    }
    const hasOlder = start > Math.max(from, sinceMs);
    if (hasOlder && (entries.length >= subtreesMax || performance.now() > deadline))
      return { entries, isCut: true };
    await slice.yieldIfDue();
  }
  return { entries, isCut: false };
}
