import { useTranslations } from 'use-intl';
import { problemFigures } from '@/lib/api/problem-figures';
import type { Problem } from '@/lib/api/problems';
import { useDisplay } from './display';
import { useReadableText } from './readable-path';

/** Untyped, because each kind of problem has different placeholder values. */
type Translate = (key: string, values: Readonly<Record<string, string>>) => string;

/** Returns translators for a problem's description (`is`) and its advice (`next`). */
export function useProblemText(): Readonly<Record<'is' | 'next', (problem: Problem) => string>> {
  const t = useTranslations('problems') as unknown as Translate;
  const readableText = useReadableText();
  const { locale } = useDisplay();
  const text = (part: 'is' | 'next') => (problem: Problem) =>
    readableText(t(`${part}.${problem.kind}`, problemFigures(problem, locale)));
  return { is: text('is'), next: text('next') };
}
