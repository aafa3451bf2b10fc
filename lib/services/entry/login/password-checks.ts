import 'server-only';
import type { LdapLogin } from '@/lib/config/access-settings';
import { consoleHost } from '@/lib/config/host';
import { accounts } from '@/lib/services/core/access/accounts';
import type { Known } from './begin';
import { knownByLdap } from './ldap';

/** One of the places that know passwords. */
export interface PasswordCheck {
  readonly way: 'password' | 'ldap';
  /** So many are asked together. */
  readonly atOnceMax: number;
  /** Who has this name and password; null where nobody has. Throws where it cannot be known, such as a server that is down. */
  readonly known: (name: string, password: string) => Promise<Known | null>;
}

const localUser: PasswordCheck = {
  way: 'password',
  // Two of Node's four threads, so that files are still read and names found while many try.
  atOnceMax: 2,
  async known(name, password) {
    const user = await accounts().users.verified(name, password);
    return user === null ? null : { name: user.name, groups: user.groups, way: 'password', facts: {} };
  },
};

const inDirectory = (login: LdapLogin): PasswordCheck => ({
  way: 'ldap',
  atOnceMax: 20,
  known: (name, password) => knownByLdap(login, name, password),
});

/** In the order in which they are asked. */
export function passwordChecks(): readonly PasswordCheck[] {
  const login = consoleHost().settings.access.login;
  if (login === null) return [];
  const { users, ldap } = login;
  return [...(users ? [localUser] : []), ...(ldap === null ? [] : [inDirectory(ldap)])];
}
