import { useTranslations } from 'use-intl';
import { problemFigures } from '@/lib/api/problem-figures';
import type { Problem } from '@/lib/api/problems';
import { formatList } from '@/lib/base/format';
import { useDisplay } from './display';
import { useMemberNames, type MemberNames } from './member-names';
import { useReadableText } from './readable-path';

/** Untyped, because each kind of problem has different placeholder values. */
type Translate = (key: string, values: Readonly<Record<string, string>>) => string;

/** The words in which the server lists names. Paths, clients, ACL identities and settings may contain a comma, and stay as they are. */
const listWords = ['members', 'rest', 'suspects', 'clusters'];

function withLocalLists(problem: Problem, locale: string): Problem {
  const words = { ...problem.words };
  for (const name of problem.kind === 'twoQuorums' ? ['own', 'others'] : listWords) {
    const list = words[name];
    if (list !== undefined) words[name] = formatList(list.split(', '), locale);
  }
  return { ...problem, words };
}

/**
 * Returns translators for a problem's description (`is`) and its advice (`next`). The description has the members' short
 * names, by default those of the page's cluster. The advice keeps their addresses, which its steps need.
 */
export function useProblemText(
  names?: MemberNames,
): Readonly<Record<'is' | 'next', (problem: Problem) => string>> {
  const t = useTranslations('problems') as unknown as Translate;
  const readableText = useReadableText();
  const { locale } = useDisplay();
  const text = (part: 'is' | 'next') => (problem: Problem) =>
    readableText(t(`${part}.${problem.kind}`, problemFigures(withLocalLists(problem, locale), locale)));
  const own = useMemberNames();
  // This problem is about an entry of the connection string.
  const is = (problem: Problem) =>
    problem.kind === 'notInEnsemble' ? text('is')(problem) : (names ?? own).inText(text('is')(problem));
  return { is, next: text('next') };
}
