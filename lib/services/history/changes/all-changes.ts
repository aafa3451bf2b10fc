import 'server-only';
import { visibleRoots } from '@/lib/access/visibility';
import { certaintyOf } from '@/lib/api/certainty';
import type { ChangeRow, ChangesQuery, ChangesResponse } from '@/lib/api/changes';
import type { ClusterSettings } from '@/lib/config/settings';
import { isFrozen } from '@/lib/config/snapshot';
import { isEphemeral } from '@/lib/protocol/owners';
import { isDescendant, isWithin } from '@/lib/protocol/path';
import { parseZxid, formatZxid } from '@/lib/protocol/zxid';
import { firstIdAt } from '@/lib/data/history/change-ids';
import { currentVisibility } from '@/lib/services/core/access/visibility';
import { journal, journalSize } from '@/lib/services/core/journal/journal';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { listChanges, visibleChange } from '@/lib/services/core/journal/visible-changes';
import { isOfEphemeral } from '@/lib/services/core/journal/change-facts';
import { belowChroot, fromChroot } from '@/lib/services/core/clusters/chroot';
import type { StoredChange } from '@/lib/data/history/changes';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { Coverage } from '../recorder/coverage';
import { historyQuery, rowOf } from '../recorder/recorded-rows';
import { lacksSnapshotHistory } from '../recorder/snapshot-history';
import { idAfter } from '../recorder/transactions';
import { journalIsDurable } from '@/lib/services/core/databases/journal-database';
import type { ChangeSearch } from './change-search';
import { completenessOf, type Completeness } from './completeness';
import { merged, type MergeStep } from './merge';
import { OwnRows } from './own-rows';
import { recordedPeriodOf } from './recorded-period';
import { withUndoAndJob } from './undone';
import { inZxidOrder } from './zxid-order';

/** Lists the changes of all clients: the console's own, with author and reason, and those that a recorder captured. */

/** The time budget of one response. The next request continues from there. An empty response may take longer. */
const workMs = 1_000;
const emptyWorkMs = 3_000;
/** The page size for reading the journal, because a filter may skip many rows. */
const journalPageRows = 200;
const itemPageRows = 500;
/** The entries of jobs are read separately for each of this many subtrees that a role names. */
const visibleRootsMax = 20;
/** Ids follow the time, except when there are many changes within one millisecond. */
const slackMs = 1_000;

type Steps = AsyncGenerator<MergeStep<ChangeRow>, void>;

const isHiddenPath = ({ hide = [] }: ChangesQuery, path: string): boolean =>
  hide.some((root) => path === root || (root.startsWith('/') && isDescendant(path, root)));

export function isHiddenChange(cluster: ClusterSettings, query: ChangesQuery, change: StoredChange): boolean {
  const owner = (change.after ?? change.before)?.stat.ephemeralOwner ?? 0n;
  if (query.ephemerals === '0' && (change.kind === 'sessionEnd' || isEphemeral(owner))) return true;
  return query.hide !== undefined && isHiddenPath(query, belowChroot(cluster, change.path) ?? '');
}

async function* recorded(
  cluster: ClusterSettings,
  query: ChangesQuery,
  own: OwnRows,
  search: ChangeSearch | null,
  damaged: () => void,
): Steps {
  const { path, session, client, from, to, kinds, zxid, after } = query;
  const wanted = zxid === undefined ? null : (parseZxid(zxid) ?? 0n);
  const end = wanted === null ? Infinity : idAfter(recordedHistoryOf(cluster), wanted);
  const before = Math.min(query.before ?? Infinity, end);
  const below = path === undefined || query.below === '1';
  const filter = { path, session, client, from, to, kinds, below, ...(before < Infinity && { before }) };
  const { sees } = currentVisibility(cluster.id);
  const slice = new TimeSlice();
  for (const batch of recordedHistoryOf(cluster).find({ ...historyQuery(cluster, filter), after })) {
    await slice.yieldIfDue();
    if (batch.isDamaged) damaged();
    for (const change of batch) {
      if (change.kind === 'gap' || (wanted !== null && change.zxid !== wanted)) {
        if (wanted !== null && change.zxid !== 0n && change.zxid < wanted) return;
        continue;
      }
      const found = isHiddenChange(cluster, query, change) ? null : own.rowOf(change);
      if (found !== null && sees(found.row.path)) {
        const { row, item } = found;
        const isMatch = search === null || (await search.findsRecorded(row, change));
        const isListed = isMatch && item !== undefined && (await search?.findsOwn(own.withTransaction(item)));
        // The id of a miss lets a slow search stop within a block.
        yield isMatch && !isListed ? row : row.id;
      }
      await slice.yieldIfDue();
    }
    yield batch.from;
  }
}

