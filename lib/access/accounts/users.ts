import { parseStored } from '@/lib/base/stored-json';
import type { Db } from '@/lib/store/sqlite/driver';
import { hashOf, hashPassword, isPassword } from './hashes';
import { storedGroups } from './stored';

export interface LocalUser {
  readonly name: string;
  readonly groups: readonly string[];
  /** Epoch milliseconds. */
  readonly added: number;
}

interface UserUpdate {
  readonly password?: string | undefined;
  readonly groups?: readonly string[] | undefined;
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
    return this.db.prepare<Row>('SELECT * FROM users ORDER BY name').all().map(userOf);
  }

  find(name: string): LocalUser | null {
    const row = this.row(name);
    return row === undefined ? null : userOf(row);
  }

  private row(name: string): Row | undefined {
    return this.db.prepare<Row>('SELECT * FROM users WHERE name = ?').get(name);
  }

  /** Returns false if the name is taken. */
  async add(name: string, password: string, groups: readonly string[]): Promise<boolean> {
    const hash = await hashPassword(password);
    const insert = this.db.prepare(
      'INSERT INTO users (name, password, groups, added) VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING',
    );
    return insert.run(name, hash, JSON.stringify(groups), Date.now()).changes > 0;
  }

  /**
   * Returns false if there is no such user. Ends the user's logins, so that the new password and groups apply
   * immediately. The login with the id `keptLogin` continues, with the new groups.
   */
  async update(name: string, update: UserUpdate, keptLogin: string | null = null): Promise<boolean> {
    const hash = update.password === undefined ? null : await hashPassword(update.password);
    const groups = update.groups === undefined ? null : JSON.stringify(update.groups);
    // Both or neither: a new password must not leave the old logins valid.
    return this.db
      .transaction(() => {
        const { changes } = this.db
          .prepare(
            'UPDATE users SET password = coalesce(?, password), groups = coalesce(?, groups) WHERE name = ?',
          )
          .run(hash, groups, name);
        this.db
          .prepare(
            `UPDATE logins SET ended = iif(hash IS ?, NULL, ?), groups = coalesce(?, groups)
         WHERE name = ? AND way = 'password' AND ended IS NULL`,
          )
          .run(keptLogin === null ? null : hashOf(keptLogin), Date.now(), groups, name);
        return changes > 0;
      })
      .immediate();
  }

  /** Adds or updates a user. */
  async set(name: string, password: string, groups: readonly string[]): Promise<void> {
    if (this.row(name) === undefined && (await this.add(name, password, groups))) return;
    await this.update(name, { password, groups });
  }

  /** Also ends the user's logins. */
  remove(name: string): boolean {
    return this.db
      .transaction(() => {
        this.db.prepare("DELETE FROM logins WHERE name = ? AND way = 'password'").run(name);
        return this.db.prepare('DELETE FROM users WHERE name = ?').run(name).changes > 0;
      })
      .immediate();
  }

  /** The user with this name and password, or null. */
  async verified(name: string, password: string): Promise<LocalUser | null> {
    const row = this.row(name);
    const isCorrect = await isPassword(password, row?.password ?? null);
    return isCorrect && row !== undefined ? userOf(row) : null;
  }
}
