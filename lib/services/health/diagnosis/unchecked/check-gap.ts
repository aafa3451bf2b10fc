import 'server-only';
import { isJudged, znodeProblemsMax } from '@/lib/data/checks/failure-starts';
import { localize } from '@/lib/i18n/localize';
import { clusterChecks } from '../../checks/rounds';
import type { ReadingGap } from './reading-gap';

/** A check that cannot read its znodes is still reported. But the failure of one znode ends only if that znode was judged. */
export const checkGap: ReadingGap = ({ id }, { check: name, target }) => {
  const known = clusterChecks.made(id)?.checks.find(({ check }) => check.name === name);
  if (known === undefined) return null;
  const { check, last } = known;
  if (last === null) return localize('whyUnchecked.notYet');
  if (target === undefined) return null;
  if (target === check.path) return last.unread > 0 ? localize('whyUnchecked.withheld') : null;
  // After a restart, other znodes may have taken its place among the listed ones.
  if (last.failures.has(target)) return localize('whyUnchecked.onlyCounted', { max: znodeProblemsMax });
  return isJudged(last, target) ? null : localize('whyUnchecked.notJudged', { path: target });
};
