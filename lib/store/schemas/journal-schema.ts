import { ensemblesMigration, identitiesMigration } from './ensembles-schema';

/** The end time decides which jobs are retained. */
const jobEndMigration = 'ALTER TABLE jobs ADD COLUMN ended INTEGER;';

const jobMigration = `CREATE TABLE jobs (
     id TEXT PRIMARY KEY, cluster TEXT NOT NULL, kind TEXT NOT NULL, path TEXT NOT NULL, state TEXT NOT NULL,
     at INTEGER NOT NULL, facts TEXT NOT NULL, actor TEXT, head INTEGER, error TEXT
   ) WITHOUT ROWID;
   CREATE TABLE jobItems (
     job TEXT NOT NULL, seq INTEGER NOT NULL, cluster TEXT NOT NULL, op TEXT NOT NULL, path TEXT NOT NULL,
     args TEXT NOT NULL, data BLOB, state INTEGER NOT NULL, code TEXT, message TEXT, PRIMARY KEY (job, seq)
   ) WITHOUT ROWID;
   CREATE INDEX jobItemsByState ON jobItems (job, state, seq);`;

/** The state needed to detect that a cluster was replaced. */
const lineageMigration = `CREATE TABLE lineages (
   cluster TEXT PRIMARY KEY, newest TEXT NOT NULL, setBackAt INTEGER, setBackFrom TEXT, setBackTo TEXT
 ) WITHOUT ROWID;`;

const landmarksMigration = `CREATE TABLE landmarks (
   cluster TEXT NOT NULL, path TEXT NOT NULL, made TEXT NOT NULL, PRIMARY KEY (cluster, path)
 ) WITHOUT ROWID;`;

/** Schedules created on the page, the marks that identify their files in a shared folder, and each run's result. */
const backupsMigration = `CREATE TABLE backupSchedules (
     cluster TEXT NOT NULL, name TEXT NOT NULL, settings TEXT NOT NULL, changed INTEGER NOT NULL,
     PRIMARY KEY (cluster, name)
   ) WITHOUT ROWID;
   CREATE TABLE backupRuns (
     id INTEGER PRIMARY KEY, cluster TEXT NOT NULL, name TEXT NOT NULL, at INTEGER NOT NULL, ended INTEGER NOT NULL,
     file TEXT, nodes INTEGER NOT NULL, unread INTEGER NOT NULL, bytes INTEGER NOT NULL, fault TEXT
   );
   CREATE INDEX backupRunsByName ON backupRuns (cluster, name, id);
   CREATE TABLE backupMarks (
     cluster TEXT NOT NULL, name TEXT NOT NULL, mark TEXT NOT NULL, since INTEGER NOT NULL, PRIMARY KEY (cluster, name)
   ) WITHOUT ROWID;`;

/**
 * A job's changes that await their reply, the roots of a move, and parents that members may delete. Earlier releases noted
 * unanswered changes only in the journal, for a whole chunk of transactions.
 */
const unansweredMigration = `ALTER TABLE jobs ADD COLUMN sent TEXT;
   UPDATE jobs SET sent = (
     SELECT json_object('seqs', json_group_array(seq)) FROM (
       SELECT seq, op, path FROM jobItems INDEXED BY jobItemsByState WHERE job = jobs.id AND state = 0 ORDER BY seq LIMIT 1001)
     WHERE op <> 'counter' AND (op, path) IN (
       SELECT kind, path FROM changes INDEXED BY changesUnsettled WHERE job = jobs.id AND head = 0 AND outcome = 'unknown'))
   WHERE head IS NOT NULL AND state IN ('running', 'interrupted', 'cancelled') AND instr(facts, '"cleanup":{') = 0;
   ALTER TABLE changes ADD COLUMN pairs TEXT;
   CREATE TABLE savedParents (
     job TEXT NOT NULL, path TEXT NOT NULL, seq INTEGER, state TEXT NOT NULL, data BLOB, PRIMARY KEY (job, path)
   );
   CREATE INDEX reservedParents ON savedParents (job, seq) WHERE seq IS NOT NULL;
   CREATE TRIGGER dropSavedParents AFTER DELETE ON jobs BEGIN DELETE FROM savedParents WHERE job = old.id; END;`;

