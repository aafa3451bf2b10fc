import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { useMemberNames } from '@/components/ui/member-names';
import { useReadablePath } from '@/components/ui/readable-path';
import { remainingCauses } from '@/lib/api/causes';
import type { Reasoning } from '@/lib/api/evidence';
import { originSentences } from '@/lib/api/problem-figures';
import { problemKinds } from '@/lib/api/problem-kinds';
import type { Problem } from '@/lib/api/problems';
import { inLanguage } from '@/lib/base/localized-text';
import { formatSentences } from '@/lib/base/punctuation';

const namedMax = 3;

/** Returns a function that names a problem's confirmed cause or its leading candidates in one line. */
export function useCauseLine(): (problem: Reasoning) => string | undefined {
  const { inText } = useMemberNames();
  const t = useTranslations('problems.causes');
  const { locale } = useDisplay();
  return (problem) => {
    const causes = remainingCauses(problem);
    if (causes.length === 0) return undefined;
    const named = causes.slice(0, namedMax).map(({ text }) => inText(inLanguage(text, locale)));
    const label =
      causes[0]!.status === 'confirmed' ? t('confirmed') : t('possible', { count: causes.length });
    return t('line', { label, causes: named.join(' · '), more: causes.length - named.length });
  };
}

/** Returns a function that names a problem's znode and client in one line, unless its title does. */
export function useOriginLine(): (problem: Problem) => string | undefined {
  const t = useTranslations('problems.origin');
  const readable = useReadablePath();
  const { locale } = useDisplay();
  return (problem) => {
    if (problemKinds[problem.kind].place === null) return undefined;
    const sentences = originSentences(problem, locale).map(({ key, values, subject }) =>
      t.markup(key, { ...values, subject: () => readable(subject.text) }),
    );
    return formatSentences(sentences, locale) || undefined;
  };
}
