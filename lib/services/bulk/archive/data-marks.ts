import 'server-only';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { hashOf } from '@/lib/access/accounts/hashes';
import type { DataMarks } from '@/lib/archive/state';
import { consoleHost } from '@/lib/config/host';
import { accounts } from '@/lib/services/core/access/accounts';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';

/** Describes the console's data, to notice what happened to it between two archives. */

export function dataMarks(): DataMarks {
  const changes = journalDatabase()
    .prepare<{ readonly seq: number }>("SELECT seq FROM sqlite_sequence WHERE name = 'changes'")
    .get();
  const keyFile = path.join(consoleHost().settings.dataDir, 'console', 'clusters.key');
  return {
    changes: changes?.seq ?? 0,
    audit: accounts().audit.range()[1],
    clustersKey: existsSync(keyFile) ? hashOf(readFileSync(keyFile, 'latin1')) : null,
  };
}

/**
 * True if a database or the key of the clusters' secrets was lost or replaced. The last earlier archive is then kept until
 * the operator deletes it.
 */
export const hasLostData = (before: DataMarks, now: DataMarks): boolean =>
  now.changes < before.changes ||
  now.audit < before.audit ||
  (before.clustersKey !== null && now.clustersKey !== before.clustersKey);
