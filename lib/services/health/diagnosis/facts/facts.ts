import 'server-only';
import os from 'node:os';
import { seesSources, type Viewer } from '@/lib/access/viewer';
import type { ClusterKind } from '@/lib/api/problem-kinds';
import type { ProblemOf } from '@/lib/api/problems';
import { kerberosFailed } from '@/lib/client/sasl-login';
import type { ClusterSettings } from '@/lib/config/settings';
import { knownRequestLimit } from '@/lib/services/core/clusters/request-limit';
import { openIdentityOf } from '@/lib/services/core/identity/questions';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { driftFacts } from '@/lib/services/core/databases/comparison-store';
import { processFigures } from '@/lib/services/core/meter/process-figures';
import type { MemberRow } from '@/lib/services/core/probes/readings/member-row';
import type { MemberTrail } from '@/lib/services/core/probes/readings/not-serving';
import { clusterProber } from '@/lib/services/core/probes/prober';
import type { Availability } from '@/lib/services/core/probes/quorum/quorum';
import { availabilityNow, trailsOf } from '@/lib/services/core/probes/quorum/quorum-now';
import { agreementMonitor } from '@/lib/services/ensemble/agreement/agreement-monitor';
import { electionMonitor } from '@/lib/services/ensemble/elections/election-monitor';
import { growingFolders } from '@/lib/services/ensemble/folders/folder-monitor';
import { stuckDeadlocks, waitedLocks } from '@/lib/services/ensemble/locks/lock-monitor';
import { logFindings } from '@/lib/services/ensemble/logs/member-logs';
import { settingsSeen } from '@/lib/services/ensemble/members/settings-monitor';
import { clusterRestarts } from '@/lib/services/ensemble/restarts/runs';
import { clusterChecks } from '../../checks/rounds';
import { seesCheck } from '../../checks/sources';
import { systemFindings } from '../../lenses/problems';
import { trackedAbsences } from '../../periods/tracked-periods';
import { recoveryMonitor } from '../../recovery/recovery-monitor';
import { baselinesOf } from '../evidence/baselines';
import { logsWithin, type LogFinding } from '../evidence/candidates';
import { clientFacts } from './client-facts';
import { closedFacts } from './closed-facts';
import { busiestHostsOf, impactOf } from './impact-facts';
import { currentLoss } from './intended-loss';
import { limitFacts } from './limit-facts';
import { ownSessionsOf, waitingProbes } from './probe-facts';
import { growingQueues } from './queue-monitor';
import { recentRestarts } from './restart-facts';
import { systemFindingsWithin } from './system-facts';
import { taskFacts, taskFactsWithin } from './task-facts';

/** The inputs of the diagnosis. Detectors read nothing themselves, and import only types from this file. */

/** The probes of the members, from which other facts are derived. Everybody may see them. */
interface ProbeFacts {
  readonly now: number;
  readonly rows: readonly MemberRow[];
  readonly trails: readonly MemberTrail[];
  /** What the members' answers prove about the quorum and about each member. */
  readonly availability: Availability;
}

interface FactSource<Value> {
  readonly read: (cluster: ClusterSettings, now: number, trails: readonly MemberTrail[]) => Value;
  /** Returns the part that a viewer may see. */
  readonly within: (value: NoInfer<Readonly<Value>>, viewer: Viewer) => NoInfer<Readonly<Value>>;
  /**
   * It takes time to derive, and is kept until the next reading. Other facts are read for each diagnosis, so that a
   * user's action takes effect at once. They must be small, cheap and plain JSON.
   */
  readonly isDerived?: true;
}

const fact = <Value>(source: FactSource<Value>): FactSource<Value> => source;

const everybody = <Value>(value: Value): Value => value;

const readable = <Item extends { readonly path: string }>(
  items: readonly Item[],
  { reach }: Viewer,
): Item[] => items.filter(({ path }) => reach.at('read', path));

export interface HostLoad {
  /** The load average of the last minute. */
  readonly load: number;
  readonly cores: number;
  /** The delay of the console's event loop in the last minute or two. */
  readonly loopMs: number;
}

const hostLoad = (): HostLoad => ({
  load: os.loadavg()[0]!,
  cores: os.availableParallelism(),
  loopMs: processFigures().loopDelay().p99Ms,
});

/** The console's own login to the members fails. */
interface FailedLogin {
  readonly since: number;
  readonly reason: string | null;
  readonly method: 'kerberos' | 'other';
}

function failedLoginOf(cluster: ClusterSettings): FailedLogin | null {
  const { state, since, fault } = clusterSession(cluster).view();
  const lacksKdc = state === 'disconnected' && fault?.includes(kerberosFailed) === true;
  if (state !== 'authFailed' && !lacksKdc) return null;
  return { since, reason: fault, method: cluster.kerberos === null ? 'other' : 'kerberos' };
}

/**
 * A row says how to `read` a fact, and which part is `within` a viewer's permissions. Keep the reader and the detector
 * in separate files, to avoid an import cycle.
 */
