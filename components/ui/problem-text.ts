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

const firstSentence = /^.*?(?:\.(?= )|。)/su;

interface ProblemTexts {
  readonly is: (problem: Problem) => string;
  /** The description for a first line. `time` is when the problem began. */
  readonly brief: (problem: Problem, time?: string) => string;
  /** Splits the description into its subject and verdict, and the rest. */
  readonly parts: (problem: Problem) => { readonly title: string; readonly effect: string };
  readonly next: (problem: Problem) => string;
}

/**
 * Returns translators for a problem's description and its advice. The description has the members' short names, by
 * default those of the page's cluster. The advice keeps their addresses, which its steps need.
 */
export function useProblemText(names?: MemberNames): ProblemTexts {
  const t = useTranslations('problems') as unknown as Translate;
  const readableText = useReadableText();
  const { locale } = useDisplay();
  const own = useMemberNames();
  const text = (part: 'is' | 'next', problem: Problem, as?: 'brief', time = 'no') => {
    const figures = problemFigures(withLocalLists(problem, locale), locale, as);
    return readableText(t(`${part}.${problem.kind}`, { ...figures, time }));
  };
  // This problem is about an entry of the connection string.
  const is = (problem: Problem) =>
    problem.kind === 'notInEnsemble' ? text('is', problem) : (names ?? own).inText(text('is', problem));
  const brief = (problem: Problem, time?: string) =>
    (names ?? own).inText(text('is', problem, 'brief', time));
  const parts = (problem: Problem) => {
    const whole = is(problem);
    const short = brief(problem);
    const lead = whole.startsWith(short) ? short : whole;
    const title = firstSentence.exec(lead)?.[0] ?? lead;
    return { title, effect: whole.slice(title.length) };
  };
  return { is, brief, parts, next: (problem) => text('next', problem) };
}
