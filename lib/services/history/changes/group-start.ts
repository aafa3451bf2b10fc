import 'server-only';
import { patternOf, pauseMaxMs, repeatsMin } from '@/lib/api/change-groups';
import type { ChangeRow, GroupStart } from '@/lib/api/changes';
import type { ClusterSettings } from '@/lib/config/settings';
import { firstIdAt } from '@/lib/data/history/change-ids';
import type { History } from '@/lib/data/history/joined-history';
import type { HistoryQuery, ReadChange } from '@/lib/data/history/reader';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { parentPath } from '@/lib/protocol/path';
import { formatZxid } from '@/lib/protocol/zxid';
import { currentVisibility } from '@/lib/services/core/access/visibility';
import { belowChroot } from '@/lib/services/core/clusters/chroot';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';

/** Finds the first change of a row that stands for several. A page may have loaded only the last ones. */

/** A counter may repeat throughout the history, so its search ends sooner. */
const workMs = { repeats: 1_000, subtree: 15_000 } as const;
/** This many blocks are searched however slow the machine is. */
const blocksMin = 20;

interface Search {
  readonly cluster: ClusterSettings;
  readonly last: ReadChange;
  /** The list does not distinguish authors for a user who may not see sessions. */
  readonly seesSession: boolean;
  /** A gap ends a group. */
  readonly gapId: number;
}

function gapBefore(history: History, before: number): number {
  for (const [gap] of history.find({ kinds: ['gap'], before })) if (gap !== undefined) return gap.id;
  return 0;
}

async function startOf(
  { cluster, last, seesSession, gapId }: Search,
  kind: GroupStart['kind'],
): Promise<GroupStart | null> {
  const pattern = last.kind === 'create' || last.kind === 'delete' ? patternOf(last.path) : last.path;
  const place: HistoryQuery =
    kind === 'subtree' || pattern === last.path
      ? { path: last.path, scope: kind === 'subtree' ? 'below' : 'own' }
      : { path: parentPath(last.path), scope: 'children' };
  const author = seesSession ? { sessions: [last.session] } : {};
  const query = { ...place, ...author, kinds: [last.kind], before: last.id };
  const { sees } = currentVisibility(cluster.id);
  const slice = new TimeSlice();
  const deadline = performance.now() + workMs[kind];
  let first = last;
  let count = 1;
  let blocks = 0;
  search: for (const batch of recordedHistoryOf(cluster).find(query)) {
    for (const change of batch) {
      if (change.id < gapId || first.atMs - change.atMs > pauseMaxMs[kind]) break search;
      // An earlier deletion of the root belongs to an earlier subtree.
      if (kind === 'subtree' && change.path === last.path) break search;
      if (place.scope === 'children' && patternOf(change.path) !== pattern) continue;
      if (sees(belowChroot(cluster, change.path) ?? '/')) {
        first = change;
        count = count + 1;
      }
    }
    if (batch.isDamaged) return { kind, first: null };
    if (batch.from <= Math.max(gapId, firstIdAt(first.atMs - pauseMaxMs[kind]))) break;
    blocks += 1;
    if (blocks > blocksMin && performance.now() > deadline) return { kind, first: null };
    await slice.yieldIfDue();
  }
  if (count < (kind === 'subtree' ? 2 : repeatsMin)) return null;
  const isExact = first.sinceMs === null && first.zxid !== 0n;
  return { kind, first: { at: first.sinceMs ?? first.atMs, zxid: isExact ? formatZxid(first.zxid) : null } };
}

/** `row` is as the caller may see it. Returns null if it is in no group. */
export async function groupStartOf(cluster: ClusterSettings, row: ChangeRow): Promise<GroupStart | null> {
  const history = recordedHistoryOf(cluster);
  const last = row.recorded && row.kind !== 'gap' ? history.get(row.id) : null;
  if (last === null) return null;
  const seesSession = typeof row.session === 'string';
  const search = { cluster, last, seesSession, gapId: gapBefore(history, last.id) };
  return (last.kind === 'delete' ? await startOf(search, 'subtree') : null) ?? startOf(search, 'repeats');
}
