import { createHash } from 'node:crypto';
import path from 'node:path';
import { hourMs } from '@/lib/base/duration';
import { parseConfigDuration, type ConfigErrors } from './errors';
import { fourLetterWords } from './four-letter-words';
import { int31, onlyYes, readersOf, unlessNo, type KeyReader } from './readers';
import { makeThrottle, throttleDefaults } from './throttle-keys';
import type { AuthConfig, ServerConfig } from './server-config';
import { pauseDefaults } from './pause-keys';

export type ServerDraft = { -readonly [Key in keyof ServerConfig]: ServerConfig[Key] } & {
  extendedTypesEnabled: boolean;
  emulate353Ttls: boolean;
};

const kib = 1024;
const { number, amount, duration, raised, flag, property } = readersOf<ServerDraft>();

/** A plain number means hours. ZooKeeper 3.10 added units. */
function readPurgeInterval(draft: ServerDraft, key: string, value: string, faults: ConfigErrors): void {
  const ms = parseConfigDuration(/^[+-]?\d{1,10}$/.test(value) ? `${value}h` : value);
  if (ms === null) faults.add(`${key}=${value}: must be a number of hours, or a time such as 30m or 1d.`);
  else draft.autopurgePurgeIntervalHours = ms / hourMs;
}

export const serverFileKeys: Record<string, KeyReader<ServerDraft>> = {
  dataDir: (draft, _key, value) => void (draft.dataDir = value === '' ? '' : path.resolve(value)),
  dataLogDir: (draft, _key, value) => void (draft.dataLogDir = value === '' ? '' : path.resolve(value)),
  clientPort: number('clientPort', 0, 65_535),
  clientPortAddress: (draft, _key, value) =>
    void (draft.clientPortAddress = value.replace(/^\[(.*)\]$/, '$1')),
  // Like Apache's server, the numbers below accept values under 1. These mean the default, or no limit.
  clientPortListenBacklog: number('clientPortListenBacklog', -int31, int31),
  tickTime: number('tickTimeMs', 1, 1_000_000_000),
  minSessionTimeout: number('minSessionTimeoutMs', -1, int31),
  maxSessionTimeout: number('maxSessionTimeoutMs', -1, int31),
  maxClientCnxns: number('maxClientCnxns', -int31, int31),
  reconfigEnabled: flag('reconfigEnabled'),
  localSessionsEnabled: flag('localSessionsEnabled'),
  localSessionsUpgradingEnabled: flag('localSessionsUpgradingEnabled'),
  'autopurge.snapRetainCount': raised('autopurgeSnapRetainCount', 3),
  'autopurge.purgeInterval': readPurgeInterval,
};

function readWhitelist(draft: ServerDraft, key: string, value: string, faults: ConfigErrors): void {
  const words = value
    .split(',')
    .map((word) => word.trim())
    .filter((word) => word !== '');
  if (words.includes('*')) {
    draft.fourLetterWords = 'all';
    return;
  }
  for (const word of words) {
    if (!fourLetterWords.some((one) => one === word))
      faults.warn(`${key}: ${word} is not a four-letter word of this server.`);
  }
  draft.fourLetterWords = new Set(words);
}

/** Translates Java's algorithm name to Node's: SHA-256 becomes sha256. */
function readDigestAlgorithm(draft: ServerDraft, key: string, value: string, faults: ConfigErrors): void {
  const name = value.toLowerCase().replace(/^sha-/, 'sha');
  try {
    createHash(name);
    draft.digestAlgorithm = name;
  } catch {
    faults.add(`${key}=${value}: unknown digest algorithm. Use SHA1, SHA-256 or SHA3-256.`);
  }
}

function readSuperDigest(draft: ServerDraft, key: string, value: string, faults: ConfigErrors): void {
  if (/^[^:]+:[^:]+$/.test(value)) draft.superDigest = value;
  else faults.add(`${key}: must be super:<base64 of the digest of super:password>.`);
}

function readCompression(draft: ServerDraft, key: string, value: string, faults: ConfigErrors): void {
  const method = value.toLowerCase();
  if (method !== '' && method !== 'gz' && method !== 'snappy')
    faults.add(`${key}=${value}: must be gz, snappy or empty.`);
  else draft.snapshotCompression = method === '' ? 'none' : method;
}

