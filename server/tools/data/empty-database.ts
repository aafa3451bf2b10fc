import { Database } from '@/server/processors/database';
import { SessionTracker } from '@/server/session/session-tracker';
import type { SnapshotFile } from '@/server/storage/files';
import { readSnapshot } from '@/server/storage/snapshot-reader';

/** TTL support is always on, because TTL znodes would otherwise look like ephemerals of unknown sessions. */
export function emptyDatabase(): Database {
  const tickTimeMs = 2_000;
  return new Database(new SessionTracker(tickTimeMs, 0), true, () => 0, 'on');
}

/** Returns the state before the first transaction. */
export function initialDatabase(): Database {
  const database = emptyDatabase();
  database.beginRestore().finish(0n);
  return database;
}

/** Throws SnapshotDamage. */
export async function snapshotDatabase(snapshot: SnapshotFile): Promise<Database> {
  const database = emptyDatabase();
  await readSnapshot(snapshot, database.beginRestore());
  return database;
}
