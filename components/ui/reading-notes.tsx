'use client';

import { TriangleAlert } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { CopyLine } from '@/components/ui/values';
import type { Coverage, ReadingSource } from '@/lib/api/reading';
import { formatList } from '@/lib/base/format';
import { groupBy } from '@/lib/base/group-by';
import { refusedWords } from '@/lib/base/readings';
import { useDisplay } from './display';
import { useMemberNames } from './member-names';
import { MembersLink } from './members-link';
import { useFaultSentence } from './server-text';

interface ReadingNotesProps {
  readonly sources: readonly ReadingSource[];
  /** For sessions and watches, which also lack the members that were not queried. */
  readonly coverage?: Coverage;
  /** Adds the configuration line that enables the data. Only for Members, and where the user asked for exactly this data. */
  readonly withAdvice?: boolean;
  /** The configuration lines that the page shows further up. */
  readonly shownLines?: readonly (string | null)[];
  readonly title?: string;
}

/** Explains which data is missing and why. */
export function ReadingNotes({
  sources,
  coverage,
  withAdvice = false,
  shownLines = [],
  title,
}: ReadingNotesProps) {
  const { inText } = useMemberNames();
  const { locale } = useDisplay();
  const t = useTranslations('common.readingNotes');
  const common = useTranslations('common');
  const sentence = useFaultSentence();
  const failed = sources.filter(({ fault }) => fault !== null);
  const truncations = sources.flatMap(({ truncated, member, asked }) =>
    truncated ? [t('truncated', { member, asked })] : [],
  );
  const gap = coverage === 'unlisted' || coverage === 'unverified' ? coverage : null;
  if (failed.length + truncations.length === 0 && gap === null) return null;
  const refused = failed.filter(({ enableWith }) => enableWith !== null);
  const refusals = [...groupBy(refused, ({ member }) => member)].map(([member, own]) => {
    const words = [...new Set(own.map(({ asked }) => asked))];
    return t('refused', { member, count: words.length, words: formatList(words, locale) });
  });
  // An unreachable member fails every query with the same message.
  const faults = failed
    .filter(({ enableWith }) => enableWith === null)
    .map(({ fault, faultCode }) => (faultCode === undefined ? fault! : sentence(faultCode)));
  const notes = [...new Set([...refusals, ...faults, ...truncations, ...(gap === null ? [] : [t(gap)])])];
  const failedCount = new Set(failed.map(({ member }) => member)).size;
  const lines = withAdvice ? [...new Set(refused.map(({ enableWith }) => enableWith!))] : [];
  const newLines = lines.filter((line) => !shownLines.includes(line));
  return (
    <div role="status" className="flex items-start gap-2 rounded-base bg-warn-soft px-3 py-2 text-sm">
      <TriangleAlert aria-hidden size={15} className="mt-0.5 shrink-0 text-warn-text" />
      <div className="min-w-0 grow">
        {(failed.length > 0 || gap !== null) && (
          <p className="font-medium text-warn-text">
            {title ??
              (failed.length > 0
                ? t(refusedWords(sources).length > 0 ? 'disabled' : 'failed', { count: failedCount })
                : t('partial'))}
          </p>
        )}
        <ul className="text-xs text-ink-2">
          {notes.map((note, index) => (
            <li key={note}>
              {inText(note)} {!withAdvice && index === refusals.length - 1 && <MembersLink />}
            </li>
          ))}
        </ul>
        {newLines.map((line) => (
          <div key={line} className="mt-1 text-xs text-ink-2">
            <p>{t('enable')}</p>
            <CopyLine line={line} what={common('configLine')} />
          </div>
        ))}
      </div>
    </div>
  );
}
