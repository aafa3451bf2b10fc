import * as overview from '@/app/api/clusters/[cluster]/overview/route';
import type { OverviewResponse } from '@/lib/api/overview';
import type { Problem } from '@/lib/api/problems';
import { problems as chinese } from '@/lib/i18n/zh-CN/problems';
import { nextStepOf, sentenceOf } from '@/lib/services/health/alerts/sentences';
import { callRoute } from './console-host';
import { until } from './wait';

/** What an operator reads on the overview of a cluster whose console runs in the test's process. */

export interface Line {
  readonly problem: Problem;
  /** What is wrong, who causes it, and what to do. */
  readonly english: string;
  readonly chinese: string;
}

const lineOf = (problem: Problem): Line => ({
  problem,
  english: `${sentenceOf(problem)}. ${nextStepOf(problem)}`,
  chinese: `${sentenceOf(problem, chinese)}。${nextStepOf(problem, chinese)}`,
});

/** The worst first; notes come last. Asking counts as somebody who looks, so members are read every few seconds. */
export async function linesOf(cluster: string): Promise<Line[]> {
  const body = (await callRoute(overview.GET, 'GET', cluster)).body as OverviewResponse;
  return [...body.problems, ...body.notes].map(lineOf);
}

/** Waits until the first line is of this kind. */
export const untilFirst = (cluster: string, kind: Problem['kind']): Promise<Line> =>
  until(`the first line is ${kind}`, async () => {
    const [first] = await linesOf(cluster);
    return first?.problem.kind === kind ? first : undefined;
  });
