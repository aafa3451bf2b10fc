import { isConsoleKind, type ClusterKind, type ProblemKind } from '@/lib/api/problem-kinds';
import type { Problem } from '@/lib/api/problems';
import { admissionProblems } from './detectors/clients/admission';
import { disagreements } from './detectors/members/agreement';
import { clientProblems, withoutClient, withoutReadZnode } from './detectors/clients/clients';
import { closedSubtrees, withoutOtherSubtrees } from './detectors/znodes/closed-subtrees';
import { differentSettings } from './detectors/members/different-settings';
import { driftProblems } from './detectors/znodes/drift';
import { expiringSessions } from './analysis/expiring-sessions';
import type { ProblemDetector } from './facts/facts';
import { failedChecks } from './detectors/znodes/failed-checks';
import { failedLogin, unknownIdentity } from './detectors/console/connection';
import { failedTasks } from './detectors/console/failed-tasks';
import type { originFinders } from './origins/find-origin';
import { growingFolderProblems } from './detectors/members/growing-folders';
import { growth } from './detectors/znodes/growth';
import { identities } from './detectors/members/identities';
import { largeSessions } from './analysis/large-sessions';
import { limitProblems, type LimitKind } from './analysis/limits';
import { lostData } from './detectors/members/lost-data';
import { missingClients } from './detectors/clients/missing-clients';
import { outages } from './detectors/members/outages';
import { overloadProblems } from './detectors/members/overload';
import type { RestartEffect } from './detectors/members/planned-restart';
import { recurringStalls } from './detectors/clients/recurring-stalls';
import { crashLoops } from './detectors/members/restarts';
import { slowness } from './detectors/clients/slow-requests';
import { repeatedElections } from './detectors/members/stability';
import { recentOutage, stalledRequests } from './detectors/clients/stalled-requests';
import { stoppedRestart } from './detectors/members/stopped-restart';
import { stuckLocks } from './detectors/znodes/stuck-locks';
import { stuckQueues } from './detectors/znodes/stuck-queues';
import type { readingGaps } from './unchecked/reading-gaps';
import { systemProblems } from './detectors/znodes/systems';
import { formerMembers, unlistedVotersDown, unsafeLists } from './detectors/members/tolerance';

/** The server's half of the descriptors in lib/api/problem-kinds.ts, for the problems of a cluster. Pure. */

interface ProblemRule {
  /** Kinds may share a detector. It runs once. */
  readonly detect: ProblemDetector<ClusterKind>;
  /**
   * What its text can name, which decides who may see it. Its origin is always filtered by the viewer's permissions.
   * - `members`: no znode and no client. Everybody sees it.
   * - `znode`, `subtree`: the znode of its origin, or any znode below that. Needs `read` there.
   * - `clients`: the clients of that znode. Needs `clients` there.
   * - `sources`, `subtreeAndSources`: the znodes of its `sources`, which may be in other clusters. Needs `read` on all.
   * - `backups`: a backup of the subtrees in its `sources`. Needs `backups` on all.
   */
  readonly reveals: 'members' | 'znode' | 'subtree' | 'clients' | 'sources' | 'subtreeAndSources' | 'backups';
  /** For `members`, `znode` and `subtree`: changes the figures and words that depend on parts that the viewer may not see. */
  readonly redact?: (
    problem: Problem,
    seen: { readonly place: boolean; readonly client: boolean },
  ) => Problem;
  /** Problems of the same member that follow from this one, and are not reported with it. */
  readonly explains?: readonly ProblemKind[];
  /** The same for problems anywhere in the cluster. */
  readonly explainsAll?: readonly ProblemKind[];
  /** How the console's own rolling restart causes it. It is not reported then. */
  readonly inRestart?: RestartEffect;
  /** The query that finds the znode or the client behind it. */
  readonly origin?: keyof typeof originFinders;
  /** The reading without which its absence proves nothing. Its alert stays open as unchecked while that is missing. */
  readonly needs: keyof typeof readingGaps;
  /** It rests on response times, which an overloaded console cannot measure. */
  readonly isTimed?: true;
  /** The guided recovery treats its member as failing. */
  readonly isMemberFailure?: true;
}

const nearLimits: ProblemDetector<LimitKind> = ({ limits, trails, answerLimit, now }) =>
  limitProblems(limits, trails, answerLimit, now);

const lensRule = { detect: systemProblems, reveals: 'subtree', needs: 'system' } as const;

