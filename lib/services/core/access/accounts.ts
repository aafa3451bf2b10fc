import 'server-only';
import { Audit } from '@/lib/access/accounts/audit';
import { accountsFile, openAccounts } from '@/lib/access/accounts/database';
import { ExternalUsers } from '@/lib/access/accounts/external-users';
import { Logins } from '@/lib/access/accounts/logins';
import {
  accountMarks,
  marksOfAccount,
  type AccountMarks,
  type AccountName,
} from '@/lib/access/accounts/marks';
import { Tokens } from '@/lib/access/accounts/tokens';
import { Users } from '@/lib/access/accounts/users';
import { consoleHost, onStop } from '@/lib/config/host';
import { singleton } from '@/lib/config/singleton';
import { futureFrom, retentionNow } from '@/lib/config/retention-clock';
import { SharedWal } from '@/lib/store/sqlite/shared-wal';
import { catchUpLater, watchDatabase } from '../disk/disk-state';

const opened = singleton('accounts', () => {
  const { settings } = consoleHost();
  const db = openAccounts(settings.dataDir);
  const wal = new SharedWal(db, accountsFile(settings.dataDir));
  onStop('databases', () => {
    opened.drop();
    wal.close();
    db.close();
  });
  const logins: Logins = new Logins(
    db,
    () => catchUpLater('logins', () => logins.storePending()),
    retentionNow,
  );
  const tokens: Tokens = new Tokens(db, () => catchUpLater('tokenGroups', () => tokens.storePending()));
  const externalUsers: ExternalUsers = new ExternalUsers(db, () =>
    catchUpLater('externalUsers', () => externalUsers.storePending()),
  );
  watchDatabase(db);
  return {
    wal,
    users: new Users(db),
    logins,
    tokens,
    externalUsers,
    audit: new Audit(db, settings.audit, retentionNow, futureFrom),
    marks: (): AccountMarks => accountMarks(db),
    marksOf: (account: AccountName): string[] => marksOfAccount(db, account),
  };
});

export function accounts(): Omit<ReturnType<typeof opened>, 'wal'> {
  const all = opened();
  try {
    all.wal.limit();
  } catch (error) {
    consoleHost().log.warn({ event: 'checkpointFailed', err: error }, 'access.db could not be checkpointed');
  }
  return all;
}
