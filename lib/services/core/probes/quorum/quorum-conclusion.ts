import type { OverviewResponse, Presence } from '@/lib/api/overview';
import type { Observation } from './observations';

/** The results of quorum.ts and quorum-serving.ts. */

export interface MemberConclusion {
  readonly presence: Presence;
  /** The observations that `presence` is derived from, besides the member's own answer. */
  readonly because: readonly Observation[];
  /** The other members' counts suggest that this member is in sync, but do not prove it yet. */
  readonly isCounted?: boolean;
}

export interface Conclusion {
  readonly writes: NonNullable<OverviewResponse['quorum']['writes']>;
  readonly holds: boolean | null;
  /** The bounds on the voters that are in sync. Without a leader: on those that are running. */
  readonly least: number;
  readonly most: number;
  readonly canLose: number | null;
  readonly canLoseAtLeast: number;
  /** How many of `least` have reported an id of their own. */
  readonly verifiedIds: number;
  /** Whether `least` includes voters that are known only from the leader's count. They may still be loading the data. */
  readonly restsOnCount: boolean;
  /** In the order of the members. */
  readonly memberConclusions: readonly MemberConclusion[];
  /** Set if only a zxid that advances proves that writes work. */
  readonly proof: Observation | null;
}
