import 'server-only';
import { isSystem } from '@/lib/api/applications/systems';
import { followLock, whyLocksUnchecked } from '@/lib/services/ensemble/locks/lock-monitor';
import { whySystemUnchecked } from '../../lenses/system-gap';
import { whyQueueUnchecked } from '../facts/queue-monitor';
import { whyQuotaUnchecked } from '../facts/quota-uses';
import { checkGap } from './check-gap';
import { failedLoginsGap, memberSessionGap, refusedSessionsGap, rejectionsGap } from './admission-gaps';
import { comparisonGap } from './comparison-gap';
import { largeZnodeGap } from './large-znode-gap';
import { answerTimesGap, meanTimeGap, writeLatencyGap } from './latency-gaps';
import {
  certificateGap,
  comparedDataGap,
  ephemeralPathsGap,
  foldersGap,
  hostsGap,
  loginGap,
  metricGap,
  serverIdGap,
  serverListsGap,
  settingsGap,
  trendGap,
} from './member-gaps';
import type { ReadingGap } from './reading-gap';
import { allRolesGap, answersGap, progressGap, quietPeriodGap, rolesGap, zxidsGap } from './service-gaps';
import { backupGap, historyGap, recorderGap, taskGap } from './task-gaps';

/** The readings that `needs` names in problem-rules.ts, each with the test for whether it is missing. */

/** A lens keeps the findings that it has seen until a reading shows that they are over. */
const systemGap: ReadingGap = (cluster, { kind, target, from, isSeen }) =>
  isSeen || !isSystem(kind) ? null : whySystemUnchecked(cluster, kind, { target, from });

const queueGap: ReadingGap = (cluster, { from: [path] = [] }, now) =>
  path === undefined ? null : whyQueueUnchecked(cluster, path, now);

/** If the sessions cannot be listed, the monitor still reads the locks that it is asked to follow. */
const locksGap: ReadingGap = (cluster, { from }) => {
  if (from === undefined) return whyLocksUnchecked(cluster);
  const unread = from.filter((path) => whyLocksUnchecked(cluster, path) !== null);
  for (const path of unread) followLock(cluster, path);
  return unread.length === 0 ? null : whyLocksUnchecked(cluster);
};

const quotasGap: ReadingGap = (cluster, { from }) => whyQuotaUnchecked(cluster, from?.[0]);

/** The problem is derived from the console's own records, which last across restarts. */
const noGap: ReadingGap = () => null;

export const readingGaps = {
  storedRecord: noGap,
  answers: answersGap,
  roles: rolesGap,
  allRoles: allRolesGap,
  progress: progressGap,
  quietPeriod: quietPeriodGap,
  zxids: zxidsGap,
  answerTimes: answerTimesGap,
  writeLatency: writeLatencyGap,
  fsyncTimes: meanTimeGap('fsync'),
  readTimes: meanTimeGap('read'),
  rejections: rejectionsGap,
  failedLogins: failedLoginsGap,
  refusedSessions: refusedSessionsGap,
  memberSession: memberSessionGap,
  task: taskGap,
  backup: backupGap,
  recorder: recorderGap,
  history: historyGap,
  system: systemGap,
  check: checkGap,
  comparison: comparisonGap,
  locks: locksGap,
  quotas: quotasGap,
  queue: queueGap,
  largeZnode: largeZnodeGap,
  certificate: certificateGap,
  settings: settingsGap,
  folders: foldersGap,
  serverLists: serverListsGap,
  serverId: serverIdGap,
  comparedData: comparedDataGap,
  ephemeralPaths: ephemeralPathsGap,
  hosts: hostsGap,
  login: loginGap,
  followers: metricGap('syncedFollowers'),
  answerBytes: metricGap('answerBytes'),
  connects: metricGap('connects'),
  epoch: metricGap('zxid'),
  failedHandshakes: metricGap('failedHandshakes'),
  openFiles: metricGap('openFiles'),
  notifications: metricGap('notifications'),
  connections: metricGap('connections'),
  watches: metricGap('watches'),
  znodes: metricGap('znodes'),
  dataBytes: metricGap('dataBytes'),
  ephemerals: metricGap('ephemerals'),
  watchTrend: trendGap('watches'),
  reconnects: trendGap('reconnects'),
  expiredSessions: trendGap('expiredSessions'),
} as const satisfies Readonly<Record<string, ReadingGap>>;
