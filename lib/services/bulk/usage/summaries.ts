import 'server-only';
import { consoleHost } from '@/lib/config/host';
import { hasEnded } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { futureFrom, retentionNow } from '@/lib/config/retention-clock';
import type { TreeOrigin } from '@/lib/data/subtree/source';
import { keptTimes, summaryAgeMaxMs } from '@/lib/data/subtree/usage/growth';
import type { TreeUsage } from '@/lib/data/subtree/usage/subtree';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { packSummary, unpackSummary } from './summary-format';
import { deleteStep, writeInSteps } from '@/lib/services/core/databases/steps';

/** Stores summaries of complete measurements. They include all znodes, so readers must apply the caller's roles. */

/** Summaries are kept for the root, and for this many subtrees that were measured last. */
const subtreesMax = 10;
const pathLengthMax = 4_096;
/** A summary is much larger than other rows. */
const summariesPerStep = 20;

export interface SummaryHead extends TreeOrigin {
  readonly path: string;
  readonly at: number;
}

/** Newest first. One with a future date is left out, because it would hide the latest one. */
export function listSummaries({ id, snapshot }: ClusterSettings): SummaryHead[] {
  if (snapshot !== undefined) return [];
  return metricsDatabase()
    .prepare<SummaryHead>(
      'SELECT path, at, source, zxid FROM usageSummaries WHERE cluster = ? AND at <= ? ORDER BY at DESC',
    )
    .all(id, futureFrom());
}

const oneRow = 'FROM usageSummaries WHERE cluster = ? AND path = ? AND at = ?';

export function readSummary({ id }: ClusterSettings, { path, at }: SummaryHead): TreeUsage {
  const row = metricsDatabase().prepare(`SELECT summary ${oneRow}`).get(id, path, at);
  return unpackSummary(path, (row as { summary: Uint8Array }).summary);
}

/** A full disk must not fail the measurement, so errors are only logged. */
export function storeSummary(
  cluster: ClusterSettings,
  at: number,
  origin: TreeOrigin,
  usage: TreeUsage,
): void {
  const { path } = usage;
  // Different snapshots can have the same id and address.
  if (cluster.snapshot !== undefined || hasEnded(cluster) || path.length > pathLengthMax) return;
  const db = metricsDatabase();
  try {
    db.transaction(() => {
      db.prepare(
        'INSERT OR REPLACE INTO usageSummaries (cluster, path, at, source, zxid, summary) VALUES (?, ?, ?, ?, ?, ?)',
      ).run(cluster.id, path, at, origin.source, origin.zxid, packSummary(usage));
      const all = listSummaries(cluster);
      const subtrees = [...new Set(all.map((one) => one.path))].filter((one) => one !== '/');
      const dropped = subtrees.slice(subtreesMax);
      const times = keptTimes(
        all.flatMap((one) => (one.path === path ? one.at : [])),
        retentionNow(),
      );
      for (const one of all)
        if (dropped.includes(one.path) || (one.path === path && !times.has(one.at)))
          db.prepare(`DELETE ${oneRow}`).run(cluster.id, one.path, one.at);
    })();
  } catch (error) {
    const fields = { event: 'usageNotStored', cluster: cluster.id, err: error };
    consoleHost().log.warn(fields, 'the summary of a measurement could not be stored');
  }
}

export function deleteExpiredSummaries(): Promise<void> {
  const db = metricsDatabase();
  const expired = { table: 'usageSummaries', key: 'rowid', where: 'at < ?' };
  return writeInSteps(db, () =>
    deleteStep(db, expired, [retentionNow() - summaryAgeMaxMs], summariesPerStep),
  );
}
