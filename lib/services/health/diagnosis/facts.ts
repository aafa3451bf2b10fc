import type { GaugeName } from '@/lib/api/measures';
import type { ClusterKind } from '@/lib/api/problem-kinds';
import type { ProblemOf } from '@/lib/api/problems';
import type { KnownCheck } from '../checks/rounds';
import type { FolderGrowth } from '@/lib/services/ensemble/folders/folder-growth';
import type { SettingsSeen } from '@/lib/services/ensemble/members/settings-watch';
import type { MemberRow } from '@/lib/services/core/probes/member-row';
import type { MemberTrail } from '@/lib/services/core/probes/not-serving';
import type { DataLoss } from '@/lib/services/core/probes/data-loss';
import type { Availability } from '@/lib/services/core/probes/quorum';
import type { StuckDeadlock, WaitedLock } from '@/lib/services/ensemble/locks/lock-watch';
import type { LogFinding } from './candidates';
import type { ClientsSnapshot } from './client-hosts';
import type { LargeBelow, NamespaceSnapshot } from './heavy-reads';
import type { SessionEnding } from './session-endings';
import type { LimitFacts } from './limits';
import type { ClosedSubtree } from './closed-facts';
import type { SystemFinding } from '../lenses/problems';
import type { Plan } from '@/lib/services/ensemble/restarts/plan';
import type { DriftFact } from '@/lib/services/core/databases/comparison-store';
import type { QueueUse } from './queue-uses';

/** The inputs of the diagnosis, which reads nothing itself. */

/** The metrics of the cluster's busiest member at an earlier time. */
export interface Baseline {
  readonly at: number;
  readonly figures: Partial<Record<GaugeName, number>>;
}

export interface HostLoad {
  /** The load average of the last minute. */
  readonly load: number;
  readonly cores: number;
  /** The delay of the console's event loop in the last minute or two. */
  readonly loopMs: number;
}

/** The session whose ephemerals have the longest paths together. */
export interface LargestSession {
  readonly at: number;
  readonly id: bigint;
  readonly count: number;
  /** The size of its paths in a transaction. It is a lower bound if the member's reply was truncated. */
  readonly bytes: number;
  /** The subtree with most of its ephemerals. */
  readonly path: string | null;
  readonly address: string | null;
}

/** Details about clients that were queried after a hint. Empty while nothing is wrong. */
export interface ClientFacts {
  /** Oldest first. */
  readonly snapshots: readonly ClientsSnapshot[];
  readonly namespaces: readonly NamespaceSnapshot[];
  /** Large znodes, by the name of their top-level ancestor. */
  readonly large: ReadonlyMap<string, LargeBelow>;
  readonly ownSession: bigint | null;
  /** The sessions that ended while some were expiring, oldest first. */
  readonly endings: readonly SessionEnding[];
  /** Set only if its ephemerals are near the limit. */
  readonly largest: LargestSession | null;
}

/** The console's own login to the members fails. */
interface FailedLogin {
  readonly since: number;
  readonly reason: string | null;
  readonly method: 'kerberos' | 'other';
}

export interface Facts {
  readonly now: number;
  readonly rows: readonly MemberRow[];
  readonly trails: readonly MemberTrail[];
  /** What the members' answers prove about the quorum and about each member. */
  readonly availability: Availability;
  readonly dataLoss: DataLoss | null;
  /** Recognised lines of the members' logs. They confirm or support the candidates of a problem. */
  readonly logs: readonly LogFinding[];
  readonly baselines: readonly Baseline[];
  readonly limits: LimitFacts;
  /** Locks that clients wait for longer than usual. */
  readonly locks: readonly WaitedLock[];
  readonly deadlocks: readonly StuckDeadlock[];
  /** Queues that grew recently. */
  readonly queues: readonly QueueUse[];
  readonly systems: readonly SystemFinding[];
  readonly drifts: readonly DriftFact[];
  /** The newest rolling restart of this cluster. */
  readonly restart: Plan | null;
  /** The running and recent rolling restarts of all configured clusters with these members. */
  readonly restarts: readonly Plan[];
  readonly failedLogin: FailedLogin | null;
  readonly checks: readonly KnownCheck[];
  readonly closed: readonly ClosedSubtree[];
  /** The largest reply that clients accept. */
  readonly answerLimit: number;
  readonly host: HostLoad;
  readonly settings: SettingsSeen;
  readonly folders: readonly FolderGrowth[];
  readonly clients: ClientFacts;
}

/** Finds the problems of these kinds. Pure. */
export type ProblemDetector<Kind extends ClusterKind> = (facts: Facts) => readonly ProblemOf<Kind>[];
