import 'server-only';
import type { ChangeRow } from '@/lib/api/changes';
import { findJobKind } from '@/lib/api/job-kinds';
import { isEphemeral } from '@/lib/protocol/owners';
import { journalDatabase } from '../databases/journal-database';
import { journalKey } from '../databases/journal-keys';
import { columns, rowOf, type StoredRow } from './journal-store';

/** Reads facts about journal entries without loading their values. */

function rowWhere(where: string, ...values: readonly (string | number)[]): ChangeRow | null {
  const select = journalDatabase().prepare<StoredRow>(`SELECT ${columns} FROM changes c WHERE ${where}`);
  const row = select.get(...values);
  return row === undefined ? null : rowOf(row);
}

export const journalRow = (cluster: string, id: number): ChangeRow | null =>
  rowWhere('c.cluster = ? AND c.id = ?', journalKey(journalDatabase(), cluster), id);

/** Only large images are compressed, and stored as blobs. */
export function hasLargeImage(id: number): boolean {
  const large = `SELECT 1 FROM changes WHERE id = ? AND 'blob' IN (typeof(before), typeof(after))`;
  return journalDatabase().prepare(large).get(id) !== undefined;
}

/** A znode with a large value is not checked, and counts as persistent. */
export function isOfEphemeral(id: number): boolean {
  const owner = (image: string): string =>
    `CASE typeof(${image}) WHEN 'text' THEN json_extract(${image}, '$.ephemeralOwner') END`;
  const row = journalDatabase()
    .prepare<{ owner: string | null }>(
      `SELECT coalesce(${owner('after')}, ${owner('before')}) AS owner FROM changes WHERE id = ?`,
    )
    .get(id);
  return isEphemeral(BigInt(row?.owner ?? '0x0'));
}

/** Returns the author of a job's last entry if its first has another one, because somebody else resumed it. */
export function otherAuthorOf(job: string): string | null | undefined {
  const last = 'SELECT name FROM changes WHERE job = ? ORDER BY id DESC LIMIT 1';
  const first = 'SELECT name FROM changes WHERE job = ? ORDER BY id LIMIT 1';
  const nameIn = (sql: string) => journalDatabase().prepare<{ name: string | null }>(sql).get(job)?.name;
  const name = nameIn(last);
  return name === nameIn(first) ? undefined : name;
}

export interface SmallEntry extends Pick<ChangeRow, 'id' | 'session' | 'zxid'> {
  /** In base64. */
  readonly before: string | null;
  readonly after: string | null;
}

/** Reads the transactions and values of many entries at once. It leaves out those with a large value. */
export function smallEntriesOf(ids: readonly number[]): Map<number, SmallEntry> {
  const rows = journalDatabase()
    .prepare<SmallEntry>(
      `SELECT id, session, zxid, json_extract(before, '$.data') AS before, json_extract(after, '$.data') AS after
       FROM changes c WHERE id IN (SELECT value FROM json_each(?)) AND 'blob' NOT IN (typeof(c.before), typeof(c.after))`,
    )
    .all(JSON.stringify(ids));
  return new Map(rows.map((row) => [row.id, row]));
}

/** Returns the summary row of a job. It is the job's first entry, unless it was evicted. */
export const summaryOfJob = (job: string): ChangeRow | null =>
  rowWhere('c.id = (SELECT min(id) FROM changes WHERE job = ?) AND c.head = 1', job);

/** Returns the one change of a job that exists only so that this change could be reviewed. */
export const soleChangeOf = ({ kind, items, job }: ChangeRow): ChangeRow | null =>
  findJobKind(kind)?.access === 'singleChange' && items === 1 && job !== null
    ? rowWhere('c.job = ? AND c.head = 0 ORDER BY c.id DESC LIMIT 1', job)
    : null;

/** Counting reads every entry of a job, on each refresh of a list. */
const countedItemsMax = 2_000;

/** Describes the summary row of a finished undo of a deletion. Its `items` also count steps that restore no znode. */
export function undoneDeletionOf(cluster: string, row: ChangeRow): ChangeRow['undoneDeletion'] {
  const { kind, outcome, job, items, undoes } = row;
  if (kind !== 'restore' || outcome !== 'done' || job === null || items === null || undoes === null)
    return undefined;
  const undone = journalRow(cluster, undoes);
  if (undone?.kind !== 'deleteTree' && undone?.kind !== 'deleteChildren') return undefined;
  if (items > countedItemsMax) return { znodes: null };
  const select = journalDatabase().prepare<{ znodes: number }>(
    `SELECT count(*) AS znodes FROM changes WHERE job = ? AND +kind = 'create' AND +outcome = 'done'`,
  );
  return { znodes: select.get(job)!.znodes };
}

/** The number of later entries of a znode that are searched for an undo. */
const laterEntriesMax = 200;

/**
 * Returns the write of an `undoChanges` job that covers this change. It names only the oldest change that it undid,
 * but it also undid the later ones of that znode. A new value does not undo a change of the ACL, and the reverse.
 */
export function coveringUndo(cluster: string, { id, path, kind }: ChangeRow): ChangeRow | null {
  const later = `SELECT id FROM changes WHERE cluster = ? AND path = ? AND id > ? ORDER BY id LIMIT ${laterEntriesMax}`;
  // `+` keeps SQLite from preferring an index that has all entries of all jobs.
  const covers = `+c.undoes <= ? AND +c.head = 0 AND c.outcome = 'done' AND c.kind <> ?`;
  const other = kind === 'acl' ? 'set' : 'acl';
  const undo = rowWhere(
    `c.id IN (${later}) AND ${covers} ORDER BY c.id LIMIT 1`,
    journalKey(journalDatabase(), cluster),
    path,
    id,
    id,
    other,
  );
  return undo !== null && summaryOfJob(undo.job ?? '')?.kind === 'undoChanges' ? undo : null;
}

/** Whether a move created the znode. Undoing only that would delete the only copy of its value. */
export function isCopyOfMove({ kind, job }: Pick<ChangeRow, 'kind' | 'job'>): boolean {
  if (kind !== 'create' || job === null) return false;
  const select = journalDatabase().prepare(
    `SELECT 1 FROM changes WHERE id = (SELECT min(id) FROM changes WHERE job = ?) AND (kind = 'moveTree' OR pairs IS NOT NULL)`,
  );
  return select.get(job) !== undefined;
}
