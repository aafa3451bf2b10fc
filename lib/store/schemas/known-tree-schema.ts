/** The schema of `known.db` in the folders of recorders and watches. Only append to this list. */
export const knownTreeMigrations: readonly string[] = [
  `CREATE TABLE znodes (path TEXT PRIMARY KEY, stat BLOB NOT NULL, acl BLOB NOT NULL, data BLOB, walk INTEGER NOT NULL);
   CREATE TABLE state (name TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID;`,
];
