import { parseStored } from '@/lib/base/stored-json';
import type { Db } from '@/lib/store/sqlite/driver';
import { hashOf, newLoginId, encryptWithSecret, decryptWithSecret } from './hashes';
import { storedGroups, storedLoginFacts } from './stored';

/** Login sessions. The browser holds only a random id. Groups are stored here, so cookie size does not limit them. */

/** A login expires after `idleMs` without use, and after `lifetimeMs` at the latest. */
const idleMs = 12 * 3_600_000;
const lifetimeMs = 7 * 86_400_000;
/** How long an ended login still marks its browser as known. */
const knownMs = 90 * 86_400_000;
/** The precision of the last-use time. */
const seenEveryMs = 60_000;

export type LoginMethod = 'password' | 'oidc' | 'ldap';

export interface Login {
  readonly name: string;
  readonly groups: readonly string[];
  readonly way: LoginMethod;
  /** Details from the provider for the permissions page: claim names and short values, never a token. */
  readonly facts: Readonly<Record<string, string>>;
  readonly began: number;
  readonly seen: number;
  readonly address: string | null;
}

export interface NewLogin extends Omit<Login, 'began' | 'seen'> {
  /** Needed to log out at the provider. It is stored encrypted with the login's id. */
  readonly idToken?: string | undefined;
}

interface Row {
  readonly name: string;
  readonly groups: string;
  readonly way: LoginMethod;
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

  /** Returns the id for the browser's cookie. */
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
        login.idToken === undefined ? null : encryptWithSecret(login.idToken, id),
      );
    return id;
  }

  /** Returns null if the id is unknown or the login has ended. */
  find(id: string, now = Date.now()): Login | null {
    const hash = hashOf(id);
    const row = this.db
      .prepare('SELECT * FROM logins WHERE hash = ? AND ended IS NULL AND seen >= ? AND began >= ?')
      .get(hash, now - idleMs, now - lifetimeMs) as Row | undefined;
    if (row === undefined) return null;
    if (now - row.seen > seenEveryMs)
      this.db.prepare('UPDATE logins SET seen = ? WHERE hash = ?').run(now, hash);
    return loginOf(row);
  }

  /** Returns the user's newest active login. */
  latestOf(name: string, now = Date.now()): Login | null {
    const row = this.db
      .prepare(
        `SELECT * FROM logins WHERE name = ? AND ended IS NULL AND seen >= ? AND began >= ?
         ORDER BY began DESC LIMIT 1`,
      )
      .get(name, now - idleMs, now - lifetimeMs) as Row | undefined;
    return row === undefined ? null : loginOf(row);
  }

  /** Returns when each user last used a login of this method. */
  lastSeen(way: LoginMethod): Map<string, number> {
    const rows = this.db
      .prepare('SELECT name, max(seen) AS seen FROM logins WHERE way = ? GROUP BY name')
      .all(way) as Pick<Row, 'name' | 'seen'>[];
    return new Map(rows.map(({ name, seen }) => [name, seen]));
  }

  idToken(id: string): string | null {
    const row = this.db.prepare('SELECT idToken FROM logins WHERE hash = ?').get(hashOf(id)) as
      | { readonly idToken: Buffer | null }
      | undefined;
    return row === undefined || row.idToken === null ? null : decryptWithSecret(row.idToken, id);
  }

  /** Returns a new id that grants no access. It only marks the browser as known. */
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

  /** Deletes the login of a browser that gets a new id. */
  forget(id: string): void {
    this.db.prepare('DELETE FROM logins WHERE hash = ?').run(hashOf(id));
  }

  /** Returns a key for the browser with this id if this user has logged in there, otherwise null. */
  browserOf(id: string, name: string): string | null {
    const row = this.db.prepare('SELECT name FROM logins WHERE hash = ?').get(hashOf(id)) as
      | { readonly name: string }
      | undefined;
    return row?.name === name ? hashOf(id) : null;
  }
}
