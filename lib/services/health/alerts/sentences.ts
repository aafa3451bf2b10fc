import compile from 'icu-minify/compile';
import format, { type CompiledMessage, type FormatValues } from 'icu-minify/format';
import type { Problem } from '@/lib/api/problems';
import { originSentences, problemFigures } from '@/lib/api/problem-figures';
import { problems } from '@/lib/i18n/en/problems';
import type { Translation } from '@/lib/i18n/shape';

/** Formats a problem with the same texts as the Overview page. Alerts are in English. */

type Texts = Pick<Translation<typeof problems>, 'is' | 'next' | 'origin'>;

const formatters = {
  getDateTimeFormat: (...args: ConstructorParameters<typeof Intl.DateTimeFormat>) =>
    new Intl.DateTimeFormat(...args),
  getNumberFormat: (...args: ConstructorParameters<typeof Intl.NumberFormat>) =>
    new Intl.NumberFormat(...args),
  getPluralRules: (...args: ConstructorParameters<typeof Intl.PluralRules>) => new Intl.PluralRules(...args),
};

const compiled = new Map<string, CompiledMessage>();

function worded(message: string, values: FormatValues<string>): string {
  const ready = compiled.get(message) ?? compile(message);
  compiled.set(message, ready);
  const text = format<string>(ready, 'en', values, { formatters });
  return Array.isArray(text) ? text.join('') : text;
}

export function sentenceOf(problem: Problem, texts: Texts = problems): string {
  return worded(texts.is[problem.kind], problemFigures(problem, 'en'));
}

/** Returns the path and the client that cause the problem, followed by the advice. */
export function nextStepOf(problem: Problem, texts: Texts = problems): string {
  const origin = originSentences(problem, 'en').map(({ key, values, subject }) =>
    worded(texts.origin[key], { ...values, subject: () => subject.text }),
  );
  return [...origin, worded(texts.next[problem.kind], problemFigures(problem, 'en'))].join(' ');
}
