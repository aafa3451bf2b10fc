import 'server-only';
import { z } from 'zod';
import type { ReadSource } from '@/lib/access/viewer';
import { savedComparison, savedRun, type SavedComparison, type SavedRun } from '@/lib/api/saved-comparisons';
import { parseStored, parseStoredOrNull, usableRows } from '@/lib/base/stored-json';
import { isInFuture } from '@/lib/base/clock-history';
import { clock } from '@/lib/config/clock';
import { journalDatabase } from './journal-database';

export interface StoredComparison {
  readonly id: string;
  readonly settings: SavedComparison;
  /** The author as JSON. The comparison runs with this user's permissions. */
  readonly actor: string | null;
  readonly changedAt: number;
}

export const comparisonRunsKept = 60;
/** Up to release 1.0.0, a comparison included ACLs unless it had `includeAcls: false`. Later ones always store the field. */
const storedSettings = savedComparison.extend({ includeAcls: z.boolean().default(true) }).loose();

/** Everyone who sees a saved comparison gets its `counts`, and so do alerts. Masked values count as not compared there. */
const storedResult = savedRun.shape.counts.unwrap().extend({
  ...savedRun.pick({ missing: true, unmatchedRules: true }).shape,
  /** The counts with masked values, for users who may reveal these subtrees. */
  revealed: z
    .object({
      roots: z.array(z.object({ cluster: z.string(), path: z.string() })),
      counts: savedRun.shape.counts,
    })
    .optional(),
});
export type StoredRun = SavedRun & Pick<z.infer<typeof storedResult>, 'revealed'>;

interface Row {
  readonly id: string;
  readonly settings: string;
  readonly actor: string | null;
  readonly changed: number;
}

interface RunRow {
  readonly at: number;
  readonly ended: number;
  readonly counts: string | null;
  readonly fault: string | null;
}

export function savedComparisons(cluster: string, unusable: Error[] = []): StoredComparison[] {
  const rows = journalDatabase()
    .prepare<Row>('SELECT id, settings, actor, changed FROM comparisons WHERE cluster = ?')
    .all(cluster);
  return usableRows(rows, unusable, ({ id, settings, actor, changed }) => ({
    id,
    settings: parseStored(storedSettings, settings, `comparison ${id}`),
    actor,
    changedAt: changed,
  })).sort((one, other) => one.settings.name.localeCompare(other.settings.name, 'en'));
}

export function clustersWithComparisons(): Set<string> {
  const rows = journalDatabase().prepare('SELECT DISTINCT cluster FROM comparisons').all();
  return new Set((rows as { cluster: string }[]).map(({ cluster }) => cluster));
}

export function putComparison(cluster: string, one: StoredComparison): void {
  journalDatabase()
    .prepare(
      'INSERT OR REPLACE INTO comparisons (cluster, id, settings, actor, changed) VALUES (?, ?, ?, ?, ?)',
    )
    .run(cluster, one.id, JSON.stringify(one.settings), one.actor, one.changedAt);
}

export function removeComparison(cluster: string, id: string): void {
  const db = journalDatabase();
  db.prepare('DELETE FROM comparisons WHERE cluster = ? AND id = ?').run(cluster, id);
  db.prepare('DELETE FROM comparisonRuns WHERE cluster = ? AND comparison = ?').run(cluster, id);
}

/** Called when a comparison is edited, because its earlier results no longer apply. */
export function forgetRuns(cluster: string, id: string): void {
  journalDatabase()
    .prepare('DELETE FROM comparisonRuns WHERE cluster = ? AND comparison = ?')
    .run(cluster, id);
}

export function addRun(
  cluster: string,
  id: string,
  { at, endedAt, counts, fault, ...notes }: StoredRun,
): void {
  const db = journalDatabase();
  db.prepare('INSERT OR REPLACE INTO comparisonRuns VALUES (?, ?, ?, ?, ?, ?)').run(
    cluster,
    id,
    at,
    endedAt,
    counts && JSON.stringify({ ...counts, ...notes }),
    fault,
  );
  db.prepare(
    `DELETE FROM comparisonRuns WHERE cluster = ? AND comparison = ? AND at IN (SELECT at FROM comparisonRuns
       WHERE cluster = ? AND comparison = ? ORDER BY at > ?, at DESC LIMIT -1 OFFSET ?)`,
  ).run(cluster, id, cluster, id, at, comparisonRunsKept);
}

/** Newest first. A run with a future date is left out, because it would hide the latest one. */
export function comparisonRuns(cluster: string, id: string): StoredRun[] {
  const rows = journalDatabase()
    .prepare<RunRow>(
      'SELECT at, ended, counts, fault FROM comparisonRuns WHERE cluster = ? AND comparison = ? ORDER BY at DESC',
    )
    .all(cluster, id);
  const now = clock.now();
  return rows
    .filter(({ at }) => !isInFuture(at, now))
    .map(({ at, ended: endedAt, counts: text, fault }) => {
      const result = parseStoredOrNull(storedResult.nullable(), text, `run of comparison ${id}`);
      if (result === null) return { at, endedAt, counts: null, fault };
      const { missing, unmatchedRules, revealed, ...counts } = result;
      return { at, endedAt, counts, fault, missing, unmatchedRules, revealed };
    });
}

export const differencesIn = ({ counts }: SavedRun): number =>
  counts === null ? 0 : counts.left + counts.right + counts.different;

/** Returns since when every retained run has found differences. Failed runs are ignored. */
export function driftedSince(runs: readonly SavedRun[]): number | null {
  let since: number | null = null;
  for (const run of runs) {
    if (run.counts === null) continue;
    if (differencesIn(run) === 0) return since;
    since = run.at;
  }
  return since;
}

export const comparedSources = ({ left, right }: SavedComparison): ReadSource[] =>
  [left, right].flatMap((side) =>
    side.kind === 'upload' ? [] : [{ cluster: side.cluster, path: side.kind === 'tree' ? side.path : null }],
  );

/** The latest result of a scheduled comparison. */
export interface DriftFact {
  readonly name: string;
  readonly sources: readonly ReadSource[];
  readonly since: number;
  /** The number of differing znodes, or null if the run failed. */
  readonly differences: number | null;
  readonly fault: string | null;
}

export function driftFacts(cluster: string): DriftFact[] {
  return savedComparisons(cluster).flatMap(({ id, settings }): DriftFact[] => {
    const { name, when } = settings;
    const sources = comparedSources(settings);
    const runs = when === null ? [] : comparisonRuns(cluster, id);
    const [last] = runs;
    if (last === undefined) return [];
    if (last.fault !== null) {
      const good = runs.findIndex(({ fault }) => fault === null);
      const first = runs.at(good < 0 ? -1 : good - 1) ?? last;
      return [{ name, sources, since: first.at, differences: null, fault: last.fault }];
    }
    const since = driftedSince(runs);
    return since === null ? [] : [{ name, sources, since, differences: differencesIn(last), fault: null }];
  });
}
