import 'server-only';
import { check as checkSchema, type Check } from '@/lib/api/checks';
import { parseStored, usableRows } from '@/lib/base/stored-json';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';

const storedCheck = checkSchema.loose();

export function storedChecks(cluster: string, unusable: Error[] = []): { id: string; check: Check }[] {
  const rows = journalDatabase().prepare('SELECT id, settings FROM checks WHERE cluster = ?').all(cluster);
  return usableRows(rows as { id: string; settings: string }[], unusable, ({ id, settings }) => ({
    id,
    check: parseStored(storedCheck, settings, `check ${id}`),
  }));
}

export function putCheck(cluster: string, id: string, check: Check): void {
  journalDatabase()
    .prepare('INSERT OR REPLACE INTO checks (cluster, id, settings) VALUES (?, ?, ?)')
    .run(cluster, id, JSON.stringify(check));
}

export function dropCheck(cluster: string, id: string): void {
  journalDatabase().prepare('DELETE FROM checks WHERE cluster = ? AND id = ?').run(cluster, id);
}
