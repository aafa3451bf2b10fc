import 'server-only';
import type { ChangeRow, ChangesQuery, NodeImage } from '@/lib/api/changes';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Stat } from '@/lib/protocol/data';
import { isDescendant } from '@/lib/protocol/path';
import { formatSessionId, parseSessionId } from '@/lib/protocol/session-id';
import { formatZxid } from '@/lib/protocol/zxid';
import type { ReadChange } from '@/lib/data/history/reader';
import { fromChroot } from '@/lib/services/core/clusters/chroot';
import { otherAuthorOf, soleChangeOf } from '@/lib/services/core/journal/change-facts';
import { journal } from '@/lib/services/core/journal/journal';
import {
  ownChangesBetween,
  oldestRetainedChangeId,
  setChangeTransaction,
  changesInTransaction,
  findChangeWithoutZxid,
  type MatchedChange,
} from '@/lib/services/core/journal/transaction-match';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { currentVisibility } from '@/lib/services/core/access/visibility';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { visibleChange } from '@/lib/services/core/journal/visible-changes';
import { rowOf } from '../recorder/recorded-rows';
import { clientOf, sessionsOf } from '../recorder/session-clients';
import { isOwnSession, isJournaledWrite } from '@/lib/services/core/databases/own-sessions';

/**
 * Deduplicates the console's own changes, which are in both the journal and the recorded history. A single change or a
 * job is one row, with its author and reason. If a filter excludes a job but matches its changes, they are listed
 * individually: from the journal, or from the recorded history if the journal has not kept them.
 */

/** Allows for clock differences and queueing. */
const nearMs = 60_000;
const singles: ReadonlySet<string> = new Set(['create', 'set', 'acl', 'delete']);

/** Hides the session and the client of a change from users without the `clients` permission for its znode. */
export function withVisibleClient(cluster: string, row: ChangeRow): ChangeRow {
  if (currentPermissions(cluster).at('clients', row.path)) return row;
  const recorded = row.recorded && { ...row.recorded, user: null };
  return { ...row, session: null, client: null, recorded };
}

/** Finds the journal entry of a recorded change: its own row, or an item of a job. */
export function journalEntryOf(
  cluster: ClusterSettings,
  { path, kind, at, session, zxid }: ChangeRow,
): MatchedChange | null {
  const matches = changesInTransaction(cluster.id, zxid ?? '', path);
  const own = matches.find(({ isHead }) => !isHead) ?? matches[0];
  if (own !== undefined) return own;
  const lost = findChangeWithoutZxid(cluster.id, kind, path, at);
  if (lost !== null) setChangeTransaction(lost.row.id, session ?? null, zxid ?? null);
  return lost && { ...lost, row: { ...lost.row, session, zxid } };
}

/** Whether an image and a Stat describe the same state of the same znode. */
const isSame = (image: NodeImage | null, stat: Stat | undefined): boolean =>
  image !== null &&
  stat !== undefined &&
  image.czxid === formatZxid(stat.czxid) &&
  image.version === stat.version &&
  image.aversion === stat.aversion;

/** Changes found by a watch or after a gap have no session. Recognizes the console's own by the state that they left. */
function matchByState(
  cluster: ClusterSettings,
  change: ReadChange,
  { path, kind }: ChangeRow,
): MatchedChange | null {
  if (change.session !== 0n) return null;
  const range = { fromMs: change.sinceMs ?? change.atMs, toMs: change.atMs };
  const isMatch = ({ row }: MatchedChange): boolean => {
    const kept = journal().get(cluster.id, row.id);
    if (kept === null) return false;
    return change.after === null
      ? isSame(kept.before, change.before?.stat)
      : isSame(kept.after, change.after.stat);
  };
  return ownChangesBetween(cluster.id, kind, path, range).find(isMatch) ?? null;
}

