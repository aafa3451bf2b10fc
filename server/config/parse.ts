import { markdownFenceReason, startsWithFence } from '@/lib/base/markdown-fence';
import type { HostPort } from '@/server/quorum/contract';
import { isQuorumKey } from '@/server/quorum/quorum-config';
import { adminDefaults, adminKeys, makeAdmin, type AdminDraft } from './admin-keys';
import { auditDefaults, auditKeys, makeAudit, type AuditDraft } from './audit-keys';
import { authDefaults, authPropertyKeys, makeAuth, makeClientSasl, type AuthDraft } from './auth-keys';
import { agreedAddress } from './client-address';
import {
  clientTlsDefaults,
  clientTlsFileKeys,
  clientTlsPropertyKeys,
  makeClientTls,
  type ClientTlsDraft,
} from './client-tls-keys';
import { resolveDataFolders } from './data-folder';
import { makeEnsemble } from './ensemble';
import {
  ensembleDefaults,
  ensembleFileKeys,
  ensemblePropertyKeys,
  type EnsembleDraft,
} from './ensemble-keys';
import { ConfigError, ConfigErrors } from './errors';
import {
  makePrometheus,
  metricsDefaults,
  metricsKeys,
  metricsTlsKeys,
  type MetricsDraft,
} from './metrics-keys';
import { checkOwnPorts } from './own-ports';
import { pauseKeys } from './pause-keys';
import { int31, type KeyReader } from './readers';
import {
  makeLoginConfig,
  securityDefaults,
  securityFileKeys,
  securityPlainKeys,
  securityPropertyKeys,
  type SecurityDraft,
} from './security-keys';
import type { ServerConfig } from './server-config';
import {
  serverDefaults,
  serverFileKeys,
  serverPlainKeys,
  serverPropertyKeys,
  type ServerDraft,
  noPort,
} from './server-keys';
import { makeThrottle, throttleDefaults, throttlePropertyKeys, type ThrottleDraft } from './throttle-keys';
import { tlsDefaults, tlsKeys, type TlsDraft } from './tls-keys';
import { commentWarning, folderWarning, otherCaseHint, withTypoHints } from './typos';
import { classifyUnsupportedKey } from './unsupported-keys';

/**
 * Builds a frozen ServerConfig from zoo.cfg and -D properties (Apache's QuorumPeerConfig, and the system properties
 * that its server reads). Any other key in zoo.cfg becomes the system property `zookeeper.<key>`, and overrides -D.
 */

export interface ConfigSource {
  /** The source's name in messages, usually the path of zoo.cfg. */
  readonly name: string;
  readonly file: string | null;
  readonly text?: string;
  readonly settings: ReadonlyMap<string, string>;
  /** Keys with different values on several lines. `settings` has the last value. */
  readonly conflictingKeys?: readonly string[];
  /** -D properties under their full names. */
  readonly properties: ReadonlyMap<string, string>;
}

export interface ParsedConfig {
  readonly config: ServerConfig;
  readonly warnings: readonly string[];
}

const prefix = 'zookeeper.';

type Apply = (key: string, value: string, faults: ConfigErrors) => void;
type Keys<Draft> = Record<string, KeyReader<Draft>>;

/** The readers of all known keys, across all drafts. */
interface Readers {
  readonly file: Map<string, Apply>;
  readonly property: Map<string, Apply>;
  readonly plain: Map<string, Apply>;
}

interface Drafts {
  readonly server: ServerDraft;
  readonly ensemble: EnsembleDraft;
  readonly security: SecurityDraft;
  readonly quorumTls: TlsDraft;
  readonly clientTls: ClientTlsDraft;
  readonly clientStores: TlsDraft;
  readonly auth: AuthDraft;
  readonly admin: AdminDraft;
  readonly metrics: MetricsDraft;
  readonly metricsTls: TlsDraft;
  readonly throttle: ThrottleDraft;
  readonly audit: AuditDraft;
}

function add<Draft>(readers: Map<string, Apply>, draft: Draft, keys: Keys<Draft>): void {
  for (const [name, read] of Object.entries(keys))
    readers.set(name, (key, value, faults) => read(draft, key, value, faults));
}

function readersFor(drafts: Drafts): Readers {
  const { server, ensemble, security, clientTls, auth, admin, metrics, throttle } = drafts;
  const readers: Readers = { file: new Map(), property: new Map(), plain: new Map() };
  add(readers.file, server, serverFileKeys);
  add(readers.file, ensemble, ensembleFileKeys);
  add(readers.file, security, securityFileKeys);
  add(readers.file, clientTls, clientTlsFileKeys);
  add(readers.file, metrics, metricsKeys);
  add(readers.file, server.pauses, pauseKeys);
  add(readers.file, drafts.metricsTls, metricsTlsKeys);
  add(readers.property, server, serverPropertyKeys);
  add(readers.property, ensemble, ensemblePropertyKeys);
  add(readers.property, security, securityPropertyKeys);
  add(readers.property, drafts.quorumTls, tlsKeys('ssl.quorum.'));
  add(readers.property, drafts.clientStores, tlsKeys('ssl.'));
  add(readers.property, clientTls, clientTlsPropertyKeys);
  add(readers.property, auth, authPropertyKeys);
  add(readers.property, admin, adminKeys);
  add(readers.property, throttle, throttlePropertyKeys);
  add(readers.property, drafts.audit, auditKeys);
  add(readers.plain, server, serverPlainKeys);
  add(readers.plain, security, securityPlainKeys);
  return readers;
}

