import { parseStored } from '@/lib/base/stored-json';
import { isInFuture } from '@/lib/base/clock-history';
import type { Db } from '@/lib/store/sqlite/driver';
import { hashOf, newLoginId, encryptWithSecret, decryptWithSecret } from './hashes';
import { storedGroups, storedLoginFacts } from './stored';
import { tryWrite } from '@/lib/store/sqlite/disk-failure';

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

/** A login that the disk did not accept. */
interface Unstored {
  readonly row: Row;
  readonly idToken: Uint8Array | null;
  /** A local user's password hash, groups and stamp at the login. A change of any ends it. */
  readonly account: string | null;
}

const activeLogin = `SELECT * FROM logins WHERE hash = ? AND ended IS NULL AND NOT (
  way = 'password' AND EXISTS (SELECT 1 FROM users WHERE name = logins.name AND disabled IS NOT NULL))`;

/** Beyond this number, the oldest login in memory ends. */
const unstoredMax = 10_000;

/** While the disk is full, new logins, their last use and their end are kept in memory. */
export class Logins {
  private readonly unstored = new Map<string, Unstored>();
  private readonly unstoredSeen = new Map<string, number>();
  private readonly unstoredEnds = new Set<string>();

  /** `onUnstored` is called when something waits for `storePending`. */
  constructor(
    private readonly db: Db,
    private readonly onUnstored: () => void = () => undefined,
    /** A time that is safe for deleting by age. */
    private readonly safeNow: () => number = () => Infinity,
  ) {}

  /** Returns the id for the browser's cookie. */
  begin({ name, groups, way, facts, address, idToken }: NewLogin, now = Date.now()): string {
    const id = newLoginId();
    const texts = { groups: JSON.stringify(groups), facts: JSON.stringify(facts) };
    const row: Row = { name, way, address, began: now, seen: now, ...texts };
    const encrypted = idToken === undefined ? null : encryptWithSecret(idToken, id);
    const isStored = tryWrite(() => {
      this.db.prepare('DELETE FROM logins WHERE seen < ?').run(Math.min(now, this.safeNow()) - knownMs);
      this.insert(hashOf(id), row, encrypted);
    });
    if (isStored) return id;
    if (this.unstored.size >= unstoredMax) this.unstored.delete(this.unstored.keys().next().value!);
    this.unstored.set(hashOf(id), { row, idToken: encrypted, account: this.accountOf(row) });
    this.onUnstored();
    return id;
  }

  private insert(hash: string, row: Row, idToken: Uint8Array | null): void {
    this.db
      .prepare(
        `INSERT INTO logins (hash, name, groups, way, facts, began, seen, address, idToken)
         VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)`,
      )
      .run(hash, row.name, row.groups, row.way, row.facts, row.began, row.seen, row.address, idToken);
  }

  private accountOf({ name, way }: Row): string | null {
    if (way !== 'password') return null;
    const user = this.db
      .prepare<Pick<Unstored, 'account'>>(
        'SELECT password || groups || stamp AS account FROM users WHERE name = ?',
      )
      .get(name);
    return user?.account ?? null;
  }

  private inMemory(hash: string): Unstored | undefined {
    const login = this.unstored.get(hash);
    return login !== undefined && login.account === this.accountOf(login.row) ? login : undefined;
  }

  /** Throws if the disk still does not accept it. */
  storePending(): void {
    for (const hash of this.unstoredEnds) {
      this.db.prepare('DELETE FROM logins WHERE hash = ?').run(hash);
      this.unstoredEnds.delete(hash);
    }
    for (const hash of this.unstored.keys()) {
      const store = (): void => {
        const login = this.inMemory(hash);
        if (login !== undefined) this.insert(hash, login.row, login.idToken);
      };
      // The command line must not change the password in between.
      this.db.transaction(store).immediate();
      this.unstored.delete(hash);
    }
    for (const [hash, seen] of this.unstoredSeen) this.storeSeen(hash, seen);
  }

  private storeSeen(hash: string, seen: number): void {
    this.db.prepare('UPDATE logins SET seen = ? WHERE hash = ?').run(seen, hash);
    this.unstoredSeen.delete(hash);
  }