/** Returns the row of a recorded change as the caller may see it, with its author if the console made it. */
export function authoredRow(cluster: ClusterSettings, change: ReadChange): ChangeRow | null {
  const row = rowOf(cluster, change);
  if (row === null || change.kind === 'gap') return row;
  const isOwn = row.recorded?.own === true;
  const own = (matchByState(cluster, change, row) ?? (isOwn ? journalEntryOf(cluster, row) : null))?.row;
  const undoneBy = journal().undoneBy(cluster.id, row.id) ?? own?.undoneBy ?? null;
  if (own === undefined) return withVisibleClient(cluster.id, { ...row, undoneBy });
  const { name, address, reason, job, undoes } = own;
  const recorded = { ...row.recorded!, own: true as const };
  return withVisibleClient(cluster.id, { ...row, name, address, reason, job, undoes, undoneBy, recorded });
}

export interface RecordedRow {
  readonly row: ChangeRow;
  /** The journal's entry of the same change. A search lists it if it matches, but it may lack the values. */
  readonly item?: ChangeRow;
}

export class OwnRows {
  private readonly sessions: ReadonlySet<string> | null;
  /** For each job and author, whether the job's row in the list stands for their changes. */
  private readonly jobs = new Map<string, boolean>();
  /** The jobs that are known to need no rows for their znodes. */
  readonly listedJobs: string[] = [];
  private readonly oldest = oldestRetainedChangeId();
  /** The filter can exclude a job while it matches the job's changes. */
  private readonly isNarrow: boolean;
  /** The filter is for one znode, so the journal already lists the items of jobs. */
  private readonly isSinglePath: boolean;
  /** Whether the list may need the entries of jobs whose rows it lacks. */
  readonly listsItems: boolean;

  constructor(
    private readonly cluster: ClusterSettings,
    private readonly query: ChangesQuery,
    private readonly search: { isInRow(row: ChangeRow): boolean } | null = null,
  ) {
    const { client, session, path, below, kinds, zxid } = query;
    const named = session === undefined ? null : formatSessionId(parseSessionId(session) ?? 0n);
    const ofClient = client === undefined ? null : sessionsOf(cluster.id, client);
    this.sessions =
      named === null
        ? ofClient && new Set(ofClient)
        : new Set(ofClient?.includes(named) === false ? [] : [named]);
    this.isSinglePath = path !== undefined && below === '0';
    this.isNarrow =
      (path !== undefined && !this.isSinglePath) ||
      kinds !== undefined ||
      zxid !== undefined ||
      search !== null;
    const isLimited = (query.from ?? query.to) !== undefined || !currentVisibility(cluster.id).isWhole;
    // Only the recorded history has an index of sessions and transactions.
    const isOfTransactions = this.sessions !== null || zxid !== undefined;
    this.listsItems = !this.isSinglePath && !isOfTransactions && (this.isNarrow || isLimited);
  }

  has(row: ChangeRow): boolean {
    const { from = 0, to = Infinity, kinds, zxid, path, below } = this.query;
    if (row.at < from || row.at >= to) return false;
    if (path !== undefined && row.path !== path && (below === '0' || !isDescendant(row.path, path)))
      return false;
    if (kinds !== undefined && !(kinds as readonly string[]).includes(row.kind)) return false;
    if (this.sessions !== null && !this.sessions.has(row.session ?? '')) return false;
    // A job has many transactions.
    return zxid === undefined || (row.zxid === zxid && (row.items === null || row.kind === 'createPath'));
  }

  /** Adds the session, zxid and client to a journal row, as a recorded change has them. */
  withTransaction(row: ChangeRow): ChangeRow {
    const known = journal().transactionOf(row.id);
    const { session, zxid } = known.zxid === null ? (this.findLost(row) ?? known) : known;
    const client = session === null ? null : (clientOf(this.cluster.id, session)?.address ?? null);
    return withVisibleClient(this.cluster.id, { ...row, session, zxid, client, recorded: null });
  }

