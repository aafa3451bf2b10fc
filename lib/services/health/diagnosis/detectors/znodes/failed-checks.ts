import type { ProblemOf } from '@/lib/api/problems';
import { rootOf } from '@/lib/api/check-grammar';
import { otherSources } from '../../../checks/sources';
import type { ProblemDetector } from '../../facts/facts';

/** One problem for each check that fails or cannot read its znodes. Pure. */
export const failedChecks: ProblemDetector<'check'> = ({ checks }) =>
  checks.flatMap(({ check, last, since }): ProblemOf<'check'>[] => {
    const { name, path, severity } = check;
    const first = last?.findings[0];
    if (last === null || first === undefined || since === null) return [];
    return [
      {
        kind: 'check',
        tone: first.isUnread && severity === 'danger' ? 'warn' : severity,
        member: null,
        check: name,
        since,
        value: first.isUnread ? last.unread : last.wrong,
        against: last.total > 1 ? last.total : null,
        isCertain: true,
        words: { check: name, ...first.is, unread: first.isUnread ? 'yes' : 'no' },
        origin: { place: { path: rootOf(path), count: 0, watches: null }, client: null },
        sources: otherSources(check),
      },
    ];
  });
