import type { CriterionReason } from '@/lib/api/health-criteria';
import type { ProblemOf } from '@/lib/api/problems';
import { minuteMs } from '@/lib/base/duration';
import { isOutage, openEpisode } from '@/lib/services/core/probes/impact/episodes';
import {
  progressEvidence,
  seesAllWrites,
  serviceStateOf,
} from '@/lib/services/core/probes/impact/service-state';
import type { Stall } from '@/lib/services/core/probes/impact/stall-signs';
import { downMsIn } from '@/lib/services/core/probes/impact/uptime';
import { observed, sourceOf, type Observation } from '@/lib/services/core/probes/quorum/observations';
import type { JudgedMember } from '@/lib/services/core/probes/quorum/quorum';
import { withReasoning, type Hypothesis } from '../../evidence/candidates';
import type { Facts, ProblemDetector } from '../../facts/facts';
import { outageProblem } from '../members/outages';

/** Reports requests that do not complete, and names the evidence that they do. Pure. */

type Kind = 'writesStalled' | 'memberStalled';

interface StalledMember extends Stall {
  readonly member: JudgedMember;
}

function evidenceFor({ member: { name, row }, of, since, waitedMs }: StalledMember): (Observation | null)[] {
  const reading = row.reading!;
  const { at, outstanding, zxid } = reading;
  const seconds = Math.round((at - since) / 1_000);
  if (of === 'disk') return [observed('noLogWrites', name, sourceOf(reading), at, { seconds })];
  return [
    zxid === null ? null : observed('zxidStill', name, 'srvr', at, { seconds }),
    outstanding ? observed('outstanding', name, sourceOf(reading), at, { count: outstanding }) : null,
    waitedMs === null
      ? null
      : observed('probeWaits', name, 'console', at, { seconds: Math.floor(waitedMs / 1_000) }),
  ];
}

function ofMember(stall: StalledMember, { now, logs }: Facts): ProblemOf<Kind> {
  const { member, of, since } = stall;
  const seen = evidenceFor(stall);
  const problem = outageProblem(now, { kind: 'memberStalled', member: member.name, since, words: { of } });
  const hypotheses: Hypothesis[] =
    of === 'disk'
      ? [{ cause: 'diskHangs' }, { cause: 'stuckThread' }]
      : [{ cause: 'stuckThread' }, { cause: 'peerLink' }, { cause: 'diskHangs' }];
  const logged: Hypothesis[] = [
    { cause: 'diskFull', needsLog: true },
    { cause: 'outOfMemory', needsLog: true },
  ];
  return withReasoning(problem, seen, [...hypotheses, ...logged], logs);
}

function ofCluster(stalls: readonly StalledMember[], { availability, now, logs }: Facts): ProblemOf<Kind> {
  const waiting = stalls.filter(({ of }) => of === 'requests');
  const problem = outageProblem(now, {
    kind: 'writesStalled',
    since: Math.min(...waiting.map(({ since }) => since)),
    words: { members: waiting.map(({ member }) => member.name).join(', ') },
  });
  const hypotheses: Hypothesis[] = [
    { cause: 'diskHangs' },
    { cause: 'diskFull' },
    { cause: 'stuckThread' },
    ...(availability.quorum.mode === 'standalone' ? [] : [{ cause: 'peerLink' } as const]),
    { cause: 'outOfMemory', needsLog: true },
  ];
  return withReasoning(problem, waiting.flatMap(evidenceFor), hypotheses, logs);
}

export const stalledRequests: ProblemDetector<Kind> = (facts) => {
  const { members, progress } = facts.availability;
  const stalls = members.flatMap((member): StalledMember[] => {
    const stall = progress?.stalls.get(member.name);
    return stall?.isConfirmed === true ? [{ ...stall, member }] : [];
  });
  if (progress?.isStalled !== true || !seesAllWrites(facts.availability))
    return stalls.map((stall) => ofMember(stall, facts));
  const disks = stalls.filter(({ of }) => of === 'disk');
  return [ofCluster(stalls, facts), ...disks.map((stall) => ofMember(stall, facts))];
};

/** A tenth of five minutes, less the error of a sample. Stalls are timed from the first probe that waits, and seem shorter. */
const recent = { withinMs: 5 * minuteMs, downMinMs: 20_000, stallsMin: 3 };

/** A cluster that has just failed its clients is not healthy, even if it works right now. */
export const recentOutage: ProblemDetector<'recentOutage'> = ({ impact, now, availability }) => {
  const from = now - recent.withinMs;
  const outages = impact.episodes.filter((one) => isOutage(one) && one.to > from);
  const value = Math.round(downMsIn(outages, impact.observed, { from, to: now }));
  const stalls = outages.filter(({ kind }) => kind === 'stall').length;
  const hasSuffered = value >= recent.downMinMs || (value > 0 && stalls >= recent.stallsMin);
  if (!hasSuffered || serviceStateOf(availability) !== 'up') return [];
  if (openEpisode(impact.episodes, 'vanished', null) !== undefined) return [];
  const since = Math.min(...outages.map((one) => one.from));
  return [{ kind: 'recentOutage', tone: 'note', member: null, since, value, against: null, isCertain: true }];
};

export const progressOf = ({ availability }: Facts): CriterionReason => progressEvidence(availability);
