import 'server-only';
import { consoleHost, onStop } from '@/lib/config/host';
import { singleton } from '@/lib/config/singleton';
import type { Db } from '@/lib/store/sqlite/driver';
import { openDatabase as openAny } from '@/lib/store/sqlite/open';
import { watchDatabase } from '../disk/disk-state';
import { keepClusterRowsAssigned } from './ensembles';
import { journalDatabase } from './journal-database';
import { metricsFile, openMetricsFile } from './metrics-file';
import { flushWrites } from './write-batch';
import { metricsMigrations } from '@/lib/store/schemas/metrics-schema';

/**
 * The metrics database, `<data>/console/metrics.db`, SQLite in WAL mode. Calls are synchronous and short: the samples of
 * ten seconds are one transaction, and a chart reads at most a few thousand rows. A crash loses at most those ten seconds.
 */

export function openDatabase(file: string, migrations = metricsMigrations): Db {
  return openAny(file, migrations);
}

const durability = singleton('databaseKept', () => ({ kept: true }));

/** Opens the database, and returns whether it is on disk. */
export function metricsAreDurable(): boolean {
  metricsDatabase();
  return durability().kept;
}

/**
 * Opens the database on first use. If that fails (a damaged file), it logs the error and uses an in-memory database,
 * so that the console still shows members and recent metrics.
 */
export const metricsDatabase = singleton<Db>('database', () => {
  const { log } = consoleHost();
  const file = metricsFile();
  // It knows which ensemble each cluster is.
  journalDatabase();
  let db: Db;
  try {
    db = openMetricsFile();
    watchDatabase(db);
  } catch (error) {
    durability().kept = false;
    log.error({ event: 'metricsNotKept', file, err: error }, 'metrics are kept in memory only');
    db = openDatabase(':memory:');
  }
  keepClusterRowsAssigned(db);
  onStop('databases', () => {
    flushWrites(db);
    db.close();
  });
  return db;
});
