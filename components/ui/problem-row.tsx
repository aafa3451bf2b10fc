'use client';

import { ChevronRight, Info, OctagonAlert, TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { cx } from './cx';
import { Time } from './time';
import { UncheckedNote } from './unchecked-note';
import type { Problem } from '@/lib/api/problems';

const styles = {
  danger: { icon: OctagonAlert, color: 'text-danger-text' },
  warn: { icon: TriangleAlert, color: 'text-warn-text' },
  note: { icon: Info, color: 'text-ink-3' },
} as const;

export interface Disclosure {
  readonly isOpen: boolean;
  readonly onToggle: () => void;
}

export interface ProblemRowProps extends Disclosure {
  readonly tone: Problem['tone'];
  readonly title: string;
  /** Shown below the title while the row is closed. */
  readonly summary?: string | undefined;
  readonly since?: number;
  readonly unchecked?: Problem['unchecked'];
  /** The kind of a diagnosed problem. */
  readonly kind?: string;
  /** Rendered only while the row is open. */
  readonly children: ReactNode;
}

/** A problem in one line, which opens to its details. */
export function ProblemRow({
  tone,
  title,
  summary,
  since,
  unchecked,
  kind,
  isOpen,
  onToggle,
  children,
}: ProblemRowProps) {
  const t = useTranslations('overview.problems');
  const { icon: Icon, color } = styles[tone];
  return (
    <li data-problem={kind}>
      <button
        type="button"
        aria-expanded={isOpen}
        onClick={onToggle}
        className="flex w-full items-start gap-2.5 px-3 py-2 text-left hover:bg-hover focus-visible:-outline-offset-2"
      >
        <Icon role="img" aria-label={t(`tones.${tone}`)} size={16} className={cx('mt-0.5 shrink-0', color)} />
        <span className="flex min-w-0 grow gap-x-4 max-sm:flex-col sm:items-baseline">
          <span className="flex min-w-0 grow flex-col wrap-anywhere">
            <span className={cx(tone === 'note' ? 'text-ink-2' : 'font-medium', !isOpen && 'line-clamp-2')}>
              {title}
            </span>{' '}
            {summary !== undefined && !isOpen && (
              <span className="line-clamp-2 text-xs text-ink-2">{summary}</span>
            )}{' '}
            {unchecked !== undefined && <UncheckedNote unchecked={unchecked} />}
          </span>{' '}
          {since !== undefined && (
            <span className="shrink-0 text-xs text-ink-3">
              {t.rich('since', { time: () => <Time at={since} hasAge /> })}
            </span>
          )}
        </span>
        <ChevronRight
          aria-hidden
          size={14}
          className={cx('mt-[3px] shrink-0 text-ink-3 transition-transform', isOpen && 'rotate-90')}
        />
      </button>
      {isOpen && (
        <div className="flex flex-col items-start gap-1.5 pt-1.5 pr-3 pb-3 pl-9.5 wrap-anywhere">
          {children}
        </div>
      )}
    </li>
  );
}
