import type { DiskCall } from './file-system';
import type { Random } from './random';

/** Bugs injected on purpose, to prove that the checks detect them. None is in the production code. */
export const bugNames = [
  /** The log reports a write as synced when the write begins. */
  'acknowledgesUnsynced',
  /** acceptedEpoch never reaches the disk. */
  'forgetsAcceptedEpoch',
  /** Steps that must wait for the log sync run at once: acknowledging a leader, and starting a new election. */
  'waitsForNothing',
  /** Half of the voters count as a quorum. */
  'halfIsQuorum',
  /** TRUNC leaves the log unchanged. */
  'truncatesNothing',
  /** A link sometimes delivers data out of order. */
  'reordersLinks',
  /** A transaction counts as committed as soon as the leader has logged it. */
  'commitsBeforeQuorum',
  /** A reconfig needs only a quorum of the old config. */
  'countsOldQuorumOnly',
  /** A config becomes active as soon as it is proposed. */
  'takesUpProposedConfig',
  /** Every twentieth event reaches no watcher. */
  'losesWatches',
  /** The first ephemeral znode of a session outlives it. */
  'leavesEphemerals',
  /** Closing a session deletes only the ephemerals that the transaction lists. */
  'deletesListedEphemerals',
  /** A znode that arrived in a snapshot without its ACL never gets it. */
  'losesAcls',
  /** A follower disconnects from a leader that skips a zxid. */
  'refusesSkippedZxids',
  /** A new log is treated as durable before its directory entry is synced. */
  'forgetsLogName',
  /** A snapshot is renamed before its contents are synced. */
  'namesUnsyncedSnapshot',
  /** The log treats a failed write as successful. */
  'ignoresWriteErrors',
  /** A partial write is treated as complete. */
  'ignoresShortWrites',
  /** Entries do not wait for pending preallocation zeros at the same offset. */
  'zeroesOverEntries',
  /** Recovery leaves the torn tail in the log. */
  'keepsTornEnd',
  /** Logs that a truncation removed can reappear after a power loss. */
  'forgetsRemovals',
  /** A start relies on unsynced data that a killed process left in the page cache. */
  'trustsCache',
  /** The end of a full sync does not make the tree exact. */
  'staysFuzzy',
  /** The snapshot of a fuzzy tree claims to be exact. */
  'storesFuzzyDigest',
  /** A restored tree counts as exact at once. */
  'comparesFuzzyTree',
  /** A member sends to others while an epoch or a config is still being saved. */
  'speaksBeforeSaving',
] as const;
export type BugName = (typeof bugNames)[number];
export type Bugs = Readonly<Partial<Record<BugName, boolean>>>;

/** The fault rates of a run. */
export class Faults {
  /** While false, no more faults are injected. */
  isOn = true;
  /** Every learner gets the whole tree. */
  forcesSnapshots = false;
  readonly crashChance: number;
  private readonly errorChance: number;
  snapshotEvery: number;
  /** Logs are preallocated, and leaders send all but the last few transactions from them. */
  hasRoomyLogs = false;

  constructor(
    private readonly random: Random,
    readonly bugs: Bugs,
  ) {
    this.crashChance = random.pick([0, 0.0005, 0.002]);
    this.errorChance = random.pick([0, 0, 0.001]);
    this.snapshotEvery = random.pick([8, 30, 1_000]);
  }

  /** Called on every disk operation. */
  failsHere(): boolean {
    return this.isOn && this.errorChance > 0 && this.random.chance(this.errorChance);
  }

  /** Called on every disk operation. Saves are rare, so they stall more often. */
  stallMs([, name]: DiskCall): number {
    const chance = /Epoch|Voters|zoo\.cfg/.test(name) ? 0.01 : 0.0002;
    return this.isOn && this.random.chance(chance) ? this.random.int(10, 1_500) : 0;
  }

  /** Called on every disk write. */
  crashesHere(): boolean {
    return this.isOn && this.crashChance > 0 && this.random.chance(this.crashChance);
  }
}
