import type { ProblemKind } from '@/lib/api/problem-kinds';

/** The hand-written part of docs/problems.md. Run `npm run docs:settings` after a change. */

export const subjects = {
  outages: 'Outages',
  data: 'Lost or different data',
  ensemble: 'Voters and configuration',
  access: 'Sessions and logins',
  speed: 'Slow requests',
  clients: 'Clients, locks and queues',
  growth: 'Growth and limits',
  applications: 'Applications',
  rules: 'Checks and comparisons',
  tasks: 'Backups, the recorder and other tasks',
  console: 'The console itself',
} as const;

/** Values for the variables of the catalogue's `next`. A `select` without a value takes its `other` branch. */
export type Values = Readonly<Record<string, string>>;

export interface ProblemDescription {
  readonly subject: keyof typeof subjects;
  readonly meaning: string;
  /** What the detector sees, with its thresholds. */
  readonly evidence: string;
  readonly severity: string;
  readonly values?: Values;
  /** If the advice depends on the situation: each situation with its values. */
  readonly cases?: Readonly<Record<string, Values>>;
  /** Replaces the catalogue's `next`. Only for messages that say nothing without the values of a real problem. */
  readonly advice?: string;
  /** Where the detector lists its causes: a file in lib/services/health/diagnosis, and top-level declarations in it. */
  readonly causes?: readonly [file: string, ...declarations: string[]];
  /** A last paragraph, for limits and links. */
  readonly more?: string;
}

const critical = 'Critical.';
const warning = 'Warning.';
const note = 'Note.';
const bySlowness = 'Warning, or critical from 1 second.';
const recovery = 'See [Recovery](recovery.md#choose-your-case).';
const quietCauses = ['hypotheses.ts', 'whyQuiet', 'directCauses', 'exitCauses'] as const;

const idleMember = {
  subject: 'outages',
  severity: critical,
  values: { start: 'compare' },
  causes: ['hypotheses.ts', 'whyNotServing'],
  more: recovery,
} as const;

const application = (name: string, examples: string): ProblemDescription => ({
  subject: 'applications',
  meaning: `${name} has a problem, such as ${examples}.`,
  evidence: 'Its znodes. The problem shows the worst finding, and counts the others.',
  severity: 'That of the worst finding.',
  advice: 'Follow the advice in the problem. See [Applications](lenses.md#find-and-fix-a-problem).',
});

const grown = (what: string, factor: string, least: string): ProblemDescription => ({
  subject: 'growth',
  meaning: `The cluster has far more ${what} than an hour or a day ago.`,
  evidence: `The metrics show at least ${factor} the earlier value, and at least ${least} more.`,
  severity: warning,
});

const quota = (what: string): ProblemDescription => ({
  subject: 'growth',
  meaning: `A subtree is near its quota for ${what}, or over it.`,
  evidence: 'Its usage is at least 90% of the quota. The problem names the fullest one.',
  severity: 'Warning, or critical once the quota is used up.',
});

const failingTask = {
  evidence:
    'It failed 3 times in a row over a minute, or twice over 30 minutes. Or one run has taken 15 minutes; tasks that read whole trees or files get 1 to 4 hours.',
  severity: warning,
  cases: {
    'It fails': { target: '\\<task>' },
    'It cannot read stored data': { cause: 'stored' },
    'It hangs': { how: 'hanging' },
  },
  more: 'See [Find a failing task](background-tasks.md#find-a-failing-task).',
} as const;

