import { ensemblesMigration } from './ensembles-schema';

/** Each entry raises the schema version, SQLite's `user_version`, by one. Only append to this list. */
export const metricsMigrations: readonly string[] = [
  `CREATE TABLE samples (
     cluster TEXT NOT NULL, member TEXT NOT NULL, at INTEGER NOT NULL, fields TEXT NOT NULL,
     PRIMARY KEY (cluster, at, member)
   ) WITHOUT ROWID;
   CREATE TABLE minutes (
     cluster TEXT NOT NULL, member TEXT NOT NULL, at INTEGER NOT NULL, fields TEXT NOT NULL,
     PRIMARY KEY (cluster, at, member)
   ) WITHOUT ROWID;
   CREATE TABLE events (
     cluster TEXT NOT NULL, at INTEGER NOT NULL, kind TEXT NOT NULL, member TEXT, before TEXT, after TEXT
   );
   CREATE INDEX eventsByTime ON events (cluster, at);`,
  // Retention and rollup query by time across all clusters. Without these indexes they would scan the whole table.
  `CREATE INDEX samplesByTime ON samples (at);
   CREATE INDEX minutesByTime ON minutes (at);`,
  `CREATE TABLE terms (
     cluster TEXT NOT NULL, leader TEXT NOT NULL, epoch INTEGER, started INTEGER NOT NULL,
     startedExact INTEGER NOT NULL, ended INTEGER, seen INTEGER NOT NULL, gap INTEGER, gapExact INTEGER NOT NULL,
     PRIMARY KEY (cluster, started, leader)
   ) WITHOUT ROWID;`,
  ensemblesMigration,
  // The time range of each problem.
  `CREATE TABLE problems (
     cluster TEXT NOT NULL, began INTEGER NOT NULL, kind TEXT NOT NULL, member TEXT NOT NULL, seen INTEGER NOT NULL,
     ended INTEGER, problem TEXT NOT NULL, PRIMARY KEY (cluster, began, kind, member)
   ) WITHOUT ROWID;`,
  'ALTER TABLE terms ADD COLUMN departure TEXT;',
];
