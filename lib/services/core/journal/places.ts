import 'server-only';
import type { ChangeRow } from '@/lib/api/changes';
import { firstIdAt } from '@/lib/data/history/change-ids';
import { journalDatabase } from '../databases/journal-database';
import { journalSafely } from './journal';
import { columns, rowOf, type StoredRow } from './journal-store';

/** Where the console's own changes are in the ensemble's history: by session and transaction, so that each is in a list once. */

export interface Placed {
  readonly row: ChangeRow;
  /** Whether lists show it; others are znodes of a job. */
  readonly isHead: boolean;
}

type StoredPlace = StoredRow & { readonly head: 0 | 1 };

function select(where: string, ...values: readonly (string | number)[]): Placed[] {
  const rows = journalDatabase()
    .prepare(`SELECT ${columns}, c.session, c.zxid, c.head FROM changes c WHERE ${where}`)
    .all(...values) as StoredPlace[];
  return rows.map(({ head, ...row }) => ({ row: rowOf(row), isHead: head === 1 }));
}

/** What of a transaction concerns a znode, and what stands for all of it. */
export const placedIn = (cluster: string, zxid: string, path: string): Placed[] =>
  select(`c.cluster = ? AND c.zxid = ? AND (c.path = ? OR c.head = 1)`, cluster, zxid, path);

/** The clocks of the console and a leader may differ by so much. */
const nearMs = 60_000;

/** The change of which no answer came, so that nobody knows its transaction. */
export function unplacedAt(
  cluster: string,
  kind: ChangeRow['kind'],
  path: string,
  atMs: number,
): Placed | null {
  const [from, to] = [firstIdAt(atMs - nearMs), firstIdAt(atMs + nearMs)];
  const near = 'c.id BETWEEN ? AND ? ORDER BY c.id DESC LIMIT 1';
  const lost = `c.cluster = ? AND c.path = ? AND c.zxid IS NULL AND c.kind = ? AND c.outcome <> 'failed'`;
  return select(`${lost} AND ${near}`, cluster, path, kind, from, to)[0] ?? null;
}

/** Changes of a znode within a time, the newest first. */
export function madeAt(
  cluster: string,
  kind: ChangeRow['kind'],
  path: string,
  { fromMs, toMs }: { readonly fromMs: number; readonly toMs: number },
): Placed[] {
  const [from, to] = [firstIdAt(fromMs - nearMs), firstIdAt(toMs + nearMs)];
  const where = `c.cluster = ? AND c.path = ? AND c.kind = ? AND c.outcome = 'done' AND c.id BETWEEN ? AND ?`;
  return select(`${where} ORDER BY c.id DESC LIMIT 20`, cluster, path, kind, from, to);
}

/** Where it cannot be written, as on a full disk, the next look finds it again. */
export function place(id: number, session: string | null, zxid: string | null): void {
  const update = journalDatabase().prepare('UPDATE changes SET session = ?, zxid = ? WHERE id = ?');
  journalSafely(() => update.run(session, zxid, id));
}

/** Older ones gave way to newer ones. */
export function oldestKept(): number {
  const row = journalDatabase().prepare('SELECT min(id) AS id FROM changes WHERE head = 1').get() as {
    id: number | null;
  };
  return row.id ?? Infinity;
}
