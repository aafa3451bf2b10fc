import { parseStored } from '@/lib/base/stored-json';
import type { Db } from '@/lib/store/sqlite/driver';
import { hashOf, hashPassword, isPassword } from './hashes';
import { storedGroups } from './stored';

export interface LocalUser {
  readonly name: string;
  readonly groups: readonly string[];
  /** Epoch milliseconds. */
  readonly added: number;
  /** When the user was disabled, or null. */
  readonly disabled: number | null;
  /** A random text, which disabling the user replaces. Browsers keep the user's data only while it is current. */
  readonly stamp: string;
}

interface UserUpdate {
  readonly password?: string | undefined;
  readonly groups?: readonly string[] | undefined;
}

interface Row extends Omit<LocalUser, 'groups'> {
  readonly password: string;
  readonly groups: string;
}

const newStamp = 'lower(hex(randomblob(16)))';

const userOf = ({ name, groups, added, disabled, stamp }: Row): LocalUser => ({
  name,
  groups: parseStored(storedGroups, groups, `user ${name}`),
  added,
  disabled,
  stamp,
});

export class Users {
  constructor(private readonly db: Db) {}

  /** Includes disabled users. */
  list(): LocalUser[] {
    return this.db.prepare<Row>('SELECT * FROM users ORDER BY name').all().map(userOf);
  }

  /** Returns null for a disabled user too, so that nothing acts on their behalf. */
  find(name: string): LocalUser | null {
    const user = this.findEvenDisabled(name);
    return user?.disabled === null ? user : null;
  }

  findEvenDisabled(name: string): LocalUser | null {
    const row = this.row(name);
    return row === undefined ? null : userOf(row);
  }

  addedAt(time: number): LocalUser[] {
    return this.db.prepare<Row>('SELECT * FROM users WHERE added = ?').all(time).map(userOf);
  }

  private row(name: string): Row | undefined {
    return this.db.prepare<Row>('SELECT * FROM users WHERE name = ?').get(name);
  }

  /** Returns false if the name is taken. */
  async add(name: string, password: string, groups: readonly string[]): Promise<boolean> {
    const hash = await hashPassword(password);
    const insert = this.db.prepare(
      `INSERT INTO users (name, password, groups, added, stamp) VALUES (?, ?, ?, ?, ${newStamp})
       ON CONFLICT DO NOTHING`,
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

  /** Returns false if there is no such user. Ends their logins, and suspends their tokens. */
  setDisabled(name: string, isDisabled: boolean): boolean {
    return this.db
      .transaction(() => {
        const row = this.row(name);
        if (row === undefined) return false;
        if (isDisabled === (row.disabled !== null)) return true;
        const now = Date.now();
        this.db
          .prepare(`UPDATE users SET disabled = ?, stamp = ${newStamp} WHERE name = ?`)
          .run(isDisabled ? now : null, name);
        // Enabling does this too, because a login may have begun while another process disabled the user.
        this.db
          .prepare("UPDATE logins SET ended = ? WHERE name = ? AND way = 'password' AND ended IS NULL")
          .run(now, name);
        return true;
      })
      .immediate();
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

  /** The enabled user with this name and password, or null. A disabled one takes as long as any other. */
  async verified(name: string, password: string): Promise<LocalUser | null> {
    const row = this.row(name);
    const isCorrect = await isPassword(password, row?.password ?? null);
    // The account may have changed while the password was hashed.
    return isCorrect && this.row(name)?.password === row?.password ? this.find(name) : null;
  }
}
