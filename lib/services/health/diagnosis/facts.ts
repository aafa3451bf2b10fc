import type { GaugeName } from '@/lib/api/measures';
import type { Problem } from '@/lib/api/problems';
import type { KnownCheck } from '../checks/rounds';
import type { SettingsSeen } from '@/lib/services/ensemble/members/settings-watch';
import type { MemberRow } from '@/lib/services/core/probes/member-row';
import type { MemberTrail } from '@/lib/services/core/probes/not-serving';
import type { QuorumView } from '@/lib/services/core/probes/quorum';
import type { StuckCircle, WaitedLock } from '@/lib/services/ensemble/locks/lock-watch';
import type { ClientLook } from './client-looks';
import type { LargeBelow, NamespaceLook } from './heavy-reads';
import type { LimitFacts } from './limits';
import type { ClosedSubtree } from './closed-facts';
import type { SystemFinding } from '../lenses/problems';
import type { Plan } from '@/lib/services/ensemble/restarts/plan';
import type { DriftFact } from '@/lib/services/core/databases/comparison-store';
import type { QueueUse } from './queue-uses';

/** What is known of a cluster when it is judged: nothing is read for it. */

/** The figures of the cluster's busiest member some time ago. */
export interface Baseline {
  readonly at: number;
  readonly figures: Partial<Record<GaugeName, number>>;
}

/** How busy the console is, and the machine that it runs on. */
export interface HostLoad {
  /** Of the last minute. */
  readonly load: number;
  readonly cores: number;
  /** How late the console's event loop was in the last minute or two. */
  readonly loopMs: number;
}

/** What members were asked of their clients after a hint; empty while nothing is wrong. */
export interface ClientFacts {
  /** Oldest first. */
  readonly looks: readonly ClientLook[];
  readonly namespaces: readonly NamespaceLook[];
  /** Large znodes by the name of the top-level znode above them. */
  readonly large: ReadonlyMap<string, LargeBelow>;
  /** The console's session. */
  readonly own: bigint | null;
}

export interface Facts {
  readonly now: number;
  readonly rows: readonly MemberRow[];
  /** The last minutes of each member. */
  readonly trails: readonly MemberTrail[];
  readonly quorum: QuorumView;
  readonly baselines: readonly Baseline[];
  readonly limits: LimitFacts;
  /** Those that are waited for longer than usual. */
  readonly locks: readonly WaitedLock[];
  /** Clients that wait for each other. */
  readonly circles: readonly StuckCircle[];
  /** Those that grew lately. */
  readonly queues: readonly QueueUse[];
  /** What is wrong with systems that use the cluster. */
  readonly systems: readonly SystemFinding[];
  /** What saved comparisons found last. */
  readonly drifts: readonly DriftFact[];
  /** The newest rolling restart. */
  readonly restart: Plan | null;
  readonly checks: readonly KnownCheck[];
  /** Where the console was not let in. */
  readonly closed: readonly ClosedSubtree[];
  /** The largest answer that clients take. */
  readonly answerLimit: number;
  readonly host: HostLoad;
  /** In which settings members differ. */
  readonly settings: SettingsSeen;
  readonly clients: ClientFacts;
}

/** Finds problems of some kinds. Pure. */
export type Judge = (facts: Facts) => readonly Problem[];
