/** Both databases have this table; see lib/services/core/databases/ensembles.ts. */
export const ensemblesMigration = `CREATE TABLE ensembles (
   key TEXT PRIMARY KEY, members TEXT NOT NULL, chroot TEXT NOT NULL
 ) WITHOUT ROWID;`;
