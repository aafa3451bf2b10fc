import { hasWildcard, rootOf } from '@/lib/api/check-grammar';
import type { Check } from '@/lib/api/checks';
import type { ProblemOf } from '@/lib/api/problems';
import { listedFailures, znodeProblemsMax } from '@/lib/data/checks/failure-starts';
import type { CheckFinding } from '@/lib/data/checks/tree';
import { localize } from '@/lib/i18n/localize';
import type { CheckRun, KnownCheck } from '../../../checks/rounds';
import { otherSources } from '../../../checks/sources';
import type { ProblemDetector } from '../../facts/facts';

/**
 * A check of one path has one problem. A check with a wildcard has one for each failing znode, one for the failures
 * beyond the limit, and one for all that it cannot read. Pure.
 */

/** The origin is the check's root, because its name and its findings need the permission for all that it reads. */
const commonOf = (check: Check) =>
  ({
    kind: 'check',
    tone: check.severity,
    member: null,
    check: check.name,
    isCertain: true,
    origin: { place: { path: rootOf(check.path), count: 0, watches: null }, client: null },
    sources: otherSources(check),
  }) satisfies Partial<ProblemOf<'check'>>;

function wholeProblem(check: Check, last: CheckRun, first: CheckFinding, since: number): ProblemOf<'check'> {
  const { name, severity } = check;
  return {
    ...commonOf(check),
    tone: first.isUnread && severity === 'danger' ? 'warn' : severity,
    since,
    value: first.isUnread ? last.unread : last.wrong,
    against: last.total > 1 ? last.total : null,
    words: { check: name, ...first.is, unread: first.isUnread ? 'yes' : 'no' },
  };
}

function znodeProblems({ check, starts }: KnownCheck, last: CheckRun): ProblemOf<'check'>[] {
  const common = commonOf(check);
  const words = { check: check.name, unread: 'no' };
  const listed = listedFailures(last, starts.znodes).map((path): ProblemOf<'check'> => ({
    ...common,
    target: path,
    paths: [path],
    since: starts.znodes.get(path)!,
    value: 1,
    against: null,
    words: { ...words, ...last.failures.get(path)!, znode: path, hasZnode: 'yes' },
  }));
  if (starts.counted === null) return listed;
  const count = last.wrong - listed.length;
  const counted: ProblemOf<'check'> = {
    ...common,
    target: check.path,
    paths: [rootOf(check.path)],
    since: starts.counted,
    value: last.wrong,
    against: last.total,
    words: { ...words, ...localize('checks.counted', { count, max: znodeProblemsMax }) },
  };
  return [...listed, counted];
}

function problemsOfCheck(known: KnownCheck): ProblemOf<'check'>[] {
  const { check, last, since, starts } = known;
  const first = last?.findings[0];
  if (last === null || first === undefined || since === null) return [];
  if (!hasWildcard(check.path)) return [wholeProblem(check, last, first, since)];
  const { firstUnread } = last;
  const unread = firstUnread === null ? [] : [wholeProblem(check, last, firstUnread, starts.unread ?? since)];
  return [...znodeProblems(known, last), ...unread];
}

export const failedChecks: ProblemDetector<'check'> = ({ checks }) => checks.flatMap(problemsOfCheck);
