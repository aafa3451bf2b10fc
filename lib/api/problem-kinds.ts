import type { CriterionName } from './health-criteria';

/**
 * The descriptors of all kinds of problem, in display order: outages first, and causes before their effects. Browsers
 * load this half. `problemRules` and `consoleRules` in lib/services/health detect each kind and decide who may see it.
 */

type ValueFormat = 'millis' | 'duration' | 'count' | 'bytes';
type Page =
  | 'metrics'
  | 'members'
  | 'sessions'
  | 'hosts'
  | 'watches'
  | 'locks'
  | 'tree'
  | 'usage'
  | 'systems'
  | 'compare'
  | 'checks'
  | 'backups'
  | 'changes'
  | 'console'
  | 'settings'
  | 'storage'
  | 'targets';
/** A catalogue key below `problems.origin`. */
export type OriginMessageKey = 'changes' | 'newZnodes' | 'newData' | 'at' | 'has' | 'busiestPath';

export type PageQuery = Readonly<Record<string, string | null | undefined>>;

interface LinkValues {
  /** The znode that causes the problem. */
  readonly path: string | undefined;
  readonly words: Readonly<Record<string, string>> | undefined;
}

interface ProblemDescriptor {
  /** The format of `value`. */
  readonly figure: ValueFormat;
  /** The format of `against`, if it differs from `figure`. */
  readonly against?: ValueFormat;
  /** The page with the evidence. */
  readonly page: Page;
  /** Replaces the usual query in the link to that page. */
  readonly query?: (values: LinkValues) => PageQuery;
  /**
   * How it changes ZooKeeper's own verdict on the Overview.
   * - `members`: it is about the members. `namedMember`: the same, but only if it has a `member`.
   * - `harm`: clients harm ZooKeeper, or do not keep their sessions.
   * - `znodes`, `watches`: their number grows.
   * - `none`: it is about the console, one client or the data of an application.
   */
  readonly verdict: 'members' | 'namedMember' | 'harm' | 'znodes' | 'watches' | 'none';
  /** The criterion of health that is not met while it lasts. */
  readonly fails?: CriterionName;
  /** The message that names the znode. Null if the problem's own message already names the znode and the host. */
  readonly place?: OriginMessageKey | null;
  /** The message that names the client, if it does not write, own or watch: `session`, or one for a host. */
  readonly client?: 'reads' | 'holds' | 'busiestClient' | 'session';
  /** The field that distinguishes problems of this kind in silences, if it is not `member`. */
  readonly subject?: 'check' | 'target';
  /** The meaning of `since`, if it is not the start of the problem: the time of a baseline, or of the last reading. */
  readonly since?: 'baseline' | 'reading';
  /** The changes of znodes that cause it. The problem links to them. */
  readonly causedBy?: 'create' | 'set' | 'any';
  /** A member or the whole cluster does not serve, or cannot be reached. Such alerts of a cluster form one incident. */
  readonly isOutage?: true;
  /** The guided recovery may solve it. */
  readonly offersRecovery?: true;
  /** Its text already names the unreachable members. */
  readonly namesAbsent?: true;
  /**
   * It is about the console itself. Such a problem exists once, and every cluster's pages show it.
   *
   * Its detector is in lib/services/health/alerts/console-problems.ts.
   */
  readonly isOfConsole?: true;
  /** The console's background work for one cluster fails, so it also degrades the console's health. */
  readonly isOfTask?: true;
}

const lensFinding = {
  figure: 'count',
  page: 'systems',
  verdict: 'none',
  place: null,
  subject: 'target',
} as const;
const slowness = {
  figure: 'millis',
  page: 'metrics',
  verdict: 'members',
  place: 'busiestPath',
  client: 'busiestClient',
} as const;

