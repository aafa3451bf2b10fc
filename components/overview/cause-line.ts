import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { useMemberNames } from '@/components/ui/member-names';
import { useReadablePath } from '@/components/ui/readable-path';
import { originSentences } from '@/lib/api/problem-figures';
import { problemKinds } from '@/lib/api/problem-kinds';
import type { Problem } from '@/lib/api/problems';
import { inLanguage } from '@/lib/base/localized-text';
import { formatList } from '@/lib/base/format';
import { formatSentences } from '@/lib/base/punctuation';

/** Returns a function that names a problem's confirmed cause, or else its znode and its client, unless its title does. */
export function useCauseLine(): (problem: Problem) => string | undefined {
  const { inText } = useMemberNames();
  const t = useTranslations('problems');
  const readable = useReadablePath();
  const { locale } = useDisplay();
  return (problem) => {
    const causes = (problem.candidates ?? [])
      .filter(({ status }) => status === 'confirmed')
      .map(({ text }) => inText(inLanguage(text, locale)));
    if (causes.length > 0) return t('causes.line', { causes: formatList(causes, locale) });
    if (problemKinds[problem.kind].place === null) return undefined;
    const sentences = originSentences(problem, locale).map(({ key, values, subject }) =>
      t.markup(`origin.${key}`, { ...values, subject: () => readable(subject.text) }),
    );
    return formatSentences(sentences, locale) || undefined;
  };
}
