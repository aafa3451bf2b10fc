import 'server-only';
import path from 'node:path';
import { consoleHost, onStop } from '@/lib/config/host';
import { singleton } from '@/lib/config/singleton';
import { openDatabase } from '@/lib/store/sqlite/open';
import { keepClusterRowsAssigned } from './ensembles';
import { flushWrites } from './write-batch';
import { journalMigrations } from '@/lib/store/schemas/journal-schema';
import type { Db } from '@/lib/store/sqlite/driver';

/**
 * The database of changes and jobs, `<data>/console/changes.db`. If the file cannot be opened, the database is in memory and the
 * Changes page says so. A full disk must not prevent repairs during an incident.
 */

interface Opened {
  readonly db: Db;
  readonly durable: boolean;
}

function open(): Opened {
  const { settings, log } = consoleHost();
  const file = path.join(settings.dataDir, 'console', 'changes.db');
  const openFile = (name: string) => {
    const opened = openDatabase(name, journalMigrations);
    // An entry must be durable before its change is sent, even if the power fails.
    opened.exec('PRAGMA synchronous = FULL');
    return opened;
  };
  let db: Db;
  let durable = true;
  try {
    db = openFile(file);
    keepClusterRowsAssigned(db);
  } catch (error) {
    log.error({ event: 'journalNotKept', file, err: error }, 'changes are journalled in memory only');
    db = openFile(':memory:');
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
  return opened().durable;
}