const sources = {
  baselines: fact({ read: baselinesOf, within: everybody, isDerived: true }),
  /** Queues that grew recently. */
  queues: fact({
    read: (cluster, now, trails) => growingQueues(cluster, trails, now),
    within: readable,
    isDerived: true,
  }),
  /** The largest reply that clients accept. */
  answerLimit: fact({ read: ({ id }) => knownRequestLimit(id), within: everybody, isDerived: true }),
  impact: fact({ read: impactOf, within: everybody, isDerived: true }),
  /** `problemWithin` removes the host. */
  busiestHosts: fact({ read: busiestHostsOf, within: everybody, isDerived: true }),
  host: fact({ read: hostLoad, within: everybody, isDerived: true }),
  clients: fact({
    read: (cluster, now, trails) => clientFacts(cluster, trails, knownRequestLimit(cluster.id), now),
    // Their load concerns everybody. `problemWithin` removes the client and the znode.
    within: everybody,
    isDerived: true,
  }),
  dataLoss: fact({
    read: currentLoss,
    // `problemWithin` removes zxids from the evidence.
    within: everybody,
  }),
  openIdentity: fact({ read: openIdentityOf, within: everybody }),
  /** The comparison of the members' data. `problemWithin` removes zxids from the evidence. */
  agreement: fact({ read: (cluster, now) => agreementMonitor(cluster).poll(now), within: everybody }),
  elections: fact({ read: (cluster, now) => electionMonitor(cluster).recent(now), within: everybody }),
  /** Since when members have been missing, and when that becomes critical. */
  absences: fact({
    read: ({ id, memberCriticalAfterSeconds }, now) => ({
      starts: trackedAbsences(id, now),
      criticalAfterMs: memberCriticalAfterSeconds * 1_000,
    }),
    within: everybody,
  }),
  /** What must happen before each member that does not serve is started. */
  starts: fact({ read: (cluster, now) => recoveryMonitor(cluster).startAdvice(now), within: everybody }),
  /** Recognised lines of the members' logs. They confirm or support the candidates of a problem. */
  logs: fact<readonly LogFinding[]>({
    read: logFindings,
    // `problemWithin` removes the other lines from the evidence.
    within: logsWithin,
  }),
  limits: fact({
    read: limitFacts,
    within: ({ certificates, quotasAt, znodes, quotas }, viewer) => ({
      certificates,
      quotasAt,
      znodes: readable(znodes, viewer),
      quotas: readable(quotas, viewer),
    }),
  }),
  /** Locks that clients wait for longer than usual. */
  locks: fact({
    read: waitedLocks,
    within: (locks, { reach }) => locks.filter(({ path }) => reach.at('clients', path)),
  }),
  deadlocks: fact({
    read: stuckDeadlocks,
    within: (cycles, { reach }) =>
      cycles.filter(({ paths }) => paths.every((path) => reach.at('clients', path))),
  }),
  closed: fact({ read: closedFacts, within: readable }),
  systems: fact({ read: systemFindings, within: systemFindingsWithin }),
  drifts: fact({
    read: ({ id }) => driftFacts(id),
    within: (drifts, viewer) => drifts.filter((drift) => seesSources(viewer, drift.sources)),
  }),
  /** The newest rolling restart of this cluster. */
  restart: fact({ read: (cluster) => clusterRestarts(cluster).plans[0] ?? null, within: everybody }),
  /** The running and recent rolling restarts of all configured clusters with these members. */
  restarts: fact({ read: recentRestarts, within: everybody }),
  ownSessions: fact({ read: ownSessionsOf, within: everybody }),
  failedLogin: fact({ read: failedLoginOf, within: everybody }),
  checks: fact({
    read: ({ id }) => clusterChecks.made(id)?.checks ?? [],
    within: (checks, viewer) => checks.filter(({ check }) => seesCheck(viewer, check)),
  }),
  tasks: fact({ read: taskFacts, within: taskFactsWithin }),
  probes: fact({ read: waitingProbes, within: everybody }),
  settings: fact({ read: settingsSeen, within: everybody }),
  chroot: fact({ read: ({ chroot }) => chroot, within: everybody }),
  folders: fact({ read: growingFolders, within: everybody }),
};

type FactName = keyof typeof sources;
type FactValues = { [Name in FactName]: ReturnType<(typeof sources)[Name]['read']> };
type SourcedFacts = { readonly [Name in FactName]: Readonly<FactValues[Name]> };

export type Facts = ProbeFacts & SourcedFacts;
export type DerivedFacts = ProbeFacts & Partial<SourcedFacts>;

/** Finds the problems of these kinds. Pure. */
export type ProblemDetector<Kind extends ClusterKind> = (facts: Facts) => readonly ProblemOf<Kind>[];

const factSources: { readonly [Name in FactName]: FactSource<FactValues[Name]> } = sources;
const factNames = Object.keys(sources) as FactName[];

const eachFact = (valueOf: <Name extends FactName>(name: Name) => unknown): SourcedFacts =>
  Object.fromEntries(factNames.map((name) => [name, valueOf(name)])) as SourcedFacts;

/** Reads the facts that are kept until the next reading. */
export function derivedFacts(cluster: ClusterSettings, now: number): DerivedFacts {
  const trails = trailsOf(cluster);
  const probes = { now, rows: clusterProber(cluster).list(), trails, availability: availabilityNow(cluster) };
  const names = factNames.filter((name) => factSources[name].isDerived);
  return {
    ...probes,
    ...Object.fromEntries(names.map((name) => [name, factSources[name].read(cluster, now, trails)])),
  };
}

/** Reads the other facts, and returns all. */
export const currentFacts = (cluster: ClusterSettings, now: number, derived: DerivedFacts): Facts => ({
  ...derived,
  ...eachFact((name) =>
    factSources[name].isDerived ? derived[name] : factSources[name].read(cluster, now, derived.trails),
  ),
  now,
});

/** Filters the facts before the diagnosis, so that the worst visible znode represents its kind, and not a hidden one. */
export function factsWithin(facts: Facts, viewer: Viewer): Facts {
  const sourced: SourcedFacts = facts;
  return { ...facts, ...eachFact((name) => factSources[name].within(sourced[name], viewer)) };
}
