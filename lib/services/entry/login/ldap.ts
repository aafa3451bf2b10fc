import 'server-only';
import { connect } from 'node:net';
import { connect as connectTls, type ConnectionOptions } from 'node:tls';
import {
  Client,
  Filter,
  InvalidCredentialsError,
  OperationsError,
  type ClientOptions,
  type Entry,
} from 'ldapts';
import { domainOf, foldedName } from '@/lib/access/dn';
import { ApiError, isApiError } from '@/lib/api/errors';
import { systemAuthorities } from '@/lib/client/authorities';
import { tlsName } from '@/lib/client/tls-name';
import type { LdapLogin } from '@/lib/config/access-settings';
import { consoleHost } from '@/lib/config/host';
import type { AuthenticatedUser } from './begin';
import {
  groupNames,
  isInDomain,
  nameAttributes,
  namedFilter,
  nameIn,
  netbiosAttribute,
  qualifiedName,
  valuesOf,
} from './ldap-names';

// ldapts has almost no dependencies, and escapes what people type.

/**
 * LDAP login: finds the user's entry, and verifies the password by binding as that entry. Referrals are not followed,
 * because the other server would receive the password.
 */

/** Short, because the user is waiting. */
const timeoutMs = 8_000;
const groupsMax = 5_000;

function tlsOf({ url, ca }: LdapLogin): ConnectionOptions {
  const host = new URL(url.replace(/^ldaps?:/, 'https:')).hostname;
  // `ca` may hold only the issuing authority, without its root.
  return {
    ca: [...systemAuthorities(), ...(ca === null ? [] : [ca])],
    allowPartialTrustChain: true,
    ...tlsName(host),
  };
}

/** Fills in a configured filter. `*`, parentheses and backslashes in values are escaped to prevent LDAP injection. */
function filterOf(template: string, values: Readonly<Record<string, string>>): string {
  return template.replace(/\{(\w+)\}/g, (whole, name: string) => {
    const value = values[name];
    return value === undefined ? whole : Filter.escape(value);
  });
}

interface Candidates {
  readonly entries: readonly Entry[];
  /** Whether `userFilter` found them by the typed name. */
  readonly isFiltered: boolean;
}

/** Receives the entry's user name before its password is checked. It may throw TOO_MANY to prevent the check. */
export type OnFound = (name: string) => void;

function logAmbiguous(name: string, entries: readonly Entry[]): void {
  consoleHost().log.warn(
    { event: 'ldapAmbiguous', name, entries: entries.map(({ dn }) => dn) },
    'several LDAP entries have this name, so nobody can log in with it',
  );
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

  private async entries(filter: string): Promise<readonly Entry[]> {
    const { base, userFilter } = this.login;
    const { searchEntries } = await this.client.search(base, {
      filter,
      attributes: [...nameAttributes(userFilter), 'memberOf', netbiosAttribute],
      sizeLimit: 2,
    });
    return searchEntries;
  }

  /** Tries the name as typed, and then as Windows reads it: as a principal name, and as an account of a domain. */
  private async candidates(typed: string): Promise<Candidates> {
    const { userFilter } = this.login;
    const direct = await this.entries(filterOf(userFilter, { user: typed }));
    if (direct.length > 0) return { entries: direct, isFiltered: true };
    const qualified = qualifiedName(typed);
    const search = async (template: string, user: string) => this.entries(filterOf(template, { user }));
    let entries: readonly Entry[] = [];
    if (qualified?.isPrincipal === true) entries = await search('(userPrincipalName={user})', typed);
    // Spring's filter for Active Directory relies on the domain being added to a plain name.
    if (qualified === null && /userPrincipalName=/i.test(userFilter))
      entries = await search('(sAMAccountName={user})', typed);
    for (const template of [userFilter, '(sAMAccountName={user})'])
      if (qualified !== null && entries.length === 0)
        entries = (await search(template, qualified.account)).filter((entry) =>
          isInDomain(entry, qualified.domain),
        );
    return { entries, isFiltered: false };
  }

  /** Roles and approvals know only the name, so `userFilter` must accept the entry, and no other entry of that name. */
  private async ownsName(entry: Entry, name: string, isFiltered: boolean): Promise<boolean> {
    const { userFilter } = this.login;
    const named = await this.entries(
      `(&${filterOf(userFilter, { user: name })}${namedFilter(userFilter, name)})`,
    );
    const others = named.filter(({ dn }) => dn !== entry.dn);
    if (others.length > 0) logAmbiguous(name, [entry, ...others]);
    return others.length === 0 && (isFiltered || named.length === 1);
  }

  private async bindAsSearcher(): Promise<void> {
    const { bind } = this.login;
    if (bind !== null) await this.client.bind(bind.dn, bind.password.reveal());
  }

  private async findUser(user: string, password: string): Promise<Candidates> {
    if (this.login.bind !== null) {
      await this.bindAsSearcher();
      return this.candidates(user);
    }
    try {
      return await this.candidates(user);
    } catch (error) {
      const domain = domainOf(this.login.base);
      // Active Directory rejects anonymous searches, but accepts user@domain instead of a DN.
      if (!(error instanceof OperationsError) || domain === null) throw error;
      if (!(await this.accepts(/[@\\]/.test(user) ? user : `${user}@${domain}`, password)))
        return { entries: [], isFiltered: true };
      return this.candidates(user);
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
    const own = valuesOf(entry, 'memberOf');
    if (groupFilter === null) return groupNames(own);
    const filter = filterOf(groupFilter, { user, dn: entry.dn });
    const { searchEntries } = await this.client.search(base, {
      filter,
      attributes: ['cn'],
      paged: true,
    });
    if (own.length + searchEntries.length === 0)
      consoleHost().log.warn(
        { event: 'groupsMissing', name: user, base, filter },
        'the entry has no memberOf, and login.ldap.groupFilter finds no group',
      );
    return groupNames([...own, ...searchEntries.map(({ dn }) => dn)]).slice(0, groupsMax);
  }

  async authenticate(typed: string, password: string, onFound: OnFound): Promise<AuthenticatedUser | null> {
    if (this.login.startTls) await this.client.startTLS(tlsOf(this.login));
    const { entries, isFiltered } = await this.findUser(typed, password);
    const [entry] = entries;
    if (entries.length > 1) logAmbiguous(typed, entries);
    if (entry === undefined || entries.length > 1) return null;
    // The directory ignores case and spaces, but roles do not, so use the directory's spelling.
    const { userFilter } = this.login;
    const name = nameIn(entry, userFilter);
    const isAsTyped = isFiltered && (name === null || foldedName(name) === foldedName(typed));
    if (!isAsTyped && (name === null || !(await this.ownsName(entry, name, isFiltered)))) return null;
    if (name !== null) onFound(name);
    if (!(await this.accepts(entry.dn, password))) return null;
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
  onFound: OnFound = () => undefined,
): Promise<AuthenticatedUser | null> {
  // A bind without a password is anonymous, and always succeeds.
  if (name.trim() === '' || password === '') return null;
  const directory = new Directory(login);
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error(`no answer within ${timeoutMs / 1_000} s`)), timeoutMs);
  });
  try {
    return await Promise.race([directory.authenticate(name.trim(), password, onFound), timeout]);
  } catch (cause) {
    if (isApiError(cause, 'TOO_MANY')) throw cause;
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
