import 'server-only';
import type { LdapLogin } from '@/lib/config/access-settings';
import { consoleHost } from '@/lib/config/host';
import { accounts } from '@/lib/services/core/access/accounts';
import type { AuthenticatedUser } from './begin';
import { authenticateByLdap, type OnFound } from './ldap';

// A new login method needs its settings in lib/config (access-schema.ts, access-settings.ts and resolve-access.ts), and
// its name in lib/api/login.ts and lib/access/accounts/logins.ts. person.ts and stored-actor.ts in
// lib/services/core/access need its name too, and the stable id of its users, which approval compares. List it here if
// it checks passwords, and in me.ts for the login page.

export interface PasswordCheck {
  readonly way: 'password' | 'ldap';
  readonly atOnceMax: number;
  /** Returns the user, or null if the name or password is wrong. Throws if it cannot check, as when a server is down. */
  readonly verify: (name: string, password: string, onFound: OnFound) => Promise<AuthenticatedUser | null>;
}

export const localUserCheck: PasswordCheck = {
  way: 'password',
  // Two of Node's four pool threads, so that file reads and DNS lookups still work during many login attempts.
  atOnceMax: 2,
  async verify(name, password) {
    const user = await accounts().users.verified(name, password);
    return user === null ? null : { name: user.name, groups: user.groups, way: 'password', facts: {} };
  },
};

const ldapCheck = (login: LdapLogin): PasswordCheck => ({
  way: 'ldap',
  atOnceMax: 20,
  verify: (name, password, onFound) => authenticateByLdap(login, name, password, onFound),
});

/** Returns the methods in the order in which they are tried. */
export function passwordChecks(): readonly PasswordCheck[] {
  const login = consoleHost().settings.access.login;
  if (login === null) return [];
  const { users, ldap } = login;
  return [...(users ? [localUserCheck] : []), ...(ldap === null ? [] : [ldapCheck(ldap)])];
}
