import { ensemblesMigration } from './ensembles-schema';

/** The tables of the journal's database: changes, jobs with their plans, and by what a cluster is known. */

/** When it ended, by which the jobs to be kept are chosen. */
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

/** Beside the journal: what of a cluster's past is needed to tell that it is another one. */
const lineageMigration = `CREATE TABLE lineages (
   cluster TEXT PRIMARY KEY, newest TEXT NOT NULL, setBackAt INTEGER, setBackFrom TEXT, setBackTo TEXT
 ) WITHOUT ROWID;`;

const landmarksMigration = `CREATE TABLE landmarks (
   cluster TEXT NOT NULL, path TEXT NOT NULL, made TEXT NOT NULL, PRIMARY KEY (cluster, path)
 ) WITHOUT ROWID;`;

/** What was set up on the page, by what a schedule knows its files in a shared folder, and what came of each backup. */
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

/** Each entry brings the schema one version up. Entries are only added. */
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
  // Sizes are summed up without reading the values before them.
  'CREATE INDEX changesBySize ON changes (head, job, id, bytes);',
  landmarksMigration,
  // What a change was to leave, by which one of unknown outcome is recognised.
  `ALTER TABLE changes ADD COLUMN intended TEXT;
   CREATE INDEX changesLeftOpen ON changes (cluster, id) WHERE outcome = 'unknown' AND intended IS NOT NULL;`,
  backupsMigration,
  // Counting the items of a job reads all of them.
  `ALTER TABLE jobs ADD COLUMN items INTEGER NOT NULL DEFAULT 0;
   ALTER TABLE jobs ADD COLUMN done INTEGER NOT NULL DEFAULT 0;
   ALTER TABLE jobs ADD COLUMN faults INTEGER NOT NULL DEFAULT 0;
   UPDATE jobs SET
     items = (SELECT count(*) FROM jobItems WHERE job = jobs.id),
     done = (SELECT count(*) FROM jobItems WHERE job = jobs.id AND state = 1),
     faults = (SELECT count(*) FROM jobItems WHERE job = jobs.id AND state = 2);`,
  // From where to where a job copied.
  'ALTER TABLE changes ADD COLUMN copy TEXT;',
  // Alerts that were sent and are not over, and problems that nobody wants to hear of for a while.
  `CREATE TABLE alertsTold (condition TEXT NOT NULL);
   CREATE TABLE silences (
     cluster TEXT NOT NULL, kind TEXT NOT NULL, member TEXT NOT NULL, until INTEGER NOT NULL,
     PRIMARY KEY (cluster, kind, member)
   ) WITHOUT ROWID;`,
  // What each target took, with the cluster in a column of its own, so that the row can move to another id.
  `ALTER TABLE alertsTold ADD COLUMN target TEXT NOT NULL DEFAULT '';
   ALTER TABLE alertsTold ADD COLUMN cluster TEXT NOT NULL DEFAULT '';
   UPDATE alertsTold SET cluster = json_extract(condition, '$.cluster');`,
  // Messages by which protobuf is read, and where they are.
  `CREATE TABLE protobufFiles (
     cluster TEXT NOT NULL, name TEXT NOT NULL, bytes BLOB NOT NULL, at INTEGER NOT NULL, addedBy TEXT,
     PRIMARY KEY (cluster, name)
   );
   CREATE TABLE protobufPaths (
     cluster TEXT NOT NULL, path TEXT NOT NULL, message TEXT NOT NULL, PRIMARY KEY (cluster, path)
   ) WITHOUT ROWID;`,
  // Notes of operators; and the changes of a range of time are found without reading the others.
  `CREATE TABLE notes (
     id INTEGER PRIMARY KEY AUTOINCREMENT, cluster TEXT NOT NULL, at INTEGER NOT NULL, text TEXT NOT NULL,
     name TEXT, address TEXT, changed INTEGER, removed INTEGER
   );
   CREATE INDEX notesByTime ON notes (cluster, at);
   CREATE INDEX changesByTime ON changes (cluster, at) WHERE head = 1;`,
  // What each backup has, by which it is decided who may have it. Null for older ones.
  'ALTER TABLE backupRuns ADD COLUMN paths TEXT;',
  // Which recorder runs, whose sessions are the console's own, and where clients were when their sessions began.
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
  // Comparisons that were saved, and what came of each run.
  `CREATE TABLE comparisons (
     cluster TEXT NOT NULL, id TEXT NOT NULL, settings TEXT NOT NULL, actor TEXT, changed INTEGER NOT NULL,
     PRIMARY KEY (cluster, id)
   ) WITHOUT ROWID;
   CREATE TABLE comparisonRuns (
     cluster TEXT NOT NULL, comparison TEXT NOT NULL, at INTEGER NOT NULL, ended INTEGER NOT NULL, counts TEXT, fault TEXT,
     PRIMARY KEY (cluster, comparison, at)
   ) WITHOUT ROWID;`,
  // What is watched where no leader can be followed, and in which folder each ensemble's recorder keeps its files.
  `ALTER TABLE recorders ADD COLUMN subtrees TEXT;
   CREATE TABLE recorderFolders (cluster TEXT PRIMARY KEY, folder TEXT NOT NULL) WITHOUT ROWID;`,
  // By which a recorded change is found to be one of the console's own.
  'CREATE INDEX changesByZxid ON changes (cluster, zxid) WHERE zxid IS NOT NULL;',
  // Rolling restarts, and checks that were made on the page.
  `CREATE TABLE restarts (seq INTEGER PRIMARY KEY, cluster TEXT NOT NULL, id TEXT NOT NULL UNIQUE, plan TEXT NOT NULL);
   CREATE TABLE checks (
     cluster TEXT NOT NULL, id TEXT NOT NULL, settings TEXT NOT NULL, PRIMARY KEY (cluster, id)
   ) WITHOUT ROWID;`,
  // Where systems with credentials are or were.
  `CREATE TABLE secretRoots (
     cluster TEXT NOT NULL, system TEXT NOT NULL, path TEXT NOT NULL, PRIMARY KEY (cluster, system, path)
   ) WITHOUT ROWID;`,
  // In a table without rowids, SQLite reads a whole row to compare its key. One large value then slowed down every later plan.
  `ALTER TABLE jobItems RENAME TO oldJobItems;
   CREATE TABLE jobItems (
     job TEXT NOT NULL, seq INTEGER NOT NULL, cluster TEXT NOT NULL, op TEXT NOT NULL, path TEXT NOT NULL,
     args TEXT NOT NULL, data BLOB, state INTEGER NOT NULL, code TEXT, message TEXT, PRIMARY KEY (job, seq)
   );
   INSERT INTO jobItems SELECT * FROM oldJobItems;
   DROP TABLE oldJobItems;
   CREATE INDEX jobItemsByState ON jobItems (job, state, seq);`,
];
