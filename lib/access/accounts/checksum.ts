import type { Db } from '@/lib/store/sqlite/driver';
import { hashOf } from './hashes';

/** Changes when a user or a token is added, changed or removed, also by the command line. Using one does not change it. */
export function accountsChecksum(db: Db): string {
  const users = db.prepare('SELECT name, password, groups FROM users ORDER BY name').raw().all();
  const tokens = db.prepare('SELECT hash FROM tokens ORDER BY hash').raw().all();
  return hashOf(JSON.stringify([users, tokens]));
}
