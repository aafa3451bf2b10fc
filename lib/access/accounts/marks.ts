import type { Db } from '@/lib/store/sqlite/driver';
import { hashOf } from './hashes';

/** Shows that users or tokens were added, changed, disabled or removed, also by the command line. Using one changes nothing. */
export interface AccountMarks {
  readonly checksum: string;
  /** One for each enabled user and each token, which changes with its password or groups. */
  readonly entries: Set<string>;
}

/** A local user, a service token, or a personal token with its owner. */
export interface AccountName {
  readonly user: string | null;
  readonly token: string | null;
}

const userRows = 'SELECT name, password, groups FROM users WHERE disabled IS NULL';
const tokenRows = 'SELECT hash, groups FROM tokens';
const markOf = (row: unknown): string => hashOf(JSON.stringify(row ?? null)).slice(0, 24);

export function accountMarks(db: Db): AccountMarks {
  const users = db.prepare(`${userRows} ORDER BY name`).raw().all();
  const tokens = db.prepare(`${tokenRows} ORDER BY hash`).raw().all();
  const entries = new Set([...users, ...tokens].map(markOf));
  return { checksum: hashOf(JSON.stringify([users, tokens])), entries };
}

/** Returns the entries that an account depends on. One that no longer exists gets a mark that matches nothing. */
export function marksOfAccount(db: Db, { user, token }: AccountName): string[] {
  const ofUser = (): string => markOf(db.prepare(`${userRows} AND name = ?`).raw().get(user));
  if (token === null) return [ofUser()];
  const own = 'WHERE name = ? AND owner IS ?';
  const ofToken = markOf(db.prepare(`${tokenRows} ${own}`).raw().get(token, user));
  const isOfLocalUser = db.prepare(`SELECT 1 FROM tokens ${own} AND way = 'password'`).get(token, user);
  return isOfLocalUser === undefined ? [ofToken] : [ofToken, ofUser()];
}
