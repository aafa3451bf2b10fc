import 'server-only';
import { connect, isIP } from 'node:net';
import { connect as connectTls, type ConnectionOptions } from 'node:tls';
import {
  Client,
  Filter,
  InvalidCredentialsError,
  OperationsError,
  type ClientOptions,
  type Entry,
} from 'ldapts';
import { ApiError } from '@/lib/api/errors';
import { systemAuthorities } from '@/lib/client/authorities';
import type { LdapLogin } from '@/lib/config/access-settings';
import { consoleHost } from '@/lib/config/host';
import type { AuthenticatedUser } from './begin';
import { domainOf, groupNames, nameAttributes, nameIn, textsOf } from './ldap-names';

/**
 * LDAP login: finds the user's entry, and verifies the password by binding as that entry. Referrals are not followed,
 * because the other server would receive the password.
 */

/** Short, because the user is waiting. */
const timeoutMs = 8_000;
const groupsMax = 5_000;

function tlsOf({ url, ca }: LdapLogin): ConnectionOptions {
  const host = new URL(url.replace(/^ldaps?:/, 'https:')).hostname.replace(/^\[|\]$/g, '');
  const trusted = { ca: [...systemAuthorities(), ...(ca === null ? [] : [ca])], host };
  return isIP(host) === 0 ? { ...trusted, servername: host } : trusted;
}

/** Fills in a configured filter. `*`, parentheses and backslashes in values are escaped to prevent LDAP injection. */
function filterOf(template: string, values: Readonly<Record<string, string>>): string {
  return template.replace(/\{(\w+)\}/g, (whole, name: string) => {
    const value = values[name];
    return value === undefined ? whole : Filter.escape(value);
  });
}

class Directory {
  private readonly client: Client;
  private isUsed = false;

  constructor(private readonly login: LdapLogin) {
    const limits = { url: login.url, timeout: timeoutMs, connectTimeout: timeoutMs };
    const opened = <Connection>(open: () => Connection): Connection => {
      // ldapts reconnects automatically, and would then send the next password without StartTLS.
      if (this.isUsed) throw new Error('the server closed the connection');
      this.isUsed = true;
      return open();
    };
    const options: ClientOptions = login.url.startsWith('ldaps:')
      ? {
          ...limits,
          // Only for ldaps: with these options, ldapts would use TLS on an ldap:// port too.
          tlsOptions: tlsOf(login),
          createSecureConnection: ((port: number, host: string, tls: ConnectionOptions) =>
            opened(() => connectTls(port, host, tls))) as typeof connectTls,
        }
      : {
          ...limits,
          createConnection: ((port: number, host: string) =>
            opened(() => connect(port, host))) as typeof connect,
        };
    this.client = new Client(options);
  }

  close(): void {
    // Not awaited, because it waits for the server to close the connection.
    this.client.unbind().catch(() => undefined);
  }

  private async entries(user: string): Promise<readonly Entry[]> {
    const { base, userFilter } = this.login;
    const { searchEntries } = await this.client.search(base, {
      filter: filterOf(userFilter, { user }),
      attributes: [...nameAttributes(userFilter), 'memberOf'],
      sizeLimit: 2,
    });
    return searchEntries;
  }

  private async bindAsSearcher(): Promise<void> {
    const { bind } = this.login;
    if (bind !== null) await this.client.bind(bind.dn, bind.password.reveal());
  }

  private async findUser(user: string, password: string): Promise<readonly Entry[]> {
    if (this.login.bind !== null) {
      await this.bindAsSearcher();
      return this.entries(user);
    }
    try {
      return await this.entries(user);
    } catch (error) {
      const domain = domainOf(this.login.base);
      // Active Directory rejects anonymous searches, but accepts user@domain instead of a DN.
      if (!(error instanceof OperationsError) || domain === null) throw error;
      if (!(await this.accepts(user.includes('@') ? user : `${user}@${domain}`, password))) return [];
      return this.entries(user);
    }
  }

  private async accepts(dn: string, password: string): Promise<boolean> {
    try {
      await this.client.bind(dn, password);
      return true;
    } catch (error) {
      if (!(error instanceof InvalidCredentialsError)) throw error;
      // Active Directory reports here whether the password has expired or the account is locked.
      consoleHost().log.info(
        { event: 'ldapRefused', dn, reason: error.message },
        'the LDAP server rejected a password',
      );
      return false;
    }
  }

  private async groupsOf(entry: Entry, user: string): Promise<readonly string[]> {
    const { base, groupFilter } = this.login;
    const own = textsOf(entry['memberOf']);
    if (groupFilter === null) return groupNames(own);
    const { searchEntries } = await this.client.search(base, {
      filter: filterOf(groupFilter, { user, dn: entry.dn }),
      attributes: ['cn'],
      paged: true,
    });
    return groupNames([...own, ...searchEntries.map(({ dn }) => dn)]).slice(0, groupsMax);
  }

  async authenticate(typed: string, password: string): Promise<AuthenticatedUser | null> {
    if (this.login.startTls) await this.client.startTLS(tlsOf(this.login));
    const entries = await this.findUser(typed, password);
    const [entry] = entries;
    if (entries.length > 1)
      consoleHost().log.warn(
        { event: 'ldapAmbiguous', name: typed, entries: entries.map(({ dn }) => dn) },
        'several LDAP entries have this name, so nobody can log in with it',
      );
    if (entry === undefined || entries.length > 1 || !(await this.accepts(entry.dn, password))) return null;
    // The directory ignores case and spaces, but roles do not, so use the directory's spelling.
    const { userFilter } = this.login;
    const name = nameIn(entry, userFilter);
    if (name === null)
      throw new Error(
        `${entry.dn} has no name that the console may read (${nameAttributes(userFilter).join(', ')})`,
      );
    await this.bindAsSearcher();
    const groups = await this.groupsOf(entry, name);
    return { name, groups, way: 'ldap', facts: { dn: entry.dn, server: this.login.url } };
  }
}

/** Returns null if the name or the password is wrong. */
export async function authenticateByLdap(
  login: LdapLogin,
  name: string,
  password: string,
): Promise<AuthenticatedUser | null> {
  // A bind without a password is anonymous, and always succeeds.
  if (name.trim() === '' || password === '') return null;
  const directory = new Directory(login);
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error(`no answer within ${timeoutMs / 1_000} s`)), timeoutMs);
  });
  try {
    return await Promise.race([directory.authenticate(name.trim(), password), timeout]);
  } catch (cause) {
    consoleHost().log.error(
      { event: 'ldapFailed', server: login.url, err: cause },
      'the LDAP request failed',
    );
    throw new ApiError(
      'LOGIN_UNAVAILABLE',
      'The LDAP server cannot check passwords at the moment. The log of the console has the reason.',
      {},
      { cause },
    );
  } finally {
    clearTimeout(timer);
    directory.close();
  }
}
