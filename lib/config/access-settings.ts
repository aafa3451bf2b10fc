import type { RuleScope, Role } from '@/lib/access/roles';
import type { Secret } from './secret';

/** The validated `login`, `roles`, `masked` and `approval` settings. */

/** Login by a reverse proxy. The headers are only accepted from `trustedProxies`. Header names are in lower case. */
export interface ProxyLogin {
  readonly userHeader: string;
  /** Null if the proxy sends no groups. */
  readonly groupsHeader: string | null;
  /** One character. If omitted, the header's name decides. */
  readonly groupsSeparator?: string | undefined;
}

export interface OidcLogin {
  readonly issuer: string;
  readonly clientId: string;
  readonly secret: Secret | null;
  /** The claim with the groups. Dots select nested fields. */
  readonly groupsClaim: string;
  readonly userClaim: string;
  readonly scopes: readonly string[];
  /** The text of the login button. Null uses the issuer's host. */
  readonly label: string | null;
}

export interface LdapLogin {
  readonly url: string;
  readonly base: string;
  /** The account that searches for users and groups. Null searches as the user who logs in. */
  readonly bind: { readonly dn: string; readonly password: Secret } | null;
  /** `{user}` is replaced by the escaped login name. */
  readonly userFilter: string;
  /** `{dn}` and `{user}` are replaced. Null reads only `memberOf`. */
  readonly groupFilter: string | null;
  readonly ca: string | null;
  /** Upgrades an ldap:// connection to TLS before anything else is sent. */
  readonly startTls: boolean;
}

export interface LoginSettings {
  readonly proxy: ProxyLogin | null;
  readonly users: boolean;
  readonly oidc: OidcLogin | null;
  readonly ldap: LdapLogin | null;
}

export interface AccessSettings {
  /** The console's URL in browsers, without a trailing slash. Null if not set. */
  readonly publicUrl: string | null;
  /** Null if login is disabled. */
  readonly login: LoginSettings | null;
  readonly roles: readonly Role[];
  /** Values that are hidden until a user reveals them. */
  readonly masked: readonly RuleScope[];
  /** Paths whose changes need approval. */
  readonly approval: readonly RuleScope[];
}
