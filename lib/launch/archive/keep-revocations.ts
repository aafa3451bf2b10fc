import { existsSync } from 'node:fs';
import path from 'node:path';
import { Audit } from '@/lib/access/accounts/audit';
import { accountMigrations, accountsFile } from '@/lib/access/accounts/database';
import { Users } from '@/lib/access/accounts/users';
import { connectDatabase, type Db, type SqlValue } from '@/lib/store/sqlite/driver';
import { migrate } from '@/lib/store/sqlite/open';
import { isOwnEntry } from '../private-data';
import { AccountHistory, connectReadOnly, type TokenRow } from './account-history';
import { namesIn } from './capture';
import { keptPrefix } from './format';
import { revocationsIn, type Revocation } from './revocations';

/** Keeps a restore from giving back access that the replaced data had taken away. */

const repeatAdvice =
  'Repeat any removals of users and tokens, and changes of passwords and groups, since the archive.';

/**
 * Changes the unpacked accounts, and returns sentences about that. The folders of earlier restores count too, because an
 * interrupted restore, or one of an earlier archive, has left the latest accounts there.
 */
export function keepRevocations(staging: string, dataDir: string): string[] {
  const file = accountsFile(staging);
  if (!existsSync(file)) return [];
  const earlier = namesIn(dataDir).filter(
    (name) => name.startsWith(keptPrefix) && isOwnEntry(path.join(dataDir, name)),
  );
  const warnings: string[] = [];
  const revocations = [...earlier, '.'].flatMap((name) => {
    const replaced = accountsFile(path.join(dataDir, name));
    if (!existsSync(replaced)) return [];
    const found = compare(replaced, file);
    if (typeof found !== 'string') return found;
    if (name === '.')
      warnings.push(`${found}, so all users and tokens of the archive were restored. ${repeatAdvice}`);
    return [];
  });
  if (revocations.length === 0) return warnings;
  using db = connectDatabase(file);
  migrate(db, accountMigrations);
  const lines = revocations.flatMap((one) => apply(db, one) ?? []);
  if (lines.length === 0) return warnings;
  return [
    'These later changes of accounts stay in effect:',
    ...lines.map((line) => `  ${line}`),
    ...warnings,
  ];
}

/** Returns the reason if the two cannot be compared. */
function compare(replaced: string, restored: string): Revocation[] | string {
  try {
    using restoredDb = connectReadOnly(restored);
    using replacedDb = connectReadOnly(replaced);
    const archived = new AccountHistory(restoredDb);
    if (archived.users.size + archived.tokens.size + archived.logins().size === 0) return [];
    const found = revocationsIn(new AccountHistory(replacedDb), archived);
    return found ?? 'The replaced data shares no history with the archive';
  } catch (error) {
    return `The replaced accounts cannot be compared (${(error as Error).message.replace(/\.$/, '')})`;
  }
}

const tokenName = ({ name, owner }: TokenRow): string =>
  owner === null ? `token "${name}"` : `token "${name}" of "${owner}"`;

/** Returns a sentence, or null if there is nothing to say, as when another folder had the same change. */
function apply(db: Db, revocation: Revocation): string | null {
  const changes = (sql: string, ...values: SqlValue[]): boolean => db.prepare(sql).run(...values).changes > 0;
  const dropGroups = (table: string, column: string, key: string, lost: readonly string[]): boolean => {
    const isLost = 'value IN (SELECT value FROM json_each(?1))';
    return changes(
      `UPDATE ${table} SET groups = (SELECT json_group_array(value) FROM json_each(groups) WHERE NOT ${isLost})
       WHERE ${column} = ?2 AND EXISTS (SELECT 1 FROM json_each(groups) WHERE ${isLost})`,
      JSON.stringify(lost),
      key,
    );
  };
  const audited = (act: string, details: Record<string, unknown>, sentence: string): string => {
    const reason = 'Kept from the data that a restore replaced';
    const entry = { at: Date.now(), who: 'console', from: null, cluster: null, path: null, reason };
    new Audit(db).note({ ...entry, act, result: 'done', details });
    return sentence;
  };
  if (revocation.kind === 'login') {
    changes('UPDATE logins SET ended = ?, idToken = NULL WHERE hash = ?', Date.now(), revocation.hash);
    return null;
  }
  if ('token' in revocation) {
    const { token } = revocation;
    if (revocation.kind === 'tokenGroups')
      return dropGroups('tokens', 'hash', token.hash, revocation.lost)
        ? `The ${tokenName(token)} stays out of the groups ${revocation.lost.join(', ')}.`
        : null;
    if (!changes('DELETE FROM tokens WHERE hash = ?', token.hash)) return null;
    return audited(
      'tokenRemove',
      { name: token.name, owner: token.owner },
      `The ${tokenName(token)} stays removed.`,
    );
  }
  const { name } = revocation;
  const users = new Users(db);
  changes(
    "UPDATE logins SET ended = ? WHERE name = ? AND way = 'password' AND ended IS NULL",
    Date.now(),
    name,
  );
  switch (revocation.kind) {
    case 'user':
      return users.remove(name) ? audited('userRemove', { name }, `The user "${name}" stays removed.`) : null;
    case 'disabled':
      if (users.find(name) === null) return null;
      users.setDisabled(name, true);
      return audited('userDisable', { name }, `The user "${name}" stays disabled.`);
    case 'groups': {
      if (!dropGroups('users', 'name', name, revocation.lost)) return null;
      const sentence = `The user "${name}" stays out of the groups ${revocation.lost.join(', ')}.`;
      return audited('userEdit', { name, groups: users.findEvenDisabled(name)?.groups }, sentence);
    }
    case 'password': {
      // A user who was removed and added again is another account, which must not inherit the first one's jobs.
      const { password, added } = revocation.present;
      const sql = 'UPDATE users SET password = ?1, added = ?2 WHERE name = ?3 AND password != ?1';
      if (!changes(sql, password, added, name)) return null;
      return audited('passwordReset', { name }, `The user "${name}" keeps the later password.`);
    }
  }
}
