/** Both databases have this table; see lib/services/core/databases/ensembles.ts. */
export const ensemblesMigration = `CREATE TABLE ensembles (
   key TEXT PRIMARY KEY, members TEXT NOT NULL, chroot TEXT NOT NULL
 ) WITHOUT ROWID;`;

/** Both are null until the console has read the row of an earlier release. */
export const identitiesMigration = `ALTER TABLE ensembles ADD COLUMN identity TEXT;
 ALTER TABLE ensembles ADD COLUMN state TEXT;`;
