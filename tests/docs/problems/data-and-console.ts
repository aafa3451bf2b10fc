import { critical, warning, note, type BriefDescription, type ProblemDescription } from './description';

/** Problems of applications, of growth, and of the console. */

const application = (name: string, examples: string): BriefDescription => ({
  subject: 'applications',
  meaning: `${name} has a problem, such as ${examples}. Its \`target\` names the [subject](../operate/lenses.md#one-problem-for-each-subject).`,
});

const grown = (what: string, factor: string, least: string): ProblemDescription => ({
  subject: 'growth',
  meaning: `The cluster has at least ${factor} the ${what} of an hour or a day ago, and at least ${least} more.`,
  severity: warning,
});

const quota = (what: string): ProblemDescription => ({
  subject: 'growth',
  meaning: `A subtree uses at least 90% of its quota for ${what}.`,
  severity: 'Warning, or critical once the quota is used up.',
});

export const dataAndConsoleProblems = {
  clickhouse: application('ClickHouse', 'an inactive replica or missing parts'),
  kafka: application('Kafka', 'a missing broker or a partition without a leader'),
  curator: application('An application that uses Curator', 'a service without instances'),
  dubbo: application(
    'Dubbo',
    'an application without a provider, or a consumer that asks for a missing version',
  ),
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
    meaning: 'One of your [checks](../operate/checks.md) fails or cannot run.',
    severity: "The check's `severity`. At most a warning if it cannot run.",
    cases: {
      'It fails': {},
      'A znode that matches its `*` fails': { hasZnode: 'yes' },
      'It cannot run': { unread: 'yes' },
    },
  },
  closedSubtree: {
    subject: 'access',
    meaning: 'An ACL denies the console access to a subtree.',
    evidence: 'A user opened the znode, and ZooKeeper denied the read.',
    severity: note,
  },
  drift: {
    subject: 'rules',
    meaning: 'A [saved comparison](../use/compare.md#saved-comparisons) finds differences.',
    severity: warning,
  },
  notCompared: {
    subject: 'rules',
    meaning: 'A [saved comparison](../use/compare.md#saved-comparisons) could not run.',
    severity: warning,
  },
  backupFailing: {
    subject: 'tasks',
    meaning: 'A [backup schedule](../operate/backups.md) has no current, complete backup.',
    evidence:
      'Its last backup failed or could not read some znodes or digests, it is an hour late, or its newest file is gone.',
    severity: warning,
    advice:
      "If it failed, fix the error that the problem shows. If it is late, read the console's log. If its file is gone, check that the disk is mounted. If it is incomplete, give the console credentials, or [exclude the subtrees](../operate/backups.md#incomplete-backups). Then back up again.",
    more: 'To see it, you need `backups` for its subtrees.',
  },
  recorderStopped: {
    subject: 'tasks',
    meaning: 'The [recorder](../use/recorder.md) is turned on, but does not record.',
    evidence:
      'It has failed, paused or lagged for a minute, has not caught up in 30 minutes, or exited 3 times in 10 minutes.',
    severity: warning,
    values: { reason: 'no' },
    more: 'To see it, you need `read` for the whole cluster.',
  },
  historyDamaged: {
    subject: 'tasks',
    meaning: 'A file of the recorded history is damaged.',
    severity: warning,
    cases: {
      'It is still in use': { file: 'the file' },
      'It was set aside': { how: 'setAside', file: 'the file that the problem names' },
    },
    more: 'To see it, you need `read` for the whole cluster.',
  },
  clusterTaskFailing: {
    subject: 'tasks',
    meaning:
      'This is [`taskFailing`](#taskfailing) for a task of one cluster, such as its checks or comparisons.',
  },
  settingsDiffer: {
    subject: 'ensemble',
    meaning: 'Members differ in a setting that must be the same on all.',
    evidence:
      'They report a different `tickTime`, `initLimit`, `syncLimit`, `jute.maxbuffer` or `sslQuorum`, or different servers, roles, groups or weights.',
    severity: warning,
  },
  growingFolders: {
    subject: 'growth',
    meaning: 'Old snapshots and logs do not seem to be purged. ZooKeeper does not purge them by default.',
    evidence:
      'The data folders have grown steadily for more than a day, by more than a purge retains. This needs `conf` and ZooKeeper 3.5.',
    severity: 'Warning, or a note while the growth is new or slow.',
    more: 'The Metrics page charts the sizes under **Disk**.',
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
      'In a Stat that the console has read, the counter has reached 75% of its limit of 2,147,483,647.',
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
      "The [console's disk](../deploy/disk.md) accepts no writes, so changes are refused and metrics are not stored.",
    evidence: 'The volume is full, has no inodes left, has reached its quota, or is read-only.',
    severity: critical,
    values: { folder: 'no', heldLines: '0' },
  },
  consoleDiskFilling: {
    subject: 'console',
    meaning: "The [console's disk](../deploy/disk.md) will soon be full.",
    evidence:
      'Less than 20% and less than 1 GiB is free, few inodes are left, or the trend fills it within 6 hours.',
    severity: warning,
    values: { folder: 'no' },
  },
  consoleOverloaded: {
    subject: 'console',
    meaning: 'The console is overloaded, so its data may be out of date.',
    evidence: 'Stalls of 400 ms or more fill 12 of 30 seconds, or it cannot open connections.',
    severity: warning,
    more: 'If it cannot open connections, raise its limit of open files. A member that is certainly down is still reported.',
  },
  databaseDamaged: {
    subject: 'console',
    meaning: 'The console cannot rely on `changes.db`, `access.db` or `metrics.db`.',
    evidence:
      "The file fails SQLite's `quick_check`, cannot be opened, or was removed while in use. A file that is missing at a start is reported for a day.",
    severity: 'Critical, or a warning for `metrics.db`.',
    advice:
      "Read the error in the console's log, and check the disk. Then [replace the database](../deploy/disk.md#replace-a-damaged-database).",
  },
  clusterFileLost: {
    subject: 'console',
    meaning:
      'The next start would lose [clusters that were added in the browser](../deploy/add-cluster.md), or [a secret](../deploy/configuration.md#a-missing-secret).',
    evidence:
      'While the console was running, `clusters.json` or `clusters.key` was lost, damaged or replaced, or a secret file went missing. Only alerts and users with the `settings` permission get the names of secret files.',
    severity: warning,
    cases: { '`clusters.json`': { what: 'list' }, '`clusters.key`': { what: 'key' }, 'A secret file': {} },
  },
  clustersDisabled: {
    subject: 'console',
    meaning:
      'The console does not monitor some clusters [of the file](../deploy/configuration.md#a-missing-secret) or [from the browser](../deploy/add-cluster.md).',
    severity: critical,
    cases: {
      'A secret is missing': { why: 'secretMissing' },
      'The key is lost': { why: 'secretsLost' },
      'A host is not allowed': { why: 'hostNotAllowed' },
      'It is a duplicate': {},
    },
    more: 'Users see only the clusters for which they have `read`. A target with `clusters` learns only of those that it names.',
  },
  taskFailing: {
    subject: 'console',
    meaning: 'A background task of the console keeps failing, hangs, or could not start.',
    evidence:
      'It failed 3 times in a row over a minute, or twice over 30 minutes. Or one run has taken 15 minutes; tasks that read whole trees or files get 1 to 4 hours.',
    severity: warning,
    cases: {
      'It fails': { target: '\\<task>' },
      'It cannot read stored data': { cause: 'stored' },
      'It hangs': { how: 'hanging' },
    },
    more: 'See [Find a failing task](../deploy/configuration.md#find-a-failing-task).',
  },
  archiveFailing: {
    subject: 'console',
    meaning: 'The console cannot save the [archive of its own data](../deploy/takeover.md#turn-on-archives).',
    evidence: 'The last attempt failed, or the location has been unreadable for 15 minutes.',
    severity: warning,
    values: { reason: 'no' },
  },
  archiveShared: {
    subject: 'console',
    meaning:
      'Two consoles save their [archives](../deploy/takeover.md#only-one-console-is-current) to the same location.',
    evidence:
      'The newest archive is not this console’s, and no console has taken over. Or this console was restored while the current one may be running.',
    severity: warning,
  },
  archiveSpaceLow: {
    subject: 'console',
    meaning:
      'The console’s volume is too small, or nearly so, to [save or restore an archive](../deploy/takeover.md#disk-space).',
    severity: warning,
  },
  consoleReplaced: {
    subject: 'console',
    meaning:
      'Another console has [taken over](../deploy/takeover.md#only-one-console-is-current), so this one is read-only.',
    evidence: 'The archives’ location has a later generation.',
    severity: warning,
    more: 'A takeover resolves it. If you stop this console instead, a webhook gets no resolution.',
  },
  consoleRestored: {
    subject: 'console',
    meaning: 'The console restored an archive less than an hour ago.',
    severity: warning,
    values: { skipped: '0', hasAge: 'no' },
    more: 'See [After a restore](../deploy/takeover.md#after-a-restore).',
  },
  configurationInvalid: {
    subject: 'console',
    meaning: 'The changed configuration file is invalid, so the previous settings still apply.',
    evidence:
      'A reload failed, for example because of a misspelled key. The alert names the line, but not the error.',
    severity: warning,
    values: { errors: 'no' },
  },
  alertTargetFailing: {
    subject: 'console',
    meaning: 'An [alert target](../operate/alerts.md#targets) did not accept its last message.',
    severity: 'Critical, or a warning if only some of its addresses fail.',
  },
  heartbeatFailing: {
    subject: 'console',
    meaning: "The console's [heartbeat](../operate/alerts.md#heartbeat) does not arrive.",
    evidence: 'The last two requests failed.',
    severity: warning,
  },
} satisfies Readonly<Record<string, BriefDescription | ProblemDescription>>;
