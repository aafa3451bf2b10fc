import { isPlaceholder } from '@/lib/base/placeholder';
import { NameRuleError, parseNameRules, type NameRule } from '@/lib/sasl/kerberos/auth-to-local';
import type { LoginConfig } from './ensemble-config';
import type { ConfigErrors } from './errors';
import { readersOf, type KeyReader } from './readers';
import type { AuthConfig, ClientSaslConfig } from './server-config';

export interface AuthDraft {
  saslProvider: boolean;
  x509Provider: boolean;
  digestProvider: boolean;
  ensembleProvider: boolean;
  keyProvider: boolean;
  ensembleNames: string | null;
  digestEnabled: boolean;
  readonly superUsers: Set<string>;
  x509SuperUser: string | null;
  saslAnyUser: string | null;
  enforceEnabled: boolean;
  enforceSchemes: string | null;
  requireSasl: boolean;
  allowSaslFailedClients: boolean;
  saslSection: string | null;
  superPassword: string | null;
  nameRules: readonly NameRule[];
  removesHost: boolean;
  removesRealm: boolean;
}

export function authDefaults(): AuthDraft {
  return {
    saslProvider: false,
    x509Provider: false,
    digestProvider: false,
    ensembleProvider: false,
    keyProvider: false,
    ensembleNames: null,
    digestEnabled: true,
    superUsers: new Set(),
    x509SuperUser: null,
    saslAnyUser: null,
    enforceEnabled: false,
    enforceSchemes: null,
    requireSasl: false,
    allowSaslFailedClients: false,
    saslSection: null,
    superPassword: null,
    nameRules: parseNameRules('DEFAULT'),
    removesHost: false,
    removesRealm: false,
  };
}

const { flag, text } = readersOf<AuthDraft>();

const classOf = (name: string): string => `org.apache.zookeeper.server.auth.${name}AuthenticationProvider`;
/** The supported provider classes. The ip scheme is always enabled. */
const providers: Readonly<Record<string, (draft: AuthDraft) => void>> = {
  [classOf('SASL')]: (draft) => void (draft.saslProvider = true),
  [classOf('X509')]: (draft) => void (draft.x509Provider = true),
  [classOf('Digest')]: (draft) => void (draft.digestProvider = true),
  [classOf('Ensemble')]: (draft) => void (draft.ensembleProvider = true),
  [classOf('Key')]: (draft) => void (draft.keyProvider = true),
  [classOf('IP')]: () => {},
};

function readProvider(draft: AuthDraft, key: string, value: string, faults: ConfigErrors): void {
  const add = providers[value];
  if (add !== undefined) return add(draft);
  faults.add(
    `${key}=${value}: a Java class cannot be loaded here; ${Object.keys(providers).join(', ')} are supported.`,
  );
}

function readSchemes(draft: AuthDraft, _key: string, value: string): void {
  draft.enforceSchemes = value;
}

function readNameRules(draft: AuthDraft, key: string, value: string, faults: ConfigErrors): void {
  try {
    draft.nameRules = parseNameRules(value);
  } catch (error) {
    if (!(error instanceof NameRuleError)) throw error;
    faults.add(`${key}: ${error.message}.`);
  }
}

const noEffect: KeyReader<AuthDraft> = (_draft, key, _value, faults) =>
  faults.warn(`${key} has no effect in any release of ZooKeeper; use sessionRequireClientSASLAuth=true.`);

function readSuperPassword(draft: AuthDraft, key: string, value: string, faults: ConfigErrors): void {
  if (isPlaceholder(value)) faults.add(`${key} is an unresolved placeholder; write the password itself.`);
  else draft.superPassword = value;
}