/** Each entry raises the schema version by one. Only append to this list. */
export const journalMigrations: readonly string[] = [
  `CREATE TABLE changes (
     id INTEGER PRIMARY KEY AUTOINCREMENT, cluster TEXT NOT NULL, at INTEGER NOT NULL, path TEXT NOT NULL,
     kind TEXT NOT NULL, head INTEGER NOT NULL, address TEXT, name TEXT, reason TEXT, outcome TEXT NOT NULL,
     code TEXT, message TEXT, job TEXT, items INTEGER, undoes INTEGER, before TEXT, after TEXT, bytes INTEGER NOT NULL
   );
   CREATE INDEX changesByCluster ON changes (cluster, head, id);
   CREATE INDEX changesByPath ON changes (cluster, path, id);
   CREATE INDEX changesByJob ON changes (job, id);
   CREATE INDEX changesUndone ON changes (undoes) WHERE undoes IS NOT NULL;
   CREATE TABLE journal (name TEXT PRIMARY KEY, value INTEGER NOT NULL) WITHOUT ROWID;
   INSERT INTO journal VALUES ('dropped', 0);`,
  jobMigration,
  lineageMigration,
  ensemblesMigration,
  jobEndMigration,
  // Lets SQLite sum the sizes without reading the large columns before them.
  'CREATE INDEX changesBySize ON changes (head, job, id, bytes);',
  landmarksMigration,
  // A change's intended result, for resolving an unknown outcome.
  `ALTER TABLE changes ADD COLUMN intended TEXT;
   CREATE INDEX changesLeftOpen ON changes (cluster, id) WHERE outcome = 'unknown' AND intended IS NOT NULL;`,
  backupsMigration,
  // Stores the counts, because computing them reads all of a job's items.
  `ALTER TABLE jobs ADD COLUMN items INTEGER NOT NULL DEFAULT 0;
   ALTER TABLE jobs ADD COLUMN done INTEGER NOT NULL DEFAULT 0;
   ALTER TABLE jobs ADD COLUMN faults INTEGER NOT NULL DEFAULT 0;
   UPDATE jobs SET
     items = (SELECT count(*) FROM jobItems WHERE job = jobs.id),
     done = (SELECT count(*) FROM jobItems WHERE job = jobs.id AND state = 1),
     faults = (SELECT count(*) FROM jobItems WHERE job = jobs.id AND state = 2);`,
  // The source and destination of a copy.
  'ALTER TABLE changes ADD COLUMN copy TEXT;',
  // Active alerts that were sent, and temporarily silenced problems.
  `CREATE TABLE alertsTold (condition TEXT NOT NULL);
   CREATE TABLE silences (
     cluster TEXT NOT NULL, kind TEXT NOT NULL, member TEXT NOT NULL, until INTEGER NOT NULL,
     PRIMARY KEY (cluster, kind, member)
   ) WITHOUT ROWID;`,
  // Tracks alerts per target. The cluster has its own column, so that the row can move to another id.
  `ALTER TABLE alertsTold ADD COLUMN target TEXT NOT NULL DEFAULT '';
   ALTER TABLE alertsTold ADD COLUMN cluster TEXT NOT NULL DEFAULT '';
   UPDATE alertsTold SET cluster = json_extract(condition, '$.cluster');`,
  // Protobuf schema files, and the message type for each path.
  `CREATE TABLE protobufFiles (
     cluster TEXT NOT NULL, name TEXT NOT NULL, bytes BLOB NOT NULL, at INTEGER NOT NULL, addedBy TEXT,
     PRIMARY KEY (cluster, name)
   );
   CREATE TABLE protobufPaths (
     cluster TEXT NOT NULL, path TEXT NOT NULL, message TEXT NOT NULL, PRIMARY KEY (cluster, path)
   ) WITHOUT ROWID;`,
  // Operators' notes, and an index for finding changes by time.
  `CREATE TABLE notes (
     id INTEGER PRIMARY KEY AUTOINCREMENT, cluster TEXT NOT NULL, at INTEGER NOT NULL, text TEXT NOT NULL,
     name TEXT, address TEXT, changed INTEGER, removed INTEGER
   );
   CREATE INDEX notesByTime ON notes (cluster, at);
   CREATE INDEX changesByTime ON changes (cluster, at) WHERE head = 1;`,
  // Each backup's paths, which decide who may download it. Null for older backups.
  'ALTER TABLE backupRuns ADD COLUMN paths TEXT;',
  // Enabled recorders, the console's own sessions and writes, and the client address of each session.
  `ALTER TABLE changes ADD COLUMN session TEXT;
   ALTER TABLE changes ADD COLUMN zxid TEXT;
   CREATE TABLE recorders (cluster TEXT PRIMARY KEY, wanted INTEGER NOT NULL) WITHOUT ROWID;
   CREATE TABLE ownSessions (
     cluster TEXT NOT NULL, session TEXT NOT NULL, PRIMARY KEY (cluster, session)
   ) WITHOUT ROWID;
   CREATE TABLE untoldWrites (cluster TEXT NOT NULL, zxid TEXT NOT NULL, PRIMARY KEY (cluster, zxid)) WITHOUT ROWID;
   CREATE TABLE sessionClients (
     cluster TEXT NOT NULL, session TEXT NOT NULL, at INTEGER NOT NULL, address TEXT, user TEXT,
     PRIMARY KEY (cluster, session)
   ) WITHOUT ROWID;
   CREATE INDEX sessionClientsByAddress ON sessionClients (cluster, address);`,
  `CREATE TABLE comparisons (
     cluster TEXT NOT NULL, id TEXT NOT NULL, settings TEXT NOT NULL, actor TEXT, changed INTEGER NOT NULL,
     PRIMARY KEY (cluster, id)
   ) WITHOUT ROWID;
   CREATE TABLE comparisonRuns (
     cluster TEXT NOT NULL, comparison TEXT NOT NULL, at INTEGER NOT NULL, ended INTEGER NOT NULL, counts TEXT, fault TEXT,
     PRIMARY KEY (cluster, comparison, at)
   ) WITHOUT ROWID;`,
  // The subtrees to watch if no leader can be followed, and the folder of each ensemble's recorder.
  `ALTER TABLE recorders ADD COLUMN subtrees TEXT;
   CREATE TABLE recorderFolders (cluster TEXT PRIMARY KEY, folder TEXT NOT NULL) WITHOUT ROWID;`,
  // For matching a recorded change to one of the console's own.
  'CREATE INDEX changesByZxid ON changes (cluster, zxid) WHERE zxid IS NOT NULL;',
  `CREATE TABLE restarts (seq INTEGER PRIMARY KEY, cluster TEXT NOT NULL, id TEXT NOT NULL UNIQUE, plan TEXT NOT NULL);
   CREATE TABLE checks (
     cluster TEXT NOT NULL, id TEXT NOT NULL, settings TEXT NOT NULL, PRIMARY KEY (cluster, id)
   ) WITHOUT ROWID;`,
  // The current and former roots of systems with credentials.
  `CREATE TABLE secretRoots (
     cluster TEXT NOT NULL, system TEXT NOT NULL, path TEXT NOT NULL, PRIMARY KEY (cluster, system, path)
   ) WITHOUT ROWID;`,
  // Without rowids, SQLite reads a whole row to compare its key, so one large value slowed down every later plan.
  `ALTER TABLE jobItems RENAME TO oldJobItems;
   CREATE TABLE jobItems (
     job TEXT NOT NULL, seq INTEGER NOT NULL, cluster TEXT NOT NULL, op TEXT NOT NULL, path TEXT NOT NULL,
     args TEXT NOT NULL, data BLOB, state INTEGER NOT NULL, code TEXT, message TEXT, PRIMARY KEY (job, seq)
   );
   INSERT INTO jobItems SELECT * FROM oldJobItems;
   DROP TABLE oldJobItems;
   CREATE INDEX jobItemsByState ON jobItems (job, state, seq);`,
  // The labels of addresses and ranges, and the address and application of each session that a reading listed.
  `CREATE TABLE clientLabels (
     cluster TEXT NOT NULL, network TEXT NOT NULL, label TEXT NOT NULL, at INTEGER NOT NULL, author TEXT,
     PRIMARY KEY (cluster, network)
   ) WITHOUT ROWID;
   CREATE TABLE seenClients (
     cluster TEXT NOT NULL, session TEXT NOT NULL, at INTEGER NOT NULL, address TEXT,
     nameEn TEXT, nameZh TEXT, path TEXT, root TEXT, PRIMARY KEY (cluster, session)
   ) WITHOUT ROWID;
   CREATE INDEX seenClientsByAddress ON seenClients (cluster, address);
   CREATE INDEX seenClientsByTime ON seenClients (cluster, at);`,
  // The time of the backup, or the point in time, that a job restored.
  'ALTER TABLE changes ADD COLUMN restoredTo INTEGER;',
  // Where the newest zxid was seen, and the connection string under which the last rollback was a loss of data.
  `ALTER TABLE lineages ADD COLUMN member TEXT;
   ALTER TABLE lineages ADD COLUMN members TEXT;
   ALTER TABLE lineages ADD COLUMN config TEXT;
   ALTER TABLE lineages ADD COLUMN lostIn TEXT;`,
  // The zxid at which a backup from the recorder's copy is consistent.
  'ALTER TABLE backupRuns ADD COLUMN zxid TEXT;',
  // How long a recorder keeps snapshots and logs, if it was set in the console.
  `CREATE TABLE restoreRetention (
     cluster TEXT PRIMARY KEY, hours INTEGER NOT NULL, bytes INTEGER NOT NULL
   ) WITHOUT ROWID;`,
  // What a backup lacks, and whether data was lost between it and the next one.
  `ALTER TABLE backupRuns ADD COLUMN missing TEXT;
   CREATE TABLE backupLosses (
     mark TEXT NOT NULL, file TEXT NOT NULL, loss TEXT, PRIMARY KEY (mark, file)
   ) WITHOUT ROWID;`,
  // The progress of a cleanup by age, and the znodes of a child that it deletes in several transactions.
  `ALTER TABLE jobs ADD COLUMN cleanup TEXT;
   CREATE TABLE savedZnodes (
     job TEXT NOT NULL, seq INTEGER NOT NULL, acl TEXT NOT NULL, counter INTEGER NOT NULL, data BLOB, PRIMARY KEY (job, seq)
   );
   CREATE TRIGGER dropSavedZnodes AFTER DELETE ON jobs BEGIN DELETE FROM savedZnodes WHERE job = old.id; END;`,
  // The last loss of data that a user acknowledged as intended.
  'CREATE TABLE acknowledgedLosses (cluster TEXT PRIMARY KEY, state TEXT NOT NULL);',
  identitiesMigration,
  // Whether a user expired the copy of a silence in Alertmanager.
  'ALTER TABLE silences ADD COLUMN expiredByUser INTEGER NOT NULL DEFAULT 0;',
  // For finding the oldest, the unfinished and one cluster's rows without reading the others.
  `CREATE INDEX changesByAge ON changes (head, id, bytes);
   CREATE INDEX changesUnsettled ON changes (job, id) WHERE head = 0 AND outcome = 'unknown';
   CREATE INDEX jobSteps ON jobItems (job, seq) WHERE op IN ('counter', 'finalAcl');
   CREATE INDEX jobsByState ON jobs (cluster, state);
   CREATE INDEX jobsWithApproval ON jobs (cluster, at) WHERE instr(facts, '"approval":{') > 0;
   CREATE INDEX largeJobs ON jobs (items) WHERE items > 100;
   CREATE INDEX notesRemoved ON notes (removed) WHERE removed IS NOT NULL;
   CREATE INDEX sessionClientsByTime ON sessionClients (cluster, at);`,
  unansweredMigration,
  // Users' watches. `added`, `started`, `seen` and `sent` are ids of recorded changes.
  `CREATE TABLE watches (
     cluster TEXT NOT NULL, owner TEXT NOT NULL, path TEXT NOT NULL, mode TEXT NOT NULL, muted INTEGER NOT NULL,
     since INTEGER NOT NULL, added INTEGER NOT NULL, started INTEGER, seen INTEGER NOT NULL, seenAt INTEGER,
     openedAt INTEGER NOT NULL, pausedAt INTEGER, resumedAt INTEGER, target TEXT, actor TEXT, sent INTEGER NOT NULL,
     PRIMARY KEY (cluster, owner, path)
   );`,
  // The subtrees that a watch ignores, as a JSON array.
  "ALTER TABLE watches ADD COLUMN ignored TEXT NOT NULL DEFAULT '[]';",
  // Whose roles limit a watch, and the names that a `*` in them matches, both as JSON.
  `ALTER TABLE watches ADD COLUMN reader TEXT;
   ALTER TABLE watches ADD COLUMN listed TEXT NOT NULL DEFAULT '{}';`,
  // The versions of the latest writes that scripts and alert targets have got.
  `CREATE TABLE sentWrites (
     cluster TEXT NOT NULL, path TEXT NOT NULL, id INTEGER NOT NULL, zxid TEXT NOT NULL, version INTEGER NOT NULL,
     PRIMARY KEY (cluster, path, id)
   );`,
  // The encodings that users declared for subtrees.
  `CREATE TABLE encodings (
     cluster TEXT NOT NULL, path TEXT NOT NULL, encoding TEXT NOT NULL, PRIMARY KEY (cluster, path)
   ) WITHOUT ROWID;`,
];
