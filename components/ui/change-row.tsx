'use client';

import { ChevronRight } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { formatNumber } from '@/lib/base/format';
import type { Tone } from './badge';
import type { ChangeAction } from './change-kinds';
import { cx } from './cx';
import { useDisplay } from './display';
import { Link } from './link';
import { ReadablePath, useReadablePath } from './readable-path';
import { Time } from './time';
import { VisibleText } from './visible-text';

export interface ChangeRowProps {
  readonly at: number;
  readonly action: ChangeAction;
  /** A path, or whatever else was changed. Null in a list about one znode. */
  readonly subject: ReactNode;
  /** The number of equal changes that the row represents. */
  readonly repeats?: number;
  /** There may be more repeats than were counted. */
  readonly hasMore?: boolean;
  /** Makes the number of repeats a button that shows and hides them. */
  readonly onToggle?: () => void;
  readonly expanded?: boolean;
  /** The row is one of the repeats of the row above. */
  readonly isNested?: boolean;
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

/** A row has one line in a container of at least this width, and two lines in a narrower one. */
export const oneLineWidthPx = 880;

const colors: Readonly<Record<Tone, string>> = {
  neutral: 'text-ink-3',
  accent: 'text-accent-text',
  danger: 'text-danger-text',
  warn: 'text-warn-text',
  good: 'text-good-text',
};

/** With two lines, `::after` is the line break. */
const layout = cx(
  'relative flex min-h-13 flex-wrap content-center items-center gap-x-3 px-3 text-sm after:order-4 after:h-0.5 after:basis-full',
  '@min-[880px]:grid @min-[880px]:min-h-8 @min-[880px]:grid-cols-[144px_160px_minmax(0,1.15fr)_minmax(0,1.2fr)_minmax(0,0.9fr)] @min-[880px]:after:hidden',
);
const cell = 'min-w-0 truncate @min-[880px]:order-none';
const second = 'text-xs text-ink-2 @max-[880px]:empty:hidden';
/** Links and buttons in a cell stay above the row's own. */
const controls = '[&_:is(a,button)]:relative';

const isAbsent = (node: ReactNode): boolean => node === undefined || node === null || node === false;

/** The row of every list of changes: Changes, a znode's history, jobs, watches, the timeline and the audit log. */
export function ChangeRow(props: ChangeRowProps) {
  const { at, subject, detail, who, status } = props;
  const wide = '@min-[880px]:col-span-2';
  return (
    <div data-change className={cx(layout, (props.onOpen ?? props.href) !== undefined && 'hover:bg-hover')}>
      {/* An age that does not fit wraps out of sight, instead of being cut. */}
      <Time
        at={at}
        className="order-5 h-4 shrink-0 overflow-hidden text-xs text-ink-2 @min-[880px]:order-none"
        ageClassName="text-ink-3 @max-[520px]:hidden"
      />
      <Action {...props} />
      {!isAbsent(subject) && <Subject {...props} className={isAbsent(detail) ? wide : undefined} />}
      {(!isAbsent(detail) || isAbsent(subject)) && (
        <span
          title={typeof detail === 'string' ? detail : undefined}
          className={cx(cell, second, controls, 'order-6 flex-1', isAbsent(subject) && wide)}
        >
          {detail}
        </span>
      )}
      <span className="contents min-w-0 items-center gap-3 @min-[880px]:flex">
        <span className={cx(cell, second, controls, 'order-7 @max-[880px]:ml-auto @max-[880px]:max-w-[38%]')}>
          {who}
        </span>
        <span
          className={cx(
            'order-3 ml-auto max-w-[45%] shrink-0 truncate text-xs empty:hidden @min-[880px]:order-none @min-[880px]:max-w-full',
            controls,
          )}
        >
          {status}
        </span>
      </span>
    </div>
  );
}

function Subject({ subject, isUndone = false, className }: ChangeRowProps & { readonly className?: string }) {
  const classes = cx(cell, controls, 'order-2 flex-1', isUndone && 'text-ink-3 line-through', className);
  if (typeof subject !== 'string') return <span className={classes}>{subject}</span>;
  return (
    <span title={subject} className={classes}>
      {subject.startsWith('/') ? <ReadablePath path={subject} truncate /> : <VisibleText text={subject} />}
    </span>
  );
}

function Action(props: ChangeRowProps) {
  const { action, subject, repeats = 1, hasMore, expanded, onToggle, isNested = false, onOpen, href } = props;
  const t = useTranslations('changeRow');
  const readable = useReadablePath();
  const { locale } = useDisplay();
  const { icon: Icon, label, tone } = action;
  const words = typeof subject === 'string' && subject.startsWith('/') ? readable(subject) : subject;
  const name = typeof words === 'string' ? t('open', { action: label, subject: words }) : undefined;
  // The control's ::before covers the row, so that a click anywhere opens it.
  const control =
    'min-w-0 truncate text-left before:absolute before:inset-0 focus-visible:outline-none focus-visible:before:outline-2 focus-visible:before:-outline-offset-2 focus-visible:before:outline-accent-text';
  return (
    <span
      title={label}
      className={cx(
        'order-1 flex min-w-0 items-center gap-1.5 @max-[880px]:max-w-[55%] @min-[880px]:order-none',
        isNested && 'pl-5 text-ink-2',
      )}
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
        <span className="min-w-0 truncate">{label}</span>
      )}
      {repeats > 1 && (
        <CountChip
          expanded={expanded}
          onToggle={onToggle}
        >{`×${formatNumber(repeats, locale)}${hasMore === true ? '+' : ''}`}</CountChip>
      )}
    </span>
  );
}

