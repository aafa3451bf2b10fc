import { remainingCauses } from '@/lib/api/causes';
import type { Problem, Unchecked } from '@/lib/api/problems';
import { originSentences, problemFigures } from '@/lib/api/problem-figures';
import { problemKinds, type ProblemKind } from '@/lib/api/problem-kinds';
import { withMemberNames } from '@/lib/api/member-facts/member-names';
import { hideSecretsInData } from '@/lib/base/secrets/hide';
import { visibleName } from '@/lib/base/visible-name';
import { problems } from '@/lib/i18n/en/problems';
import { formatMessage } from '@/lib/i18n/localize';
import type { Translation } from '@/lib/i18n/shape';
import { textWordsMax, withinWords, wordCount } from './word-limit';

/** Formats a problem with the same texts as the Overview page. Alerts are in English. */

type Texts = Pick<Translation<typeof problems>, 'is' | 'next' | 'origin'>;

export function sentenceOf(problem: Problem, texts: Texts = problems): string {
  return formatMessage(texts.is[problem.kind], 'en', problemFigures(problem, 'en'));
}

function confirmedCauseOf({ candidates = [] }: Problem): string[] {
  const causes = candidates.filter(({ status }) => status === 'confirmed').map(({ text }) => text.en);
  return causes.length === 0 ? [] : [`Cause: ${causes.join('. ')}`];
}

/** Returns the problem's sentence with the members' short names, and its cause if that is confirmed. */
export function shortTextOf(problem: Problem, nameOf: (address: string) => string): string {
  const { kind, origin } = problem;
  // That problem is about an entry of the connection string.
  const sentence =
    kind === 'notInEnsemble' ? sentenceOf(problem) : withMemberNames(sentenceOf(problem), nameOf);
  const path = problemKinds[kind].place === 'at' && origin?.place ? visibleName(origin.place.path) : '';
  const place = sentence.includes(path) ? '' : ` (${path})`;
  return [`${sentence}${place}`, ...confirmedCauseOf(problem)].join('. ');
}

/** Call it before the sentences are made, because they shorten names. */
export const quotingNoSecrets = ({ words, origin, ...problem }: Problem): Problem => ({
  ...problem,
  ...hideSecretsInData({ words, origin }),
});

export const utcText = (at: number): string => new Date(at).toISOString().replace(/T(.{8}).*/, ' $1 UTC');

export const uncheckedSentenceOf = ({ since, why }: Unchecked): string =>
  formatMessage(problems.unchecked, 'en', { time: () => utcText(since), why: why.en });

const causesMax = 4;

/** Returns the fix for a confirmed cause, or else the first candidates with their checks. */
function causesOf(problem: Problem): string[] {
  const causes = remainingCauses(problem).slice(0, causesMax);
  if (causes[0]?.status === 'confirmed') return causes.map(({ text, next }) => `${text.en}. ${next.en}`);
  const listed = causes.map(({ text, next }, index) => `(${index + 1}) ${text.en}. ${next.en}`);
  return listed.length === 0 ? [] : ['Possible causes:', ...listed];
}

const originTextsOf = (problem: Problem, texts: Texts): string[] =>
  originSentences(problem, 'en').map(({ key, values, subject }) =>
    formatMessage(texts.origin[key], 'en', { ...values, subject: () => subject.text }),
  );

/** Returns the path and the client that cause the problem, followed by the advice. */
export function nextStepOf(problem: Problem, texts: Texts = problems): string {
  const advice = formatMessage(texts.next[problem.kind], 'en', problemFigures(problem, 'en', 'plain'));
  return [...originTextsOf(problem, texts), advice, ...causesOf(problem)].join(' ');
}

/** The advice of these kinds begins with the error that the console got. */
const kindsWithError: readonly ProblemKind[] = ['backupFailing', 'recorderStopped', 'archiveFailing'];

function errorOf(problem: Problem): string[] {
  const { reason } = kindsWithError.includes(problem.kind) ? problemFigures(problem, 'en', 'plain') : {};
  return typeof reason === 'string' && reason !== 'no' ? [reason] : [];
}

/** The text for webhooks and Alertmanager. It has all of the advice or none, because a part may lack its warning. */
export function alertTextOf(problem: Problem): string {
  const sentence = `${sentenceOf(problem)}.`;
  const whole = `${sentence} ${nextStepOf(problem)}`;
  if (wordCount(whole) <= textWordsMax) return whole;
  const cause = confirmedCauseOf(problem).map((text) => `${text}.`);
  return withinWords(
    [sentence, ...errorOf(problem), ...cause, ...originTextsOf(problem, problems)].join(' '),
  );
}