const kinds = {
  /** A jump host or proxy fails, so the console cannot reach the members. */
  tunnel: { figure: 'duration', page: 'members', verdict: 'members', isOutage: true },
  /** The configured members do not belong to one ensemble. */
  strangers: { figure: 'count', page: 'members', verdict: 'members' },
  /** None of the ensemble's members responds to the console. */
  noneAnswers: {
    figure: 'count',
    page: 'members',
    verdict: 'members',
    isOutage: true,
    offersRecovery: true,
    namesAbsent: true,
  },
  /** The members that respond have no leader, for example because too few voters are up. */
  noLeader: {
    figure: 'count',
    page: 'members',
    verdict: 'members',
    fails: 'progress',
    isOutage: true,
    offersRecovery: true,
    namesAbsent: true,
  },
  /** Members report their roles, but requests wait and the zxid stands still. */
  writesStalled: {
    figure: 'duration',
    page: 'metrics',
    verdict: 'members',
    fails: 'progress',
    isOutage: true,
  },
  /** Requests stall again and again. The value is the number of stalls, and `against` the time in which they happened. */
  recurringStalls: {
    ...slowness,
    figure: 'count',
    against: 'duration',
    fails: 'progress',
    isOutage: true,
  },
  /** The cluster has older data than before, an empty tree, or another ensemble's data. */
  dataLost: { figure: 'count', page: 'members', verdict: 'members', offersRecovery: true },
  /** The member's data differs from that of the others at the same zxid. `words.by` says how that was found. */
  dataDiffers: { figure: 'count', page: 'members', verdict: 'members', fails: 'agreement' },
  /** Several members report the same id, so they have one vote. */
  duplicateId: { figure: 'count', page: 'members', verdict: 'members' },
  /** A member keeps restarting, or those in `words.members` do in turn. `against` is the time since the first restart. */
  crashLoop: {
    figure: 'count',
    against: 'duration',
    page: 'members',
    verdict: 'members',
    isOutage: true,
    offersRecovery: true,
  },
  /** The member does not answer. If `words.known` is `no`, it may still take part in the ensemble. */
  memberDown: {
    figure: 'duration',
    page: 'members',
    verdict: 'members',
    isOutage: true,
    offersRecovery: true,
    namesAbsent: true,
  },
  /** The member has not served requests since it started, while others do. */
  notJoined: {
    figure: 'duration',
    page: 'members',
    verdict: 'members',
    isOutage: true,
    offersRecovery: true,
  },
  /** The member stopped serving requests without a restart. */
  notServing: {
    figure: 'duration',
    page: 'members',
    verdict: 'members',
    isOutage: true,
    offersRecovery: true,
  },
  /** Others commit writes, but this member completes no requests, or no write to its disk. */
  memberStalled: {
    figure: 'duration',
    page: 'metrics',
    verdict: 'members',
    fails: 'progress',
    isOutage: true,
  },
  /** The console cannot reach a member that takes part in the ensemble, or seems to. */
  outOfReach: { figure: 'duration', page: 'members', verdict: 'members', isOutage: true, namesAbsent: true },
  /** Members refuse clients that have seen a newer zxid. The value is the number of attempts. */
  clientsAhead: { figure: 'count', page: 'members', verdict: 'members', fails: 'admission' },
  /** Nearly all connections have suddenly gone. The value is their number now, and `against` their number before. */
  clientsGone: { figure: 'count', page: 'metrics', verdict: 'members' },
  /** The member serves according to its four-letter words, but the console gets no session there. */
  noSessions: { figure: 'duration', page: 'members', verdict: 'members', fails: 'admission' },
  /** The leader lacks voters that the connection string omits. `against` is the number of all voters. */
  unlistedDown: { figure: 'count', page: 'members', verdict: 'members' },
  /** By their own server lists, two sets of members can each elect a leader. */
  twoQuorums: { figure: 'count', page: 'members', verdict: 'members', fails: 'tolerance' },
  /** The members' server lists differ, so that the failure of one member can stop writes. */
  neededVoter: { figure: 'count', page: 'members', verdict: 'members', fails: 'tolerance' },
  /** The connection string has an address that the ensemble's configuration lacks. */
  notInEnsemble: { figure: 'duration', page: 'members', verdict: 'none' },
  /** The value is the number of members already restarted. */
  restartStopped: { figure: 'count', page: 'members', verdict: 'none' },
  /** The console's own login fails. */
  loginFailed: { figure: 'count', page: 'members', verdict: 'none' },
  /** The console cannot determine whether the cluster is an ensemble that it knows. */
  identityUnknown: { figure: 'count', page: 'settings', verdict: 'none' },
  /** All members respond slowly to the console at the same time. */
  slowConsole: { figure: 'millis', page: 'metrics', verdict: 'none' },
  /** The paths of one session's ephemerals are nearly too large for the transaction that ends it. */
  largeSession: { figure: 'bytes', page: 'sessions', verdict: 'harm', place: null, client: 'session' },
  /** One client repeatedly reads a large value or list. The value is bytes per second. */
  heavyReads: { figure: 'bytes', page: 'tree', verdict: 'none', place: null },
  /** One client keeps opening and closing sessions. The value is sessions per second. */
  passingSessions: { figure: 'count', page: 'hosts', verdict: 'none', place: null },
  /** Elections that no restart and no reconfig explains. `against` is the time in which they happened. */
  repeatedElections: {
    figure: 'count',
    against: 'duration',
    page: 'members',
    verdict: 'members',
    fails: 'stability',
  },
  slowDisk: slowness,
  /** Every response of the member has the same delay, although its own latency is low. */
  slowNetwork: { figure: 'millis', page: 'metrics', verdict: 'members' },
  /** The member responds late, or not at all for seconds. */
  hangs: slowness,
  /** Writes or reads are slow, and no member's disk or pause explains it. */
  slowWrites: slowness,
  slowReads: slowness,
  /** The member serves, but has lacked committed transactions for the time in `value`. */
  memberBehind: { figure: 'duration', page: 'members', verdict: 'members', fails: 'agreement' },
  filesNearLimit: { figure: 'count', page: 'hosts', verdict: 'members', since: 'reading' },
  /** One change sends very many notifications, or many changes do. */
  watchStorm: { figure: 'count', page: 'watches', verdict: 'none', place: 'changes', causedBy: 'set' },
  /** The member rejected connections because of maxClientCnxns, maxCnxns or throttling. */
  refusesClients: { figure: 'count', page: 'hosts', verdict: 'members', fails: 'admission', client: 'holds' },
  /** One host has as many connections as maxClientCnxns allows, which is the value. */
  hostAtLimit: { figure: 'count', page: 'hosts', verdict: 'members', fails: 'admission', place: null },
  /** The value is the downtime in the last five minutes. */
  recentOutage: { figure: 'duration', page: 'metrics', verdict: 'members' },
  /** A client's session keeps reconnecting. */
  breakingConnections: { figure: 'count', page: 'hosts', verdict: 'harm', place: null, client: 'session' },
  /** Sessions expire again and again. The value is their number, and `against` the time in which they did. */
  expiringSessions: { figure: 'count', against: 'duration', page: 'hosts', verdict: 'harm', place: null },
  /** A client and a member do not agree on TLS. */
  failedHandshakes: { figure: 'count', page: 'members', verdict: 'members' },
  refusedLogins: { figure: 'count', page: 'members', verdict: 'members', fails: 'admission' },
  deadlock: { figure: 'count', page: 'locks', verdict: 'none', place: null },
  /** A persistent znode holds the lock, so it is never released. */
  ownerlessLock: { figure: 'count', page: 'locks', verdict: 'none', place: null },
  /** One client holds a lock for which others wait longer than usual. */
  stuckLock: { figure: 'count', page: 'locks', verdict: 'none', place: null },
  /** Entries are added to a queue, but none are consumed. */
  stuckQueue: { figure: 'count', page: 'tree', verdict: 'none', place: null },
  clickhouse: lensFinding,
  kafka: lensFinding,
  curator: lensFinding,
  dubbo: lensFinding,
  springcloud: lensFinding,
  solr: lensFinding,
  hbase: lensFinding,
  hadoop: lensFinding,
  patroni: lensFinding,
  pulsar: lensFinding,
  bookkeeper: lensFinding,
  nifi: lensFinding,
  druid: lensFinding,
  flink: lensFinding,
  /** A user-defined check fails, or cannot read its znodes. */
  check: {
    figure: 'count',
    page: 'checks',
    query: ({ words }) =>
      words?.['znode'] === undefined ? {} : { check: words['check'], znode: words['znode'] },
    verdict: 'none',
    place: null,
    subject: 'check',
  },
  /** An ACL denies access to a subtree for the console, and for applications without the required user. */
  closedSubtree: { figure: 'count', page: 'tree', verdict: 'none', place: null },
  /** A saved comparison finds differences that no rule allows. */
  drift: { figure: 'count', page: 'compare', verdict: 'none' },
  /** A saved comparison could not run. */
  notCompared: { figure: 'count', page: 'compare', verdict: 'none' },
  /** The last backup of the schedule in `target` failed, is late or is gone. The value is the age of the last good one. */
  backupFailing: { figure: 'duration', page: 'backups', verdict: 'none', subject: 'target', isOfTask: true },
  /** A recorder that is turned on does not record, or keeps exiting. */
  recorderStopped: { figure: 'count', page: 'changes', verdict: 'none', isOfTask: true },
  /** The value is the number of the recorder's damaged files. */
  historyDamaged: { figure: 'count', page: 'changes', verdict: 'none', isOfTask: true },
  /** The cluster's background task in `target` keeps failing, or hangs. */
  clusterTaskFailing: {
    figure: 'count',
    page: 'console',
    verdict: 'none',
    subject: 'target',
    isOfTask: true,
  },
  /** Members differ in a setting that must be the same on all. */
  settingsDiffer: { figure: 'count', page: 'members', verdict: 'members' },
  /** Data folders have only grown for more than a day. The value is their size, and `against` the growth per day. */
  growingFolders: {
    figure: 'bytes',
    page: 'metrics',
    verdict: 'members',
    query: ({ words }) => ({ range: '7d', chart: words?.['folder'] }),
  },
  /** A member's certificate expires soon, or the console's if `member` is null. */
  certificateNearEnd: { figure: 'duration', page: 'members', verdict: 'namedMember' },
  /** The numbers of sequential children are nearly used up. */
  sequenceNearEnd: { figure: 'count', page: 'tree', verdict: 'none', place: 'at' },
  /** A value or a list of children is nearly as large as jute.maxbuffer allows by default. */
  answerNearLimit: { figure: 'bytes', page: 'tree', verdict: 'none', place: 'at', client: 'reads' },
  quotaZnodesNearLimit: { figure: 'count', page: 'tree', verdict: 'none', place: 'at', since: 'reading' },
  quotaDataNearLimit: { figure: 'bytes', page: 'tree', verdict: 'none', place: 'at', since: 'reading' },
  /** Far more than an hour or a day ago. */
  moreConnections: { figure: 'count', page: 'hosts', verdict: 'harm', since: 'baseline' },
  moreWatches: { figure: 'count', page: 'watches', verdict: 'watches', since: 'baseline' },
  /** A member's watches have only grown for a while. */
  growingWatches: { figure: 'count', page: 'watches', verdict: 'watches' },
  moreZnodes: {
    figure: 'count',
    page: 'usage',
    verdict: 'znodes',
    place: 'newZnodes',
    since: 'baseline',
    causedBy: 'create',
  },
  /** The number of znodes grew within minutes. */
  newZnodes: { figure: 'count', page: 'usage', verdict: 'znodes', place: 'newZnodes', causedBy: 'create' },
  moreData: {
    figure: 'bytes',
    page: 'usage',
    verdict: 'harm',
    place: 'newData',
    since: 'baseline',
    causedBy: 'any',
    query: ({ path }) => ({ path, by: 'bytes' }),
  },
  moreEphemerals: {
    figure: 'count',
    page: 'sessions',
    verdict: 'harm',
    since: 'baseline',
    causedBy: 'create',
  },
  /** The value is the free space of the console's volume, against its size. */
  consoleDiskFull: { figure: 'bytes', page: 'storage', verdict: 'none', isOfConsole: true },
  consoleDiskFilling: { figure: 'bytes', page: 'storage', verdict: 'none', isOfConsole: true },
  /** The console's event loop is late, or it lacks resources such as open files. */
  consoleOverloaded: { figure: 'millis', page: 'console', verdict: 'none', isOfConsole: true },
  /** The database in `target` is damaged, was removed, or could not be opened. */
  databaseDamaged: {
    figure: 'count',
    page: 'console',
    verdict: 'none',
    subject: 'target',
    isOfConsole: true,
  },
  /** The file in `target`, or some `secrets`, went missing while the console was running. The next start needs them. */
  clusterFileLost: {
    figure: 'count',
    page: 'settings',
    verdict: 'none',
    subject: 'target',
    isOfConsole: true,
  },
  /** Clusters from the form are not in use, for the reason in `target`. The value is their number. */
  clustersDisabled: {
    figure: 'count',
    page: 'settings',
    verdict: 'none',
    subject: 'target',
    isOfConsole: true,
  },
  /** The background task in `target` keeps failing, or hangs. */
  taskFailing: { figure: 'count', page: 'console', verdict: 'none', subject: 'target', isOfConsole: true },
  /** The last attempt to save the console's own archive failed. */
  archiveFailing: { figure: 'count', page: 'settings', verdict: 'none', isOfConsole: true },
  /** Another console has saved a newer archive without a takeover. */
  archiveShared: { figure: 'count', page: 'settings', verdict: 'none', isOfConsole: true },
  /** The value is the space that saving or restoring an archive needs, against what there is. */
  archiveSpaceLow: { figure: 'bytes', page: 'storage', verdict: 'none', isOfConsole: true },
  /** Another console has taken over. The value is its generation. */
  consoleReplaced: { figure: 'count', page: 'settings', verdict: 'none', isOfConsole: true },
  /** The console restored its data folder at start. The value is the archive's age at that time. */
  consoleRestored: { figure: 'duration', page: 'settings', verdict: 'none', isOfConsole: true },
  /** The value is the number of errors in the file. */
  configurationInvalid: { figure: 'count', page: 'settings', verdict: 'none', isOfConsole: true },
  /** The value is the number of the target's addresses or recipients that fail. */
  alertTargetFailing: {
    figure: 'count',
    page: 'targets',
    verdict: 'none',
    subject: 'target',
    isOfConsole: true,
  },
  /** The value is the number of failed requests in a row. */
  heartbeatFailing: { figure: 'count', page: 'targets', verdict: 'none', isOfConsole: true },
} as const satisfies Readonly<Record<string, ProblemDescriptor>>;

