import { useTranslations } from 'use-intl';
import { problemFigures } from '@/lib/api/problem-figures';
import type { Problem } from '@/lib/api/problems';
import { useDisplay } from './display';
import { useMemberNames, type MemberNames } from './member-names';
import { useReadableText } from './readable-path';

/** Untyped, because each kind of problem has different placeholder values. */
type Translate = (key: string, values: Readonly<Record<string, string>>) => string;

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
    readableText(t(`${part}.${problem.kind}`, problemFigures(problem, locale)));
  const own = useMemberNames();
  // This problem is about an entry of the connection string.
  const is = (problem: Problem) =>
    problem.kind === 'notInEnsemble' ? text('is')(problem) : (names ?? own).inText(text('is')(problem));
  return { is, next: text('next') };
}
