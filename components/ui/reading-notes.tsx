'use client';

import { Info } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { CopyLine } from '@/components/ui/values';
import type { Coverage, ReadingSource } from '@/lib/api/reading';
import { formatList } from '@/lib/base/format';
import { hasAnswer } from '@/lib/api/member-facts/reading-costs';
import { useDisplay } from './display';
import { useMemberList, useMemberNames } from './member-names';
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
  /** What the advice enables. */
  readonly subject?: 'sessions' | 'watches' | 'locks' | 'settings';
}

/** Explains which data is missing and why. It has no colour, because unread data is no sign of trouble. */
export function ReadingNotes(props: ReadingNotesProps) {
  const { sources, coverage, title } = props;
  const { inText } = useMemberNames();
  const t = useTranslations('common.readingNotes');
  const sentence = useFaultSentence();
  const failed = sources.filter(({ fault, enableWith }) => fault !== null && enableWith === null);
  const refused = sources.filter(({ fault, enableWith }) => fault !== null && enableWith !== null);
  const truncations = sources.flatMap(({ truncated, member, asked }) =>
    truncated ? [t('truncated', { member, asked })] : [],
  );
  // More addresses do not help while no member allows the command.
  const isAllRefused = refused.length > 0 && !hasAnswer({ sources });
  const gap = !isAllRefused && (coverage === 'unlisted' || coverage === 'unverified') ? coverage : null;
  // An unreachable member fails every query with the same message.
  const faults = failed.map(({ fault, faultCode }) =>
    faultCode === undefined ? fault! : sentence(faultCode),
  );
  const notes = [...new Set([...faults, ...truncations, ...(gap === null ? [] : [t(gap)])])];
  if (notes.length + refused.length === 0) return null;
  const count = new Set([...failed, ...refused].map(({ member }) => member)).size;
  const heading =
    failed.length > 0 ? t('failed', { count }) : gap !== null && refused.length === 0 && t('partial');
  return (
    <div
      role="status"
      className="flex items-start gap-2 rounded-base border border-line bg-surface px-3 py-2 text-sm"
    >
      <Info aria-hidden size={14} className="mt-[3px] shrink-0 text-ink-3" />
      <div className="flex min-w-0 grow flex-col items-start gap-1 wrap-anywhere">
        {(title ?? heading) !== false && <p className="font-medium">{title ?? heading}</p>}
        {refused.length > 0 && <Refusal {...props} refused={refused} />}
        {notes.length > 0 && (
          <ul className="text-xs text-ink-2">
            {notes.map((note) => (
              <li key={note}>{inText(note)}</li>
            ))}
          </ul>
        )}
      </div>
    </div>
  );
}

interface RefusalProps extends ReadingNotesProps {
  readonly refused: readonly ReadingSource[];
}

/** One sentence for all members that do not allow a command. */
function Refusal({
  sources,
  refused,
  withAdvice = false,
  shownLines = [],
  subject,
}: RefusalProps): ReactNode {
  const listOf = useMemberList();
  const { locale } = useDisplay();
  const t = useTranslations('common.readingNotes');
  const common = useTranslations('common');
  const members = [...new Set(refused.map(({ member }) => member))];
  const words = [...new Set(refused.map(({ asked }) => asked))];
  const values = {
    // One address may stand for several members.
    all: sources.every(({ member }) => members.includes(member)) ? 'yes' : 'no',
    members: listOf(members),
    count: words.length,
    words: formatList(words, locale),
  };
  const lines = [...new Set(refused.map(({ enableWith }) => enableWith!))];
  const newLines = withAdvice ? lines.filter((line) => !shownLines.includes(line)) : [];
  if (newLines.length === 0)
    return (
      <p>
        {t('refused', values)} {!withAdvice && <MembersLink />}
      </p>
    );
  return (
    <>
      <p>{t('needs', { ...values, subject: subject ?? 'other' })}</p>
      {newLines.map((line) => (
        <CopyLine key={line} line={line} what={common('configLine')} />
      ))}
    </>
  );
}
