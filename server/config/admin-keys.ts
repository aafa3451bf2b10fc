import type { AdminServerConfig } from './ensemble-config';
import type { ConfigErrors } from './errors';
import { int31, readersOf, type KeyReader } from './readers';
import { makeTlsConfig, type TlsDraft } from './tls-keys';

/** The AdminServer's keys. It is off by default, as in ZooKeeper 3.10, because anyone can query it. */

export interface AdminDraft {
  enableServer: boolean;
  serverPort: number;
  serverAddress: string;
  commandUrl: string;
  idleTimeoutMs: number;
  portUnification: boolean;
  forceHttps: boolean;
  needClientAuth: boolean;
  snapshotEnabled: boolean;
  restoreEnabled: boolean;
  rateLimitMs: number;
  usesForwardedFor: boolean;
}

export function adminDefaults(): AdminDraft {
  return {
    enableServer: false,
    serverPort: 8080,
    serverAddress: '0.0.0.0',
    commandUrl: '/commands',
    idleTimeoutMs: 30_000,
    portUnification: false,
    forceHttps: false,
    needClientAuth: false,
    snapshotEnabled: true,
    restoreEnabled: true,
    rateLimitMs: 300_000,
    usesForwardedFor: false,
  };
}

const { amount, duration, flag, property } = readersOf<AdminDraft>();

export const adminKeys: Record<string, KeyReader<AdminDraft>> = {
  'admin.enableServer': property('enableServer'),
  'admin.serverPort': amount('serverPort', 0, 65_535),
  'admin.serverAddress': (draft, _key, value) =>
    void (draft.serverAddress = value.replace(/^\[(.*)\]$/, '$1')),
  'admin.idleTimeout': duration('idleTimeoutMs', 0, int31),
  'admin.portUnification': flag('portUnification'),
  'admin.forceHttps': flag('forceHttps'),
  'admin.needClientAuth': flag('needClientAuth'),
  'admin.snapshot.enabled': flag('snapshotEnabled'),
  'admin.restore.enabled': flag('restoreEnabled'),
  'admin.rateLimiterIntervalInMS': duration('rateLimitMs', 0, int31),
  'IPAuthenticationProvider.usexforwardedfor': flag('usesForwardedFor'),
  'admin.commandURL': (draft, key, value, faults) => {
    if (value.startsWith('/')) draft.commandUrl = value;
    else faults.add(`${key}=${value}: must begin with a slash, as /commands does.`);
  },
};

/** The AdminServer uses the key and trust stores of `quorumTls`. */
export function makeAdmin(
  draft: AdminDraft,
  quorumTls: TlsDraft,
  faults: ConfigErrors,
): AdminServerConfig | null {
  if (!draft.enableServer) return null;
  const { serverAddress: host, serverPort: port, commandUrl, idleTimeoutMs } = draft;
  const { snapshotEnabled, restoreEnabled, rateLimitMs, usesForwardedFor } = draft;
  const tls = makeAdminTls(draft, quorumTls, faults);
  return {
    address: { host, port },
    commandUrl,
    idleTimeoutMs,
    snapshotEnabled,
    restoreEnabled,
    rateLimitMs,
    usesForwardedFor,
    tls,
  };
}

function makeAdminTls(
  draft: AdminDraft,
  quorumTls: TlsDraft,
  faults: ConfigErrors,
): AdminServerConfig['tls'] {
  const { portUnification, forceHttps, needClientAuth } = draft;
  if (!portUnification && !forceHttps) return null;
  const key = forceHttps ? 'admin.forceHttps' : 'admin.portUnification';
  // `ssl.quorum.protocol` applies only between members.
  const stores = makeTlsConfig('ssl.quorum.', { ...quorumTls, protocol: null }, false, faults);
  if (stores.keyStore === null)
    faults.add(`${key}=true needs ssl.quorum.keyStore.location, which is not set.`);
  if (stores.trustStore === null && needClientAuth)
    faults.add('admin.needClientAuth=true needs ssl.quorum.trustStore.location, which is not set.');
  const config = {
    ...stores,
    // These apply only to the quorum ports.
    clientKeyStore: null,
    serverTrustStore: null,
    clientAuth: needClientAuth ? ('need' as const) : ('none' as const),
    // Callers are people or monitoring tools, so their host names are not checked.
    clientHostnameVerification: false,
  };
  return { config, plainToo: !forceHttps };
}
