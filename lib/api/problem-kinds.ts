/**
 * Every kind of problem, in the order in which they are told: what stops everybody comes first, and a cause before its effects.
 * Each row says how its figure is written, which page shows more, and which sentences name its znode and its client.
 */

type Figure = 'millis' | 'duration' | 'count' | 'bytes';
type Page =
  | 'metrics'
  | 'members'
  | 'sessions'
  | 'hosts'
  | 'watches'
  | 'locks'
  | 'tree'
  | 'systems'
  | 'compare'
  | 'checks';
/** In the catalogue, below `problems.origin`. */
export type PlaceKey = 'changes' | 'newZnodes' | 'newData' | 'at' | 'has';

interface KindFacts {
  readonly figure: Figure;
  /** How `against` is written, where it is another figure. */
  readonly against?: Figure;
  readonly page: Page;
  /** Null where the sentence itself names its znode, and the host that causes it. */
  readonly place?: PlaceKey | null;
}

/** What a lens found in the state that a system keeps in ZooKeeper. */
const ofSystem = { figure: 'count', page: 'systems', place: null } as const;

const kinds = {
  /** A jump host or proxy fails, so the console does not see the members. */
  tunnel: { figure: 'duration', page: 'members' },
  /** The members named are not one ensemble. */
  strangers: { figure: 'count', page: 'members' },
  /** No member of several answers the console. */
  noneAnswers: { figure: 'count', page: 'members' },
  /** The members that answer have no leader, because too few voters work or for another reason. */
  noLeader: { figure: 'count', page: 'members' },
  /** Its process ends and is started again and again. */
  crashLoop: { figure: 'count', against: 'duration', page: 'members' },
  memberDown: { figure: 'duration', page: 'members' },
  /** It was started and does not serve since, while others do. */
  notJoined: { figure: 'duration', page: 'members' },
  /** It served, and stopped without a restart. */
  notServing: { figure: 'duration', page: 'members' },
  /** The console does not reach a member that takes part in the ensemble. */
  outOfReach: { figure: 'duration', page: 'members' },
  /** A rolling restart stopped, after so many members of all. */
  restartStopped: { figure: 'count', page: 'members' },
  /** All members answer the console late at once. */
  slowConsole: { figure: 'millis', page: 'metrics' },
  /** One client reads a large value or list again and again: so many bytes a second. */
  heavyReads: { figure: 'bytes', page: 'tree', place: null },
  /** One client opens sessions and ends them again: so many a second. */
  passingSessions: { figure: 'count', page: 'hosts', place: null },
  /** A log write takes long to reach this member's disk. */
  slowDisk: { figure: 'millis', page: 'metrics' },
  /** Each answer of the member is late by the same time, and it needs little of it itself. */
  slowNetwork: { figure: 'millis', page: 'metrics' },
  /** The member answers late, or not at all for seconds. */
  hangs: { figure: 'millis', page: 'metrics' },
  /** Writes or reads are slow, and no member's disk or pause explains it. */
  slowWrites: { figure: 'millis', page: 'metrics' },
  slowReads: { figure: 'millis', page: 'metrics' },
  filesNearLimit: { figure: 'count', page: 'hosts' },
  /** One change sends very many notifications, or many changes do. */
  watchStorm: { figure: 'count', page: 'watches', place: 'changes' },
  /** It turned clients away, which have too many connections (maxClientCnxns). */
  refusesClients: { figure: 'count', page: 'hosts' },
  /** A client's session comes back over new connections all the time. */
  breakingConnections: { figure: 'count', page: 'hosts', place: null },
  /** A client and a member do not agree on TLS. */
  failedHandshakes: { figure: 'count', page: 'members' },
  /** Credentials of a client are wrong. */
  refusedLogins: { figure: 'count', page: 'members' },
  /** Clients wait for each other's locks in a circle. */
  deadlock: { figure: 'count', page: 'locks', place: null },
  /** A znode that no session owns stands in the place of a lock's holder, so that nobody ever gets the lock. */
  ownerlessLock: { figure: 'count', page: 'locks', place: null },
  /** One client holds a lock for which others wait longer than usual. */
  stuckLock: { figure: 'count', page: 'locks', place: null },
  /** Entries are added to a queue, and nobody takes any. */
  stuckQueue: { figure: 'count', page: 'tree', place: null },
  clickhouse: ofSystem,
  kafka: ofSystem,
  curator: ofSystem,
  dubbo: ofSystem,
  springcloud: ofSystem,
  solr: ofSystem,
  hbase: ofSystem,
  hadoop: ofSystem,
  patroni: ofSystem,
  pulsar: ofSystem,
  bookkeeper: ofSystem,
  nifi: ofSystem,
  druid: ofSystem,
  flink: ofSystem,
  /** A check that people wrote fails, or cannot read its znodes. */
  check: { figure: 'count', page: 'checks', place: null },
  /** The console was not let into a subtree, nor is an application without the right user. */
  closedSubtree: { figure: 'count', page: 'tree', place: null },
  /** A saved comparison finds differences that no rule allows. */
  drift: { figure: 'count', page: 'compare' },
  /** A saved comparison could not run. */
  notCompared: { figure: 'count', page: 'compare' },
  /** A member has another value of a setting that all must share. */
  settingsDiffer: { figure: 'count', page: 'members' },
  /** A member's certificate, or without a member the console's own, expires soon. */
  certificateNearEnd: { figure: 'duration', page: 'members' },
  /** The numbers of sequential children are nearly used up. */
  sequenceNearEnd: { figure: 'count', page: 'tree', place: 'at' },
  /** A value or a list of children is nearly as large as jute.maxbuffer allows by default. */
  answerNearLimit: { figure: 'bytes', page: 'tree', place: 'at' },
  quotaZnodesNearLimit: { figure: 'count', page: 'tree', place: 'at' },
  quotaDataNearLimit: { figure: 'bytes', page: 'tree', place: 'at' },
  /** Far more than an hour or a day ago. */
  moreConnections: { figure: 'count', page: 'hosts' },
  moreWatches: { figure: 'count', page: 'watches' },
  moreZnodes: { figure: 'count', page: 'tree', place: 'newZnodes' },
  /** Within minutes. */
  newZnodes: { figure: 'count', page: 'tree', place: 'newZnodes' },
  moreData: { figure: 'bytes', page: 'tree', place: 'newData' },
  moreEphemerals: { figure: 'count', page: 'sessions' },
} as const satisfies Readonly<Record<string, KindFacts>>;

export type ProblemKind = keyof typeof kinds;
export const problemKinds: Readonly<Record<ProblemKind, KindFacts>> = kinds;
export const problemKindNames = Object.keys(kinds) as readonly ProblemKind[];

/** What tells problems of one kind apart: their check, or else their member. */
export const subjectOf = (problem: {
  readonly member: string | null;
  readonly check?: string | undefined;
}): string | null => problem.check ?? problem.member;
