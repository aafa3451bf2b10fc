import { readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { parseStored } from '@/lib/base/stored-json';
import { replaceFile } from './durable-file';

/**
 * `console/databases.json`: the databases that a data folder has had. Opening creates a missing database, so nothing else would show
 * its loss. A folder of an earlier release has no such file, and so misses nothing.
 */

export const databaseNames = ['changes.db', 'access.db', 'metrics.db'];

const knownDatabases = z.object({
  present: z.array(z.string()),
  /** When each lost database was found missing. */
  missingAt: z.record(z.string(), z.number()),
});
type KnownDatabases = z.infer<typeof knownDatabases>;

const fileOf = (dataDir: string): string => path.join(dataDir, 'console', 'databases.json');

export function readKnownDatabases(dataDir: string): KnownDatabases {
  try {
    return parseStored(knownDatabases, readFileSync(fileOf(dataDir), 'utf8'), 'list of databases');
  } catch {
    return { present: [], missingAt: {} };
  }
}

/** Compares the folder with the record, and updates that. Call it before a database is opened, and after one was created. */
export function recordDatabases(dataDir: string, now: number): void {
  const file = fileOf(dataDir);
  const before = readKnownDatabases(dataDir);
  const sizeOf = (name: string): number =>
    statSync(path.join(dataDir, 'console', name), { throwIfNoEntry: false })?.size ?? 0;
  try {
    const present = databaseNames.filter((name) => sizeOf(name) > 0);
    if (present.join() === before.present.join()) return;
    const missingAt = { ...before.missingAt };
    for (const name of before.present) if (!present.includes(name)) missingAt[name] = now;
    replaceFile(file, JSON.stringify({ present, missingAt }), `${file}.tmp`, 0o600);
  } catch {
    // The console must also start on a full or read-only disk, which has its own problem.
  }
}