/** Finds the reader of a property without its prefix. Numbered keys share one reader, such as `authProvider.*`. */
function propertyReader({ property }: Readers, key: string): Apply | undefined {
  return property.get(key) ?? property.get(key.replace(/\..*$/, '.*'));
}

function applyUnsupported(readers: Readers, key: string, shown: string, faults: ConfigErrors): void {
  // Apache's server starts with such a file too.
  if (startsWithFence(key)) return faults.warn(`${shown} is ignored: ${markdownFenceReason}.`);
  const found = classifyUnsupportedKey(key, [...readers.file.keys(), ...readers.property.keys()]);
  if (found.kind === 'unknown')
    faults.warn(
      `${shown} is not a known setting; it is ignored.${found.meant === null ? '' : ` Did you mean ${found.meant}?`}`,
    );
  else if (found.kind === 'ignored') faults.warn(`${shown} has no meaning for this server; it is ignored.`);
}

function applyProperties(readers: Readers, source: ConfigSource, faults: ConfigErrors): void {
  for (const [name, raw] of source.properties) {
    const value = raw.trim();
    const plain = readers.plain.get(name);
    if (plain !== undefined) {
      plain(name, value, faults);
    } else if (name.startsWith(prefix)) {
      const key = name.slice(prefix.length);
      const read = propertyReader(readers, key);
      if (read !== undefined) read(name, value, faults);
      else applyUnsupported(readers, key, name, faults);
    }
  }
}

function applySettings(readers: Readers, source: ConfigSource, faults: ConfigErrors): void {
  for (const [key, raw] of source.settings) {
    if (isQuorumKey(key)) continue;
    const value = raw.trim();
    const read = readers.file.get(key) ?? propertyReader(readers, key);
    if (read !== undefined) {
      read(key, value, faults);
    } else if (readers.plain.has(key)) {
      faults.warn(`${key} has no effect in zoo.cfg; set it with -D${key}=${value} in SERVER_JVMFLAGS.`);
    } else {
      applyUnsupported(readers, key, key, faults);
    }
  }
}

/** Apache turns every line of zoo.cfg that its parser does not know into a system property. */
function systemProperties(readers: Readers, source: ConfigSource): ReadonlyMap<string, string> {
  const properties = new Map(source.properties);
  for (const [key, value] of source.settings)
    if (!readers.file.has(key)) properties.set(`${prefix}${key}`, value.trim());
  return properties;
}

/** Fills in and checks the settings that depend on several keys. */
function complete(draft: ServerDraft, { settings }: ConfigSource, faults: ConfigErrors): void {
  if (draft.dataDir === '')
    faults.add(
      `dataDir is not set: it must name the folder that holds the data.${otherCaseHint(settings, 'dataDir')}`,
    );
  if (draft.dataLogDir === '') draft.dataLogDir = draft.dataDir;
  const minGiven = draft.minSessionTimeoutMs;
  if (minGiven === -1) draft.minSessionTimeoutMs = Math.min(draft.tickTimeMs * 2, int31);
  if (draft.maxSessionTimeoutMs === -1) draft.maxSessionTimeoutMs = Math.min(draft.tickTimeMs * 20, int31);
  if (draft.minSessionTimeoutMs > draft.maxSessionTimeoutMs) {
    faults.add(
      `minSessionTimeout (${draft.minSessionTimeoutMs} ms${minGiven === -1 ? ', 2 ticks' : ''}) must not be above maxSessionTimeout (${draft.maxSessionTimeoutMs} ms).`,
    );
  }
}

function completeTypes(draft: ServerDraft, faults: ConfigErrors): void {
  const { extendedTypesEnabled, emulate353Ttls, ensemble } = draft;
  if (emulate353Ttls && !extendedTypesEnabled)
    faults.warn('emulate353TTLNodes has no effect without extendedTypesEnabled=true.');
  if (!extendedTypesEnabled) return;
  draft.extendedTypes = emulate353Ttls ? 'emulate353' : 'on';
  if (ensemble !== null && ensemble.serverId > extendedServerIdMax)
    faults.add(
      `extendedTypesEnabled=true: this server's number (myid) is ${ensemble.serverId}, and TTL znodes allow ${extendedServerIdMax} at most.`,
    );
}

/** The largest top byte of a session id. 255 marks a TTL. */
const extendedServerIdMax = 254;

/** Returns whether a client port is set. 0 means none in a file, as in Apache, but any free port on the command line. */
function readClientPort(draft: ServerDraft, { file, settings }: ConfigSource, faults: ConfigErrors): boolean {
  const isNone = file !== null && draft.clientPort === 0;
  if (isNone) draft.clientPort = noPort;
  if (settings.has('clientPort') && !isNone) return true;
  const { clientPortAddress: address } = draft;
  if (address !== null)
    faults.add(
      `clientPortAddress=${address} needs clientPort, which is not set.${otherCaseHint(settings, 'clientPort')}`,
    );
  return address !== null;
}

