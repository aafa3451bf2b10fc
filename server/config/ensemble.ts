import path from 'node:path';
import { addressesShared, addressesUsedTwice } from '@/server/quorum/addresses';
import type { HostPort, QuorumConfig } from '@/server/quorum/contract';
import {
  conflictText,
  isHierarchical,
  isQuorumKey,
  parseQuorumConfig,
  QuorumConfigError,
} from '@/server/quorum/quorum-config';
import type { EnsembleConfig } from './ensemble-config';
import type { EnsembleDraft } from './ensemble-keys';
import type { ConfigErrors } from './errors';
import { readMyId } from './myid';
import { PropertiesError, propertyPairs, conflictingKeys } from '@/lib/base/properties';
import { makeQuorumTls, makeSasl, type SecurityDraft } from './security-keys';
import { readZooCfg } from '@/lib/store/files/text-file';
import { int31 } from './readers';
import type { TlsDraft } from './tls-keys';

/**
 * Builds an EnsembleConfig from the server lines, the dynamic file and `myid` (Apache's QuorumPeerConfig:
 * setupQuorumPeerConfig, setupMyId, setupClientPort, setupPeerType, checkValidity). It writes nothing, so an invalid
 * configuration is reported before anything changes.
 */

export interface EnsembleSource {
  /** The path of zoo.cfg, or null if there is none. */
  readonly file: string | null;
  readonly settings: ReadonlyMap<string, string>;
  readonly conflictingKeys: readonly string[];
  readonly dataDir: string;
  readonly dataDirWarning: string | null;
  readonly tickTimeMs: number;
  readonly draft: EnsembleDraft;
  readonly security: SecurityDraft;
  readonly quorumTls: TlsDraft;
}

export interface EnsembleParts {
  /** Null for a standalone server. */
  readonly ensemble: EnsembleConfig | null;
  /** The plain and TLS client addresses from the server's own line, or null if it has none. */
  readonly clientAddress: HostPort | null;
  readonly secureClientAddress: HostPort | null;
}

const noParts: EnsembleParts = { ensemble: null, clientAddress: null, secureClientAddress: null };

export function makeEnsemble(source: EnsembleSource, faults: ConfigErrors): EnsembleParts {
  const { draft } = source;
  const initial = initialConfig(source, faults);
  if (initial === null) return noParts;
  checkMembers(initial, draft, faults);
  // A standalone server would serve its data without asking the earlier voters.
  const isEnsemble = initial.voters.size > 1 || !draft.standaloneEnabled || draft.safeResizeEnabled;
  const serverId = readMyId({ ...source, members: initial }, isEnsemble, faults);
  if (serverId === null) return noParts;
  const server = initial.servers.get(serverId);
  const clientAddress = server?.clientAddress ?? null;
  const secureClientAddress = server?.secureClientAddress ?? null;
  if (!isEnsemble) return { ensemble: null, clientAddress, secureClientAddress };
  if (server === undefined) {
    const known = [...initial.servers.keys()].join(', ');
    const inKubernetes = draft.safeResizeEnabled
      ? ' "kubectl scale" does not change the list: scale back, and see docs/deploy/kubernetes.md.'
      : '';
    faults.add(
      `${path.join(source.dataDir, 'myid')} says ${serverId}, but the server list has only ${known}: add a line server.${serverId}, or correct myid.${inKubernetes}`,
    );
    return noParts;
  }
  checkLimits(draft, faults);
  warnOfEvenVoters(initial, faults);
  if (server.type !== draft.peerType && source.settings.has('peerType'))
    faults.warn(`peerType=${draft.peerType} conflicts with server.${serverId}; ${server.type} is used.`);
  const next = nextConfig(source.file, initial, faults);
  return {
    ensemble: assemble(source, { serverId, initial, next, peerType: server.type }, faults),
    clientAddress,
    secureClientAddress,
  };
}

type Members = Pick<EnsembleConfig, 'serverId' | 'initial' | 'next' | 'peerType'>;

function assemble(source: EnsembleSource, members: Members, faults: ConfigErrors): EnsembleConfig {
  const { draft, tickTimeMs, security, quorumTls } = source;
  const { initLimit, syncLimit, connectToLearnerMasterLimit, ...rest } = draft;
  const { multiAddressEnabled, reachabilityCheckEnabled, reachabilityCheckTimeoutMs, ...fields } = rest;
  const connectLimit = connectToLearnerMasterLimit === 0 ? initLimit : connectToLearnerMasterLimit;
  // A timer with a longer delay would fire at once.
  const ticksMs = (ticks: number): number => Math.min(ticks * tickTimeMs, int31);
  return Object.freeze({
    ...fields,
    ...members,
    dynamicConfigFile: draft.dynamicConfigFile === null ? null : path.resolve(draft.dynamicConfigFile),
    initLimitTicks: initLimit,
    syncLimitTicks: syncLimit,
    initLimitMs: ticksMs(initLimit),
    syncLimitMs: ticksMs(syncLimit),
    connectToLearnerMasterLimitMs: ticksMs(connectLimit),
    multiAddress: { enabled: multiAddressEnabled, reachabilityCheckEnabled, reachabilityCheckTimeoutMs },
    tls: makeQuorumTls(security, quorumTls, faults),
    sasl: makeSasl(security, faults),
  });
}

