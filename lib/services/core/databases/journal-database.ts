import 'server-only';
import path from 'node:path';
import { consoleHost, dropSingleton, processSingleton } from '@/lib/config/host';
import { openDatabase } from './database';
import { settleEnsembles } from './ensembles';
import { journalMigrations } from '@/lib/store/schemas/journal-schema';
import type { Db } from './db';

/**
 * The database of changes and jobs, `<data>/console/changes.db`. Where the file cannot be opened it is kept in memory, and
 * the history page says so: during an incident a full disk must not also forbid repairing.
 */

interface Opened {
  readonly db: Db;
  readonly durable: boolean;
}

function open(): Opened {
  const { settings, onStop, log } = consoleHost();
  const file = path.join(settings.dataDir, 'console', 'changes.db');
  const openFile = (name: string) => {
    const opened = openDatabase(name, journalMigrations);
    // An entry is on disk before its change is sent, also when the power fails.
    opened.exec('PRAGMA synchronous = FULL');
    return opened;
  };
  let db: Db;
  let durable = true;
  try {
    db = openFile(file);
    settleEnsembles(db, [
      ...['changes', 'jobs', 'jobItems', 'lineages', 'landmarks'],
      ...['backupSchedules', 'backupRuns', 'backupMarks', 'silences', 'alertsTold'],
      ...['protobufFiles', 'protobufPaths', 'notes'],
      ...['recorders', 'recorderFolders', 'ownSessions', 'untoldWrites', 'sessionClients'],
      ...['comparisons', 'comparisonRuns', 'restarts', 'checks', 'secretRoots'],
    ]);
  } catch (error) {
    log.error({ event: 'journalNotKept', file, err: error }, 'changes are journalled in memory only');
    db = openFile(':memory:');
    durable = false;
  }
  onStop.push(() => {
    dropSingleton('journalDatabase');
    dropSingleton('journal');
    dropSingleton('ownSessions');
    db.close();
  });
  return { db, durable };
}

const opened = () => processSingleton('journalDatabase', open);

export function journalDatabase(): Db {
  return opened().db;
}

/** Whether it is on disk; opens it. */
export function journalIsDurable(): boolean {
  return opened().durable;
}
