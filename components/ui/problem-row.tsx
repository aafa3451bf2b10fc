'use client';

import { ChevronRight } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { cx } from './cx';
import { ProblemAge } from './problem-age';
import { Time } from './time';
import { UncheckedNote } from './unchecked-note';
import type { Problem } from '@/lib/api/problems';

/** The shapes differ, so that colour is not needed to read them. */
const dots = {
  danger: 'bg-danger',
  warn: 'border-[2.5px] border-warn',
  note: 'scale-60 bg-ink-3',
} as const;

export interface Disclosure {
  readonly isOpen: boolean;
  readonly onToggle: () => void;
}

export interface ProblemRowProps extends Disclosure {
  readonly tone: Problem['tone'];
  /** The subject and its verdict. */
  readonly title: string;
  /** The rest of the title's text, with the punctuation between them. */
  readonly effect?: string;
  /** Shown below the title while the row is closed. */
  readonly summary?: string | undefined;
  readonly since?: number;
  /** It was an event, so it has an age instead of a duration. */
  readonly isOver?: boolean;
  readonly unchecked?: Problem['unchecked'];
  /** The kind of a diagnosed problem. */
  readonly kind?: string;
  readonly action?: ReactNode;
  /** Rendered only while the row is open. */
  readonly children: ReactNode;
}

/** A problem in one line, which opens to its details. */
export function ProblemRow({
  tone,
  title,
  effect,
  action,
  summary,
  since,
  isOver = false,
  unchecked,
  kind,
  isOpen,
  onToggle,
  children,
}: ProblemRowProps) {
  const t = useTranslations('overview.problems');
  return (
    <li data-problem={kind} data-tone={tone}>
      <div className="flex items-start hover:bg-hover">
        <button
          type="button"
          aria-expanded={isOpen}
          onClick={onToggle}
          className="flex min-w-0 grow items-start gap-2.5 px-3 py-2 text-left focus-visible:-outline-offset-2"
        >
          <span
            role="img"
            aria-label={t(`tones.${tone}`)}
            className={cx('mx-0.75 mt-1.25 size-2.5 shrink-0 rounded-full forced-colors:border', dots[tone])}
          />
          <span className="flex min-w-0 grow gap-x-4 max-sm:flex-col sm:items-baseline">
            <span className="flex min-w-0 grow flex-col wrap-anywhere">
              <span className={cx('text-ink-2', !isOpen && 'line-clamp-3 sm:line-clamp-1')}>
                <span className={cx(tone !== 'note' && 'font-semibold text-ink')}>{title}</span>
                {effect}
              </span>{' '}
              {summary !== undefined && !isOpen && (
                <span className="line-clamp-2 text-xs text-ink-2">{summary}</span>
              )}{' '}
              {unchecked !== undefined && <UncheckedNote unchecked={unchecked} />}
            </span>{' '}
            {since !== undefined && (
              <span className="shrink-0 text-xs text-ink-2">
                {isOver ? <Time at={since} hasAge /> : <ProblemAge since={since} />}
              </span>
            )}
          </span>
          <ChevronRight
            aria-hidden
            size={14}
            className={cx('mt-[3px] shrink-0 text-ink-3 transition-transform', isOpen && 'rotate-90')}
          />
        </button>
        <div className="flex min-h-9 shrink-0 items-center gap-2 pr-3 empty:hidden">{action}</div>
      </div>
      {isOpen && (
        <div className="flex flex-col items-start gap-1.5 pt-1.5 pr-3 pb-3 pl-9.5 wrap-anywhere">
          {children}
        </div>
      )}
    </li>
  );
}
