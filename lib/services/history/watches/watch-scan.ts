import 'server-only';
import type { Visibility } from '@/lib/access/visibility';
import { watchCovers, type WatchFilter } from '@/lib/api/watch-modes';
import type { ClusterSettings } from '@/lib/config/settings';
import { timeOfId } from '@/lib/data/history/change-ids';
import type { StoredChange } from '@/lib/data/history/changes';
import type { ReadChange } from '@/lib/data/history/reader';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { parentPath } from '@/lib/protocol/path';
import { currentVisibility } from '@/lib/services/core/access/visibility';
import { belowChroot, fromChroot } from '@/lib/services/core/clusters/chroot';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { reports, rootOf } from './matching';
import { countedAfter } from './sent-writes';
import type { StoredWatch } from './watch-store';

/**
 * Filters the history by watches, and by the caller's present roles.
 *
 * A watch has no rows of its own, so a removed role also hides earlier rows, and a slow reader needs no queue. Its
 * stream event carries no data, so that one route applies roles and masks.
 */

export type ScannedWatch = WatchFilter & Pick<StoredWatch, 'added' | 'started'>;

/** The ids above `after`, up to and including `upTo`. */
export interface IdRange {
  readonly after: number;
  readonly upTo: number;
}

export interface WatchedBatch {
  /** Newest first. */
  readonly changes: readonly ReadChange[];
  /** All ids from this one upwards were searched. */
  readonly from: number;
}

/** Returns the path relative to the chroot, or null if it is outside. */
export const ownPathOf = (cluster: ClusterSettings, { kind, path }: StoredChange): string | null =>
  kind === 'gap' && path === '/' ? path : belowChroot(cluster, path);

/** A gap that counts missed children needs access to the whole subtree, because the count would reveal hidden ones. */
export function isVisibleChange(
  visibility: Visibility,
  { kind, thinned }: StoredChange,
  path: string,
): boolean {
  if (kind !== 'gap') return visibility.sees(path);
  return thinned === 0 ? visibility.showsName(path) : visibility.seesBelow(path);
}

/** Returns a gap in place of a damaged part of the history. */
function damageAt(id: number): ReadChange {
  const facts = { id, path: '/', atMs: timeOfId(id), sinceMs: null, zxid: 0n, session: 0n, thinned: 0 };
  return {
    kind: 'gap',
    ...facts,
    before: undefined,
    after: null,
    images: () => ({ before: undefined, after: null }),
  };
}

export async function* scanWatched(
  cluster: ClusterSettings,
  watches: readonly ScannedWatch[],
  range: IdRange,
): AsyncGenerator<WatchedBatch, void> {
  const visibility = currentVisibility(cluster.id);
  const shown = watches.filter(({ path }) => visibility.showsName(path));
  const after = Math.max(range.after, Math.min(...shown.map(({ added }) => added)));
  if (after >= range.upTo) return;
  const isReported = (change: StoredChange): boolean => {
    const path = ownPathOf(cluster, change);
    if (path === null || !isVisibleChange(visibility, change, path)) return false;
    const fromOf = ({ added, started }: ScannedWatch): number =>
      change.kind === 'gap' ? (started ?? Infinity) : added;
    // A watch of a partly visible subtree has several roots, each with its own gaps.
    const isOfPart = (watch: ScannedWatch): boolean =>
      change.kind === 'gap' &&
      change.thinned === 0 &&
      !visibility.seesBelow(parentPath(path)) &&
      watchCovers(watch, { kind: 'create', path });
    return shown.some(
      (watch) => change.id > fromOf(watch) && (reports(watch, change, path) || isOfPart(watch)),
    );
  };
  const roots = shown.map((watch) => ({ ...rootOf(watch), path: fromChroot(cluster, watch.path) }));
  const slice = new TimeSlice();
  for (const batch of recordedHistoryOf(cluster).find({ roots, after, before: range.upTo + 1 })) {
    const changes = batch.isDamaged
      ? [damageAt(Math.max(batch.from, after + 1))]
      : batch.filter(isReported).map((change) => countedAfter(cluster, after, change));
    yield { changes, from: batch.from };
    await slice.yieldIfDue();
  }
}
