import 'server-only';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import { formatSessionId } from '@/lib/protocol/session-id';
import { formatZxid } from '@/lib/protocol/zxid';
import { journalDatabase } from './journal-database';
import type { Db, Statement } from '@/lib/store/sqlite/driver';
import { reportedWrite } from '../periodic/write-tasks';
import { journalKey } from './journal-keys';

/**
 * The console's current and past sessions, and their writes that have no history entry (samples, guided scenes).
 * Together they show whether the history already has a recorded change.
 */

/** The answers for this many other ids are remembered. */
const lookedUpMax = 10_000;

/** A table grows for as long as the console is in use, so it is never read as a whole. */
class StoredIds {
  /** If the disk is full, an id is still known until the console restarts. */
  private readonly unstored = new Set<string>();
  private readonly lookedUp = new Map<string, boolean>();

  constructor(
    private readonly cluster: string,
    private readonly sql: { readonly find: (db: Db) => Statement; readonly insert: (db: Db) => Statement },
  ) {}

  private get key(): string {
    return journalKey(journalDatabase(), this.cluster);
  }

  has(id: string): boolean {
    if (this.unstored.has(id)) return true;
    const isStored =
      this.lookedUp.get(id) ?? this.sql.find(journalDatabase()).get(this.key, id) !== undefined;
    if (this.lookedUp.size >= lookedUpMax) this.lookedUp.clear();
    this.lookedUp.set(id, isStored);
    return isStored;
  }

  add(id: string): void {
    const { cluster } = this;
    this.lookedUp.delete(id);
    try {
      reportedWrite('ownWrites', () => this.sql.insert(journalDatabase()).run(this.key, id));
    } catch (error) {
      this.unstored.add(id);
      consoleHost().log.error(
        { event: 'ownWritesFailed', cluster, err: error },
        'a session or write of the console could not be stored',
      );
    }
  }
}

const idsIn = (cluster: string, table: string, column: string): StoredIds =>
  new StoredIds(cluster, {
    find: (db) => db.prepare(`SELECT 1 FROM ${table} WHERE cluster = ? AND ${column} = ?`),
    insert: (db) => db.prepare(`INSERT OR IGNORE INTO ${table} VALUES (?, ?)`),
  });

const ownOf = perCluster(
  'ownSessions',
  (cluster: string) => ({
    sessions: idsIn(cluster, 'ownSessions', 'session'),
    unjournaled: idsIn(cluster, 'untoldWrites', 'zxid'),
  }),
  'forget',
);

export function noteOwnSession(cluster: string, session: bigint): void {
  if (!isOwnSession(cluster, session)) ownOf(cluster).sessions.add(formatSessionId(session));
}

export function noteUnjournaledWrite(cluster: string, zxid: bigint): void {
  ownOf(cluster).unjournaled.add(formatZxid(zxid));
}

export const isOwnSession = (cluster: string, session: bigint): boolean =>
  ownOf(cluster).sessions.has(formatSessionId(session));

/** Whether this console made the change and has it in its history. */
export function isJournaledWrite(cluster: string, session: bigint, zxid: bigint): boolean {
  const { sessions, unjournaled } = ownOf(cluster);
  return sessions.has(formatSessionId(session)) && !unjournaled.has(formatZxid(zxid));
}
