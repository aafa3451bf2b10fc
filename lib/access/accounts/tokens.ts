import type { TokenLimits } from '../grants';
import { parseStored, parseStoredOrNull } from '@/lib/base/stored-json';
import type { Db } from '@/lib/store/sqlite/driver';
import { hashOf, newToken } from './hashes';
import type { LoginMethod } from './logins';
import { storedGroups, storedTokenLimits } from './stored';
import { tryWrite } from '@/lib/store/sqlite/disk-failure';

/** API tokens. A personal token belongs to a user. A service token has no owner, and roles refer to it by name. */

/** The precision of the last-use time. */
const usedEveryMs = 60_000;
/** This much of the hash identifies a token but does not help to guess it. */
const idLength = 16;

export type OwnerLoginMethod = LoginMethod | 'proxy';

export interface TokenRecord {
  readonly id: string;
  /** Unique per owner. */
  readonly name: string;
  readonly owner: string | null;
  readonly way: OwnerLoginMethod | null;
  /** The owner's stable id at the provider or directory. It survives a rename. */
  readonly subject: string | null;
  /** The owner's groups at the last login. */
  readonly groups: readonly string[];
  readonly limits: TokenLimits | null;
  readonly made: number;
  /** The expiry time, or null if the token never expires. */
  readonly ends: number | null;
  readonly used: number | null;
  readonly usedFrom: string | null;
  /** The owner is a disabled user. */
  readonly isSuspended: boolean;
}

export type NewToken = Omit<
  TokenRecord,
  'id' | 'way' | 'subject' | 'made' | 'used' | 'usedFrom' | 'isSuspended'
> & {
  readonly way?: OwnerLoginMethod | null;
  readonly subject?: string | null;
};

interface Row extends Omit<TokenRecord, 'id' | 'groups' | 'limits' | 'isSuspended'> {
  readonly hash: string;
  readonly groups: string;
  readonly limits: string | null;
  readonly ownerDisabled: number | null;
}

const tokenRows =
  'SELECT *, (SELECT disabled FROM users WHERE name = tokens.owner) AS ownerDisabled FROM tokens';

function tokenOf({ hash, groups, limits, ...row }: Row): TokenRecord {
  const { name, owner, way, subject, made, ends, used, usedFrom } = row;
  return {
    id: hash.slice(0, idLength),
    name,
    owner,
    way,
    subject,
    groups: parseStored(storedGroups, groups, `token ${name}`),
    limits: parseStoredOrNull(storedTokenLimits, limits, `token ${name}`),
    made,
    ends,
    used,
    usedFrom,
    isSuspended: row.ownerDisabled !== null,
  };
}

export class Tokens {
  /** The login method and groups last written for each owner. Avoids a write for every request through a proxy. */
  private readonly syncedGroups = new Map<string, string>();

  /** Groups that the disk did not accept. They apply at once, because they may take permissions away. */
  private readonly unstoredGroups = new Map<string, Pick<Row, 'way' | 'groups'>>();

  /** `onUnstored` is called when something waits for `storePending`. */
  constructor(
    private readonly db: Db,
    private readonly onUnstored: () => void = () => undefined,
  ) {}

  private recordOf(row: Row): TokenRecord {
    return tokenOf({ ...row, ...(row.owner !== null && this.unstoredGroups.get(row.owner)) });
  }

  list(): TokenRecord[] {
    return this.db
      .prepare<Row>(`${tokenRows} ORDER BY owner, name`)
      .all()
      .map((row) => this.recordOf(row));
  }

  /** Returns the token's text, which is available only now, or null if the owner already has a token of this name. */
  add(token: NewToken): string | null {
    const text = newToken();
    const { changes } = this.db
      .prepare(
        `INSERT INTO tokens (hash, name, owner, way, subject, groups, limits, made, ends) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)
         ON CONFLICT DO NOTHING`,
      )
      .run(
        hashOf(text),
        token.name,
        token.owner,
        token.way ?? null,
        token.subject ?? null,
        JSON.stringify(token.groups),
        token.limits === null ? null : JSON.stringify(token.limits),
        Date.now(),
        token.ends,
      );
    return changes > 0 ? text : null;
  }

  /** Removes a personal token, or a service token if `owner` is null. */
  remove(name: string, owner: string | null = null): boolean {
    const remove = this.db.prepare('DELETE FROM tokens WHERE name = ? AND owner IS ?');
    return remove.run(name, owner).changes > 0;
  }

  /** Returns how many tokens the user had. */
  removeAllOf(owner: string): number {
    return this.db.prepare('DELETE FROM tokens WHERE owner = ?').run(owner).changes;
  }

  /** Also returns an expired or suspended token, so that the error can say so. */
  find(text: string, address: string | null, now = Date.now()): TokenRecord | null {
    const row = this.db.prepare<Row>(`${tokenRows} WHERE hash = ?`).get(hashOf(text));
    if (row === undefined) return null;
    if (Math.abs(now - (row.used ?? 0)) > usedEveryMs || row.usedFrom !== address)
      tryWrite(() =>
        this.db
          .prepare('UPDATE tokens SET used = ?, usedFrom = ? WHERE hash = ?')
          .run(now, address, row.hash),
      );
    return this.recordOf(row);
  }

  /** Updates the groups of a user's tokens after a login. */
  syncGroups(owner: string, way: OwnerLoginMethod, groups: readonly string[]): void {
    const text = JSON.stringify(groups);
    if (this.syncedGroups.get(owner) === way + text) return;
    if (this.syncedGroups.size >= 1_000) this.syncedGroups.clear();
    this.syncedGroups.set(owner, way + text);
    if (this.db.prepare('SELECT 1 FROM tokens WHERE owner = ?').get(owner) === undefined) return;
    this.unstoredGroups.set(owner, { way, groups: text });
    if (!tryWrite(() => this.storePending())) this.onUnstored();
  }

  /** Throws if the disk still does not accept it. */
  storePending(): void {
    for (const [owner, { way, groups }] of this.unstoredGroups) {
      this.db.prepare('UPDATE tokens SET groups = ?, way = ? WHERE owner = ?').run(groups, way, owner);
      this.unstoredGroups.delete(owner);
    }
  }
}
