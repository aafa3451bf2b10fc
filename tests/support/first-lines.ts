import * as overview from '@/app/api/clusters/[cluster]/overview/route';
import type { OverviewResponse } from '@/lib/api/overview';
import type { Problem } from '@/lib/api/problems';
import { problems as chinese } from '@/lib/i18n/zh-CN/problems';
import { nextStepOf, sentenceOf } from '@/lib/services/health/alerts/sentences';
import { callRoute } from './console-host';
import { until } from './wait';

/** The lines that an operator sees on a cluster's overview, with the console running in the test process. */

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

/**
 * The most severe problem comes first and notes come last. The request counts as a viewer, so members are probed every
 * few seconds.
 */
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
