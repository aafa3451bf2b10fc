import type { ProblemOf } from '@/lib/api/problems';
import { observed } from '@/lib/services/core/probes/observations';
import { restartLoop } from '@/lib/services/core/probes/restart-loop';
import { withReasoning } from './candidates';
import type { ProblemDetector } from './facts';
import { exitCauses } from './hypotheses';
import { withoutPlannedStarts } from './planned-restart';

/** Finds members that keep restarting. Pure. */

const startsShown = 5;

export const crashLoops: ProblemDetector<'crashLoop'> = (facts) =>
  withoutPlannedStarts(facts).flatMap((row, _, rows): ProblemOf<'crashLoop'>[] => {
    const { now, logs } = facts;
    const loop = restartLoop(row, rows, now);
    if (loop === null) return [];
    const { since, starts } = loop;
    const figures = { member: row.name, since, value: starts, against: now - since };
    const seen = row.starts
      .slice(-Math.min(starts, startsShown))
      .map((at) => observed('started', row.name, 'console', at, {}));
    const hypotheses = exitCauses.map((cause) => ({ cause }));
    return [
      withReasoning(
        { kind: 'crashLoop', tone: 'danger', ...figures, isCertain: true },
        seen,
        hypotheses,
        logs,
      ),
    ];
  });