export const problemDescriptions: Readonly<Record<ProblemKind, ProblemDescription>> = {
  tunnel: {
    subject: 'outages',
    meaning:
      'The console cannot reach members, because a jump host or proxy fails. The members may be healthy.',
    evidence: 'The SSH or SOCKS5 connection fails.',
    severity: critical,
    advice: 'The problem names the step that fails, and how to fix it. See [Jump hosts](jump-hosts.md).',
  },
  strangers: {
    subject: 'ensemble',
    meaning: 'The members in the connection string do not belong to one ensemble.',
    evidence:
      'One runs standalone, or two have been leaders for 10 seconds. Or their server lines share no address, and their ids or zxids conflict.',
    severity: critical,
    causes: ['identities.ts', 'strangers', 'otherEnsembles'],
  },
  noneAnswers: {
    subject: 'outages',
    meaning: 'No member answers the console.',
    evidence: 'Every connection fails, gets no answer, or is closed.',
    severity: critical,
    values: { how: 'refused' },
    causes: quietCauses,
    more: recovery,
  },
  noLeader: {
    subject: 'outages',
    meaning: 'The members that answer have no leader, so they accept no writes.',
    evidence: 'No member is known to serve, and at least one replies that it is not serving or is read-only.',
    severity: critical,
    cases: {
      'Too few voters are up': { lost: 'yes' },
      'Enough voters are up': { writes: 'no' },
      'The console cannot see every voter': { some: 'yes' },
    },
    causes: ['hypotheses.ts', 'whyNoLeader'],
    more: 'See [A lost quorum](recovery.md#a-lost-quorum).',
  },
  writesStalled: {
    subject: 'outages',
    meaning: 'The members report their roles, but no write completes.',
    evidence:
      'The zxid has not changed for 12 seconds, while outstanding requests pile up or the [latency probe](latency.md) gets no reply. No member shows that writes commit.',
    severity: critical,
    causes: ['stalled-requests.ts', 'ofCluster'],
  },
  dataLost: {
    subject: 'data',
    meaning: 'The cluster has older data than before, an empty tree, or the data of another ensemble.',
    evidence:
      'On the same members, the zxid went back, the tree is empty after an election, or the oldest znodes changed.',
    severity: 'Critical, and later a note. It also ends if the connection string changes.',
    values: { refuses: 'yes' },
    causes: ['lost-data.ts', 'lostData'],
    more: 'See [Recovery](recovery.md#choose-your-case), or [acknowledge an intended loss](diagnosis.md#acknowledge-an-intended-loss-of-data).',
  },
  dataDiffers: {
    subject: 'data',
    meaning: 'A member holds different data than the others.',
    evidence:
      'At the same zxid, its digest, number of znodes, number of ephemerals or data size differs three times in a row. Or digest mismatches keep rising.',
    severity: critical,
    more: 'The problem names the member that fewer others agree with. **The majority can be wrong**, so follow [One damaged member](recovery.md#one-damaged-member). See also the [limits of the comparison](diagnosis.md#limits).',
  },
  duplicateId: {
    subject: 'ensemble',
    meaning: 'Several addresses report the same server id, so together they have one vote.',
    evidence: 'The ids that serving members report.',
    severity: 'Warning, or critical if they are different processes.',
    causes: ['identities.ts', 'twinProblem'],
  },
  crashLoop: {
    subject: 'outages',
    meaning: 'A member keeps crashing or restarting.',
    evidence:
      'It started three times, with at most six minutes between starts. Rolling restarts do not count.',
    severity: critical,
    values: { start: 'compare' },
    causes: ['hypotheses.ts', 'exitCauses'],
    more: recovery,
  },
  memberDown: {
    subject: 'outages',
    meaning: 'A member does not answer, and nothing shows that it still works.',
    evidence:
      'The connection fails. The member is certainly down if the leader does not count it. If the console cannot verify that, the problem says so.',
    severity: critical,
    values: { start: 'compare' },
    causes: quietCauses,
    more: recovery,
  },
  notJoined: {
    ...idleMember,
    meaning: 'A member is running, but has not joined the others.',
    evidence: 'It keeps replying that it is not serving. The console has not seen it serve since it started.',
  },
  notServing: {
    ...idleMember,
    meaning: 'A member has left the quorum without a restart.',
    evidence: 'It served earlier, and now keeps replying that it is not serving or is read-only.',
  },
  memberStalled: {
    subject: 'outages',
    meaning: 'One member answers four-letter words, but its requests or its disk hang.',
    evidence:
      'Its zxid has not changed for 12 seconds while requests wait. Or it applies writes without an fsync, which shows since ZooKeeper 3.6. Behind a load balancer, a new session takes more than 12 seconds.',
    severity: critical,
    cases: { 'Requests wait': {}, 'Its disk hangs': { of: 'disk' } },
    causes: ['stalled-requests.ts', 'ofMember'],
  },
  outOfReach: {
    subject: 'outages',
    meaning: 'The console cannot reach a member that is running.',
    evidence:
      "It does not answer, but the other members or the console's session show that it works. Or it accepts connections and closes them.",
    severity: warning,
    cases: {
      'The leader counts it': {},
      'The console has a session there': { known: 'session' },
      Otherwise: { known: 'no' },
    },
    causes: ['hypotheses.ts', 'whyQuiet', 'directCauses'],
  },
  clientsAhead: {
    subject: 'access',
    meaning: 'Members refuse clients that have seen a newer zxid.',
    evidence:
      "Five refusals over 10 seconds in a [member's log](logs.md), or connect requests that lead to no session for 20 seconds. Before ZooKeeper 3.6, or without `mntr` and the AdminServer, the console can only compare packets, and marks the problem as uncertain.",
    severity: 'Warning, or critical if it is certain and no client is connected.',
    values: { sure: 'yes' },
    causes: ['admission.ts', 'clientsAhead'],
  },
  noSessions: {
    subject: 'access',
    meaning: 'A member serves, but gives the console no session.',
    evidence:
      'Three attempts of the [latency probe](latency.md) fail over 20 seconds, or the console has had no session for two minutes. Or the member rejects a login that another member accepts.',
    severity: warning,
    causes: ['admission.ts', 'noSessions'],
  },
  unlistedDown: {
    subject: 'ensemble',
    meaning: 'Voters that the connection string omits are not in sync with the leader.',
    evidence:
      "The leader has not counted them for 20 seconds. This needs the leader's `mntr` or AdminServer.",
    severity: warning,
  },
  twoQuorums: {
    subject: 'ensemble',
    meaning:
      'Two sets of members can each elect a leader. Growing from three to five voters in one step passes through this state.',
    evidence: "The members' own [server lists](diagnosis.md#server-lists).",
    severity: warning,
  },
  neededVoter: {
    subject: 'ensemble',
    meaning:
      'Writes can stop if the named member fails, because the server lists differ. A rolling restart waits before that member.',
    evidence: "The members' own [server lists](diagnosis.md#server-lists).",
    severity: warning,
    values: { known: 'yes' },
  },
  notInEnsemble: {
    subject: 'ensemble',
    meaning:
      'The connection string names a server that is not in the ensemble, for example after reconfig. This is not an outage.',
    evidence:
      "The ensemble's configuration lacks it. If it stopped before the console started, this needs a reconfigured ensemble whose servers are all listed, or are listed by their configured client addresses.",
    severity: 'Warning, or a note while it still serves.',
    values: { connect: 'the one in the problem.' },
  },
  restartStopped: {
    subject: 'ensemble',
    meaning: 'A [rolling restart](restarts.md) stopped before its end.',
    evidence: 'Nobody has continued or ended it.',
    severity: 'Critical if a member has not returned, a note if a user stopped it, and otherwise a warning.',
  },
  loginFailed: {
    subject: 'access',
    meaning: "The console's own login to the members failed. The members may still look healthy.",
    evidence: "The error of the console's session.",
    severity: critical,
    cases: { Kerberos: { method: 'kerberos' }, 'Other methods': {} },
  },
  identityUnknown: {
    subject: 'ensemble',
    meaning:
      'The console cannot determine whether the cluster is an ensemble that it already knows. Backups and recording may be paused.',
    evidence:
      'No member has answered at a new address, the root is empty or closed, or it may be a restored copy.',
    severity: warning,
    values: { reason: 'mayBeCopy' },
    more: 'See [Moving clusters](moving-clusters.md).',
  },
  slowConsole: {
    subject: 'speed',
    meaning: 'All members respond slowly to the console. Other clients may be unaffected.',
    evidence: 'Most recent probes of every member take at least 100 ms.',
    severity: "Warning, or a note if the console's own host is busy.",
    advice:
      "The problem shows the load of the console's host. If that host is not busy, check the network between the console and the members, and the CPU of the members.",
  },
  largeSession: {
    subject: 'clients',
    meaning: 'One session owns so many ephemeral znodes that its end can stop the ensemble.',
    evidence:
      'Their paths reach 70% of `jute.maxbuffer`. This is not checked if there are more than 200,000 ephemerals.',
    severity: 'Warning, or critical at 100%. A note if these members can end such a session.',
    values: { affected: 'yes' },
  },
  heavyReads: {
    subject: 'clients',
    meaning: 'Clients keep reading large values or child lists.',
    evidence: 'In `mntr`, a member keeps sending at least 3 MB per second in large responses.',
    severity: 'Note, or a warning if requests on that member take 100 ms.',
  },
  passingSessions: {
    subject: 'clients',
    meaning: 'Clients open and close many short sessions.',
    evidence: 'In `mntr`, a member has had at least 5 short sessions per second for 15 seconds.',
    severity: 'Note, or a warning from 20 per second or if requests on that member take 100 ms.',
  },
  repeatedElections: {
    subject: 'ensemble',
    meaning: 'The ensemble keeps electing a leader.',
    evidence:
      'The epoch shows three elections within 15 minutes that no restart or reconfig explains. If the console cannot see restarts, it needs more than two for each voter, and marks the problem as uncertain.',
    severity: warning,
    causes: ['stability.ts', 'repeatedElections'],
    more: 'The problem ends 3 to 15 minutes after the last election.',
  },
  slowDisk: {
    subject: 'speed',
    meaning: "One member's transaction log is on a slow disk.",
    evidence:
      'Its fsyncs average at least 100 ms in three successive readings of `mntr`, and take three times as long as on the other members.',
    severity: bySlowness,
  },
  slowNetwork: {
    subject: 'speed',
    meaning: 'The network between the console and a member is slow.',
    evidence:
      "Six successive probes have about the same delay of at least 100 ms, while the member's own latency is low.",
    severity: 'Warning, or a note for an observer.',
  },
  hangs: {
    subject: 'speed',
    meaning: 'A member responds late, or pauses.',
    evidence:
      "Three probes in a minute take 100 ms (300 ms if the console's host is busy), while another member answers quickly.",
    severity: bySlowness,
    causes: ['late-answers.ts', 'hangingMember'],
  },
  slowWrites: {
    subject: 'speed',
    meaning: "Writes are slow, and no single member's disk or pause explains it.",
    evidence:
      'Writes average at least 100 ms in three successive readings of `mntr`, over at least 15 requests. The [latency probe](latency.md#slow-writes) can also show it.',
    severity: bySlowness,
    causes: ['slow-requests.ts', 'withSlowStorage'],
  },
  slowReads: {
    subject: 'speed',
    meaning: 'Reads on a member are slow.',
    evidence:
      'They average at least 100 ms in three successive readings of `mntr`, over at least 15 requests.',
    severity: bySlowness,
  },
  memberBehind: {
    subject: 'data',
    meaning: 'A member serves, but lags behind the others.',
    evidence: 'For 8 seconds, its zxid has shown that it lacks transactions older than 10 seconds.',
    severity: warning,
  },
  filesNearLimit: {
    subject: 'growth',
    meaning: 'A member may soon be unable to open files or accept connections.',
    evidence: 'It reports at least 85% of its limit of open files.',
    severity: critical,
  },
  watchStorm: {
    subject: 'clients',
    meaning: 'A member sends very many watch notifications.',
    evidence: 'Its counters keep showing at least 2,000 per second.',
    severity: warning,
  },
  refusesClients: {
    subject: 'access',
    meaning: 'A member rejects connections because of `maxClientCnxns`, `maxCnxns` or throttling.',
    evidence:
      'Its count of rejected connections rises (since ZooKeeper 3.6), or its [log](logs.md) has five refusals over 10 seconds. Only the log shows the reason.',
    severity: warning,
    causes: ['admission.ts', 'refusesClients'],
  },
  breakingConnections: {
    subject: 'access',
    meaning: 'Clients keep losing their connections, and reconnect with the same session.',
    evidence:
      'One session had several connections in turn, or `mntr` has shown 10 reconnects per minute for 45 seconds.',
    severity: 'Warning if the console can name a client, and otherwise a note.',
    causes: ['clients.ts', 'breakingConnections'],
  },
  expiringSessions: {
    subject: 'access',
    meaning: 'Sessions keep expiring.',
    evidence:
      'In `mntr`, sessions expired three times within ten minutes. Members do not report whose they were. A host is certain if its sessions fell silent and then ended, and probable if only their ends match.',
    severity: 'Warning if successive sessions of one host expired, and otherwise a note.',
    causes: ['expiring-sessions.ts', 'expiringSessions'],
  },
  failedHandshakes: {
    subject: 'access',
    meaning: 'Clients and a member do not agree on TLS.',
    evidence: 'The member counts at least 20 failed handshakes in a minute.',
    severity: note,
  },
  refusedLogins: {
    subject: 'access',
    meaning: 'A member rejects logins, or closes the sessions of clients that do not log in.',
    evidence:
      'Its count of failed logins keeps rising, or its [log](logs.md) has five refusals over 10 seconds. Clients that lack a required login show only in the log.',
    severity: 'Warning if clients lack a required login or no client is connected, and otherwise a note.',
    causes: ['admission.ts', 'refusedLogins'],
  },
  deadlock: {
    subject: 'clients',
    meaning: 'Clients wait for locks that they hold against each other.',
    evidence: 'The holders and waiters of the lock znodes form a cycle.',
    severity: warning,
  },
  ownerlessLock: {
    subject: 'clients',
    meaning: 'Clients wait for a lock that is never released.',
    evidence: 'The first znode in line is persistent.',
    severity: warning,
  },
  stuckLock: {
    subject: 'clients',
    meaning: 'One client holds a lock for unusually long, and others wait.',
    evidence:
      'A client has waited 50 seconds and three times the usual hold time. If that time is unknown, two clients must wait.',
    severity: 'Warning, or a note if the waiting clients may be standbys.',
  },
  stuckQueue: {
    subject: 'clients',
    meaning: 'Clients add entries to a queue, but nobody consumes them.',
    evidence: 'Persistent sequential znodes keep arriving, and the oldest has waited for a minute.',
    severity: 'Note, or a warning after 10 minutes.',
  },
  clickhouse: application('ClickHouse', 'an inactive replica or missing parts'),
  kafka: application('Kafka', 'a missing broker or a partition without a leader'),
  curator: application('An application that uses Curator', 'a service without instances'),
  dubbo: application('Dubbo', 'a consumer without a matching provider'),
  springcloud: application('Spring Cloud', 'a service without instances'),
  solr: application('Solr', 'a shard without a leader'),
  hbase: application('HBase', 'work that belongs to a dead server'),
  hadoop: application('Hadoop', 'a missing active NameNode or failed fencing'),
  patroni: application('Patroni', 'a missing leader or a second primary'),
  pulsar: application('Pulsar', 'a lost broker'),
  bookkeeper: application('BookKeeper', 'a lost bookie or ledgers with too few copies'),
  nifi: application('NiFi', 'a role without a leader'),
  druid: application('Druid', 'a role without a server'),
  flink: application('Flink', 'a job without a JobManager'),
  check: {
    subject: 'rules',
    meaning: 'One of your [checks](checks.md) fails or cannot run.',
    evidence: 'Its last run found a znode that does not meet the condition, or could not read one.',
    severity: "The check's `severity`. At most a warning if it cannot run.",
    cases: { 'It fails': {}, 'It cannot run': { unread: 'yes' } },
  },
  closedSubtree: {
    subject: 'access',
    meaning: 'An ACL denies the console access to a subtree.',
    evidence: 'A user opened the znode, and ZooKeeper denied the read.',
    severity: note,
  },
  drift: {
    subject: 'rules',
    meaning: 'A [saved comparison](compare.md#saved-comparisons) finds differences.',
    evidence: 'Its last run found znodes that differ, and no rule allows that.',
    severity: warning,
  },
  notCompared: {
    subject: 'rules',
    meaning: 'A [saved comparison](compare.md#saved-comparisons) could not run.',
    evidence: 'The error of its last run.',
    severity: warning,
  },
  backupFailing: {
    subject: 'tasks',
    meaning: 'A [backup schedule](backups.md) has no current backup.',
    evidence:
      'Its last backup failed, it is an hour late, or its newest file is gone. A backup that was already late when the console started gets 10 minutes.',
    severity: warning,
    advice:
      "If it failed, fix the error that the problem shows. If it is late, read the console's log. If its file is gone, check that the disk is mounted. Then back up again.",
    more: 'To see it, you need `backups` for its subtrees.',
  },
  recorderStopped: {
    subject: 'tasks',
    meaning: 'The [recorder](recorder.md) is turned on, but does not record.',
    evidence:
      'It has failed, paused or lagged for a minute, has not caught up in 30 minutes, or exited 3 times in 10 minutes.',
    severity: warning,
    values: { reason: 'no' },
    more: 'The problem names the setting to change, if there is one. To see it, you need `read` for the whole cluster.',
  },
  historyDamaged: {
    subject: 'tasks',
    meaning: 'A file of the recorded history is damaged.',
    evidence: 'A file of a running recorder is damaged, or was set aside within the last day.',
    severity: warning,
    cases: {
      'It is still in use': { file: 'the file' },
      'It was set aside': { how: 'setAside', file: 'the file that the problem names' },
    },
    more: 'To see it, you need `read` for the whole cluster.',
  },
  clusterTaskFailing: {
    ...failingTask,
    subject: 'tasks',
    meaning: 'A background task of one cluster keeps failing or hangs, such as its checks or comparisons.',
  },
  settingsDiffer: {
    subject: 'ensemble',
    meaning: 'Members differ in a setting that must be the same on all.',
    evidence:
      'They report a different `tickTime`, `initLimit`, `syncLimit`, `jute.maxbuffer` or `sslQuorum`, or different servers, roles, groups or weights. Members that started within two minutes do not count.',
    severity: warning,
  },
  growingFolders: {
    subject: 'growth',
    meaning: 'Old snapshots and logs do not seem to be purged. ZooKeeper does not purge them by default.',
    evidence:
      'In `conf` (since ZooKeeper 3.5), the data folders have grown steadily for more than a day. They have gained more than a purge retains: three snapshots and four logs of 64 MiB.',
    severity:
      'Warning. It is a note during the first day above that size, while the growth is below both 128 MiB per day and 1 GiB in total, or while earlier purges were as far apart (up to 8 days).',
    more: 'The Metrics page charts the sizes under **Disk**. They include the preallocated space of logs, so they can exceed what `du` shows. They are read every ten minutes. A member that retains more than three snapshots, or writes very large logs, can be reported until its first purge removes a file.',
  },
  certificateNearEnd: {
    subject: 'growth',
    meaning: 'The TLS certificate of a member or of the console expires soon, or has expired.',
    evidence: 'It is valid for at most 21 more days, and at most a fifth of its lifetime remains.',
    severity: 'Warning, or critical in the last quarter of that time.',
  },
  sequenceNearEnd: {
    subject: 'growth',
    meaning: 'A znode is running out of numbers for its sequential children.',
    evidence:
      'In a Stat that the console has read, the counter has reached 90% of its limit of 2,147,483,647.',
    severity: warning,
  },
  answerNearLimit: {
    subject: 'growth',
    meaning: 'A value or a child list is nearly too large for clients to read.',
    evidence: "A znode that the console has read, or a member's largest response, reaches 90% of the limit.",
    severity: warning,
  },
  quotaZnodesNearLimit: quota('the number of znodes'),
  quotaDataNearLimit: quota('bytes'),
  moreConnections: grown('connections', 'three times', '200'),
  moreWatches: grown('watches', 'three times', '20,000'),
  growingWatches: {
    subject: 'growth',
    meaning: "A member's watches keep growing.",
    evidence: 'In `mntr`, they rise for 40 seconds, by 1,000 and 10%, without more clients or znodes.',
    severity: 'Note, or a warning after 3 minutes.',
  },
  moreZnodes: grown('znodes', 'twice', '50,000'),
  newZnodes: {
    subject: 'growth',
    meaning: 'The tree is growing quickly.',
    evidence: 'Within ten minutes, it gained 10,000 znodes and 10%, or 40,000 znodes.',
    severity: note,
  },
  moreData: grown('data', 'twice', '100 MB'),
  moreEphemerals: grown('ephemeral znodes', 'three times', '2,000'),
  consoleDiskFull: {
    subject: 'console',
    meaning:
      "The [console's disk](disk.md) accepts no writes, so changes are refused and metrics are not stored.",
    evidence: 'The volume is full, has no inodes left, has reached its quota, or is read-only.',
    severity: critical,
    values: { folder: 'no', heldLines: '0' },
  },
  consoleDiskFilling: {
    subject: 'console',
    meaning: "The [console's disk](disk.md) will soon be full.",
    evidence:
      'Less than 20% and less than 1 GiB is free, few inodes are left, or the trend fills it within 6 hours.',
    severity: warning,
    values: { folder: 'no' },
  },
  consoleOverloaded: {
    subject: 'console',
    meaning: 'The console is overloaded, so its data may be out of date.',
    evidence: 'It keeps falling behind, or cannot open connections.',
    severity: warning,
    more: 'If it cannot open connections, raise its limit of open files. A member that is certainly down is still reported.',
  },
  databaseDamaged: {
    subject: 'console',
    meaning: 'The console cannot rely on `changes.db`, `access.db` or `metrics.db`.',
    evidence: "The file fails SQLite's `quick_check`, cannot be opened, or was removed while in use.",
    severity: 'Critical, or a warning for `metrics.db`.',
    advice:
      "Read the error in the console's log, and check the disk. Then [replace the database](background-tasks.md#replace-a-damaged-database).",
  },
  clusterFileLost: {
    subject: 'console',
    meaning: 'The next start would lose [clusters that were added in the browser](add-cluster.md).',
    evidence:
      '`clusters.json` or `clusters.key` was lost, damaged or replaced while the console was running.',
    severity: warning,
    cases: { '`clusters.json`': {}, '`clusters.key`': { what: 'key' } },
  },
  clustersDisabled: {
    subject: 'console',
    meaning: 'The console does not monitor some [clusters that were added in the browser](add-cluster.md).',
    evidence:
      'Their secrets cannot be decrypted, their hosts are not allowed, or they duplicate another cluster.',
    severity: critical,
    cases: {
      'The key is lost': { why: 'secretsLost' },
      'A host is not allowed': { why: 'hostNotAllowed' },
      'It is a duplicate': {},
    },
    more: 'Users see only the clusters for which they have `read`. A target with `clusters` learns only of those that it names.',
  },
  taskFailing: {
    ...failingTask,
    subject: 'console',
    meaning: 'A background task of the console keeps failing, hangs, or could not start.',
  },
  archiveFailing: {
    subject: 'console',
    meaning: 'The console cannot save the [archive of its own data](takeover.md#turn-on-archives).',
    evidence: 'The last attempt failed.',
    severity: warning,
    values: { reason: 'no' },
  },
  archiveShared: {
    subject: 'console',
    meaning: 'Two consoles save their [archives](takeover.md#several-consoles) to the same location.',
    evidence: 'The location has archives from another console.',
    severity: warning,
  },
  consoleRestored: {
    subject: 'console',
    meaning: 'The console started with an empty data folder, and restored an archive.',
    evidence: 'The restore was less than an hour ago.',
    severity: warning,
    values: { skipped: '0' },
    more: 'See [After a restore](takeover.md#after-a-restore).',
  },
  configurationInvalid: {
    subject: 'console',
    meaning: 'The changed configuration file is invalid, so the previous settings still apply.',
    evidence:
      'A reload failed, for example because a secret file is missing. The alert names the line, but not the error.',
    severity: warning,
    values: { errors: 'no' },
  },
  alertTargetFailing: {
    subject: 'console',
    meaning: 'An [alert target](alerts.md#targets) does not receive alerts.',
    evidence: 'One of its addresses or recipients did not accept the last message.',
    severity: 'Critical, or a warning if only some of its addresses fail.',
  },
  heartbeatFailing: {
    subject: 'console',
    meaning: "The console's [heartbeat](alerts.md#heartbeat) does not arrive.",
    evidence: 'The last two requests failed.',
    severity: warning,
  },
};
