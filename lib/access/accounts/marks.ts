import type { Db } from '@/lib/store/sqlite/driver';
import { hashOf } from './hashes';

/** Shows that users or tokens were added, changed or removed, also by the command line. Using one changes nothing. */
export interface AccountMarks {
  readonly checksum: string;
  /** One for each user and token, which changes with its password or groups. */
  readonly entries: Set<string>;
}

export function accountMarks(db: Db): AccountMarks {
  const users = db.prepare('SELECT name, password, groups FROM users ORDER BY name').raw().all();
  const tokens = db.prepare('SELECT hash, groups FROM tokens ORDER BY hash').raw().all();
  const entries = [...users, ...tokens].map((row) => JSON.stringify(row));
  return { checksum: hashOf(JSON.stringify([users, tokens])), entries: new Set(entries) };
}
