import 'server-only';
import { MergedWrites, writeRowsMax } from '@/lib/api/merged-writes';
import type { WatchedChange, WatchedChangesQuery, WatchedChangesResponse } from '@/lib/api/saved-watches';
import type { ClusterSettings } from '@/lib/config/settings';
import type { ReadChange } from '@/lib/data/history/reader';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { withInstances } from '../changes/instances';
import { authoredRow } from '../changes/own-rows';
import { readPreviews } from '../changes/previews';
import { withUndoAndJob } from '../changes/undone';
import { recordedWrites } from './matching';
import { chosenWatches } from './own-watches';
import { scanWatched, type IdRange, type ScannedWatch } from './watch-scan';

/** Lists the changes that watches report, with their authors and previews. */

/** The time budget of one page. The next request continues from there. */
const workMs = 1_000;

/** Returns up to `limit` changes, newest first, and the `before` of the next page. */
export async function watchedPage(
  cluster: ClusterSettings,
  watches: readonly ScannedWatch[],
  range: IdRange,
  limit: number,
  isWanted?: (change: ReadChange) => Promise<boolean>,
): Promise<{ readonly changes: readonly ReadChange[]; readonly next: number | null }> {
  const merged = new MergedWrites(recordedWrites, writeRowsMax);
  const endMs = performance.now() + workMs;
  const slice = new TimeSlice();
  for await (const { changes, from } of scanWatched(cluster, watches, range)) {
    for (const change of changes) {
      if ((await isWanted?.(change)) === false) {
        // Decoding the values of one block can take longer than a page may.
        if (performance.now() > endMs) return { changes: merged.kept, next: change.id };
        await slice.yieldIfDue();
        continue;
      }
      if (merged.merge(change)) continue;
      if (merged.kept.length === limit) return { changes: merged.kept, next: change.id + 1 };
      merged.keep(change);
    }
    if (performance.now() > endMs && from > range.after + 1) return { changes: merged.kept, next: from };
  }
  return { changes: merged.kept, next: null };
}

export async function watchedRows(
  cluster: ClusterSettings,
  changes: readonly ReadChange[],
): Promise<WatchedChange[]> {
  const rows = changes.flatMap((change) => authoredRow(cluster, change) ?? []);
  const ids = rows.flatMap(({ id, kind }) => (kind === 'gap' ? [] : id));
  const known = new Map(changes.map((change) => [change.id, change]));
  const { previews } = ids.length === 0 ? { previews: [] } : await readPreviews(cluster, ids, known);
  const byId = new Map(previews.map((preview) => [preview.id, preview]));
  return rows.map((row) => ({
    ...withUndoAndJob(cluster.id, row),
    preview: byId.get(row.id) ?? null,
    version: known.get(row.id)?.after?.stat.version,
  }));
}

async function readPage(
  cluster: ClusterSettings,
  { watch, before = Infinity, after = 0, limit, only }: WatchedChangesQuery,
): Promise<WatchedChangesResponse> {
  const watches = chosenWatches(cluster, watch);
  const history = recordedHistoryOf(cluster);
  const position = history.newestId;
  const { changes, next } = await watchedPage(
    cluster,
    watches,
    { after, upTo: Math.min(position, before - 1) },
    limit,
    only &&
      (({ kind }) =>
        Promise.resolve(kind !== 'gap' && (kind === 'set' || kind === 'acl') === (only === 'values'))),
  );
  const oldest = Math.max(after, Math.min(...watches.map(({ added }) => added)));
  const expiredBefore = next === null && history.hasExpiredAfter(oldest) ? history.sinceMs : null;
  const rows = await withInstances(cluster, await watchedRows(cluster, changes));
  return { changes: rows, next, position, expiredBefore };
}

/** The history can merge the writes of a busy znode before their values are loaded. The page is then read again. */
export async function listWatchedChanges(
  cluster: ClusterSettings,
  query: WatchedChangesQuery,
): Promise<WatchedChangesResponse> {
  const page = await readPage(cluster, query);
  const wasMerged = ({ id, kind, preview }: WatchedChange): boolean =>
    kind === 'set' && preview?.unknown === 'both' && recordedHistoryOf(cluster).wasThinned(id);
  return page.changes.some(wasMerged) ? readPage(cluster, query) : page;
}
