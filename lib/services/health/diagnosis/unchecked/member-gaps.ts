import 'server-only';
import { memberName } from '@/lib/base/connection-string';
import { minuteMs } from '@/lib/base/duration';
import type { ClusterSettings } from '@/lib/config/settings';
import { localize } from '@/lib/i18n/localize';
import { certificatesOf } from '@/lib/services/core/clusters/certificates';
import { knownRequestLimit } from '@/lib/services/core/clusters/request-limit';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { hostLimitOf } from '@/lib/services/core/probes/impact/client-signs';
import type { MemberTrail } from '@/lib/services/core/probes/readings/not-serving';
import { availabilityNow, trailsOf } from '@/lib/services/core/probes/quorum/quorum-now';
import type { ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { agreementMonitor } from '@/lib/services/ensemble/agreement/agreement-monitor';
import { settingsCoverage } from '@/lib/services/ensemble/members/settings-monitor';
import { needsEphemerals } from '../analysis/large-sessions';
import { busiestHostsOf } from '../facts/impact-facts';
import { sessionMonitorOf } from '../facts/session-facts';
import type { MissingProblem, ReadingGap } from './reading-gap';

/** The gaps in what the members report. A member that does not answer at all is an outage instead. */

type Metric = {
  [Name in keyof ProbeReading]-?: ProbeReading[Name] extends number | null ? Name : never;
}[keyof ProbeReading];

export const answering = (cluster: ClusterSettings, member: string | null): MemberTrail[] =>
  trailsOf(cluster).filter(({ name, readings }) => (member ?? name) === name && readings.at(-1)?.up === true);

/** For problems that only this metric can show. */
export const metricGap =
  (metric: Metric | 'zxid'): ReadingGap =>
  (cluster, { member }) => {
    const values = answering(cluster, member).map(({ readings }) => readings.at(-1)![metric]);
    return values.length > 0 && values.every((value) => value === null)
      ? localize('whyUnchecked.metric')
      : null;
  };

/** The detectors of a trend need up to this long to find it again. */
const trendMs = 4 * minuteMs;

/** Whether the console has restarted too recently to find a trend again. */
export const isEarly = ({ isSeen }: MissingProblem, { readings }: MemberTrail, now: number): boolean =>
  !isSeen && now - readings[0]!.at < trendMs;

/** After a restart of the console, a metric that still rises may continue the trend. */
export const trendGap =
  (metric: Metric): ReadingGap =>
  (cluster, problem, now) => {
    const mayContinue = (trail: MemberTrail): boolean =>
      isEarly(problem, trail, now) &&
      (trail.readings.at(-1)![metric] ?? 0) > (trail.readings[0]![metric] ?? Infinity);
    if (answering(cluster, problem.member).some(mayContinue)) return localize('whyUnchecked.notYet');
    return metricGap(metric)(cluster, problem, now);
  };

export const certificateGap: ReadingGap = (cluster, { member }) => {
  if (cluster.tls === null || member === null || answering(cluster, member).length === 0) return null;
  return certificatesOf(cluster).some((one) => one.member === member)
    ? null
    : localize('whyUnchecked.notYet');
};

export const settingsGap: ReadingGap = (cluster, { member }) => {
  const names = cluster.members.map(memberName);
  if (names.length < 2 || answering(cluster, member).length === 0) return null;
  const { reporting, isPending } = settingsCoverage(cluster);
  if (isPending) return localize('whyUnchecked.notYet');
  const isCompared = reporting.length > 1 && (member === null || reporting.includes(member));
  return isCompared ? null : localize('whyUnchecked.settings');
};

/** The sizes of the folders come with the settings. */
export const foldersGap: ReadingGap = (cluster) =>
  settingsCoverage(cluster).reporting.length > 0 ? null : localize('whyUnchecked.settings');

export const serverListsGap: ReadingGap = (cluster) => {
  const { lists, members, quorum } = availabilityNow(cluster);
  if (quorum.mode === 'standalone') return null;
  if (lists.state === 'pending') return localize('whyUnchecked.notYet');
  return members.some(({ list }) => list?.config) ? null : localize('whyUnchecked.settings');
};

export const serverIdGap: ReadingGap = (cluster, { member }) => {
  const one = availabilityNow(cluster).members.find(({ name }) => name === member);
  return one?.reportedId === null && !one.isRemoved ? localize('whyUnchecked.settings') : null;
};

export const comparedDataGap: ReadingGap = (cluster, { member }, now) => {
  if (cluster.members.length < 2 || answering(cluster, member).length === 0) return null;
  const { result, withoutDigest } = agreementMonitor(cluster).poll(now);
  // Without digests on some members, equal counts are the best evidence that there will be.
  const isOpen = result === 'alone' || (result === 'pending' && withoutDigest === undefined);
  return isOpen ? localize('whyUnchecked.comparedData') : null;
};

export const ephemeralPathsGap: ReadingGap = (cluster, problem, now) => {
  if (sessionMonitorOf(cluster).hasListedEphemerals) return null;
  const limit = cluster.juteMaxBuffer ?? knownRequestLimit(cluster.id);
  if (needsEphemerals(trailsOf(cluster), limit, null, now)) return localize('whyUnchecked.sessions');
  return metricGap('ephemerals')(cluster, problem, now);
};

/** A member with fewer connections than one host may have needs no list of them. */
export const hostsGap: ReadingGap = (cluster, _, now) => {
  const listed = new Set(busiestHostsOf(cluster, now).map(({ member }) => member));
  const mayBeFull = availabilityNow(cluster).members.some((one) => {
    const limit = hostLimitOf(one);
    return !listed.has(one.name) && limit > 0 && (one.row.reading?.connections ?? 0) >= limit - 1;
  });
  return mayBeFull ? localize('whyUnchecked.sessions') : null;
};

/** Only an attempt shows whether the login works, and a session that nobody uses is closed. */
export const loginGap: ReadingGap = (cluster) => {
  const session = clusterSession(cluster);
  const { state } = session.view();
  if (state === 'connected' || state === 'readOnly') return null;
  if (state === 'idle') session.use();
  return localize('whyUnchecked.notYet');
};
