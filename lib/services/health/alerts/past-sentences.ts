import type { ProblemKind } from '@/lib/api/problem-kinds';
import { visibleName } from '@/lib/base/visible-name';
import type { Condition } from './notices';

/** Names an alert that has ended. A sentence has no figures, because those were true for only a part of its time. Pure. */

/** `%` is the member, check or target. `|` separates the sentence for a problem without one. */
const sentences: Readonly<Record<ProblemKind, string>> = {
  tunnel: 'The jump host or proxy failed',
  strangers: 'The members did not belong to one ensemble',
  noneAnswers: 'No member answered the console',
  noLeader: 'The members had no leader',
  writesStalled: 'Writes were stalled',
  recurringStalls: 'Requests kept stalling',
  dataLost: 'Data was lost or replaced',
  dataDiffers: '% held different data than the other members',
  duplicateId: 'Several members reported the same id',
  crashLoop: '% kept restarting|The members kept restarting',
  memberDown: '% did not answer',
  notJoined: '% had not joined the other members',
  notServing: '% did not serve clients',
  memberStalled: '% was stalled',
  outOfReach: '% did not answer the console',
  clientsAhead: 'Requests of clients were refused or got no answer',
  clientsGone: 'Most connections were gone',
  noSessions: '% gave the console no session',
  unlistedDown: 'A voter was not in sync with the leader',
  twoQuorums: 'The server lists allowed two separate quorums',
  neededVoter: 'The members’ server lists differed',
  notInEnsemble: '% was not in the ensemble’s configuration',
  restartStopped: 'A rolling restart had stopped',
  loginFailed: 'The console’s login failed',
  identityUnknown: 'The console could not identify the ensemble',
  slowConsole: 'All members responded slowly to the console',
  largeSession: 'One session had too many ephemeral znodes',
  heavyReads: 'Clients kept reading large responses',
  passingSessions: 'Clients kept opening and closing sessions',
  repeatedElections: 'The ensemble kept electing a leader',
  slowDisk: 'The disk of % was slow',
  slowNetwork: '% answered the console slowly',
  hangs: '% responded late',
  slowWrites: 'Writes were slow on %|Writes were slow',
  slowReads: 'Reads were slow on %|Reads were slow',
  memberBehind: '% was behind the other members',
  filesNearLimit: '% was near its limit of open files',
  watchStorm: '% sent very many notifications',
  refusesClients: '% refused connections',
  hostAtLimit: 'A host had reached maxClientCnxns',
  recentOutage: 'Clients could not write',
  breakingConnections: 'Clients kept losing their connections',
  expiringSessions: 'Sessions kept expiring',
  failedHandshakes: '% rejected TLS connections',
  refusedLogins: '% rejected logins',
  deadlock: 'Clients were in a deadlock',
  ownerlessLock: 'A persistent znode blocked a lock',
  stuckLock: 'A lock was stuck',
  stuckQueue: 'No client consumed a queue',
  clickhouse: 'ClickHouse had a problem with %|ClickHouse had a problem',
  kafka: 'Kafka had a problem with %|Kafka had a problem',
  curator: 'Curator had a problem with %|Curator had a problem',
  dubbo: 'Dubbo had a problem with %|Dubbo had a problem',
  springcloud: 'Spring Cloud had a problem with %|Spring Cloud had a problem',
  solr: 'Solr had a problem with %|Solr had a problem',
  hbase: 'HBase had a problem with %|HBase had a problem',
  hadoop: 'Hadoop had a problem with %|Hadoop had a problem',
  patroni: 'Patroni had a problem with %|Patroni had a problem',
  pulsar: 'Pulsar had a problem with %|Pulsar had a problem',
  bookkeeper: 'BookKeeper had a problem with %|BookKeeper had a problem',
  nifi: 'NiFi had a problem with %|NiFi had a problem',
  druid: 'Druid had a problem with %|Druid had a problem',
  flink: 'Flink had a problem with %|Flink had a problem',
  check: 'The check “%” did not pass',
  closedSubtree: 'An ACL denied the console access',
  drift: 'A saved comparison found differences',
  notCompared: 'A saved comparison could not run',
  backupFailing: 'The backup % had failed, or was late, incomplete or missing',
  recorderStopped: 'The recorder had stopped or was behind',
  historyDamaged: 'A file of the recorded history was damaged',
  clusterTaskFailing: 'The background task % was failing',
  settingsDiffer: 'The members had different settings',
  growingFolders: 'The data folders kept growing',
  certificateNearEnd:
    'The TLS certificate of % was near or past its expiry|The console’s TLS certificate was near or past its expiry',
  sequenceNearEnd: 'Sequence numbers were running out',
  answerNearLimit: 'A response was near the size limit of clients',
  quotaZnodesNearLimit: 'A znode quota was near or over its limit',
  quotaDataNearLimit: 'A data quota was near or over its limit',
  moreConnections: 'Connections had grown',
  moreWatches: 'Watches had grown',
  growingWatches: 'Watches on % kept growing',
  moreZnodes: 'Znodes had grown',
  newZnodes: 'Znodes grew quickly',
  moreData: 'Data had grown',
  moreEphemerals: 'Ephemeral znodes had grown',
  consoleDiskFull: 'The console could not write to its disk',
  consoleDiskFilling: 'The console’s disk was filling up',
  consoleOverloaded: 'The console was overloaded',
  databaseDamaged: 'The console’s database % was damaged or missing',
  clusterFileLost: 'A file of the console was missing or damaged (%)',
  clustersDisabled: 'The console did not monitor some clusters',
  taskFailing: 'The background task % was failing',
  archiveFailing: 'The console could not save its archive',
  archiveShared: 'Another console had saved a newer archive',
  archiveSpaceLow: 'The console’s archive lacked space',
  consoleReplaced: 'Another console had taken over',
  consoleRestored: 'The console had restored its data from an archive',
  configurationInvalid: 'The configuration file was invalid',
  alertTargetFailing: 'The alert target “%” was failing',
  heartbeatFailing: 'The heartbeat URL was failing',
};

/** Returns null if the alert is not about a kind of problem that this release knows. */
export function pastSentenceOf(alert: Condition): string | null {
  const { kind, check, target, member, shortName, from = [], text, isDown } = alert;
  if (!Object.hasOwn(sentences, kind)) return null;
  if (isDown && target !== undefined) return `${visibleName(target)} was down`;
  // That problem is about an entry of the connection string.
  const subject = check ?? target ?? (kind === 'notInEnsemble' ? member : (shortName ?? member));
  const [named = '', unnamed = named] = sentences[kind as ProblemKind].split('|');
  const sentence = (subject === null ? unnamed : named).replace('%', () => subject ?? 'a member');
  // Only the paths that the alert itself has named.
  const paths = (check !== undefined && target !== undefined ? [target] : from)
    .map(visibleName)
    .filter((path) => path !== '/' && text.includes(path) && !sentence.includes(path));
  return paths.length === 0 ? sentence : `${sentence} (${paths.join(', ')})`;
}