export type ProblemKind = keyof typeof kinds;
export const problemKinds: Readonly<Record<ProblemKind, ProblemDescriptor>> = kinds;
export const problemKindNames = Object.keys(kinds) as readonly ProblemKind[];

interface Subjects {
  readonly member: string | null;
  readonly check?: string | undefined;
  readonly target?: string | undefined;
}

/** Distinguishes problems of the same kind: by their check and target, or else by their member. A check's name is one line. */
export const subjectOf = ({ member, check, target }: Subjects): string | null =>
  check !== undefined && target !== undefined ? `${check}\n${target}` : (check ?? target ?? member);

export type ConsoleKind = {
  [Kind in ProblemKind]: (typeof kinds)[Kind] extends { readonly isOfConsole: true } ? Kind : never;
}[ProblemKind];
export type ClusterKind = Exclude<ProblemKind, ConsoleKind>;

/** Silences and alerts are stored, so their kind may be one that this release does not know. */
const storedKinds: Readonly<Partial<Record<string, ProblemDescriptor>>> = kinds;

export const isConsoleKind = (kind: string): kind is ConsoleKind => storedKinds[kind]?.isOfConsole === true;

export const isOutageKind = (kind: string): boolean => storedKinds[kind]?.isOutage === true;

/** Returns what the `member` of a silence names. */
export const silenceSubject = (kind: string): 'member' | 'check' | 'target' =>
  storedKinds[kind]?.subject ?? 'member';
