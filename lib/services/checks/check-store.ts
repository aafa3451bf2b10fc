import 'server-only';
import type { Check } from '@/lib/api/checks';
import { journalDatabase } from '../store/journal-database';

/** Checks that were made on the page. */

export function storedChecks(cluster: string): { id: string; check: Check }[] {
  const rows = journalDatabase().prepare('SELECT id, settings FROM checks WHERE cluster = ?').all(cluster);
  return (rows as { id: string; settings: string }[]).map(({ id, settings }) => ({
    id,
    check: JSON.parse(settings) as Check,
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