/** System properties with the prefix `zookeeper.`, which zoo.cfg omits. */
export const serverPropertyKeys: Record<string, KeyReader<ServerDraft>> = {
  snapCount: raised('snapCount', 2),
  preAllocSize: amount('preAllocSizeBytes', 0, int31 / 2, kib),
  snapSizeLimitInKb: amount('snapSizeLimitBytes', -1, 2 ** 40, kib),
  txnLogSizeLimitInKb: amount('txnLogSizeLimitBytes', -1, 2 ** 40, kib),
  forceSync: property('forceSync', unlessNo),
  'fsync.warningthresholdms': duration('fsyncWarningThresholdMs', 0, int31),
  'snapshot.compression.method': readCompression,
  'snapshot.trust.empty': property('snapshotTrustEmpty'),
  'datadir.autocreate': property('dataDirAutocreate'),
  'db.autocreate': property('dbAutocreate'),
  'db.initializeWhenAllEmpty': property('dbInitializeWhenAllEmpty'),
  'digest.enabled': property('digestEnabled'),
  'closeSessionTxn.enabled': property('closeSessionTxnEnabled'),
  globalOutstandingLimit: amount('globalOutstandingLimit', 1, int31),
  unreadEventsLimitInKb: amount('unreadEventBytesMax', 256, int31, kib),
  unreadLimitInKb: amount('unreadBytesMax', 4_096, int31, kib),
  maxCnxns: amount('maxCnxns', 0, int31),
  clientTcpKeepAlive: property('clientTcpKeepAlive'),
  'nio.sessionlessCnxnTimeout': duration('sessionlessTimeoutMs', 1, int31),
  skipACL: property('skipAcl', onlyYes),
  enforceQuota: property('enforceQuota'),
  '4lw.commands.whitelist': readWhitelist,
  extendedTypesEnabled: property('extendedTypesEnabled'),
  emulate353TTLNodes: property('emulate353Ttls'),
  'DigestAuthenticationProvider.digestAlg': readDigestAlgorithm,
  'DigestAuthenticationProvider.superDigest': readSuperDigest,
};

/** System properties without a prefix. As in Apache's server, zoo.cfg cannot set them. */
export const serverPlainKeys: Record<string, KeyReader<ServerDraft>> = {
  'jute.maxbuffer': amount('juteMaxBufferBytes', 1, int31),
  'fsync.warningthresholdms': duration('fsyncWarningThresholdMs', 0, int31),
  'readonlymode.enabled': property('readOnlyModeEnabled'),
  'znode.container.checkIntervalMs': duration('containerCheckIntervalMs', 1, int31),
  'znode.container.maxPerMinute': amount('containersPerMinuteMax', 1, int31),
  'znode.container.maxNeverUsedIntervalMs': duration('containerNeverUsedMaxMs', 0, Number.MAX_SAFE_INTEGER),
};

/** The value of `clientPort` if none is configured. */
export const noPort = -1;

/** The default, which `makeAuth` replaces. */
const noAuth: AuthConfig = {
  schemes: new Set(),
  enforcedSchemes: null,
  x509SuperUser: null,
  saslSuperUsers: new Set(),
  saslAnyUser: null,
  allowSaslFailedClients: false,
};

export function serverDefaults(file: string | null): ServerDraft {
  return {
    file,
    fileText: null,
    systemProperties: new Map(),
    dataDir: '',
    dataLogDir: '',
    clientPort: noPort,
    clientPortAddress: null,
    clientTls: null,
    clientPortListenBacklog: -1,
    clientTcpKeepAlive: false,
    maxClientCnxns: 60,
    maxCnxns: 0,
    sessionlessTimeoutMs: 10_000,
    tickTimeMs: 3000,
    minSessionTimeoutMs: -1,
    maxSessionTimeoutMs: -1,
    juteMaxBufferBytes: 0xfffff,
    globalOutstandingLimit: 1000,
    unreadEventBytesMax: 32_768 * kib,
    unreadBytesMax: 262_144 * kib,
    throttle: makeThrottle(throttleDefaults()),
    preAllocSizeBytes: 65_536 * kib,
    txnLogSizeLimitBytes: -1,
    forceSync: true,
    fsyncWarningThresholdMs: 1000,
    snapCount: 100_000,
    snapSizeLimitBytes: 4_194_304 * kib,
    snapshotCompression: 'none',
    snapshotTrustEmpty: false,
    dataDirAutocreate: true,
    dbAutocreate: true,
    dbInitializeWhenAllEmpty: false,
    digestEnabled: true,
    closeSessionTxnEnabled: true,
    autopurgeSnapRetainCount: 3,
    autopurgePurgeIntervalHours: 0,
    fourLetterWords: new Set(['srvr']),
    skipAcl: false,
    enforceQuota: false,
    digestAlgorithm: 'sha1',
    superDigest: null,
    auth: noAuth,
    clientSasl: null,
    extendedTypesEnabled: false,
    emulate353Ttls: false,
    extendedTypes: 'off',
    containerCheckIntervalMs: 60_000,
    containersPerMinuteMax: 10_000,
    containerNeverUsedMaxMs: 0,
    ensemble: null,
    reconfigEnabled: false,
    readOnlyModeEnabled: false,
    localSessionsEnabled: false,
    localSessionsUpgradingEnabled: false,
    adminServer: null,
    prometheus: [],
    audit: null,
    pauses: pauseDefaults(),
  };
}
