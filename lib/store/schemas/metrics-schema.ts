import { ensemblesMigration, identitiesMigration } from './ensembles-schema';

const inTimeOrder = (table: string, periodMs: number): string =>
  `ALTER TABLE ${table} RENAME TO old;
   CREATE TABLE ${table} (
     period INTEGER NOT NULL, source INTEGER NOT NULL, at INTEGER NOT NULL, member TEXT NOT NULL, fields TEXT NOT NULL,
     PRIMARY KEY (period, source, at, member)
   ) WITHOUT ROWID;
   INSERT INTO ${table} SELECT CAST(at AS INTEGER) / ${periodMs}, id, at, member, fields
     FROM old INDEXED BY ${table}ByTime CROSS JOIN sources USING (cluster) ORDER BY at;
   DROP TABLE old`;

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
  // Rows in time order, so that a round of all clusters writes few pages. `first` is the time of a source's first row.
  `CREATE TABLE sources (id INTEGER PRIMARY KEY AUTOINCREMENT, cluster TEXT NOT NULL UNIQUE, first INTEGER NOT NULL);
   INSERT INTO sources (cluster, first) SELECT cluster, MIN(at) FROM (
     SELECT cluster, MIN(at) AS at FROM samples GROUP BY cluster
     UNION ALL SELECT cluster, MIN(at) FROM minutes GROUP BY cluster
   ) GROUP BY cluster;
   ${inTimeOrder('samples', 10_000)};
   ${inTimeOrder('minutes', 60_000)}`,
  // Summaries of subtree sizes, for their growth.
  `CREATE TABLE usageSummaries (
     cluster TEXT NOT NULL, path TEXT NOT NULL, at INTEGER NOT NULL, source TEXT NOT NULL, zxid TEXT,
     summary BLOB NOT NULL, PRIMARY KEY (cluster, path, at)
   );`,
  // The sizes of members' data folders, which were the same from `at` to `seen`.
  `CREATE TABLE folderSizes (
     cluster TEXT NOT NULL, at INTEGER NOT NULL, member TEXT NOT NULL, seen INTEGER NOT NULL,
     dataDirSize INTEGER NOT NULL, dataLogSize INTEGER NOT NULL, isShared INTEGER NOT NULL,
     PRIMARY KEY (cluster, at, member)
   ) WITHOUT ROWID;`,
  // The last known zxids, ids and folders of the members, for a recovery.
  'CREATE TABLE recoveryStates (cluster TEXT PRIMARY KEY, state TEXT NOT NULL);',
  // The busiest clients or top-level znodes of each period.
  `CREATE TABLE loadPeriods (
     cluster TEXT NOT NULL, kind TEXT NOT NULL, ended INTEGER NOT NULL, began INTEGER NOT NULL, summary TEXT NOT NULL,
     PRIMARY KEY (cluster, kind, ended)
   );`,
  // The mntr keys that users chart, and their values. `chart` is an id of `chartedKeys`.
  `CREATE TABLE chartedKeys (
     id INTEGER PRIMARY KEY AUTOINCREMENT, cluster TEXT NOT NULL, name TEXT NOT NULL, viewed INTEGER NOT NULL,
     UNIQUE (cluster, name)
   );
   CREATE TABLE keyPoints (
     chart INTEGER NOT NULL, at INTEGER NOT NULL, readings TEXT NOT NULL, PRIMARY KEY (chart, at)
   ) WITHOUT ROWID;`,
  // The recent elections, and what is needed to judge those that happen while the console is stopped.
  'CREATE TABLE electionRecords (cluster TEXT PRIMARY KEY, record TEXT NOT NULL);',
  identitiesMigration,
  // For finding ongoing problems and expired summaries without reading the others.
  `CREATE INDEX problemsOpen ON problems (cluster) WHERE ended IS NULL;
   CREATE INDEX usageSummariesByTime ON usageSummaries (at);`,
  // The recent episodes in which clients suffered, and the observed time and downtime of each hour.
  'CREATE TABLE harmRecords (cluster TEXT PRIMARY KEY, record TEXT NOT NULL);',
  // Thousands of problems can begin at once, and each looks up its last period.
  'CREATE INDEX problemsBySubject ON problems (cluster, kind, member);',
];
