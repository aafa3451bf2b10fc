import type { Problem, ProblemOf } from '@/lib/api/problems';
import type { MemberRow } from '@/lib/services/core/probes/readings/member-row';
import { observed } from '@/lib/services/core/probes/quorum/observations';
import { anyRestartLoop, restartLoop } from '@/lib/services/core/probes/readings/restart-loop';
import { withReasoning } from '../../evidence/candidates';
import type { Facts, ProblemDetector } from '../../facts/facts';
import { whyExits } from './hypotheses';
import { asAbsence } from './missing-members';
import { withoutPlannedStarts } from './planned-restart';

/** Finds members that keep restarting. Pure. */

const startsShown = 5;

/** Members that restart in turn are one problem. */
function inTurn(rows: readonly MemberRow[], facts: Facts): ProblemOf<'crashLoop'> | null {
  const { now, logs } = facts;
  const loops = rows.flatMap((row) => anyRestartLoop(row, rows, now) ?? []);
  if (!loops.some(({ isInTurn }) => isInTurn)) return null;
  const since = Math.min(...loops.map((loop) => loop.since));
  const seen = rows
    .flatMap(({ name, starts }) => starts.map((at) => observed('started', name, 'console', at, {})))
    .filter(({ at }) => at >= since)
    .sort((left, right) => left.at - right.at);
  const words = { members: rows.map(({ name }) => name).join(', ') };
  const figures = { member: null, since, value: seen.length, against: now - since, words };
  const problem = { kind: 'crashLoop', tone: 'warn', ...figures, isCertain: true } as const;
  return withReasoning(problem, seen.slice(-startsShown), whyExits(), logs);
}

export const crashLoops: ProblemDetector<'crashLoop'> = (facts) => {
  const rows = withoutPlannedStarts(facts);
  const all = inTurn(rows, facts);
  if (all !== null) return [all];
  return rows.flatMap((row): ProblemOf<'crashLoop'>[] => {
    const { now, logs } = facts;
    const loop = restartLoop(row, rows, now);
    if (loop === null) return [];
    const { since, starts } = loop;
    const figures = { member: row.name, since, value: starts, against: now - since };
    const seen = row.starts
      .slice(-Math.min(starts, startsShown))
      .map((at) => observed('started', row.name, 'console', at, {}));
    const problem = asAbsence({ kind: 'crashLoop', tone: 'warn', ...figures, isCertain: true }, facts);
    return [withReasoning(problem, seen, whyExits(), logs)];
  });
};

/** While the members restart in turn, each brief absence and election is a part of that. */
export function withOneRestartProblem(problems: readonly Problem[]): readonly Problem[] {
  if (!problems.some(({ kind, member }) => kind === 'crashLoop' && member === null)) return problems;
  return problems.filter(
    ({ kind, tone }) => tone === 'danger' || (kind !== 'memberDown' && kind !== 'noLeader'),
  );
}