/** System properties without the `zookeeper.` prefix. `*` matches any suffix. */
export const authPropertyKeys: Record<string, KeyReader<AuthDraft>> = {
  'authProvider.*': readProvider,
  superUser: (draft, _key, value) => void draft.superUsers.add(value),
  'superUser.*': (draft, _key, value) => void draft.superUsers.add(value),
  'DigestAuthenticationProvider.enabled': flag('digestEnabled'),
  'X509AuthenticationProvider.superUser': text('x509SuperUser'),
  'SASLAuthenticationProvider.superPassword': readSuperPassword,
  ensembleAuthName: (draft, _key, value) => void (draft.ensembleNames = value),
  letAnySaslUserDoX: text('saslAnyUser'),
  'enforce.auth.enabled': flag('enforceEnabled'),
  'enforce.auth.schemes': readSchemes,
  sessionRequireClientSASLAuth: flag('requireSasl'),
  requireClientAuthScheme: noEffect,
  allowSaslFailedClients: flag('allowSaslFailedClients'),
  'sasl.serverconfig': text('saslSection'),
  'kerberos.removeHostFromPrincipal': flag('removesHost'),
  'kerberos.removeRealmFromPrincipal': flag('removesRealm'),
  'security.auth_to_local': readNameRules,
};

/** Returns the enforced schemes, or null if authentication is optional. `available` lists the enabled schemes. */
function enforced(
  draft: AuthDraft,
  available: ReadonlySet<string>,
  faults: ConfigErrors,
): ReadonlySet<string> | null {
  const { requireSasl, enforceEnabled, enforceSchemes } = draft;
  if (!requireSasl && !enforceEnabled) return null;
  const key = requireSasl ? 'sessionRequireClientSASLAuth' : 'enforce.auth.schemes';
  const schemes = requireSasl ? ['sasl'] : (enforceSchemes ?? '').split(',').map((scheme) => scheme.trim());
  if (!requireSasl && (enforceSchemes ?? '') === '')
    faults.add('enforce.auth.enabled=true needs enforce.auth.schemes, which is not set.');
  else
    for (const scheme of schemes)
      if (!available.has(scheme))
        faults.add(
          `${key}=${requireSasl ? 'true' : enforceSchemes}: the scheme ${scheme} is not available; ${enableHint(scheme)}.`,
        );
  return new Set(schemes);
}

function enableHint(scheme: string): string {
  if (scheme === 'sasl') return `set authProvider.1=${classOf('SASL')}`;
  if (scheme === 'key') return `set authProvider.1=${classOf('Key')}`;
  if (scheme === 'x509') return 'set secureClientPort';
  return scheme === 'digest' ? 'it was switched off' : 'use digest, ip, sasl or x509';
}

/** `hasTls` means that clients may present certificates. */
export function makeAuth(draft: AuthDraft, hasTls: boolean, faults: ConfigErrors): AuthConfig {
  const schemes = new Set(['ip']);
  if (draft.digestEnabled || draft.digestProvider) schemes.add('digest');
  if (draft.saslProvider) schemes.add('sasl');
  if (draft.x509Provider || hasTls) schemes.add('x509');
  if (draft.keyProvider) schemes.add('key');
  if (draft.ensembleProvider) schemes.add('ensemble');
  else if (draft.ensembleNames !== null)
    faults.warn(`ensembleAuthName has no effect without authProvider.1=${classOf('Ensemble')}.`);
  return {
    schemes,
    ensembleNames: draft.ensembleNames?.split(',').map((name) => name.trim()),
    enforcedSchemes: enforced(draft, schemes, faults),
    x509SuperUser: draft.x509SuperUser,
    saslSuperUsers: draft.superUsers,
    saslAnyUser: draft.saslAnyUser,
    allowSaslFailedClients: draft.allowSaslFailedClients,
  };
}

/** Returns null without a JAAS file. `isFips` means an explicit fips-mode=true. */
export function makeClientSasl(
  draft: AuthDraft,
  loginConfig: LoginConfig | null,
  isFips: boolean,
  faults: ConfigErrors,
): ClientSaslConfig | null {
  const { saslSection, superPassword } = draft;
  if (loginConfig === null) {
    if (saslSection !== null)
      faults.add(
        `sasl.serverconfig=${saslSection} needs a JAAS file: set -Djava.security.auth.login.config=FILE in SERVER_JVMFLAGS.`,
      );
    return null;
  }
  const isSectionRequired = saslSection !== null;
  const isAsked = isSectionRequired || draft.saslProvider;
  const { nameRules: rules, removesHost, removesRealm } = draft;
  return {
    loginConfig,
    section: saslSection ?? 'Server',
    isSectionRequired,
    superPassword,
    passwords: !isFips ? 'accepted' : isAsked ? 'refused' : 'ignored',
    names: { rules, removesHost, removesRealm },
  };
}
