import type { ProblemOf } from '@/lib/api/problems';
import { observed } from '@/lib/services/core/probes/observations';
import { restartLoop } from '@/lib/services/core/probes/restart-loop';
import { withReasoning } from '../../evidence/candidates';
import type { ProblemDetector } from '../../facts/facts';
import { whyExits } from './hypotheses';
import { asAbsence } from './missing-members';
import { withoutPlannedStarts } from './planned-restart';

/** Finds members that keep restarting. Pure. */

const startsShown = 5;

export const crashLoops: ProblemDetector<'crashLoop'> = (facts) =>
  withoutPlannedStarts(facts).flatMap((row, _, rows): ProblemOf<'crashLoop'>[] => {
    const { now, logs, availability } = facts;
    const loop = restartLoop(row, rows, now);
    if (loop === null) return [];
    const { since, starts } = loop;
    const figures = { member: row.name, since, value: starts, against: now - since };
    const seen = row.starts
      .slice(-Math.min(starts, startsShown))
      .map((at) => observed('started', row.name, 'console', at, {}));
    const hypotheses = whyExits(
      availability.members.find(({ name }) => name === row.name)!,
      since,
    );
    const problem = asAbsence({ kind: 'crashLoop', tone: 'warn', ...figures, isCertain: true }, facts);
    return [withReasoning(problem, seen, hypotheses, logs)];
  });
