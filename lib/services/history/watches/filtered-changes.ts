import 'server-only';
import type { ChangesQuery, ChangesResponse } from '@/lib/api/changes';
import type { ClusterSettings } from '@/lib/config/settings';
import { firstIdAt } from '@/lib/data/history/change-ids';
import { matches, type ReadChange } from '@/lib/data/history/reader';
import { isWithin } from '@/lib/protocol/path';
import { parseZxid } from '@/lib/protocol/zxid';
import { journalIsDurable } from '@/lib/services/core/databases/journal-database';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { isHiddenChange } from '../changes/all-changes';
import type { ChangeSearch } from '../changes/change-search';
import { authoredRow } from '../changes/own-rows';
import { withUndoAndJob } from '../changes/undone';
import { historyQuery } from '../recorder/recorded-rows';
import { chosenWatches } from './own-watches';
import { ownPathOf } from './watch-scan';
import { watchedPage } from './watched-changes';

/** Lists the rows of the Changes page that match the caller's watches. */

type Filter = (change: ReadChange) => Promise<boolean>;

function filterOf(cluster: ClusterSettings, query: ChangesQuery, search: ChangeSearch | null): Filter {
  const { path, below, by = 'all', zxid, from = 0, to = Infinity } = query;
  const facts = { ...historyQuery(cluster, { ...query, below: true }), path: undefined };
  return async (change) => {
    // The changes that a gap hides could have matched any filter, so only the time range applies to it.
    if (change.kind === 'gap') return change.atMs >= from && (change.sinceMs ?? change.atMs) < to;
    const own = ownPathOf(cluster, change)!;
    if (path !== undefined && own !== path && (below === '0' || !isWithin(own, path))) return false;
    if (!matches(facts, change) || isHiddenChange(cluster, query, change)) return false;
    if (zxid !== undefined && change.zxid !== parseZxid(zxid)) return false;
    if (by === 'all' && facts.sessions === undefined && search === null) return true;
    const row = authoredRow(cluster, change)!;
    // A filter must not reveal a session that the user may not see.
    if (facts.sessions !== undefined && row.session === null) return false;
    if (by === (row.recorded?.own === true ? 'others' : 'console')) return false;
    return search === null || search.findsRecorded(row, change);
  };
}

export async function listChangesOfWatch(
  cluster: ClusterSettings,
  query: ChangesQuery,
  search: ChangeSearch | null,
): Promise<ChangesResponse> {
  const { watch, from = 0, before = Infinity, after = 0, limit } = query;
  const watches = chosenWatches(cluster, watch === 'all' ? undefined : watch);
  const range = {
    after: Math.max(after, firstIdAt(from) - 1),
    upTo: Math.min(recordedHistoryOf(cluster).newestId, before - 1),
  };
  const { changes, next } = await watchedPage(
    cluster,
    watches,
    range,
    limit,
    filterOf(cluster, query, search),
  );
  const rows = changes.flatMap((change) => authoredRow(cluster, change) ?? []);
  return {
    changes: rows.map((row) => withUndoAndJob(cluster.id, row)),
    more: next !== null,
    next,
    kept: null,
    durable: journalIsDurable(),
    ...(search && { search: search.progress(next) }),
  };
}
