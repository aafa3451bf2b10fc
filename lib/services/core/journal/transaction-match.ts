import 'server-only';
import type { ChangeRow } from '@/lib/api/changes';
import { firstIdAt } from '@/lib/data/history/change-ids';
import { journalDatabase } from '../databases/journal-database';
import { journalKey } from '../databases/journal-keys';
import { journalSafely } from './journal';
import { columns, rowOf, type StoredRow } from './journal-store';

/** Matches the console's changes to the ensemble's history by session and zxid, so that lists show each once. */

export interface MatchedChange {
  readonly row: ChangeRow;
  /** Whether lists show this row. The other rows are a job's per-znode entries. */
  readonly isHead: boolean;
}

type StoredMatch = StoredRow & { readonly head: 0 | 1 };

/** The first parameter of `where` is the cluster. */
function select(where: string, cluster: string, ...values: readonly (string | number)[]): MatchedChange[] {
  const rows = journalDatabase()
    .prepare<StoredMatch>(`SELECT ${columns}, c.session, c.zxid, c.head FROM changes c WHERE ${where}`)
    .all(journalKey(journalDatabase(), cluster), ...values);
  return rows.map(({ head, ...row }) => ({ row: rowOf(row), isHead: head === 1 }));
}

/** Returns this transaction's rows for the path, plus its summary row. */
export const changesInTransaction = (cluster: string, zxid: string, path: string): MatchedChange[] =>
  select(`c.cluster = ? AND c.zxid = ? AND (c.path = ? OR c.head = 1)`, cluster, zxid, path);

/** The allowed clock skew between the console and a leader. */
const clockSkewMs = 60_000;

/** Finds a change near this time whose zxid is unknown because its reply was lost. */
export function findChangeWithoutZxid(
  cluster: string,
  kind: ChangeRow['kind'],
  path: string,
  atMs: number,
): MatchedChange | null {
  const from = firstIdAt(atMs - clockSkewMs);
  const to = firstIdAt(atMs + clockSkewMs);
  const near = 'c.id BETWEEN ? AND ? ORDER BY c.id DESC LIMIT 1';
  const lost = `c.cluster = ? AND c.path = ? AND c.zxid IS NULL AND c.kind = ? AND c.outcome <> 'failed'`;
  return select(`${lost} AND ${near}`, cluster, path, kind, from, to)[0] ?? null;
}

/** Returns a znode's successful changes in a time range, newest first. */
export function ownChangesBetween(
  cluster: string,
  kind: ChangeRow['kind'],
  path: string,
  { fromMs, toMs }: { readonly fromMs: number; readonly toMs: number },
): MatchedChange[] {
  const from = firstIdAt(fromMs - clockSkewMs);
  const to = firstIdAt(toMs + clockSkewMs);
  const where = `c.cluster = ? AND c.path = ? AND c.kind = ? AND c.outcome = 'done' AND c.id BETWEEN ? AND ?`;
  return select(`${where} ORDER BY c.id DESC LIMIT 20`, cluster, path, kind, from, to);
}

/** If the write fails, as on a full disk, the next lookup matches the change again. */
export function setChangeTransaction(id: number, session: string | null, zxid: string | null): void {
  const update = journalDatabase().prepare('UPDATE changes SET session = ?, zxid = ? WHERE id = ?');
  journalSafely(() => update.run(session, zxid, id));
}

export function oldestRetainedChangeId(): number {
  const row = journalDatabase()
    .prepare<{ id: number | null }>('SELECT min(id) AS id FROM changes WHERE head = 1')
    .get()!;
  return row.id ?? Infinity;
}
