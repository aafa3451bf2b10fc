import { readFileSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { accountMigrations } from '@/lib/access/accounts/database';
import { storedClustersVersion } from '@/lib/config/stored-clusters';
import { segmentMigrations } from '@/lib/data/history/segment';
import { journalMigrations } from '@/lib/store/schemas/journal-schema';
import { knownTreeMigrations } from '@/lib/store/schemas/known-tree-schema';
import { metricsMigrations } from '@/lib/store/schemas/metrics-schema';
import { storedVersionOf } from '@/lib/store/sqlite/stored-version';

/**
 * The files of a data folder that have a version, with the newest one that this release reads. Backups are not listed,
 * because the console works without them, and refuses a newer one when it is opened. The members have Apache's format.
 */
const formats: readonly (readonly [name: RegExp, known: number])[] = [
  [/^console\/changes\.db$/, journalMigrations.length],
  [/^console\/metrics\.db$/, metricsMigrations.length],
  [/^console\/access\.db$/, accountMigrations.length],
  [/^console\/clusters\.json$/, storedClustersVersion],
  [/^console\/recorder\/.*\/changes-\d+\.db$/, segmentMigrations.length],
  [/^console\/recorder\/.*\/known\.db$/, knownTreeMigrations.length],
];

export interface StoredFormat {
  /** Relative to the data folder, with slashes. */
  readonly name: string;
  /** Null if the file is damaged or cannot be read. */
  readonly version: number | null;
  readonly known: number;
}

const versioned = z.object({ version: z.int() });

function versionOf(file: string): number | null {
  try {
    if (file.endsWith('.db')) return storedVersionOf(file);
    return versioned.parse(JSON.parse(readFileSync(file, 'utf8'))).version;
  } catch {
    return null;
  }
}

/** Returns null for a file without a version. It writes nothing. */
export function storedFormatOf(dataDir: string, name: string): StoredFormat | null {
  const known = formats.find(([pattern]) => pattern.test(name))?.[1];
  return known === undefined ? null : { name, version: versionOf(path.join(dataDir, name)), known };
}

export const isNewerFormat = ({ version, known }: StoredFormat): boolean =>
  version !== null && version > known;
