import { accountMigrations } from '@/lib/access/accounts/database';
import { blockOutlines, segmentMigrations } from '@/lib/data/history/segment';
import { journalMigrations } from '@/lib/store/schemas/journal-schema';
import { knownTreeMigrations } from '@/lib/store/schemas/known-tree-schema';
import { metricsMigrations } from '@/lib/store/schemas/metrics-schema';
import type { Db } from '@/lib/store/sqlite/driver';

/** The databases of a data folder, and how large their tables get. A table that is not listed counts as large. */

export const schemas = {
  journal: journalMigrations,
  metrics: metricsMigrations,
  accounts: accountMigrations,
  segment: [...segmentMigrations, blockOutlines],
  knownTree: knownTreeMigrations,
} as const;

/** A few rows for each cluster or user, or rows that people enter by hand. */
export const smallTables: readonly string[] = [
  'acknowledgedLosses',
  'alertsTold',
  'auditDropped',
  'auditRuns',
  'auditSent',
  'backupMarks',
  'backupSchedules',
  'chartedKeys',
  'checks',
  'comparisons',
  'electionRecords',
  'ensembles',
  'harmRecords',
  'journal',
  'landmarks',
  'lineages',
  'protobufFiles',
  'protobufPaths',
  'encodings',
  'recorderFolders',
  'recorders',
  'recoveryStates',
  'restarts',
  'restoreRetention',
  'secretRoots',
  'silences',
  'sources',
  'state',
  'tokens',
  'users',
];

/** At most about ten thousand rows for each value of this column. */
export const boundedPer: Readonly<Record<string, string>> = {
  backupRuns: 'name',
  clientLabels: 'cluster',
  comparisonRuns: 'cluster',
  folderSizes: 'cluster',
  jobs: 'cluster',
  keyPoints: 'chart',
  loadPeriods: 'cluster',
  notes: 'cluster',
  problems: 'cluster',
  terms: 'cluster',
  usageSummaries: 'cluster',
  watches: 'cluster',
};

export function tablesOf(db: Db): string[] {
  const names = db.prepare("SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite%'");
  return (names.all() as { name: string }[]).map(({ name }) => name);
}