/** The server's own line may set the client port, and zoo.cfg must not contradict it. */
function completeClientPort(
  draft: ServerDraft,
  { settings }: ConfigSource,
  isGiven: boolean,
  fromLine: HostPort | null,
  faults: ConfigErrors,
): void {
  const { clientPort: port, clientPortAddress: host } = draft;
  const address = agreedAddress('clientPort', port === noPort ? null : { host, port }, fromLine, faults);
  if (address !== null) {
    draft.clientPort = address.port;
    draft.clientPortAddress = address.host;
  } else if (!isGiven && (draft.clientTls?.securePort ?? null) === null) {
    faults.add(
      `clientPort is not set: it must be the port clients connect to, usually 2181.${otherCaseHint(settings, 'clientPort')}`,
    );
  }
}

function completeSecurePort(draft: ClientTlsDraft, fromLine: HostPort | null, faults: ConfigErrors): void {
  const { securePort: port, secureAddress: host } = draft;
  const address = agreedAddress('secureClientPort', port === 0 ? null : { host, port }, fromLine, faults);
  if (address === null || fromLine === null) return;
  draft.securePort = address.port;
  draft.secureAddress = address.host;
}

/** Checks the common settings that accept any text. Returns the warning about dataDir, or null. */
function warnOfTypos({ settings, text = '' }: ConfigSource, faults: ConfigErrors): string | null {
  const folders = ['dataDir', 'dataLogDir'].map((key) => folderWarning(settings, text, key));
  const others = ['clientPortAddress', '4lw.commands.whitelist'].map((key) => commentWarning(settings, key));
  for (const warning of [...folders, ...others]) if (warning !== null) faults.warn(warning);
  return folders[0] ?? null;
}

/** Throws a ConfigError that lists all errors. */
export function parseConfig(source: ConfigSource): ParsedConfig {
  const faults = new ConfigErrors();
  const server = serverDefaults(source.file);
  const drafts = {
    server,
    ensemble: ensembleDefaults(),
    security: securityDefaults(),
    quorumTls: tlsDefaults(),
    clientTls: clientTlsDefaults(),
    clientStores: tlsDefaults(),
    auth: authDefaults(),
    admin: adminDefaults(),
    metrics: metricsDefaults(),
    metricsTls: tlsDefaults(),
    throttle: throttleDefaults(),
    audit: auditDefaults(),
  };
  const readers = readersFor(drafts);
  applyProperties(readers, source, faults);
  applySettings(readers, source, faults);
  server.fileText = source.text ?? null;
  server.systemProperties = systemProperties(readers, source);
  drafts.security.systemProperties = server.systemProperties;
  resolveDataFolders(server, source.text ?? '', faults);
  complete(server, source, faults);
  const dataDirWarning = warnOfTypos(source, faults);
  const { dataDir, tickTimeMs } = server;
  const { file, settings, conflictingKeys = [] } = source;
  const { ensemble: draft, security, quorumTls } = drafts;
  const parts = {
    file,
    settings,
    conflictingKeys,
    dataDir,
    dataDirWarning,
    tickTimeMs,
    draft,
    security,
    quorumTls,
  };
  const faultsBefore = faults.list.length;
  const { ensemble, clientAddress, secureClientAddress } = makeEnsemble(parts, faults);
  const isListValid = faults.list.length === faultsBefore;
  // If the server list is invalid, it is unknown whether the server's own line sets the port.
  const isClientPortKnown = readClientPort(server, source, faults) || !isListValid;
  completeSecurePort(drafts.clientTls, secureClientAddress, faults);
  server.clientTls = makeClientTls(drafts.clientTls, drafts.clientStores, faults);
  completeClientPort(server, source, isClientPortKnown, clientAddress, faults);
  server.ensemble = ensemble;
  if (isListValid) checkOwnPorts(server, faults);
  if (draft.safeResizeEnabled && server.reconfigEnabled)
    faults.add('safeResizeEnabled=true is for static server lists: remove it, or reconfigEnabled=true.');
  // A standalone server has no other voter to ask.
  if (ensemble === null && server.dbInitializeWhenAllEmpty) server.dbAutocreate = true;
  server.auth = makeAuth(drafts.auth, server.clientTls !== null, faults);
  const isFips = security.fipsMode === true;
  server.clientSasl = makeClientSasl(drafts.auth, makeLoginConfig(security), isFips, faults);
  completeTypes(server, faults);
  server.throttle = makeThrottle(drafts.throttle);
  server.adminServer = makeAdmin(drafts.admin, quorumTls, faults);
  server.prometheus = makePrometheus(drafts.metrics, drafts.metricsTls, faults);
  server.audit = makeAudit(drafts.audit, dataDir, faults);
  if (faults.list.length > 0)
    throw new ConfigError(
      source.name,
      faults.list.map((fault) => withTypoHints(fault, settings)),
    );
  return { config: Object.freeze(server), warnings: faults.warnings };
}
