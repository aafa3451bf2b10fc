import { ancestorPaths } from '@/lib/protocol/path';
import { failuresMax, type CheckVerdict } from './tree';

/** Follows the failing znodes of a check from run to run. Pure. */

/** Further failing znodes of a check are counted in one problem. */
export const znodeProblemsMax = 2_000;

export interface FailureStarts {
  /** When each znode began to fail, the oldest first. One that cannot be read keeps its start and its position. */
  readonly znodes: ReadonlyMap<string, number>;
  /** Since when some failing znodes are only counted. */
  readonly counted: number | null;
  /** Since when some znodes cannot be read. */
  readonly unread: number | null;
}

export const noFailures: FailureStarts = { znodes: new Map(), counted: null, unread: null };

/** Whether the run shows that a znode which is not among its failures does not fail. */
export const isJudged = ({ unjudged }: CheckVerdict, path: string): boolean =>
  unjudged.size === 0 || ![...ancestorPaths(path), path].some((top) => unjudged.has(top));

/** Returns the failing znodes that are problems of their own. A newer failure never displaces an older one. */
export const listedFailures = ({ failures }: CheckVerdict, znodes: FailureStarts['znodes']): string[] =>
  [...znodes.keys()].slice(0, znodeProblemsMax).filter((path) => failures.has(path));

export function startsAfter(before: FailureStarts, verdict: CheckVerdict, now: number): FailureStarts {
  const { failures, wrong, unread } = verdict;
  const znodes = new Map(
    [...before.znodes].filter(([path]) => failures.has(path) || !isJudged(verdict, path)),
  );
  for (const path of failures.keys())
    if (!znodes.has(path) && znodes.size < failuresMax) znodes.set(path, now);
  return {
    znodes,
    counted: wrong > listedFailures(verdict, znodes).length ? (before.counted ?? now) : null,
    unread: unread > 0 ? (before.unread ?? now) : null,
  };
}
