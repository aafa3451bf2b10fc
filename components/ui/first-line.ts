import { useTranslations } from 'use-intl';
import type { FirstLine } from '@/lib/api/first-line';
import { formatList } from '@/lib/base/format';
import { useDisplay } from './display';
import { useMemberNames, type MemberNames } from './member-names';
import { useProblemText } from './problem-text';

/** Returns the sentence of a verdict. `time` is when its problem began, for the sentences that name it. */
export function useFirstLine(line: FirstLine, names?: MemberNames, time?: string): string {
  const t = useTranslations('overview.verdict');
  const { locale } = useDisplay();
  const { brief } = useProblemText(names);
  const own = useMemberNames();
  const { problem, observed, members, requests, voters } = line;
  const { up, all } = voters ?? { up: 0, all: 0 };
  const sentence =
    problem !== null
      ? brief(problem, time)
      : t(`observed.${observed ?? 'unknown'}`, {
          members: formatList(members.map((names ?? own).nameOf), locale),
          count: members.length,
          requests,
          up,
          all,
        });
  return voters === null || observed === 'ensembleUp' || observed === 'unverified'
    ? sentence
    : t('withVoters', { sentence, up, all });
}
