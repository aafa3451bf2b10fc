import 'server-only';
import type { ChangeRow } from '@/lib/api/changes';
import { minuteMs } from '@/lib/base/duration';
import type { ClusterSettings } from '@/lib/config/settings';
import { firstIdAt } from '@/lib/data/history/change-ids';
import type { ReadChange } from '@/lib/data/history/reader';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { fromChroot } from '@/lib/services/core/clusters/chroot';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';

/** A later creation is not shown as a new value of the same znode. */
const againMs = minuteMs;

/** Finds the deletions that recorded creations have just followed, as in an election. Returns them by the creation's id. */
export async function deletionsBefore(
  cluster: ClusterSettings,
  rows: readonly ChangeRow[],
  valueBytesMax: number,
): Promise<ReadonlyMap<number, ReadChange>> {
  const found = new Map<number, ReadChange>();
  const creations = rows.filter(({ kind, recorded }) => kind === 'create' && recorded);
  const slice = new TimeSlice();
  // The rows of a filtered list can be days apart.
  for (const near of Map.groupBy(creations, ({ at }) => Math.floor(at / againMs)).values()) {
    const byPath = Map.groupBy(near, ({ path }) => fromChroot(cluster, path));
    const after = firstIdAt(Math.min(...near.map(({ at }) => at)) - againMs);
    const query = {
      after,
      before: Math.max(...near.map(({ id }) => id)),
      kinds: ['delete', 'sessionEnd'],
    } as const;
    const roots = [...byPath.keys()].map((path) => ({ path, depth: 0 }));
    for (const batch of recordedHistoryOf(cluster).find({ ...query, roots })) {
      await slice.yieldIfDue();
      for (const deletion of batch)
        for (const { id, at } of byPath.get(deletion.path) ?? [])
          if (deletion.id < id && at - deletion.atMs <= againMs && !found.has(id)) found.set(id, deletion);
    }
  }
  return new Map([...found].filter(([, { before }]) => before && before.stat.dataLength <= valueBytesMax));
}