/** The authors of the changes in a gap are unknown, so a gap is also listed for any session that may have made some. */
async function* gaps(
  cluster: ClusterSettings,
  { from = 0, before, after, path = '/', below }: ChangesQuery,
  { overlaps }: Completeness,
): Steps {
  const query = { fromMs: from, after, kinds: ['gap'], ...(before !== undefined && { before }) } as const;
  const { seesBelow } = currentVisibility(cluster.id);
  const coverage = Coverage.of(recordedHistoryOf(cluster));
  const isShown = ({ atMs, before: known }: StoredChange, root: string): boolean => {
    const isUnwatched = coverage.isWatchedAt(atMs) && coverage.of(fromChroot(cluster, path), atMs) === 'none';
    // Its net changes are those of other znodes.
    if (known === null && (isUnwatched || (root !== '/' && root !== path && below === '0' && path !== '/')))
      return false;
    return root === '/' || (seesBelow(root) && (isWithin(root, path) || isWithin(path, root)));
  };
  const slice = new TimeSlice();
  for (const batch of recordedHistoryOf(cluster).find(query)) {
    await slice.yieldIfDue();
    for (const change of batch) {
      const row = rowOf(cluster, change);
      if (row !== null && overlaps(change) && isShown(change, row.path)) yield row;
    }
    yield batch.from;
  }
}

/** Yields the journal's listed entries, or its `items`: the changes of the jobs whose rows the list lacks. */
async function* ownChanges(
  cluster: ClusterSettings,
  query: ChangesQuery,
  own: OwnRows,
  search: ChangeSearch | null,
  part: 'listed' | 'items',
): Steps {
  const { from = 0, to, after = 0 } = query;
  const slice = new TimeSlice();
  let before = Math.min(query.before ?? Infinity, to === undefined ? Infinity : firstIdAt(to + slackMs));
  for (;;) {
    await slice.yieldIfDue();
    const range = {
      before: before < Infinity ? before : undefined,
      limit: part === 'items' ? itemPageRows : journalPageRows,
    };
    const page = journal().list(
      cluster.id,
      { ...query, ...range },
      part === 'items' ? own.listedJobs : undefined,
    );
    const rows = part === 'items' ? page.changes.filter((row) => own.hasItem(row)) : page.changes;
    for (const row of part === 'items' && search !== null ? await search.candidatesAmong(rows) : rows) {
      if (row.id <= after) return;
      const seen = visibleChange(cluster.id, row);
      const full = seen === null ? null : own.withTransaction(seen);
      const isWanted = full !== null && own.has(full) && !isHiddenPath(query, full.path);
      if (isWanted && !(query.ephemerals === '0' && isOfEphemeral(full.id)))
        yield search === null || (await search.findsOwn(full)) ? full : full.id;
      await slice.yieldIfDue();
    }
    if (page.next === null || page.next <= Math.max(after, firstIdAt(from - slackMs))) return;
    before = page.next;
    yield before;
  }
}

/** A large job outside of the caller's paths must not delay their list. */
function itemsOfJobs(
  cluster: ClusterSettings,
  query: ChangesQuery,
  own: OwnRows,
  search: ChangeSearch | null,
): Steps[] {
  const { path = '/' } = query;
  const roots = visibleRoots(currentVisibility(cluster.id), path);
  return (roots.length > visibleRootsMax ? [path] : roots).map((root) =>
    ownChanges(cluster, { ...query, path: root, below: '1' }, own, search, 'items'),
  );
}

