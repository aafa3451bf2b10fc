import { mayContinue, type Period } from './periods';

/**
 * One absence of a member can span several problems, as when it is down and then cannot join. Each carries the start of
 * the absence in `words.absentSince`, which is stored with its period, and passed on to the next. Pure.
 */

/** By member. The empty name represents the voters that the connection string omits. */
export type AbsenceStarts = Readonly<Record<string, number>>;

/** `startedAt` is the start of the console. */
export function absenceStarts(tracked: readonly Period[], now: number, startedAt: number): AbsenceStarts {
  const recent = tracked.filter((one) => one.seen > startedAt || mayContinue(one, now, startedAt));
  const starts: Record<string, number> = {};
  for (const { problem } of recent) {
    const name = problem.member ?? '';
    const since = problem.words?.['absentSince'];
    if (since !== undefined) starts[name] = Math.min(starts[name] ?? now, Number(since));
  }
  // A member that the console could not reach was not missing for that time.
  for (const { problem, seen } of recent) if (problem.kind === 'outOfReach') starts[problem.member!] ??= seen;
  return starts;
}
