/** Both databases have this table; see ensembles.ts. */
export const ensemblesMigration = `CREATE TABLE ensembles (
   key TEXT PRIMARY KEY, members TEXT NOT NULL, chroot TEXT NOT NULL
 ) WITHOUT ROWID;`;
