import type { Right } from '../rights';
import { parseStored, parseStoredOrNull } from '@/lib/base/stored-json';
import type { Db } from '@/lib/store/sqlite/open';
import { hashOf, newToken } from './hashes';
import type { LoginWay } from './logins';
import { storedGroups, storedTokenLimits } from './stored';

/** Tokens with which programs ask. Each belongs to a person, or to nobody and has rights by its own name. */

/** How exact the last use is. */
const usedEveryMs = 60_000;
/** Enough of a hash to find a token by, and no help in guessing it. */
const idLength = 16;

/** What a token may do at most; null for everything that its owner may. */
export interface TokenLimits {
  readonly can: readonly Right[];
  readonly clusters: readonly string[] | null;
  readonly paths: readonly string[] | null;
}

/** How its owner logs in. */
export type OwnerWay = LoginWay | 'proxy';

export interface TokenRecord {
  readonly id: string;
  /** No two of one owner are the same. */
  readonly name: string;
  readonly owner: string | null;
  readonly way: OwnerWay | null;
  /** What the owner's provider or directory calls the owner, whatever the name is. */
  readonly subject: string | null;
  /** The owner's, as of the last login. */
  readonly groups: readonly string[];
  readonly limits: TokenLimits | null;
  readonly made: number;
  /** Null for one that does not end. */
  readonly ends: number | null;
  readonly used: number | null;
  readonly usedFrom: string | null;
}

export type NewToken = Omit<TokenRecord, 'id' | 'way' | 'subject' | 'made' | 'used' | 'usedFrom'> & {
  readonly way?: OwnerWay | null;
  readonly subject?: string | null;
};

interface Row extends Omit<TokenRecord, 'id' | 'groups' | 'limits'> {
  readonly hash: string;
  readonly groups: string;
  readonly limits: string | null;
}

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
  };
}

export class Tokens {
  /** By owner, what their tokens have: each request that comes through a proxy says it again. */
  private readonly followed = new Map<string, string>();

  constructor(private readonly db: Db) {}

  list(): TokenRecord[] {
    return (this.db.prepare('SELECT * FROM tokens ORDER BY owner, name').all() as Row[]).map(tokenOf);
  }

  /** The token's text, which is told once; null where its owner has one of this name. */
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

  /** One with a name of its own, or that of a person. */
  remove(name: string, owner: string | null = null): boolean {
    const remove = this.db.prepare('DELETE FROM tokens WHERE name = ? AND owner IS ?');
    return remove.run(name, owner).changes > 0;
  }

  /** Also one that has ended, so that the answer can say so. */
  find(text: string, address: string | null, now = Date.now()): TokenRecord | null {
    const row = this.db.prepare('SELECT * FROM tokens WHERE hash = ?').get(hashOf(text)) as Row | undefined;
    if (row === undefined) return null;
    if (now - (row.used ?? 0) > usedEveryMs || row.usedFrom !== address)
      this.db.prepare('UPDATE tokens SET used = ?, usedFrom = ? WHERE hash = ?').run(now, address, row.hash);
    return tokenOf(row);
  }

  /** Somebody logged in: from now on their tokens have the groups that they have now. */
  follow(owner: string, way: OwnerWay, groups: readonly string[]): void {
    const text = JSON.stringify(groups);
    if (this.followed.get(owner) === way + text) return;
    if (this.followed.size >= 1_000) this.followed.clear();
    this.followed.set(owner, way + text);
    this.db.prepare('UPDATE tokens SET groups = ?, way = ? WHERE owner = ?').run(text, way, owner);
  }
}
