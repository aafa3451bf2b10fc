import { byUrgency } from '@/lib/api/problem-ranking';
import type { Problem } from '@/lib/api/problems';
import { minuteMs } from '@/lib/base/duration';
import { isOutage, unionOf } from '@/lib/services/core/probes/impact/episodes';
import { withReaders } from './detectors/clients/clients';
import type { Facts } from './facts/facts';
import { ruleOf } from './problem-rules';

/** Decides which problems are shown, and how much they weigh. Pure. */

/** Episodes that are closer than `gapMs` are one outage. */
const returning = { withinMs: 30 * minuteMs, gapMs: 5_000, outagesMin: 3 };

/** Adds what the ranking and the colour of the verdict depend on, besides the problem's own figures. */
export function withWeight(problem: Problem, { rows, impact, now }: Facts): Problem {
  if (problem.kind === 'recentOutage') {
    const recent = impact.episodes.filter((one) => isOutage(one) && now - one.to < returning.withinMs);
    const { length } = unionOf(recent, returning.gapMs);
    return length < returning.outagesMin ? problem : { ...problem, words: { outages: String(length) } };
  }
  const isOfObserver = rows.some(({ name, lastRole }) => name === problem.member && lastRole === 'observer');
  return isOfObserver ? { ...problem, isOfObserver } : problem;
}

/** Sorts problems for display, and drops those that only follow from another one. */
export function ranked(problems: readonly Problem[]): Problem[] {
  const found = withReaders(problems);
  const effects = new Set(
    found.flatMap(({ kind, member }) => {
      const { explains = [], explainsAll = [] } = ruleOf(kind) ?? {};
      return [...explainsAll, ...(member === null ? [] : explains.map((effect) => `${effect} ${member}`))];
    }),
  );
  return found
    .filter(({ kind, member }) => !effects.has(kind) && !effects.has(`${kind} ${member}`))
    .sort(byUrgency);
}
