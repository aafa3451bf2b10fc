import { parseStored } from '@/lib/base/stored-json';
import type { Db } from '@/lib/store/sqlite/open';
import { hashPassword, isPassword } from './hashes';
import { storedGroups } from './stored';

export interface LocalUser {
  readonly name: string;
  readonly groups: readonly string[];
  /** Epoch milliseconds. */
  readonly added: number;
}

interface Row {
  readonly name: string;
  readonly password: string;
  readonly groups: string;
  readonly added: number;
}

const userOf = ({ name, groups, added }: Row): LocalUser => ({
  name,
  groups: parseStored(storedGroups, groups, `user ${name}`),
  added,
});

export class Users {
  constructor(private readonly db: Db) {}

  list(): LocalUser[] {
    return (this.db.prepare('SELECT * FROM users ORDER BY name').all() as Row[]).map(userOf);
  }

  find(name: string): LocalUser | null {
    const row = this.row(name);
    return row === undefined ? null : userOf(row);
  }

  private row(name: string): Row | undefined {
    return this.db.prepare('SELECT * FROM users WHERE name = ?').get(name) as Row | undefined;
  }

  /** Adds or updates a user. Ends the user's logins, so that the new password and groups apply immediately. */
  async set(name: string, password: string, groups: readonly string[]): Promise<void> {
    const hash = await hashPassword(password);
    this.db
      .prepare(
        `INSERT INTO users (name, password, groups, added) VALUES (?, ?, ?, ?)
         ON CONFLICT (name) DO UPDATE SET password = excluded.password, groups = excluded.groups`,
      )
      .run(name, hash, JSON.stringify(groups), Date.now());
    this.db
      .prepare("UPDATE logins SET ended = ? WHERE name = ? AND way = 'password' AND ended IS NULL")
      .run(Date.now(), name);
  }

  /** Also ends the user's logins. */
  remove(name: string): boolean {
    this.db.prepare("DELETE FROM logins WHERE name = ? AND way = 'password'").run(name);
    return this.db.prepare('DELETE FROM users WHERE name = ?').run(name).changes > 0;
  }

  /** The user with this name and password, or null. */
  async verified(name: string, password: string): Promise<LocalUser | null> {
    const row = this.row(name);
    const isCorrect = await isPassword(password, row?.password ?? null);
    return isCorrect && row !== undefined ? userOf(row) : null;
  }
}