/** Returns null if the configuration lists no servers, or after reporting an invalid list. */
function initialConfig(source: EnsembleSource, faults: ConfigErrors): QuorumConfig | null {
  const { settings, draft } = source;
  const lines = [...settings].filter(([key]) => isQuorumKey(key));
  for (const key of source.conflictingKeys.filter(isQuorumKey)) faults.add(conflictText(key));
  const dynamicFile = draft.dynamicConfigFile;
  if (dynamicFile === null) {
    if (lines.length > 0) return parsed(lines, '', faults);
    if (!draft.standaloneEnabled)
      faults.add('standaloneEnabled=false needs server lines with at least one participant; there are none.');
    return null;
  }
  if (lines.length > 0) {
    faults.add(
      `${lines[0]![0]} cannot be combined with dynamicConfigFile=${dynamicFile}: it belongs in that file.`,
    );
    return null;
  }
  const pairs = readDynamicFile(dynamicFile, faults);
  if (pairs === null) return null;
  const version: [string, string] = ['version', versionOfName(dynamicFile)];
  return parsed([...pairs, version], `${dynamicFile}: `, faults);
}

function parsed(
  entries: Iterable<readonly [string, string]>,
  where: string,
  faults: ConfigErrors,
): QuorumConfig | null {
  try {
    return parseQuorumConfig(entries);
  } catch (error) {
    if (!(error instanceof QuorumConfigError)) throw error;
    for (const fault of error.faults) faults.add(`${where}${fault}`);
    return null;
  }
}

/** The version is the hex suffix of the file name, or 0 if it has none. */
function versionOfName(file: string): string {
  return /\.([0-9a-f]{1,16})$/i.exec(path.basename(file))?.[1] ?? '0';
}

function readDynamicFile(file: string, faults: ConfigErrors): [string, string][] | null {
  let text: string;
  try {
    text = readZooCfg(file);
  } catch (error) {
    const isMissing = (error as NodeJS.ErrnoException).code === 'ENOENT';
    faults.add(
      `dynamicConfigFile=${file} cannot be read: ${isMissing ? 'it does not exist' : (error as Error).message}.`,
    );
    return null;
  }
  const pairs = pairsOf(file, text, faults);
  if (pairs === null) return null;
  for (const key of conflictingKeys(pairs)) faults.add(`${file}: ${conflictText(key)}`);
  if (pairs.some(([key]) => key === 'version'))
    faults.add(`${file}: version does not belong in it; the version is the suffix of the file name.`);
  else if (!pairs.some(([key]) => key.startsWith('server.')))
    faults.add(`${file} names no server: it is empty or half-written.`);
  else return pairs;
  return null;
}

function pairsOf(file: string, text: string, faults: ConfigErrors): [string, string][] | null {
  try {
    return propertyPairs(text);
  } catch (error) {
    if (!(error instanceof PropertiesError)) throw error;
    faults.add(`${file}: line ${error.line ?? ''}: ${error.message}.`);
    return null;
  }
}

function checkMembers(config: QuorumConfig, draft: EnsembleDraft, faults: ConfigErrors): void {
  for (const fault of addressesUsedTwice(config)) faults.add(fault);
  // Apache accepts these: a name may resolve to several machines, or a line may be for a removed server.
  for (const fault of addressesShared(config)) faults.warn(fault);
  if (!draft.multiAddressEnabled) {
    for (const { serverId, addresses } of config.servers.values()) {
      if (addresses.length > 1)
        faults.add(
          `server.${serverId} has ${addresses.length} addresses; more than one needs multiAddress.enabled=true.`,
        );
    }
  }
  if (draft.safeResizeEnabled && isHierarchical(config))
    faults.add('safeResizeEnabled=true needs majority quorums: remove it, or the group and weight lines.');
  const { voters, observers } = config;
  if (voters.size === 0) faults.add('The server list has no participant; at least one is needed.');
  else if (voters.size === 1 && draft.standaloneEnabled && observers.size > 0)
    faults.add('The server list has one participant and observers; that needs standaloneEnabled=false.');
}

function checkLimits(draft: EnsembleDraft, faults: ConfigErrors): void {
  for (const key of ['initLimit', 'syncLimit'] as const) {
    if (draft[key] === 0) faults.add(`${key}=0: must be at least 1 tick for a member of an ensemble.`);
  }
  const { minNotificationIntervalMs: least, maxNotificationIntervalMs: most } = draft;
  if (least > most)
    faults.add(
      `fastleader.minNotificationInterval (${least} ms) must not be above fastleader.maxNotificationInterval (${most} ms).`,
    );
}

function warnOfEvenVoters({ voters }: QuorumConfig, faults: ConfigErrors): void {
  if (voters.size <= 2)
    faults.warn(`With ${voters.size} voters the ensemble tolerates no failure; use at least 3.`);
  else if (voters.size % 2 === 0)
    faults.warn(
      `${voters.size} voters tolerate no more failures than ${voters.size - 1}; use an odd number.`,
    );
}

/** Returns the config that was proposed before the last stop. Ignores a stale file whose removal was interrupted. */
function nextConfig(file: string | null, initial: QuorumConfig, faults: ConfigErrors): QuorumConfig | null {
  if (file === null) return null;
  const nextFile = `${file}.dynamic.next`;
  let text: string;
  try {
    text = readZooCfg(nextFile);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT')
      faults.add(`${nextFile} cannot be read: ${(error as Error).message}.`);
    return null;
  }
  const pairs = pairsOf(nextFile, text, faults);
  const next = pairs === null ? null : parsed(pairs, `${nextFile}: `, faults);
  if (next !== null && next.servers.size === 0)
    faults.add(
      `${nextFile} names no server: it is empty or half-written; remove it if no reconfig was under way.`,
    );
  return next !== null && next.version > initial.version ? next : null;
}