const rules = {
  tunnel: { detect: outages, reveals: 'members', needs: 'answers' },
  strangers: { detect: identities, reveals: 'members', needs: 'allRoles' },
  noneAnswers: { detect: outages, reveals: 'members', needs: 'answers' },
  noLeader: { detect: outages, reveals: 'members', inRestart: 'election', needs: 'roles' },
  writesStalled: {
    detect: stalledRequests,
    reveals: 'members',
    explainsAll: [
      'noSessions',
      'slowDisk',
      'slowWrites',
      'slowReads',
      'passingSessions',
      'breakingConnections',
      'expiringSessions',
      'moreConnections',
      'stuckLock',
      'stuckQueue',
    ],
    needs: 'progress',
  },
  recurringStalls: {
    detect: recurringStalls,
    reveals: 'members',
    origin: 'load',
    isTimed: true,
    needs: 'quietPeriod',
  },
  dataLost: { detect: lostData, reveals: 'members', needs: 'storedRecord' },
  dataDiffers: { detect: disagreements, reveals: 'members', needs: 'comparedData' },
  duplicateId: { detect: identities, reveals: 'members', needs: 'serverId' },
  crashLoop: {
    detect: crashLoops,
    reveals: 'members',
    explains: ['memberDown', 'outOfReach', 'notJoined', 'notServing', 'hangs', 'slowNetwork'],
    inRestart: 'absence',
    isMemberFailure: true,
    needs: 'quietPeriod',
  },
  memberDown: {
    detect: outages,
    reveals: 'members',
    explains: ['hangs'],
    inRestart: 'absence',
    isMemberFailure: true,
    needs: 'answers',
  },
  notJoined: {
    detect: outages,
    reveals: 'members',
    explains: ['memberDown', 'outOfReach', 'hangs', 'slowNetwork'],
    inRestart: 'absence',
    isMemberFailure: true,
    needs: 'roles',
  },
  notServing: {
    detect: outages,
    reveals: 'members',
    explains: ['memberDown', 'outOfReach', 'hangs', 'slowNetwork'],
    inRestart: 'absence',
    isMemberFailure: true,
    needs: 'roles',
  },
  memberStalled: {
    detect: stalledRequests,
    reveals: 'members',
    explains: ['noSessions', 'slowDisk', 'slowWrites', 'slowReads', 'passingSessions', 'memberBehind'],
    needs: 'progress',
  },
  outOfReach: {
    detect: outages,
    reveals: 'members',
    explains: ['hangs'],
    inRestart: 'absence',
    needs: 'answers',
  },
  clientsAhead: { detect: admissionProblems, reveals: 'members', needs: 'refusedSessions' },
  clientsGone: { detect: missingClients, reveals: 'members', needs: 'connections' },
  noSessions: {
    detect: admissionProblems,
    reveals: 'members',
    inRestart: 'absence',
    isTimed: true,
    needs: 'memberSession',
  },
  unlistedDown: { detect: unlistedVotersDown, reveals: 'members', needs: 'followers' },
  twoQuorums: { detect: unsafeLists, reveals: 'members', inRestart: 'newSettings', needs: 'serverLists' },
  neededVoter: { detect: unsafeLists, reveals: 'members', needs: 'serverLists' },
  notInEnsemble: {
    detect: formerMembers,
    reveals: 'members',
    explains: ['crashLoop', 'hangs', 'slowNetwork', 'settingsDiffer'],
    needs: 'roles',
  },
  restartStopped: { detect: stoppedRestart, reveals: 'members', needs: 'storedRecord' },
  loginFailed: { detect: failedLogin, reveals: 'members', needs: 'login' },
  identityUnknown: { detect: unknownIdentity, reveals: 'members', needs: 'storedRecord' },
  slowConsole: { detect: slowness, reveals: 'members', isTimed: true, needs: 'answerTimes' },
  largeSession: { detect: largeSessions, reveals: 'members', needs: 'ephemeralPaths' },
  heavyReads: { detect: clientProblems, reveals: 'members', redact: withoutReadZnode, needs: 'answerBytes' },
  passingSessions: { detect: clientProblems, reveals: 'members', redact: withoutClient, needs: 'connects' },
  repeatedElections: { detect: repeatedElections, reveals: 'members', needs: 'epoch' },
  slowDisk: {
    detect: slowness,
    reveals: 'members',
    explainsAll: ['slowWrites', 'slowReads'],
    inRestart: 'delay',
    origin: 'load',
    needs: 'fsyncTimes',
  },
  slowNetwork: {
    detect: slowness,
    reveals: 'members',
    inRestart: 'delay',
    isTimed: true,
    needs: 'answerTimes',
  },
  hangs: {
    detect: slowness,
    reveals: 'members',
    explainsAll: ['slowWrites', 'slowReads'],
    inRestart: 'delay',
    origin: 'load',
    isTimed: true,
    needs: 'answerTimes',
  },
  slowWrites: {
    detect: slowness,
    reveals: 'members',
    inRestart: 'writeDelay',
    origin: 'load',
    needs: 'writeLatency',
  },
  slowReads: {
    detect: slowness,
    reveals: 'members',
    explains: ['slowWrites'],
    inRestart: 'delay',
    origin: 'load',
    needs: 'readTimes',
  },
  memberBehind: { detect: disagreements, reveals: 'members', inRestart: 'delay', needs: 'zxids' },
  filesNearLimit: { detect: overloadProblems, reveals: 'members', needs: 'openFiles' },
  watchStorm: { detect: overloadProblems, reveals: 'members', origin: 'storm', needs: 'notifications' },
  refusesClients: {
    detect: admissionProblems,
    reveals: 'members',
    explains: ['noSessions'],
    explainsAll: ['hostAtLimit'],
    origin: 'connections',
    needs: 'rejections',
  },
  hostAtLimit: { detect: missingClients, reveals: 'members', needs: 'hosts' },
  recentOutage: { detect: recentOutage, reveals: 'members', needs: 'storedRecord' },
  breakingConnections: {
    detect: clientProblems,
    reveals: 'members',
    inRestart: 'reconnects',
    needs: 'reconnects',
  },
  expiringSessions: { detect: expiringSessions, reveals: 'members', needs: 'expiredSessions' },
  failedHandshakes: { detect: clientProblems, reveals: 'members', needs: 'failedHandshakes' },
  refusedLogins: { detect: admissionProblems, reveals: 'members', needs: 'failedLogins' },
  deadlock: { detect: stuckLocks, reveals: 'clients', needs: 'locks' },
  ownerlessLock: { detect: stuckLocks, reveals: 'clients', needs: 'locks' },
  stuckLock: { detect: stuckLocks, reveals: 'clients', needs: 'locks' },
  stuckQueue: { detect: stuckQueues, reveals: 'znode', origin: 'queue', needs: 'queue' },
  clickhouse: lensRule,
  kafka: lensRule,
  curator: lensRule,
  dubbo: lensRule,
  springcloud: lensRule,
  solr: lensRule,
  hbase: lensRule,
  hadoop: lensRule,
  patroni: lensRule,
  pulsar: lensRule,
  bookkeeper: lensRule,
  nifi: lensRule,
  druid: lensRule,
  flink: lensRule,
  check: { detect: failedChecks, reveals: 'subtreeAndSources', needs: 'check' },
  closedSubtree: { detect: closedSubtrees, reveals: 'znode', redact: withoutOtherSubtrees, needs: 'login' },
  drift: { detect: driftProblems, reveals: 'sources', needs: 'comparison' },
  notCompared: { detect: driftProblems, reveals: 'sources', needs: 'storedRecord' },
  backupFailing: { detect: failedTasks, reveals: 'backups', needs: 'backup' },
  recorderStopped: { detect: failedTasks, reveals: 'subtree', needs: 'recorder' },
  historyDamaged: { detect: failedTasks, reveals: 'subtree', needs: 'history' },
  clusterTaskFailing: { detect: failedTasks, reveals: 'members', needs: 'task' },
  settingsDiffer: {
    detect: differentSettings,
    reveals: 'members',
    inRestart: 'newSettings',
    needs: 'settings',
  },
  growingFolders: { detect: growingFolderProblems, reveals: 'members', needs: 'folders' },
  certificateNearEnd: { detect: nearLimits, reveals: 'members', needs: 'certificate' },
  sequenceNearEnd: { detect: nearLimits, reveals: 'znode', needs: 'largeZnode' },
  answerNearLimit: { detect: nearLimits, reveals: 'znode', needs: 'largeZnode' },
  quotaZnodesNearLimit: { detect: nearLimits, reveals: 'znode', needs: 'quotas' },
  quotaDataNearLimit: { detect: nearLimits, reveals: 'znode', needs: 'quotas' },
  moreConnections: { detect: growth, reveals: 'members', origin: 'connections', needs: 'connections' },
  moreWatches: { detect: growth, reveals: 'members', origin: 'watches', needs: 'watches' },
  growingWatches: { detect: growth, reveals: 'members', origin: 'growingWatches', needs: 'watchTrend' },
  moreZnodes: { detect: growth, reveals: 'members', origin: 'tree', needs: 'znodes' },
  newZnodes: { detect: growth, reveals: 'members', origin: 'tree', needs: 'znodes' },
  moreData: { detect: growth, reveals: 'members', origin: 'tree', needs: 'dataBytes' },
  moreEphemerals: { detect: growth, reveals: 'members', origin: 'ephemerals', needs: 'ephemerals' },
} as const satisfies Readonly<Record<ClusterKind, ProblemRule>>;

type ReportedWith<Kind extends ClusterKind> = ReturnType<(typeof rules)[Kind]['detect']>[number]['kind'];

/** A row compiles only if its detector declares the row's kind. Declaring all kinds does not count. */
export const problemRules: {
  readonly [Kind in ClusterKind]: ClusterKind extends ReportedWith<Kind>
    ? 'the detector must list its kinds'
    : Kind extends ReportedWith<Kind>
      ? ProblemRule
      : 'the detector does not report this kind';
} = rules;

export const problemDetectors: readonly ProblemDetector<ClusterKind>[] = [
  ...new Set(Object.values(problemRules).map(({ detect }) => detect)),
];

/** Returns null for the console's own problems, whose rules are in alerts/console-problems.ts. */
export const ruleOf = (kind: ProblemKind): ProblemRule | null =>
  isConsoleKind(kind) ? null : problemRules[kind];
