import type { Problem } from '@/lib/api/problems';
import { withOneLoadAlert } from './detectors/clients/clients';
import type { Facts } from './facts/facts';
import { withOneRefusal } from './detectors/clients/missing-clients';
import { expectedByRestart } from './detectors/members/planned-restart';
import { withOneRestartProblem } from './detectors/members/restarts';
import { problemDetectors, problemRules, ruleOf } from './problem-rules';
import { ranked, withWeight } from './ranking';
import { withOneStallProblem } from './detectors/clients/recurring-stalls';

/** Finds what is wrong, since when and at which member, from the changes between readings. Pure. */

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
  return ranked(distinct.map((problem) => withWeight(withStartAdvice(problem, facts), facts)));
}
