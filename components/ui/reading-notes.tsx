'use client';

import { TriangleAlert } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { CopyLine } from '@/components/ui/values';
import type { Coverage, ReadingSource } from '@/lib/api/reading';
import { useMemberNames } from './member-names';

interface ReadingNotesProps {
  readonly sources: readonly ReadingSource[];
  /** For sessions and watches, which also lack the members that were not queried. */
  readonly coverage?: Coverage;
}

/** Explains which data is missing and why, with the configuration line that enables it. */
export function ReadingNotes({ sources, coverage }: ReadingNotesProps) {
  const { inText } = useMemberNames();
  const t = useTranslations('common.readingNotes');
  const common = useTranslations('common');
  const failed = sources.filter(({ fault }) => fault !== null);
  const truncations = sources.flatMap(({ truncated, member, asked }) =>
    truncated ? [t('truncated', { member, asked })] : [],
  );
  const gap = coverage === 'unlisted' || coverage === 'unverified' ? coverage : null;
  if (failed.length + truncations.length === 0 && gap === null) return null;
  // An unreachable member fails every query with the same message.
  const notes = [
    ...new Set([...failed.map(({ fault }) => fault), ...truncations, ...(gap === null ? [] : [t(gap)])]),
  ];
  const failedCount = new Set(failed.map(({ member }) => member)).size;
  const lines = [...new Set(failed.flatMap(({ enableWith }) => (enableWith === null ? [] : [enableWith])))];
  return (
    <div role="status" className="flex items-start gap-2 rounded-base bg-warn-soft px-3 py-2 text-sm">
      <TriangleAlert aria-hidden size={15} className="mt-0.5 shrink-0 text-warn-text" />
      <div className="min-w-0 grow">
        {(failed.length > 0 || gap !== null) && (
          <p className="font-medium text-warn-text">
            {failed.length > 0 ? t('failed', { count: failedCount }) : t('partial')}
          </p>
        )}
        <ul className="text-xs text-ink-2">
          {notes.map((note) => (
            <li key={note}>{inText(note ?? '')}</li>
          ))}
        </ul>
        {lines.map((line) => (
          <div key={line} className="mt-1 text-xs text-ink-2">
            <p>{t('enable')}</p>
            <CopyLine line={line} what={common('configLine')} />
          </div>
        ))}
      </div>
    </div>
  );
}