export async function listAllChanges(
  cluster: ClusterSettings,
  request: ChangesQuery,
  search: ChangeSearch | null = null,
): Promise<ChangesResponse> {
  // The console never changes a snapshot, so its own changes would always be an empty list.
  if (request.by === undefined && !isFrozen(cluster)) {
    const isNarrow = search !== null || (request.below === '1' && (request.path ?? '/') !== '/');
    return isNarrow && request.job === undefined
      ? fullPage(cluster, { ...request, by: 'console' }, search)
      : listChanges(cluster, request);
  }
  const page = await (request.job === undefined
    ? mergedChanges(cluster, request, search)
    : listChanges(cluster, request));
  return { ...page, changes: page.changes.map((row) => withUndoAndJob(cluster.id, row)) };
}

/** Without `by`, a caller continues from the last row, so only the last page may be short. */
async function fullPage(
  cluster: ClusterSettings,
  query: ChangesQuery,
  search: ChangeSearch | null,
): Promise<ChangesResponse> {
  const changes: ChangeRow[] = [];
  for (let { before } = query; ;) {
    const rest = { ...query, before, limit: query.limit + 1 - changes.length };
    const { next = null, kept, durable, ...page } = await mergedChanges(cluster, rest, search);
    changes.push(...page.changes);
    const more = changes.length > query.limit;
    if (more || next === null) return { changes: changes.slice(0, query.limit), more, kept, durable };
    before = next;
  }
}

async function mergedChanges(
  cluster: ClusterSettings,
  request: ChangesQuery,
  search: ChangeSearch | null,
): Promise<ChangesResponse> {
  const { isWhole, showsName: shows } = currentVisibility(cluster.id);
  const durable = journalIsDurable();
  if (request.path !== undefined && !shows(request.path))
    return { changes: [], more: false, next: null, kept: null, durable, recordedPeriod: null };
  const isBehind = await lacksSnapshotHistory(cluster);
  const zxid = request.zxid === undefined ? undefined : formatZxid(parseZxid(request.zxid) ?? 0n);
  const query = { ...request, zxid };
  const own = new OwnRows(cluster, query, search);
  const completeness = await completenessOf(cluster, historyQuery(cluster, { ...query, below: true }));
  // A list without a start time obviously begins where the history does, so that is not a doubt.
  const isUnbounded = [query.session, query.client, query.from].every((one) => one === undefined);
  const doubts = [...completeness.doubts].filter((one) => !(isUnbounded && one === 'beforeHistory'));
  if (isBehind) doubts.push('behind');
  const hasGaps = query.by !== 'console' && query.zxid === undefined && query.kinds === undefined;
  const lists = [
    ...(query.by === 'others' ? [] : [ownChanges(cluster, query, own, search, 'listed')]),
    ...(query.by !== 'others' && own.listsItems ? itemsOfJobs(cluster, query, own, search) : []),
    recorded(cluster, query, own, search, () => doubts.push('damaged')),
    ...(hasGaps ? [gaps(cluster, query, completeness)] : []),
  ];
  const began = performance.now();
  const isLate = (found: number): boolean => performance.now() - began > (found === 0 ? emptyWorkMs : workMs);
  const { rows, next } = await merged(lists, query.limit, isLate);
  const kept = isWhole ? journalSize() : null;
  const isRecorded = query.by !== 'console' && recordedHistoryOf(cluster).exists;
  const certainty = certaintyOf(doubts);
  const isEmpty = rows.length === 0 && next === null && query.by !== 'console';
  const answer = {
    changes: inZxidOrder(rows),
    more: next !== null,
    next,
    kept,
    durable,
    ...(search && { search: search.progress(next) }),
    ...(isEmpty && { recordedPeriod: await recordedPeriodOf(cluster, query, certainty) }),
  };
  return isRecorded ? { ...answer, certainty } : answer;
}
