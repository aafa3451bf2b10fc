import type { StoreConfig, TlsConfig, TlsPrefix } from './ensemble-config';
import type { ConfigErrors } from './errors';
import { readPassword } from './password-file';
import { int31, readersOf, type KeyReader } from './readers';
import { tlsCiphers, tlsVersions, versionsWithSuites } from './tls-names';

/** The keys of Apache's X509Util, with the prefix `ssl.quorum.` for members and `ssl.` for clients. */

interface StoreDraft {
  location: string | null;
  password: string;
  passwordPath: string | null;
  type: string;
}

export interface TlsDraft {
  keyStore: StoreDraft;
  trustStore: StoreDraft;
  /** Optional separate stores for outgoing and incoming connections. */
  clientKeyStore: StoreDraft;
  serverTrustStore: StoreDraft;
  clientAuth: TlsConfig['clientAuth'];
  /** These are null if not set, because the defaults differ between members and clients. */
  hostnameVerification: boolean | null;
  clientHostnameVerification: boolean | null;
  allowReverseDnsLookup: boolean | null;
  protocol: string | null;
  enabledProtocols: string | null;
  ciphersuites: string | null;
  handshakeDetectionTimeoutMs: number;
}

const noStore = (): StoreDraft => ({ location: null, password: '', passwordPath: null, type: '' });

export function tlsDefaults(): TlsDraft {
  return {
    keyStore: noStore(),
    trustStore: noStore(),
    clientKeyStore: noStore(),
    serverTrustStore: noStore(),
    clientAuth: 'need',
    hostnameVerification: null,
    clientHostnameVerification: null,
    allowReverseDnsLookup: null,
    protocol: null,
    enabledProtocols: null,
    ciphersuites: null,
    handshakeDetectionTimeoutMs: 5000,
  };
}

const { duration, text } = readersOf<TlsDraft>();

const flag =
  (
    field: 'hostnameVerification' | 'clientHostnameVerification' | 'allowReverseDnsLookup',
  ): KeyReader<TlsDraft> =>
  (draft, key, value, faults) =>
    void (draft[field] = faults.boolean(key, value, true));

type Store = 'keyStore' | 'trustStore' | 'clientKeyStore' | 'serverTrustStore';

const store = (name: string, which: Store): Record<string, KeyReader<TlsDraft>> =>
  Object.fromEntries(
    (['location', 'password', 'passwordPath', 'type'] as const).map((field) => [
      `${name}.${field}`,
      (draft, _key, value) => void (draft[which][field] = value),
    ]),
  );

function readClientAuth(draft: TlsDraft, key: string, value: string, faults: ConfigErrors): void {
  const auth = value.toLowerCase() || 'need';
  if (auth === 'need' || auth === 'want' || auth === 'none') draft.clientAuth = auth;
  else faults.add(`${key}=${value}: must be need, want or none.`);
}

/** Any value other than `true` means off, as in Java. */
const mustBeOff =
  (what: string, isAsked = (value: string) => value.toLowerCase() === 'true'): KeyReader<TlsDraft> =>
  (_draft, key, value, faults) => {
    if (isAsked(value)) faults.add(`${key}=${value}: ${what} is not supported; remove it.`);
  };

const keys: Record<string, KeyReader<TlsDraft>> = {
  ...store('keyStore', 'keyStore'),
  ...store('trustStore', 'trustStore'),
  ...store('client.keyStore', 'clientKeyStore'),
  ...store('server.trustStore', 'serverTrustStore'),
  clientAuth: readClientAuth,
  hostnameVerification: flag('hostnameVerification'),
  clientHostnameVerification: flag('clientHostnameVerification'),
  allowReverseDnsLookup: flag('allowReverseDnsLookup'),
  protocol: text('protocol'),
  enabledProtocols: text('enabledProtocols'),
  ciphersuites: text('ciphersuites'),
  handshakeDetectionTimeoutMillis: duration('handshakeDetectionTimeoutMs', 1, int31),
  crl: mustBeOff('checking revocation lists'),
  ocsp: mustBeOff('querying OCSP responders'),
  'context.supplier.class': mustBeOff('a context supplier, which is a Java class,', (name) => name !== ''),
};

export function tlsKeys(prefix: TlsPrefix): Record<string, KeyReader<TlsDraft>> {
  return Object.fromEntries(Object.entries(keys).map(([key, read]) => [`${prefix}${key}`, read]));
}

const storeTypes: Record<string, StoreConfig['type']> = {
  jks: 'JKS',
  pem: 'PEM',
  p12: 'PKCS12',
  pkcs12: 'PKCS12',
};

/** Without a configured type, the file extension decides. `name` is the prefix of the keys in messages. */
function makeStore(name: string, draft: StoreDraft, faults: ConfigErrors): StoreConfig | null {
  const { location } = draft;
  if (location === null || location === '') return null;
  const ending = /\.([^.]+)$/.exec(location)?.[1] ?? '';
  const type = storeTypes[(draft.type === '' ? ending : draft.type).toLowerCase()];
  if (type === undefined && draft.type !== '') {
    faults.add(`${name}.type=${draft.type}: must be JKS, PEM or PKCS12.`);
    return null;
  }
  if (type === undefined) {
    faults.add(
      `${name}.location=${location}: its type cannot be inferred from its name; set ${name}.type to JKS, PEM or PKCS12.`,
    );
    return null;
  }
  return { location, password: passwordOf(name, draft, faults), type };
}

function passwordOf(name: string, { password, passwordPath }: StoreDraft, faults: ConfigErrors): string {
  if (passwordPath === null) return password;
  try {
    return readPassword(passwordPath);
  } catch (error) {
    faults.add(`${name}.passwordPath=${passwordPath} cannot be read: ${(error as Error).message}.`);
    return '';
  }
}

export function makeTlsConfig(
  prefix: TlsPrefix,
  draft: TlsDraft,
  reloadCertFiles: boolean,
  faults: ConfigErrors,
): TlsConfig {
  const isMembers = prefix === 'ssl.quorum.';
  const hostnameVerification = draft.hostnameVerification ?? true;
  const versions = tlsVersions(prefix, draft.protocol, draft.enabledProtocols, faults);
  const ciphers = tlsCiphers(prefix, draft.ciphersuites, faults);
  return {
    prefix,
    keyStore: makeStore(`${prefix}keyStore`, draft.keyStore, faults),
    trustStore: makeStore(`${prefix}trustStore`, draft.trustStore, faults),
    // A server opens connections only to other members.
    clientKeyStore: isMembers ? makeStore(`${prefix}client.keyStore`, draft.clientKeyStore, faults) : null,
    serverTrustStore: makeStore(`${prefix}server.trustStore`, draft.serverTrustStore, faults),
    clientAuth: draft.clientAuth,
    hostnameVerification,
    // As in Apache's X509Util, client names are checked only if server names are.
    clientHostnameVerification: hostnameVerification && (draft.clientHostnameVerification ?? isMembers),
    allowReverseDnsLookup: draft.allowReverseDnsLookup ?? isMembers,
    protocols: versionsWithSuites(prefix, versions, ciphers, faults),
    ciphers,
    handshakeDetectionTimeoutMs: draft.handshakeDetectionTimeoutMs,
    reloadCertFiles,
  };
}
