import { parseStored } from '@/lib/base/stored-json';
import type { Db } from '@/lib/store/sqlite/open';
import { hashOf, newLoginId, sealed, unsealed } from './hashes';
import { storedGroups, storedLoginFacts } from './stored';

/** Who is logged in. Browsers hold a random id alone; groups stay here, so that any number of them works. */

/** Unused for so long, a login ends; and after the second time in any case. */
const idleMs = 12 * 3_600_000;
const lastsMs = 7 * 86_400_000;
/** So long an ended login shows that its browser is known. */
const knownMs = 90 * 86_400_000;
/** How exact the last use is. */
const seenEveryMs = 60_000;

export type LoginWay = 'password' | 'oidc' | 'ldap';

export interface Login {
  readonly name: string;
  readonly groups: readonly string[];
  readonly way: LoginWay;
  /** What the provider said, for the page that explains rights: names of claims and short values, never a token. */
  readonly facts: Readonly<Record<string, string>>;
  readonly began: number;
  readonly seen: number;
  readonly address: string | null;
}

export interface NewLogin extends Omit<Login, 'began' | 'seen'> {
  /** The provider ends its own login only for who shows this. It is kept so that only the login's id opens it. */
  readonly idToken?: string | undefined;
}

interface Row {
  readonly name: string;
  readonly groups: string;
  readonly way: LoginWay;
  readonly facts: string;
  readonly began: number;
  readonly seen: number;
  readonly address: string | null;
}

const loginOf = ({ name, groups, way, facts, began, seen, address }: Row): Login => ({
  name,
  way,
  began,
  seen,
  address,
  groups: parseStored(storedGroups, groups, 'login'),
  facts: parseStored(storedLoginFacts, facts, 'login'),
});

export class Logins {
  constructor(private readonly db: Db) {}

  /** The id for the browser's cookie. */
  begin(login: NewLogin, now = Date.now()): string {
    const id = newLoginId();
    this.db.prepare('DELETE FROM logins WHERE seen < ?').run(now - knownMs);
    this.db
      .prepare(
        `INSERT INTO logins (hash, name, groups, way, facts, began, seen, address, idToken)
         VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)`,
      )
      .run(
        hashOf(id),
        login.name,
        JSON.stringify(login.groups),
        login.way,
        JSON.stringify(login.facts),
        now,
        now,
        login.address,
        login.idToken === undefined ? null : sealed(login.idToken, id),
      );
    return id;
  }

  /** Null where the id is unknown or has ended. */
  find(id: string, now = Date.now()): Login | null {
    const hash = hashOf(id);
    const row = this.db
      .prepare('SELECT * FROM logins WHERE hash = ? AND ended IS NULL AND seen >= ? AND began >= ?')
      .get(hash, now - idleMs, now - lastsMs) as Row | undefined;
    if (row === undefined) return null;
    if (now - row.seen > seenEveryMs)
      this.db.prepare('UPDATE logins SET seen = ? WHERE hash = ?').run(now, hash);
    return loginOf(row);
  }

  /** The newest login of a name that has not ended. */
  latestOf(name: string, now = Date.now()): Login | null {
    const row = this.db
      .prepare(
        `SELECT * FROM logins WHERE name = ? AND ended IS NULL AND seen >= ? AND began >= ?
         ORDER BY began DESC LIMIT 1`,
      )
      .get(name, now - idleMs, now - lastsMs) as Row | undefined;
    return row === undefined ? null : loginOf(row);
  }

  idToken(id: string): string | null {
    const row = this.db.prepare('SELECT idToken FROM logins WHERE hash = ?').get(hashOf(id)) as
      { readonly idToken: Buffer | null } | undefined;
    return row === undefined || row.idToken === null ? null : unsealed(row.idToken, id);
  }

  /** The new id opens nothing. It only shows that the browser is known. */
  end(id: string, now = Date.now()): string {
    const next = newLoginId();
    this.db
      .prepare(
        `UPDATE logins SET hash = ?, ended = ?, groups = '[]', facts = '{}', address = NULL, idToken = NULL
         WHERE hash = ?`,
      )
      .run(hashOf(next), now, hashOf(id));
    return next;
  }

  /** For a browser that gets another id. */
  forget(id: string): void {
    this.db.prepare('DELETE FROM logins WHERE hash = ?').run(hashOf(id));
  }

  /** A name for the browser with this id, if this user was logged in there; null otherwise. */
  browserOf(id: string, name: string): string | null {
    const row = this.db.prepare('SELECT name FROM logins WHERE hash = ?').get(hashOf(id)) as
      { readonly name: string } | undefined;
    return row?.name === name ? hashOf(id) : null;
  }
}
