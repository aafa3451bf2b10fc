import { parseStored } from '@/lib/base/stored-json';
import { tryWrite } from '@/lib/store/sqlite/disk-failure';
import type { Db } from '@/lib/store/sqlite/driver';
import { storedGroups } from './stored';

/** The latest that a proxy, a provider or a directory has said about each user. Unlike a login, it outlasts a logout. */

export interface ExternalUser {
  readonly way: 'proxy' | 'oidc' | 'ldap';
  readonly name: string;
  /** The stable id at the provider or directory. A proxy sends none. */
  readonly subject: string | null;
  readonly groups: readonly string[];
}

type Name = Pick<ExternalUser, 'way' | 'name'>;

const keyOf = ({ way, name }: Name): string => `${way} ${name}`;
const notedMax = 1_000;

export class ExternalUsers {
  /** Avoids a write for every request through a proxy. */
  private readonly noted = new Map<string, string>();
  /** What the disk did not accept. It applies at once, because it may take permissions away. */
  private readonly unstored = new Map<string, ExternalUser>();

  /** `onUnstored` is called when something waits for `storePending`. */
  constructor(
    private readonly db: Db,
    private readonly onUnstored: () => void,
  ) {}

  note(user: ExternalUser): void {
    const key = keyOf(user);
    const text = JSON.stringify([user.subject, user.groups]);
    if (this.noted.get(key) === text) return;
    if (this.noted.size >= notedMax) this.noted.clear();
    this.unstored.set(key, user);
    if (!tryWrite(() => this.storePending())) this.onUnstored();
    this.noted.set(key, text);
  }

  find({ way, name }: Name): ExternalUser | null {
    const unstored = this.unstored.get(keyOf({ way, name }));
    if (unstored !== undefined) return unstored;
    const row = this.db
      .prepare<{ subject: string | null; groups: string }>(
        'SELECT subject, groups FROM externalUsers WHERE way = ? AND name = ?',
      )
      .get(way, name);
    if (row === undefined) return null;
    return { way, name, subject: row.subject, groups: parseStored(storedGroups, row.groups, `user ${name}`) };
  }

  /** Throws if the disk still does not accept it. */
  storePending(): void {
    for (const [key, { way, name, subject, groups }] of this.unstored) {
      const text = JSON.stringify(groups);
      this.db
        .prepare('INSERT OR REPLACE INTO externalUsers VALUES (?, ?, ?, ?)')
        .run(way, name, subject, text);
      // Work that was started before a rename has the former name.
      if (subject !== null)
        this.db
          .prepare('UPDATE externalUsers SET groups = ? WHERE way = ? AND subject = ? AND name <> ?')
          .run(text, way, subject, name);
      this.unstored.delete(key);
    }
  }
}
