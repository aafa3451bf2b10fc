import 'server-only';
import path from 'node:path';
import { consoleHost, onStop } from '@/lib/config/host';
import { singleton } from '@/lib/config/singleton';
import { openDatabase } from '@/lib/store/sqlite/open';
import { accessOf, openOrWait, type Access } from '@/lib/store/sqlite/open-or-wait';
import { watchDatabase } from '../disk/disk-state';
import { keepClusterRowsAssigned } from './ensembles';
import { flushWrites } from './write-batch';
import { journalMigrations } from '@/lib/store/schemas/journal-schema';
import type { Db } from '@/lib/store/sqlite/driver';

/**
 * The database of changes and jobs, `<data>/console/changes.db`. If the file is damaged, the database is in memory and the
 * Changes page says so, because that must not prevent repairs during an incident.
 */

interface Opened {
  readonly db: Db;
  readonly durable: boolean;
}

const largeTables = ['changes', 'jobItems', 'savedZnodes', 'savedParents', 'sessionClients', 'seenClients'];

/** An entry must be durable before its change is sent, even if the power fails. */
const setUp = (db: Db): void => db.exec('PRAGMA synchronous = FULL');

function open(): Opened {
  const { settings, log } = consoleHost();
  const file = path.join(settings.dataDir, 'console', 'changes.db');
  let db: Db;
  let durable = true;
  try {
    db = openOrWait(file, { migrations: journalMigrations, setUp, largeTables, canShrink: true });
    watchDatabase(db);
    keepClusterRowsAssigned(db);
  } catch (error) {
    log.error({ event: 'journalNotKept', file, err: error }, 'changes are journalled in memory only');
    db = openDatabase(':memory:', journalMigrations);
    keepClusterRowsAssigned(db);
    durable = false;
  }
  onStop('databases', () => {
    flushWrites(db);
    opened.drop();
    db.close();
  });
  return { db, durable };
}

const opened = singleton('journalDatabase', open);

export function journalDatabase(): Db {
  return opened().db;
}

/** Opens the database, and returns whether it is on disk. */
export function journalIsDurable(): boolean {
  return opened().durable && journalAccess() !== 'partial';
}

export const journalAccess = (): Access => accessOf(opened().db);

/** Runs writes that need not wait for the disk. They become durable, in their order, with the next ordinary write. */
export function withoutSync<T>(write: () => T): T {
  const db = journalDatabase();
  db.exec('PRAGMA synchronous = NORMAL');
  try {
    return write();
  } finally {
    setUp(db);
  }
}
