import { problemKinds, type OriginMessageKey, type ProblemKind } from '@/lib/api/problem-kinds';
import type { SuggestedCommand } from '@/lib/api/lenses';
import type { Problem } from '@/lib/api/problems';
import { formatBytes, formatDuration, formatNumber } from '@/lib/base/format';
import { visibleName } from '@/lib/base/visible-name';
import type { Explained } from '@/lib/base/localized-text';

/** Formats the values of a problem as parameters for its message (`problems` in the catalogue). */

type Formatter = (value: number, locale: string) => string;

const count: Formatter = (value, locale) => formatNumber(value, locale);
const formatters = {
  count,
  millis: (value, locale) => `${formatNumber(value, locale, value < 10 ? 1 : 0)} ms`,
  duration: formatDuration,
  bytes: formatBytes,
} as const satisfies Readonly<Record<string, Formatter>>;

const formatterOf = (kind: ProblemKind): Formatter => formatters[problemKinds[kind].figure];
const againstFormatterOf = (kind: ProblemKind): Formatter =>
  formatters[problemKinds[kind].against ?? problemKinds[kind].figure];

/** Returns the `words` of a problem with server-written texts. The catalogue uses them as `finding` and `advice`. */
export const explainedWords = ({ is, next, line }: Explained): Record<string, string> => ({
  ...is,
  nextEn: next.en,
  nextZh: next.zh,
  ...(line !== undefined && { line }),
});

/** Returns the command that an application's problem suggests. Pages show it below the advice. */
export function problemCommand({ words }: Problem, locale: string): SuggestedCommand {
  const dataLoss = words?.[locale.startsWith('zh') ? 'dataLossZh' : 'dataLossEn'];
  return { command: words?.['command'] ?? null, dataLoss: dataLoss ?? null };
}

/** As `plain` text, the advice includes the command. A `brief` sentence leaves out what varies during an incident. */
export function problemFigures(problem: Problem, locale: string, as: 'page' | 'plain' | 'brief' = 'page') {
  const { kind, member, value, against, words, origin } = problem;
  const isChinese = locale.startsWith('zh');
  const step = as === 'page' ? words?.[isChinese ? 'stepZh' : 'stepEn'] : undefined;
  return {
    path: visibleName(origin?.place?.path ?? ''),
    client: origin?.client?.address ?? '',
    hasPath: origin?.place ? 'yes' : 'no',
    hasClient: !origin?.client ? 'no' : origin.client.isCertain ? 'yes' : 'probably',
    times: count(origin?.client?.count ?? origin?.place?.count ?? 0, locale),
    // Problems that earlier releases stored do not have these.
    named: 'no',
    known: 'members',
    writes: 'no',
    bound: 'no',
    readOnly: 'no',
    earlier: 'no',
    leads: 'no',
    timed: 'write',
    why: 'other',
    start: 'start',
    intended: 'no',
    stalls: 'no',
    standalone: 'no',
    shared: 'no',
    time: 'no',
    hasZnode: 'no',
    ...words,
    brief: as === 'brief' ? 'yes' : 'no',
    ...(isChinese &&
      words?.['members'] !== undefined && { members: words['members'].replaceAll(', ', '、') }),
    ...(isChinese && words?.['reasonZh'] !== undefined && { reason: words['reasonZh'] }),
    finding: words?.[isChinese ? 'zh' : 'en'] ?? '',
    advice: step ?? words?.[isChinese ? 'nextZh' : 'nextEn'] ?? '',
    member: member ?? '',
    value: formatterOf(kind)(value, locale),
    against: against === null ? '' : againstFormatterOf(kind)(against, locale),
    sure: problem.isCertain ? 'yes' : 'no',
    compared: against === null ? 'no' : 'yes',
    share: against === null || value < against ? 'part' : value === against ? 'all' : 'more',
    whose: member === null ? 'console' : 'member',
    over: value <= 0 ? 'yes' : 'no',
  };
}

export interface OriginSentence {
  /** A catalogue key below `problems.origin`. */
  readonly key:
    | OriginMessageKey
    | 'writes'
    | 'mayWrite'
    | 'owns'
    | 'reads'
    | 'holds'
    | 'busiestClient'
    | 'session'
    | 'mayWatch';
  readonly values: { readonly count: string; readonly watches: string };
  /** The content of the message's `subject` tag. */
  readonly subject:
    | { readonly kind: 'znode'; readonly text: string }
    | { readonly kind: 'session'; readonly text: string; readonly session: string }
    | { readonly kind: 'host'; readonly text: string };
}

/** Returns one sentence for the znode and one for the client that caused a problem, if they are known. */
export function originSentences({ kind, origin }: Problem, locale: string): OriginSentence[] {
  const format = formatterOf(kind);
  const sentences: OriginSentence[] = [];
  const { place = null, client = null } = origin ?? {};
  const { place: placeKey = 'has', client: clientKey } = problemKinds[kind];
  if (place !== null && placeKey !== null) {
    const { path, count: figure, watches } = place;
    const isSmall = placeKey === 'changes' && figure < 10;
    const values = {
      count: isSmall ? formatNumber(figure, locale, 1) : format(figure, locale),
      watches: count(watches ?? 0, locale),
    };
    sentences.push({
      key: placeKey,
      values,
      subject: { kind: 'znode', text: path },
    });
  }
  if (client !== null && (placeKey !== null || client.session !== null)) {
    const { address: text, session, count: figure, isCertain } = client;
    const values = { count: count(figure ?? 0, locale), watches: '' };
    const key =
      clientKey !== undefined && clientKey !== 'session' ? clientKey : isCertain ? 'owns' : 'mayWatch';
    if (session === null) sentences.push({ key, values, subject: { kind: 'host', text } });
    else
      sentences.push({
        key: clientKey === 'session' ? clientKey : isCertain ? 'writes' : 'mayWrite',
        values,
        subject: { kind: 'session', text, session },
      });
  }
  return sentences;
}