export interface CountChipProps extends Pick<ChangeRowProps, 'expanded' | 'onToggle'> {
  readonly children: string;
}

/** The number of changes in a row. With `onToggle`, it shows and hides them. */
export function CountChip({ expanded = false, onToggle, children }: CountChipProps) {
  const t = useTranslations('changeRow');
  const chip = 'tnum shrink-0 rounded-base bg-sunken px-1 text-xs text-ink-2 ring-1 ring-line ring-inset';
  if (onToggle === undefined) return <span className={chip}>{children}</span>;
  return (
    <button
      type="button"
      aria-expanded={expanded}
      title={t(expanded ? 'collapse' : 'expand')}
      onClick={onToggle}
      className={cx(
        chip,
        'relative flex h-5 items-center pr-0.5 hover:text-ink hover:ring-line-strong focus-visible:-outline-offset-2',
      )}
    >
      {children}
      <ChevronRight aria-hidden size={12} className={expanded ? 'rotate-90' : undefined} />
    </button>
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
  /** The field of a structured value that the texts belong to. */
  readonly field?: string;
  /** Undefined if there was no value, or it is unknown. */
  readonly before?: string;
  readonly after?: string;
  /** The number of other fields that changed. */
  readonly more?: number;
}

/** Shows a short old and new value on one line. */
export function OldNew({ field, before, after, more = 0 }: OldNewProps) {
  const t = useTranslations('changeRow');
  const common = useTranslations('common');
  const values = [before, after].filter((text) => text !== undefined).join(' → ');
  return (
    <span
      title={field === undefined ? values : `${field}: ${values}`}
      className="flex min-w-0 items-center gap-1 font-mono text-xs"
    >
      {field !== undefined && (
        <span className="max-w-2/5 shrink-0 truncate text-ink-2">
          <VisibleText text={field} />
        </span>
      )}
      {before !== undefined && (
        <del className={cx(sideClass(before), 'bg-danger-soft text-danger-text')}>
          <VisibleText text={before} />
        </del>
      )}
      {before !== undefined && after !== undefined && (
        <span role="img" aria-label={common('to')} className="text-ink-3">
          →
        </span>
      )}
      {after !== undefined && (
        <ins className={cx(sideClass(after), 'bg-good-soft text-good-text')}>
          <VisibleText text={after} />
        </ins>
      )}
      {more > 0 && <span className="shrink-0 font-sans text-ink-3">{t('more', { count: more })}</span>}
    </span>
  );
}

/** A short value stays whole beside a long one. */
const sideClass = (text: string): string =>
  cx('min-w-0 truncate rounded-base px-1 no-underline', text.length <= 5 && 'shrink-0');
