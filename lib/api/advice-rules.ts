import type { Advice, ChangeGroup } from './advice';
import type { JobView } from './jobs';

export const noAdvice: Advice = {
  groups: [],
  unchecked: 0,
  applications: [],
  syntax: [],
  lost: [],
  lockout: [],
  isIncomplete: false,
};

/** Whether the user must have seen the advice before confirming. */
export const warns = ({ applications, syntax, lost, lockout, exposed, isIncomplete }: Advice): boolean =>
  [applications, syntax, lost, lockout].some(({ length }) => length > 0) ||
  exposed !== undefined ||
  isIncomplete;

/** Adds what the plan itself knows, which is shown even if its advice could not be loaded. */
export function withPlanFacts<Given extends Advice>(advice: Given, plan: JobView | undefined): Given {
  if (plan === undefined) return advice;
  const { exposed, lost, lostCount, move, lockout } = plan;
  // The lockout of a move has another cause, and its own note.
  return { ...advice, exposed, lost, lostCount, lockout: move === undefined ? lockout : [] };
}

const { compare } = new Intl.Collator('en', { numeric: true });

const order = ['delete', 'acl', 'set', 'create'];

/** Merges equal changes, and sorts their paths. The riskiest operation comes first, and then the largest group. */
export function groupChanges(changes: readonly ChangeGroup[]): ChangeGroup[] {
  const groups = new Map<string, ChangeGroup>();
  for (const { paths, ...change } of changes) {
    const key = JSON.stringify(change);
    if (!groups.has(key)) groups.set(key, { ...change, paths: [] });
    groups.get(key)!.paths.push(...paths);
  }
  for (const { paths } of groups.values()) paths.sort(compare);
  return [...groups.values()].sort(
    (a, b) =>
      order.indexOf(a.op) - order.indexOf(b.op) ||
      b.paths.length - a.paths.length ||
      compare(a.paths[0]!, b.paths[0]!),
  );
}