  private active(hash: string, now: number): Row | null {
    const found = this.inMemory(hash)?.row ?? this.db.prepare<Row>(activeLogin).get(hash);
    if (found === undefined || this.unstoredEnds.has(hash)) return null;
    const seen = this.unstoredSeen.get(hash) ?? found.seen;
    // It began while the clock was ahead, so it would not expire in time.
    if (isInFuture(found.began, now)) return null;
    return seen >= now - idleMs && found.began >= now - lifetimeMs ? { ...found, seen } : null;
  }

  /** Returns null if the id is unknown or the login has ended. */
  find(id: string, now = Date.now()): Login | null {
    const hash = hashOf(id);
    const row = this.active(hash, now);
    if (row === null) return null;
    if (
      Math.abs(now - row.seen) > seenEveryMs &&
      (this.unstored.has(hash) || !tryWrite(() => this.storeSeen(hash, now)))
    ) {
      this.unstoredSeen.set(hash, now);
      this.onUnstored();
    }
    return loginOf(row);
  }

  /** Returns the user's newest active login. */
  latestOf(name: string, now = Date.now()): Login | null {
    const stored = this.db
      .prepare<{ readonly hash: string }>(
        'SELECT hash FROM logins WHERE name = ? AND ended IS NULL AND began >= ? ORDER BY began DESC',
      )
      .all(name, now - lifetimeMs);
    const unstored = [...this.unstored].flatMap(([hash, { row }]) => (row.name === name ? [{ hash }] : []));
    for (const { hash } of [...unstored.reverse(), ...stored]) {
      const row = this.active(hash, now);
      if (row !== null) return loginOf(row);
    }
    return null;
  }

  /** Returns when each user last used a login of this method. */
  lastSeen(way: LoginMethod): Map<string, number> {
    const rows = this.db
      .prepare<Pick<Row, 'name' | 'seen'>>(
        'SELECT name, max(seen) AS seen FROM logins WHERE way = ? GROUP BY name',
      )
      .all(way);
    return new Map(rows.map(({ name, seen }) => [name, seen]));
  }

  idToken(id: string): string | null {
    const stored = this.db.prepare<Pick<Unstored, 'idToken'>>('SELECT idToken FROM logins WHERE hash = ?');
    const row = this.inMemory(hashOf(id)) ?? stored.get(hashOf(id));
    return row === undefined || row.idToken === null ? null : decryptWithSecret(row.idToken, id);
  }

  /** Returns a new id that grants no access. It only marks the browser as known. */
  end(id: string, now = Date.now()): string {
    const next = newLoginId();
    const update = this.db.prepare(
      `UPDATE logins SET hash = ?, ended = ?, groups = '[]', facts = '{}', address = NULL, idToken = NULL
       WHERE hash = ?`,
    );
    this.endWith(hashOf(id), () => update.run(hashOf(next), now, hashOf(id)));
    return next;
  }

  /** Deletes the login of a browser that gets a new id. */
  forget(id: string): void {
    this.endWith(hashOf(id), () => this.db.prepare('DELETE FROM logins WHERE hash = ?').run(hashOf(id)));
  }

  private endWith(hash: string, write: () => unknown): void {
    if (this.unstored.delete(hash) || tryWrite(write)) return;
    if (this.db.prepare('SELECT 1 FROM logins WHERE hash = ?').get(hash) === undefined) return;
    this.unstoredEnds.add(hash);
    this.onUnstored();
  }

  /** Whether the login has ended only in memory, so that a restart would make it valid again. */
  isEndUnstored(id: string): boolean {
    return this.unstoredEnds.has(hashOf(id));
  }

  /** Returns a key for the browser with this id if this user has logged in there, otherwise null. */
  browserOf(id: string, name: string): string | null {
    const stored = this.db.prepare<Pick<Row, 'name'>>('SELECT name FROM logins WHERE hash = ?');
    const row = this.unstored.get(hashOf(id))?.row ?? stored.get(hashOf(id));
    return row?.name === name ? hashOf(id) : null;
  }
}
