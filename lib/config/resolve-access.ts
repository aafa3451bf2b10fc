import { X509Certificate } from 'node:crypto';
import { foreignText } from '@/lib/base/file-text';
import type { RuleScope } from '@/lib/access/roles';
import type { LoginEntry } from './access-schema';
import type { AccessSettings, LdapLogin, LoginSettings, OidcLogin } from './access-settings';
import type { ConfigIssueCollector } from './collector';
import type { ConfigFile } from './file-schema';
import { normalizedFilter } from './ldap-filter';
import { Secret } from './secret';
import { ownedBy, readOrKeep } from './secret-memory';
import { secretOf, type SecretInputs } from './secrets';

/** Resolves login and roles with their secrets, and validates them against the rest of the configuration. */

interface AccessInputs extends SecretInputs {
  readonly file: { readonly name: string; readonly content: ConfigFile } | null;
}

export const openAccess: AccessSettings = {
  publicUrl: null,
  login: null,
  roles: [],
  masked: [],
  approval: [],
};

export function accessOf(
  inputs: AccessInputs,
  clusters: readonly string[],
  trustsProxy: boolean,
  collect: ConfigIssueCollector,
): AccessSettings {
  const content = inputs.file?.content;
  if (content === undefined) return openAccess;
  const { publicUrl = null, roles, masked, approval } = content;
  const addError = (field: string, message: string): void =>
    void collect.faults.push({ source: inputs.file?.name ?? '', field, message });
  const rules: readonly (readonly [string, readonly RuleScope[]])[] = [
    ['roles', roles],
    ['masked', masked],
    ['approval', approval],
  ];
  for (const [name, scopes] of rules) {
    if (content.login === undefined && scopes.length > 0)
      addError(name, 'works only with login: without it the console cannot identify the user');
    scopes.forEach((scope, index) => {
      const unknown = scope.clusters?.find((id) => !clusters.includes(id));
      const field = `${name}[${index}]${name === 'roles' ? '.on' : ''}.clusters`;
      if (unknown !== undefined)
        addError(field, `names the cluster "${unknown}"; there are ${clusters.join(', ')}`);
    });
  }
  if (content.login === undefined) return { ...openAccess, publicUrl };
  if (roles.length === 0)
    addError(
      'roles',
      "is missing: nobody could do anything. An example: { name: operators, who: ['*'], can: [all] }",
    );
  if (content.login.proxy !== undefined && !trustsProxy)
    addError('login.proxy', 'needs trustedProxies: headers from other addresses are not trusted');
  if (content.login.oidc !== undefined && publicUrl === null)
    addError('publicUrl', 'is missing: the provider needs it to redirect users back');
  return { publicUrl, login: loginOf(content.login, inputs, collect), roles, masked, approval };
}

function loginOf(entry: LoginEntry, inputs: AccessInputs, collect: ConfigIssueCollector): LoginSettings {
  const { proxy, users, oidc, ldap } = entry;
  return {
    proxy: proxy === undefined ? null : { ...proxy, groupsHeader: proxy.groupsHeader ?? null },
    users,
    oidc: oidc === undefined ? null : oidcOf(oidc, ownedBy(inputs, oidc), collect),
    ldap: ldap === undefined ? null : ldapOf(ldap, ownedBy(inputs, ldap), collect),
  };
}

type Reference = { readonly secretEnv?: string | undefined; readonly secretFile?: string | undefined };

function optionalSecret(
  reference: Reference,
  field: string,
  inputs: AccessInputs,
  collect: ConfigIssueCollector,
): Secret | null {
  if (reference.secretEnv === undefined && reference.secretFile === undefined) return null;
  const text = secretOf(reference, field, inputs, collect);
  return text === null ? null : new Secret(text);
}

function oidcOf(
  entry: NonNullable<LoginEntry['oidc']>,
  inputs: AccessInputs,
  collect: ConfigIssueCollector,
): OidcLogin {
  return {
    issuer: entry.issuer,
    clientId: entry.clientId,
    secret: optionalSecret(entry, 'login.oidc', inputs, collect),
    groupsClaim: entry.groupsClaim,
    userClaim: entry.userClaim,
    scopes: entry.scopes,
    label: entry.label ?? null,
  };
}

function ldapOf(
  entry: NonNullable<LoginEntry['ldap']>,
  inputs: AccessInputs,
  collect: ConfigIssueCollector,
): LdapLogin {
  const { url, base, bindDn, userFilter, groupFilter, ca, startTls } = entry;
  const password = optionalSecret(entry, 'login.ldap', inputs, collect);
  return {
    url,
    base,
    bind: bindDn === undefined || password === null ? null : { dn: bindDn, password },
    userFilter: normalizedFilter(userFilter, 'user'),
    groupFilter: normalizedFilter(groupFilter, 'group'),
    startTls,
    ca: ca === undefined ? null : ldapAuthorityOf(ca, inputs, collect),
  };
}

function ldapAuthorityOf(name: string, inputs: AccessInputs, collect: ConfigIssueCollector): string | null {
  const field = 'login.ldap.ca';
  return readOrKeep({ field, reference: name }, inputs, collect, ({ file, readText }, issues) =>
    issues.attempt(file?.name ?? '', field, name, () => {
      const text = readText(name, foreignText);
      new X509Certificate(text);
      return text;
    }),
  );
}
