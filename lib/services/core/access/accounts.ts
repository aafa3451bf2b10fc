import 'server-only';
import { Audit } from '@/lib/access/accounts/audit';
import { openAccounts } from '@/lib/access/accounts/database';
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
import { catchUpLater, watchDatabase } from '../disk/disk-state';

export const accounts = singleton('accounts', () => {
  const { settings } = consoleHost();
  const db = openAccounts(settings.dataDir);
  onStop('databases', () => {
    accounts.drop();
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
    users: new Users(db),
    logins,
    tokens,
    externalUsers,
    audit: new Audit(db, settings.audit, retentionNow, futureFrom),
    marks: (): AccountMarks => accountMarks(db),
    marksOf: (account: AccountName): string[] => marksOfAccount(db, account),
  };
});
