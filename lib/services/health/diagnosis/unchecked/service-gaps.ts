import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import { localize } from '@/lib/i18n/localize';
import { progressEvidence } from '@/lib/services/core/probes/impact/service-state';
import type { JudgedMember } from '@/lib/services/core/probes/quorum/quorum';
import { availabilityNow } from '@/lib/services/core/probes/quorum/quorum-now';
import { answering, isEarly, metricGap } from './member-gaps';
import type { ReadingGap } from './reading-gap';

/** The gaps in what shows that the members serve. While a member or its cluster is down, its alerts stay open anyway. */

const membersOf = (cluster: ClusterSettings, member: string | null): JudgedMember[] =>
  availabilityNow(cluster).members.filter(({ name, isRemoved }) => (member ?? name) === name && !isRemoved);

/** The outages are found only after each member has been read once. */
export const answersGap: ReadingGap = (cluster) =>
  availabilityNow(cluster).members.some(({ row }) => row.reading === null)
    ? localize('whyUnchecked.notYet')
    : null;

/** A member that refuses the commands answers in the same way with and without a leader. */
export const rolesGap: ReadingGap = (cluster, problem, now) => {
  const members = membersOf(cluster, problem.member);
  const isHidden =
    members.some(({ contact }) => contact.kind === 'hidesRole') &&
    !members.some(({ contact, presence }) => contact.kind === 'serves' || presence === 'serving');
  return isHidden ? localize('whyUnchecked.metric') : answersGap(cluster, problem, now);
};

/** A member of another ensemble does not become one of this by stopping. */
export const allRolesGap: ReadingGap = (cluster, problem, now) => {
  const named = problem.lastWords()['members']?.split(', ');
  const members = membersOf(cluster, null).filter(({ name }) => named?.includes(name) ?? true);
  if (availabilityNow(cluster).lists.state === 'pending') return localize('whyUnchecked.notYet');
  if (members.some(({ contact }) => contact.kind === 'hidesRole')) return localize('whyUnchecked.metric');
  const isSilent = members.some(({ contact }) => contact.kind !== 'serves');
  return answersGap(cluster, problem, now) ?? (isSilent ? localize('whyUnchecked.silentMember') : null);
};

export const progressGap: ReadingGap = (cluster, problem, now) => {
  const { member } = problem;
  const found = availabilityNow(cluster);
  if (member !== null && membersOf(cluster, member).length === 0) return null;
  if (member !== null && problem.lastWords()['of'] === 'disk') {
    const gap = metricGap('fsyncCount')(cluster, problem, now);
    if (gap !== null) return gap;
  }
  const evidence = progressEvidence(found);
  const waits = member === null ? evidence === 'requestsWait' : found.progress?.stalls.has(member) === true;
  return waits || evidence === 'queueUnread' ? localize('whyUnchecked.progress') : null;
};

/** Trouble that comes and goes is over only if the console was there to see a quiet period. */
export const quietPeriodGap: ReadingGap = (cluster, problem, now) =>
  answering(cluster, problem.member).some((trail) => isEarly(problem, trail, now))
    ? localize('whyUnchecked.notYet')
    : rolesGap(cluster, problem, now);

/** A member is behind only in comparison with another one. */
export const zxidsGap: ReadingGap = (cluster, { member }) => {
  const names = answering(cluster, null).flatMap(({ name, readings }) =>
    readings.at(-1)!.zxid === null ? [] : name,
  );
  const isCompared = names.length > 1 && names.includes(member ?? '');
  const isComparable = cluster.members.length > 1 && answering(cluster, member).length > 0;
  return isComparable && !isCompared ? localize('whyUnchecked.comparedData') : null;
};
