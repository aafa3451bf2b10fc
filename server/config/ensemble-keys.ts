import type { LearnerType } from '@/server/quorum/contract';
import type { ConfigErrors } from './errors';
import { int31, readersOf, unlessNo, type KeyReader } from './readers';

/** The keys that only ensemble members read. `ensemble` validates their combination. */

export interface EnsembleDraft {
  dynamicConfigFile: string | null;
  peerType: LearnerType;
  standaloneEnabled: boolean;
  safeResizeEnabled: boolean;
  initLimit: number;
  syncLimit: number;
  /** 0 if not set. */
  connectToLearnerMasterLimit: number;
  leaderConnectDelayDuringRetryMs: number;
  cnxTimeoutMs: number;
  electionPortBindRetry: number;
  quorumListenOnAllIPs: boolean;
  tcpKeepAlive: boolean;
  minNotificationIntervalMs: number;
  maxNotificationIntervalMs: number;
  multiAddressEnabled: boolean;
  reachabilityCheckEnabled: boolean;
  reachabilityCheckTimeoutMs: number;
  observerMasterPort: number;
  observerMasterSizeLimitBytes: number;
  observerReconnectDelayMs: number;
  observerElectionDelayMs: number;
  leaderServes: boolean;
  commitLogCount: number;
  snapshotSizeFactor: number;
  forceSnapshotSync: boolean;
  maxConcurrentSnapSyncs: number;
  maxConcurrentDiffSyncs: number;
}

export function ensembleDefaults(): EnsembleDraft {
  return {
    dynamicConfigFile: null,
    peerType: 'participant',
    standaloneEnabled: true,
    safeResizeEnabled: false,
    // The values of Apache's sample file. Its server has no defaults.
    initLimit: 10,
    syncLimit: 5,
    connectToLearnerMasterLimit: 0,
    leaderConnectDelayDuringRetryMs: 100,
    cnxTimeoutMs: 5000,
    electionPortBindRetry: 3,
    quorumListenOnAllIPs: false,
    tcpKeepAlive: false,
    minNotificationIntervalMs: 200,
    maxNotificationIntervalMs: 60_000,
    multiAddressEnabled: false,
    reachabilityCheckEnabled: true,
    reachabilityCheckTimeoutMs: 1000,
    observerMasterPort: 0,
    observerMasterSizeLimitBytes: 32 * 1024 * 1024,
    observerReconnectDelayMs: 0,
    observerElectionDelayMs: 200,
    leaderServes: true,
    commitLogCount: 500,
    snapshotSizeFactor: 0.33,
    forceSnapshotSync: false,
    maxConcurrentSnapSyncs: 10,
    maxConcurrentDiffSyncs: 100,
  };
}

const { number, amount, duration, raised, flag, property, text } = readersOf<EnsembleDraft>();

function readPeerType(draft: EnsembleDraft, key: string, value: string, faults: ConfigErrors): void {
  const type = value.toLowerCase();
  if (type === 'participant' || type === 'observer') draft.peerType = type;
  else faults.add(`${key}=${value}: must be participant or observer.`);
}

function readElectionAlg(_draft: EnsembleDraft, key: string, value: string, faults: ConfigErrors): void {
  if (value !== '3') faults.add(`${key}=${value}: must be 3; it is the only election algorithm.`);
}

function refuseOracle(_draft: EnsembleDraft, key: string, value: string, faults: ConfigErrors): void {
  faults.add(`${key}=${value}: an oracle quorum is not supported; remove it, or run three voters.`);
}

function refuseUnsynced(_draft: EnsembleDraft, key: string, value: string, faults: ConfigErrors): void {
  if (value.toLowerCase() !== 'true')
    faults.add(
      `${key}=${value}: an observer without log and snapshots is not supported yet; remove it, or set it to true.`,
    );
}

function readFactor(draft: EnsembleDraft, key: string, value: string, faults: ConfigErrors): void {
  const factor = /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(value) ? Number(value) : NaN;
  if (Number.isNaN(factor))
    faults.add(`${key}=${value}: must be a number such as 0.33, or below 0 for never.`);
  else draft.snapshotSizeFactor = factor;
}

export const ensembleFileKeys: Record<string, KeyReader<EnsembleDraft>> = {
  dynamicConfigFile: text('dynamicConfigFile'),
  peerType: readPeerType,
  standaloneEnabled: flag('standaloneEnabled'),
  safeResizeEnabled: flag('safeResizeEnabled'),
  initLimit: number('initLimit', 0, 1_000_000),
  syncLimit: number('syncLimit', 0, 1_000_000),
  connectToLearnerMasterLimit: number('connectToLearnerMasterLimit', 0, 1_000_000),
  electionAlg: readElectionAlg,
  oraclePath: refuseOracle,
  quorumListenOnAllIPs: flag('quorumListenOnAllIPs'),
  'multiAddress.enabled': flag('multiAddressEnabled'),
  'multiAddress.reachabilityCheckEnabled': flag('reachabilityCheckEnabled'),
  'multiAddress.reachabilityCheckTimeoutMs': number('reachabilityCheckTimeoutMs', 1, int31),
  observerMasterPort: number('observerMasterPort', 0, 65_535),
  syncEnabled: refuseUnsynced,
};

/** System properties without the `zookeeper.` prefix. */
export const ensemblePropertyKeys: Record<string, KeyReader<EnsembleDraft>> = {
  leaderConnectDelayDuringRetryMs: duration('leaderConnectDelayDuringRetryMs', 0, int31),
  cnxTimeout: duration('cnxTimeoutMs', 1, int31),
  electionPortBindRetry: amount('electionPortBindRetry', 0, int31),
  tcpKeepAlive: property('tcpKeepAlive'),
  'fastleader.minNotificationInterval': duration('minNotificationIntervalMs', 1, int31),
  'fastleader.maxNotificationInterval': duration('maxNotificationIntervalMs', 1, int31),
  'multiAddress.enabled': property('multiAddressEnabled'),
  'multiAddress.reachabilityCheckEnabled': property('reachabilityCheckEnabled'),
  'multiAddress.reachabilityCheckTimeoutMs': duration('reachabilityCheckTimeoutMs', 1, int31),
  'observer.syncEnabled': refuseUnsynced,
  'observer.reconnectDelayMs': duration('observerReconnectDelayMs', 0, int31),
  'observer.election.DelayMs': duration('observerElectionDelayMs', 0, int31),
  'observerMaster.sizeLimit': amount('observerMasterSizeLimitBytes', 0, int31),
  leaderServes: property('leaderServes', unlessNo),
  commitLogCount: raised('commitLogCount', 500),
  snapshotSizeFactor: readFactor,
  forceSnapshotSync: property('forceSnapshotSync'),
  'leader.maxConcurrentSnapSyncs': amount('maxConcurrentSnapSyncs', 1, int31),
  'leader.maxConcurrentDiffSyncs': amount('maxConcurrentDiffSyncs', 1, int31),
};
