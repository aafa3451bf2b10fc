import type { Problem } from '@/lib/api/problems';
import { notServing, type NonServingMember } from '@/lib/services/core/probes/not-serving';
import { restartLoop } from '@/lib/services/core/probes/restart-loop';
import type { ProblemDetector } from './facts';
import { withoutPlannedStarts } from './planned-restart';

/** Finds members that keep restarting, do not join after a start, or stop serving on their own. Pure. */

export const crashLoops: ProblemDetector = (facts) =>
  withoutPlannedStarts(facts).flatMap((row, _, rows): Problem[] => {
    const { now } = facts;
    const loop = restartLoop(row, rows, now);
    if (loop === null) return [];
    const { since, starts } = loop;
    return [
      {
        kind: 'crashLoop',
        tone: 'danger',
        member: row.name,
        since,
        value: starts,
        against: now - since,
        isCertain: true,
      },
    ];
  });

function idleProblem({ name, since, after }: NonServingMember, now: number): Problem {
  const figures = { member: name, since, value: now - since, against: null, isCertain: true };
  if (after === 'serving') return { ...figures, kind: 'notServing', tone: 'danger' };
  return { ...figures, kind: 'notJoined', tone: 'danger', words: { after } };
}

export const idleMembers: ProblemDetector = ({ rows, trails, now }) =>
  notServing(trails, rows).map((idle) => idleProblem(idle, now));