  /** Finds the transaction of a change whose reply was lost. */
  private findLost({ id, at, path, kind, outcome }: ChangeRow): { session: string; zxid: string } | null {
    if (outcome !== 'done' || !singles.has(kind)) return null;
    const { cluster } = this;
    const query = { path: fromChroot(cluster, path), fromMs: at - nearMs, untilMs: at + nearMs };
    for (const batch of recordedHistoryOf(cluster).find(query))
      for (const change of batch) {
        if (change.kind !== kind || !isOwnSession(cluster.id, change.session)) continue;
        const zxid = formatZxid(change.zxid);
        if (changesInTransaction(cluster.id, zxid, path).length > 0) continue;
        const session = formatSessionId(change.session);
        setChangeTransaction(id, session, zxid);
        return { session, zxid };
      }
    return null;
  }

  /** Returns the row of a recorded change, or null if it is filtered out or already listed from the journal. */
  rowOf(change: ReadChange): RecordedRow | null {
    const found = this.unfilteredRow(change);
    if (found === null) return null;
    const row = withVisibleClient(this.cluster.id, found.row);
    // A filter must not reveal a session that the user may not see.
    return this.sessions !== null && (row.session ?? null) === null ? null : { ...found, row };
  }

  private unfilteredRow(change: ReadChange): RecordedRow | null {
    const { cluster, query } = this;
    const row = rowOf(cluster, change);
    if (row === null) return null;
    const match = matchByState(cluster, change, row);
    const isOwn = match !== null || isOwnSession(cluster.id, change.session);
    if (query.by === (isOwn ? 'others' : 'console')) return null;
    // The journal does not have ephemerals that were deleted when the console's session ended.
    if (!isOwn || change.kind === 'sessionEnd')
      return { row: { ...row, undoneBy: journal().undoneBy(cluster.id, row.id) } };
    const journaled = match ?? journalEntryOf(cluster, row);
    if (journaled === null) {
      const isInHistory =
        isJournaledWrite(cluster.id, change.session, change.zxid) && change.id > this.oldest;
      return isInHistory && !this.isNarrow ? null : { row };
    }
    if (
      journaled.isHead ? this.isListed(journaled.row) : this.isSinglePath || this.isJobListed(journaled.row)
    )
      return null;
    const { name, address, reason, job, undoes, undoneBy } = journaled.row;
    const authored = { ...row, name, address, reason, job, undoes, undoneBy };
    const isListed =
      !journaled.isHead && this.listsItems && this.hasItem(journaled.row) && this.has(journaled.row);
    if (!isListed) return { row: authored };
    return this.search === null ? null : { row: authored, item: journaled.row };
  }

  private isListed(row: ChangeRow): boolean {
    const seen = visibleChange(this.cluster.id, row);
    return seen !== null && this.has(seen);
  }

  /** The row of a job with one change is also found by that change's values, so the change needs no row of its own. */
  private isFound(job: ChangeRow): boolean {
    if (this.search === null || soleChangeOf(job) !== null) return true;
    return this.search.isInRow(this.withTransaction(visibleChange(this.cluster.id, job)!));
  }

  private isJobListed(item: ChangeRow): boolean {
    const key = `${item.job} ${item.name}`;
    const known = this.jobs.get(key);
    if (known !== undefined) return known;
    const head = journal().head(item.job ?? '');
    // A move between clusters has its row only in the destination.
    const row =
      head?.cluster === this.cluster.id ? { ...head.row, ...journal().transactionOf(head.row.id) } : null;
    // The row names only the user who began the job.
    const isOfOther = this.listsItems && row?.name !== item.name;
    const isListed = row !== null && !isOfOther && this.isListed(row) && this.isFound(row);
    this.jobs.set(key, isListed);
    if (isListed && otherAuthorOf(item.job!) === undefined) this.listedJobs.push(item.job!);
    return isListed;
  }

  /** Whether a job's entry for one znode needs a row of its own, if it matches the filter. */
  hasItem(item: ChangeRow): boolean {
    return !this.isJobListed(item) && item.outcome !== 'failed';
  }
}
