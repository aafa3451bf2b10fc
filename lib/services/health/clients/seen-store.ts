import 'server-only';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { journalKey } from '@/lib/services/core/databases/journal-keys';
import type { Registration } from '@/lib/lenses/registrations';
import {
  clustersIn,
  deleteStep,
  inSteps,
  scatteredStepRows,
  stepRows,
  writeInSteps,
} from '@/lib/services/core/databases/steps';

/** Stores the address and the application of each session, so that a client keeps its name after it has left. */

export interface SeenClient {
  /** In the format of `formatSessionId`. */
  readonly session: string;
  /** When the console last saw the session. */
  readonly at: number;
  /** Without a port, as the member wrote it. */
  readonly address: string | null;
  readonly registration: Registration | null;
}

export const clientsKeptMax = 100_000;
/** The number of rows that one step counts. */
const countedRows = clientsKeptMax / 10;

/** A null field keeps what is stored. */
export function storeClients(cluster: string, clients: readonly SeenClient[]): void {
  if (clients.length === 0) return;
  const db = journalDatabase();
  const key = journalKey(db, cluster);
  const insert = db.prepare(
    `INSERT INTO seenClients (cluster, session, at, address, nameEn, nameZh, path, root) VALUES (?, ?, ?, ?, ?, ?, ?, ?)
       ON CONFLICT (cluster, session) DO UPDATE SET at = max(at, excluded.at),
         address = coalesce(excluded.address, address), nameEn = coalesce(excluded.nameEn, nameEn),
         nameZh = coalesce(excluded.nameZh, nameZh), path = coalesce(excluded.path, path), root = coalesce(excluded.root, root)`,
  );
  db.transaction(() => {
    for (const { session, at, address, registration } of clients) {
      const { name, path = null, root = null } = registration ?? {};
      insert.run(key, session, at, address, name?.en ?? null, name?.zh ?? null, path, root);
    }
  })();
}

/** Deletes the clients that were last seen before a time, and the oldest ones beyond the limit. */
export async function pruneClients(cluster: string, before: number): Promise<void> {
  const db = journalDatabase();
  const key = journalKey(db, cluster);
  const skip = db.prepare<Pick<SeenClient, 'at' | 'session'>>(
    `SELECT at, session FROM seenClients WHERE cluster = ? AND (at, session) < (?, ?)
     ORDER BY at DESC, session DESC LIMIT 1 OFFSET ?`,
  );
  let oldestKept: Pick<SeenClient, 'at' | 'session'> | undefined = {
    at: Number.MAX_SAFE_INTEGER,
    session: '',
  };
  let counted = 0;
  await inSteps(db, () => {
    oldestKept = skip.get(key, oldestKept!.at, oldestKept!.session, countedRows - 1);
    counted += countedRows;
    return oldestKept !== undefined && counted < clientsKeptMax;
  });
  const expired = { table: 'seenClients', key: 'cluster, session', where: 'cluster = ? AND at < ?' };
  await writeInSteps(db, () =>
    deleteStep(db, expired, [key, Math.max(before, oldestKept?.at ?? 0)], scatteredStepRows),
  );
}

/** Deletes a few clients of any cluster that were last seen before a time. Returns whether there may be more. */
export function dropClientsBefore(at: number): boolean {
  const where = `cluster IN (${clustersIn('seenClients')}) AND at < ?`;
  return deleteStep(
    journalDatabase(),
    { table: 'seenClients', key: 'cluster, session', where },
    [at],
    scatteredStepRows,
  );
}

interface Row {
  readonly at: number;
  readonly address: string | null;
  readonly nameEn: string | null;
  readonly nameZh: string;
  readonly path: string;
  readonly root: string;
}

export interface StoredClient extends SeenClient {
  readonly user: string | null;
}

/** Returns a lookup by session. It includes what the recorder and the members' audit logs know. */
export function storedClients(cluster: string): (session: string) => StoredClient | null {
  const db = journalDatabase();
  const key = journalKey(db, cluster);
  const ofSeen = db.prepare<Row>('SELECT * FROM seenClients WHERE cluster = ? AND session = ?');
  const ofRecorded = db.prepare<Pick<StoredClient, 'at' | 'address' | 'user'>>(
    'SELECT at, address, user FROM sessionClients WHERE cluster = ? AND session = ?',
  );
  return (session) => {
    const seen = ofSeen.get(key, session);
    const recorded = ofRecorded.get(key, session);
    if (seen === undefined && recorded === undefined) return null;
    return {
      session,
      at: Math.max(seen?.at ?? 0, recorded?.at ?? 0),
      address: seen?.address ?? recorded?.address ?? null,
      user: recorded?.user ?? null,
      registration:
        seen === undefined || seen.nameEn === null
          ? null
          : { name: { en: seen.nameEn, zh: seen.nameZh }, path: seen.path, root: seen.root },
    };
  };
}

const clientTables = ['seenClients', 'sessionClients'];
const atAddress = (table: string): string =>
  `SELECT session, at FROM ${table} INDEXED BY ${table}ByAddress WHERE cluster = ? AND address = ?`;

/**
 * Returns the ids of the sessions from one address, newest first. Members spell an IPv6 address in several ways. A
 * client that keeps reconnecting may have most of the cluster's sessions.
 */
export async function storedSessionsAt(cluster: string, spellings: readonly string[]): Promise<string[]> {
  const db = journalDatabase();
  const key = journalKey(db, cluster);
  const times = new Map<string, number>();
  for (const table of clientTables) {
    const page = db
      .prepare<[session: string, at: number]>(
        `${atAddress(table)} AND session > ? ORDER BY session LIMIT ${stepRows}`,
      )
      .raw();
    for (const address of spellings) {
      let after = '';
      await inSteps(db, () => {
        const rows = page.all(key, address, after);
        for (const [session, at] of rows) times.set(session, Math.max(at, times.get(session) ?? 0));
        after = rows.at(-1)?.[0] ?? after;
        return rows.length === stepRows;
      });
    }
  }
  return [...times].sort((one, other) => other[1] - one[1] || (one[0] < other[0] ? -1 : 1)).map(([id]) => id);
}

export function isStoredAddress(cluster: string, spellings: readonly string[]): boolean {
  const db = journalDatabase();
  const key = journalKey(db, cluster);
  for (const table of clientTables) {
    const first = db.prepare(`${atAddress(table)} LIMIT 1`);
    if (spellings.some((address) => first.get(key, address) !== undefined)) return true;
  }
  return false;
}
