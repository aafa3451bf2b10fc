import { problemKindNames } from '@/lib/api/problem-kinds';
import type { Problem } from '@/lib/api/problems';
import { withOneLoadAlert, withReaders } from './detectors/clients/clients';
import type { Facts } from './facts/facts';
import { withOneRefusal } from './detectors/clients/missing-clients';
import { expectedByRestart } from './detectors/members/planned-restart';
import { withOneRestartProblem } from './detectors/members/restarts';
import { problemDetectors, problemRules, ruleOf } from './problem-rules';
import { withOneStallProblem } from './detectors/clients/recurring-stalls';

/** Finds what is wrong, since when and at which member, from the changes between readings. Pure. */

const tones = { danger: 0, warn: 1, note: 2 } as const;
const rankOf = new Map(problemKindNames.map((kind, index) => [kind, index]));

/** Sorts by severity, then causes before effects (the order of the kinds), then by age. */
function byUrgency(left: Problem, right: Problem): number {
  return (
    tones[left.tone] - tones[right.tone] ||
    rankOf.get(left.kind)! - rankOf.get(right.kind)! ||
    left.since - right.since
  );
}

/** Sorts problems for display, and drops those that only follow from another one. */
export function ranked(problems: readonly Problem[]): Problem[] {
  const found = withReaders(problems);
  const causes = found.filter(({ kind }) => ruleOf(kind)?.explains ?? ruleOf(kind)?.explainsAll);
  const isEffect = ({ kind, member }: Problem) =>
    causes.some((other) => {
      const { explains = [], explainsAll = [] } = ruleOf(other.kind) ?? {};
      return (
        explainsAll.includes(kind) || (member !== null && other.member === member && explains.includes(kind))
      );
    });
  return found.filter((problem) => !isEffect(problem)).sort(byUrgency);
}

/** The fix for a failing member starts it or lets it join, which replaces its data with the leader's. */
function withStartAdvice(problem: Problem, { starts }: Facts): Problem {
  const start = ruleOf(problem.kind)?.isMemberFailure ? starts[problem.member ?? ''] : undefined;
  return start === undefined ? problem : { ...problem, words: { ...problem.words, start } };
}

export function diagnose(facts: Facts): Problem[] {
  const found = problemDetectors.flatMap((detect) => detect(facts));
  const isExpected = expectedByRestart(facts);
  const unexpected = found.filter((problem) => !isExpected(problem, problemRules[problem.kind].inRestart));
  const distinct = withOneLoadAlert(
    withOneRefusal(withOneStallProblem(withOneRestartProblem(unexpected), facts)),
  );
  return ranked(distinct.map((problem) => withStartAdvice(problem, facts)));
}
