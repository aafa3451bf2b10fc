import type { Random } from './random';

/** Bugs put in on purpose, to show that the checks see them. None is in the program itself. */
export const bugNames = [
  /** The log says "synced" when the write begins. */
  'acknowledgesUnsynced',
  /** acceptedEpoch never reaches the disk. */
  'forgetsAcceptedEpoch',
  /** What must wait for the log's sync goes on at once: the acknowledgement of a leader, a new election. */
  'waitsForNothing',
  /** Half of the voters count as a quorum. */
  'halfIsQuorum',
  /** TRUNC leaves the log as it is. */
  'truncatesNothing',
  /** What a link delivers is sometimes out of order. */
  'reordersLinks',
  /** What the leader has logged counts as committed at once. */
  'commitsBeforeQuorum',
  /** A reconfig counts the old config's quorum alone. */
  'countsOldQuorumOnly',
  /** A config counts from its proposal on. */
  'takesUpProposedConfig',
  /** Every twentieth event reaches no watcher. */
  'losesWatches',
  /** The first ephemeral znode of a session outlives it. */
  'leavesEphemerals',
  /** With a session go only those of its ephemerals that the transaction lists. */
  'deletesListedEphemerals',
  /** A znode that came in a snapshot without its ACL never gets it. */
  'losesAcls',
  /** A follower leaves a leader that skips a zxid. */
  'refusesSkippedZxids',
  /** A new log counts before its name is on disk. */
  'forgetsLogName',
  /** A snapshot gets its name before its bytes are on disk. */
  'namesUnsyncedSnapshot',
  /** The log takes a write that failed for done. */
  'ignoresWriteErrors',
  /** A write of which the disk took a part counts as whole. */
  'ignoresShortWrites',
  /** Entries do not wait for the zeros that are on their way to the same place. */
  'zeroesOverEntries',
  /** Recovery leaves the torn end in the log. */
  'keepsTornEnd',
  /** Logs that were taken back can come back with a power loss. */
  'forgetsRemovals',
  /** A start builds on what a killed process left in the system's cache. */
  'trustsCache',
] as const;
export type BugName = (typeof bugNames)[number];
export type Bugs = Readonly<Partial<Record<BugName, boolean>>>;

/** How rough a run is. */
export class Faults {
  /** While false, nothing goes wrong any more. */
  isOn = true;
  readonly crashChance: number;
  private readonly errorChance: number;
  readonly snapshotEvery: number;

  constructor(
    private readonly random: Random,
    readonly bugs: Bugs,
  ) {
    this.crashChance = random.pick([0, 0.0005, 0.002]);
    this.errorChance = random.pick([0, 0, 0.001]);
    this.snapshotEvery = random.pick([8, 30, 1_000]);
  }

  /** Asked at every call to a disk. */
  failsHere(): boolean {
    return this.isOn && this.errorChance > 0 && this.random.chance(this.errorChance);
  }

  /** Asked at every write to a disk. */
  crashesHere(): boolean {
    return this.isOn && this.crashChance > 0 && this.random.chance(this.crashChance);
  }
}
