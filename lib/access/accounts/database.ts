import path from 'node:path';
import type { Db } from '@/lib/store/sqlite/driver';
import { openOrWait } from '@/lib/store/sqlite/open-or-wait';

/**
 * `<data>/console/access.db` stores users, logins, tokens and the audit log. The console and the command line open it
 * at the same time. Passwords, session ids and tokens are stored only as hashes.
 */
export const accountMigrations: readonly string[] = [
  `CREATE TABLE users (
     name TEXT PRIMARY KEY, password TEXT NOT NULL, groups TEXT NOT NULL, added INTEGER NOT NULL
   ) WITHOUT ROWID;
   CREATE TABLE logins (
     hash TEXT PRIMARY KEY, name TEXT NOT NULL, groups TEXT NOT NULL, way TEXT NOT NULL, facts TEXT NOT NULL,
     began INTEGER NOT NULL, seen INTEGER NOT NULL, ended INTEGER, address TEXT, idToken BLOB
   ) WITHOUT ROWID;
   CREATE INDEX loginsByName ON logins (name);
   CREATE TABLE tokens (
     hash TEXT PRIMARY KEY, name TEXT NOT NULL, owner TEXT, way TEXT, groups TEXT NOT NULL, limits TEXT,
     made INTEGER NOT NULL, ends INTEGER, used INTEGER, usedFrom TEXT
   ) WITHOUT ROWID;
   CREATE UNIQUE INDEX tokensByOwner ON tokens (coalesce(owner, ''), name);
   CREATE TABLE audit (
     seq INTEGER PRIMARY KEY AUTOINCREMENT, at INTEGER NOT NULL, who TEXT, origin TEXT, act TEXT NOT NULL,
     cluster TEXT, path TEXT, reason TEXT, result TEXT NOT NULL, details TEXT, hash TEXT NOT NULL
   );
   CREATE TABLE auditDropped (seq INTEGER NOT NULL, hash TEXT NOT NULL);
   INSERT INTO auditDropped VALUES (0, '');
   CREATE TABLE auditSent (target TEXT PRIMARY KEY, seq INTEGER NOT NULL) WITHOUT ROWID;
   CREATE TRIGGER auditKept BEFORE UPDATE ON audit BEGIN SELECT RAISE(ABORT, 'The audit is only added to.'); END;
   CREATE TRIGGER auditCut BEFORE DELETE ON audit WHEN OLD.seq > (SELECT seq FROM auditDropped)
     BEGIN SELECT RAISE(ABORT, 'The audit is only added to.'); END;
   CREATE INDEX auditByTime ON audit (at);`,
  'ALTER TABLE tokens ADD COLUMN subject TEXT',
  `ALTER TABLE users ADD COLUMN disabled INTEGER;
   ALTER TABLE users ADD COLUMN stamp TEXT;
   UPDATE users SET stamp = lower(hex(randomblob(16)));`,
  `CREATE TABLE externalUsers (
     way TEXT NOT NULL, name TEXT NOT NULL, subject TEXT, groups TEXT NOT NULL, PRIMARY KEY (way, name)
   ) WITHOUT ROWID;
   INSERT OR REPLACE INTO externalUsers
     SELECT way, name, json_extract(facts, iif(way = 'ldap', '$.dn', '$.subject')), groups FROM logins
     WHERE way <> 'password' AND ended IS NULL AND json_valid(facts) ORDER BY began;`,
  // The znodes that jobs wrote. `audit.znodes` is the digest of a line's blocks.
  `ALTER TABLE audit ADD COLUMN znodes TEXT;
   ALTER TABLE auditDropped ADD COLUMN znodesSeq INTEGER NOT NULL DEFAULT 0;
   CREATE TABLE auditZnodes (
     position INTEGER PRIMARY KEY, seq INTEGER NOT NULL, openJob TEXT, cluster TEXT NOT NULL, root TEXT NOT NULL,
     count INTEGER NOT NULL, paths BLOB NOT NULL
   );
   CREATE INDEX auditZnodesByLine ON auditZnodes (seq);
   CREATE INDEX auditZnodesOpen ON auditZnodes (openJob) WHERE openJob IS NOT NULL;
   CREATE TABLE auditRuns (
     cluster TEXT NOT NULL, job TEXT NOT NULL, seq INTEGER NOT NULL, PRIMARY KEY (cluster, job)
   ) WITHOUT ROWID;`,
];

export const accountsFile = (dataDir: string): string => path.join(dataDir, 'console', 'access.db');

export function openAccounts(dataDir: string): Db {
  return openOrWait(accountsFile(dataDir), {
    migrations: accountMigrations,
    largeTables: ['audit', 'auditZnodes'],
  });
}
