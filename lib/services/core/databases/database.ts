import 'server-only';
import path from 'node:path';
import { consoleHost, processSingleton } from '@/lib/config/host';
import { openDatabase as openAny } from '@/lib/store/sqlite/open';
import { settleEnsembles } from './ensembles';
import { metricsMigrations } from '@/lib/store/schemas/metrics-schema';
import type { Db } from './db';

/**
 * The console's own memory: `<data>/console/metrics.db`, SQLite in WAL mode. Calls are synchronous and short: a round of
 * samples is one small transaction, and a chart reads at most a few thousand rows.
 */

const metricsTables = ['samples', 'minutes', 'events', 'terms', 'problems'];

/** One of metrics, unless other migrations are given. */
export function openDatabase(file: string, migrations = metricsMigrations): Db {
  return openAny(file, migrations);
}

const keeping = () => processSingleton('databaseKept', () => ({ kept: true }));

/** Whether it is on disk; opens it. */
export function databaseIsKept(): boolean {
  consoleDatabase();
  return keeping().kept;
}

/**
 * The database of this process, opened on first use and closed when the console stops. One that cannot be opened (a full
 * disk, a damaged file) is told once and replaced by one in memory: members are shown, and metrics kept until the end.
 */
export function consoleDatabase(): Db {
  const opened = keeping();
  return processSingleton('database', () => {
    const { settings, onStop, log } = consoleHost();
    const file = path.join(settings.dataDir, 'console', 'metrics.db');
    let db: Db;
    try {
      db = openDatabase(file);
      settleEnsembles(db, metricsTables);
    } catch (error) {
      opened.kept = false;
      log.error({ event: 'metricsNotKept', file, err: error }, 'metrics are kept in memory only');
      db = openDatabase(':memory:');
    }
    onStop.push(() => {
      db.close();
    });
    return db;
  });
}
