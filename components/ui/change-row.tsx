'use client';

import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { formatNumber } from '@/lib/base/format';
import type { Tone } from './badge';
import type { ChangeAction } from './change-kinds';
import { cx } from './cx';
import { useDisplay } from './display';
import { Link } from './link';
import { Time } from './time';
import { VisibleText } from './visible-text';

export interface ChangeRowProps {
  readonly at: number;
  readonly action: ChangeAction;
  /** A path, or whatever else was changed. */
  readonly subject: ReactNode;
  /** The number of equal changes that the row represents. */
  readonly repeats?: number;
  /** The old and the new value, a count of znodes, or a reason. */
  readonly detail?: ReactNode;
  readonly who?: ReactNode;
  /** A state such as "Undone", or a button. */
  readonly status?: ReactNode;
  readonly isUndone?: boolean;
  /** Makes the row a button. */
  readonly onOpen?: () => void;
  /** Makes the row a link. */
  readonly href?: string;
}

const colors: Readonly<Record<Tone, string>> = {
  neutral: 'text-ink-3',
  accent: 'text-accent-text',
  danger: 'text-danger-text',
  warn: 'text-warn-text',
  good: 'text-good-text',
};

/** One line in a container of at least 880 px, and two lines in a narrower one. */
const layout = cx(
  'relative flex min-h-13 flex-wrap content-center items-center gap-x-3 px-3 text-sm after:order-4 after:basis-full',
  '@min-[880px]:grid @min-[880px]:min-h-8 @min-[880px]:grid-cols-[152px_168px_minmax(0,1.1fr)_minmax(0,1fr)_minmax(0,0.7fr)_96px] @min-[880px]:after:hidden',
);
const cell = 'min-w-0 truncate @min-[880px]:order-none';
const second = 'text-xs text-ink-2 @max-[880px]:empty:hidden';
/** Links and buttons in a cell stay above the row's own. */
const controls = '[&_:is(a,button)]:relative';

/** The row of every list of changes: Changes, a znode's history, jobs, watches, the timeline and the audit log. */
export function ChangeRow(props: ChangeRowProps) {
  const { at, subject, detail, who, status, isUndone = false } = props;
  const isPath = typeof subject === 'string' && subject.startsWith('/');
  return (
    <div data-change className={cx(layout, (props.onOpen ?? props.href) !== undefined && 'hover:bg-hover')}>
      <Time
        at={at}
        className={cx(cell, second, 'order-5 shrink-0')}
        ageClassName="text-ink-3 max-sm:hidden"
      />
      <Action {...props} />
      <span
        title={typeof subject === 'string' ? subject : undefined}
        className={cx(
          cell,
          controls,
          'order-2 flex-1',
          isPath && 'font-mono text-xs',
          isUndone && 'text-ink-3 line-through',
        )}
      >
        {typeof subject === 'string' ? <VisibleText text={subject} /> : subject}
      </span>
      <span
        title={typeof detail === 'string' ? detail : undefined}
        className={cx(cell, second, controls, 'order-6 flex-1')}
      >
        {detail}
      </span>
      <span className={cx(cell, second, controls, 'order-7 @max-[880px]:max-w-[35%]')}>{who}</span>
      <span
        className={cx(
          'order-3 text-right text-xs whitespace-nowrap @max-[880px]:empty:hidden @min-[880px]:order-none',
          controls,
        )}
      >
        {status}
      </span>
    </div>
  );
}

function Action({ action, subject, repeats = 1, onOpen, href }: ChangeRowProps) {
  const t = useTranslations('changeRow');
  const { locale } = useDisplay();
  const { icon: Icon, label, tone } = action;
  const name = typeof subject === 'string' ? t('open', { action: label, subject }) : undefined;
  // The control's ::before covers the row, so that a click anywhere opens it.
  const control =
    'min-w-0 truncate text-left font-medium before:absolute before:inset-0 focus-visible:outline-none focus-visible:before:outline-2 focus-visible:before:-outline-offset-2 focus-visible:before:outline-accent-text';
  return (
    <span
      title={label}
      className="order-1 flex min-w-0 items-center gap-1.5 @max-[880px]:max-w-1/2 @min-[880px]:order-none"
    >
      <Icon aria-hidden size={14} className={cx('shrink-0', colors[tone])} />
      {href !== undefined ? (
        <Link href={href} aria-label={name} className={control}>
          {label}
        </Link>
      ) : onOpen !== undefined ? (
        <button type="button" aria-label={name} onClick={onOpen} className={control}>
          {label}
        </button>
      ) : (
        <span className="min-w-0 truncate font-medium">{label}</span>
      )}
      {repeats > 1 && (
        <span className="tnum shrink-0 rounded-base bg-sunken px-1 text-xs text-ink-2 ring-1 ring-line ring-inset">
          ×{formatNumber(repeats, locale)}
        </span>
      )}
    </span>
  );
}

export interface ChangeRowsProps<Item> {
  /** The accessible name. */
  readonly label: string;
  readonly items: readonly Item[];
  readonly itemKey: (item: Item) => string | number;
  /** Returns a `ChangeRow`. */
  readonly children: (item: Item) => ReactNode;
}

/** A list of change rows. It is the container whose width selects their layout. */
export function ChangeRows<Item>({ label, items, itemKey, children }: ChangeRowsProps<Item>) {
  return (
    <ul aria-label={label} className="@container divide-y divide-line">
      {items.map((item) => (
        <li key={itemKey(item)}>{children(item)}</li>
      ))}
    </ul>
  );
}

export interface OldNewProps {
  /** Undefined if there was no value, or it is unknown. */
  readonly before?: string;
  readonly after?: string;
}

/** Shows a short old and new value on one line. */
export function OldNew({ before, after }: OldNewProps) {
  const t = useTranslations('common');
  return (
    <span className="flex min-w-0 items-center gap-1 font-mono text-xs">
      {before !== undefined && (
        <del className="min-w-0 truncate rounded-base bg-danger-soft px-1 text-danger-text no-underline">
          <VisibleText text={before} />
        </del>
      )}
      {before !== undefined && after !== undefined && (
        <span role="img" aria-label={t('to')} className="text-ink-3">
          →
        </span>
      )}
      {after !== undefined && (
        <ins className="min-w-0 truncate rounded-base bg-good-soft px-1 text-good-text no-underline">
          <VisibleText text={after} />
        </ins>
      )}
    </span>
  );
}
