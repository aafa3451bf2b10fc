import 'server-only';
import { mayMatchDescendant } from '@/lib/access/path-pattern';
import { appliesToCluster, appliesToZnode } from '@/lib/access/roles';
import type { Problem } from '@/lib/api/problems';
import { isSystem } from '@/lib/api/applications/systems';
import { visibleName } from '@/lib/base/visible-name';
import { consoleHost } from '@/lib/config/host';
import { localize } from '@/lib/i18n/localize';
import { mayBeMasked, withoutQuotes } from '../checks/masked-quotes';

/** A stored problem can be older than a mask, so it loses the words that may come from a masked value. */

type Words = NonNullable<Problem['words']>;

/** Earlier releases had one problem for all znodes of a check with `*`, so its znode is not known. */
function checkWords(cluster: string, { origin, against }: Problem, words: Words): Words {
  const path = words['znode'] ?? (against === null ? origin?.place?.path : undefined);
  if (!mayBeMasked(cluster, path)) return words;
  const { en = '', zh = '' } = words;
  return { ...words, en: withoutQuotes(en), zh: withoutQuotes(zh) };
}

const hasMaskWithin = (cluster: string, path: string): boolean =>
  consoleHost().settings.access.masked.some(
    (rule) =>
      appliesToZnode(rule, cluster, path) ||
      (appliesToCluster(rule, cluster) && rule.paths!.some((pattern) => mayMatchDescendant(pattern, path))),
  );

/** A finding's sentence, advice and command can have parts of values. Its verdict has none. */
function systemWords(
  cluster: string,
  { origin, paths = [origin?.place?.path ?? '/'] }: Problem,
  words: Words,
): Words {
  if (!paths.some((path) => hasMaskWithin(cluster, path))) return words;
  const {
    stepEn: _en,
    stepZh: _zh,
    command: _command,
    dataLossEn: _lossEn,
    dataLossZh: _lossZh,
    ...kept
  } = words;
  const { subject, verdictEn: en, verdictZh: zh } = words;
  const is =
    subject === undefined || en === undefined || zh === undefined
      ? localize('lenses.masked')
      : localize('lenses.verdict', { name: visibleName(subject), verdict: { en, zh } });
  const next = localize('lenses.maskedNext');
  return { ...kept, ...is, named: 'no', nextEn: next.en, nextZh: next.zh };
}

export function problemWithinMasks(cluster: string, problem: Problem): Problem {
  const { kind, words } = problem;
  if (words === undefined) return problem;
  if (kind === 'check') return { ...problem, words: checkWords(cluster, problem, words) };
  return isSystem(kind) ? { ...problem, words: systemWords(cluster, problem, words) } : problem;
}
