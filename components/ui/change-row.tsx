'use client';

import { ChevronRight } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { formatNumber } from '@/lib/base/format';
import { changeText, type MarkedChange } from '@/lib/base/marked-change';
import type { Tone } from './badge';
import type { ChangeAction } from './change-kinds';
import { ChangePath } from './change-path';
import { cx } from './cx';
import { useDisplay } from './display';
import { Link } from './link';
import { MarkedWords } from './marked-words';
import { ReadablePath, useReadablePath } from './readable-path';
import { Time } from './time';
import { VisibleText } from './visible-text';

export interface ChangeRowProps {
  readonly at: number;
  /** The row is sorted only to the minute, so its seconds would look unsorted. */
  readonly hidesSeconds?: boolean;
  /** The row above has the same time and subject, so only screen readers get them again. */
  readonly isContinued?: boolean;
  readonly action: ChangeAction;
  /** The detail says what happened, so the action is only an icon. */
  readonly isActionImplied?: boolean;
  /** A path, or whatever else was changed. Null in a list about one znode. */
  readonly subject: ReactNode;
  /** The changed znode, if the subject is its parent. */
  readonly path?: string;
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

/** The height of a row whose texts do not wrap, with the border of its list. */
export const changeRowPx = 53;

const colors: Readonly<Record<Tone, string>> = {
  neutral: 'text-ink-3',
  accent: 'text-accent-text',
  danger: 'text-danger-text',
  warn: 'text-warn-text',
  good: 'text-good-text',
};

/** Links and buttons in a cell stay above the row's own. */
const controls = '[&_:is(a,button)]:relative';

const isAbsent = (node: ReactNode): boolean => node === undefined || node === null || node === false;

/**
 * The row of every list of changes: Changes, a znode's history, jobs, watches, the timeline and the audit log. In a
 * narrow container, the author moves to the second line and leaves the first one to the path.
 */
export function ChangeRow(props: ChangeRowProps) {
  const { at, subject, detail, who, status, repeats = 1, hasMore, isActionImplied = false } = props;
  const { locale } = useDisplay();
  const isContinued = props.isContinued === true;
  const hasSubject = !isAbsent(subject) && !isContinued;
  return (
    <div
      data-change
      className={cx(
        'relative grid min-h-13 grid-cols-[auto_minmax(0,1fr)_auto_auto] content-center items-center px-3 py-1 text-sm',
        (props.onOpen ?? props.href) !== undefined && 'hover:bg-hover',
      )}
    >
      {/* A date wraps above its time. */}
      <span
        className={cx(
          'col-1 row-[1/3] mr-3 w-min min-w-12 text-xs text-ink-2 @min-[520px]:min-w-18',
          isContinued && 'opacity-0',
        )}
      >
        <Time at={at} hidesSeconds={props.hidesSeconds} className="*:first:whitespace-normal" />
      </span>
      {hasSubject && <Subject {...props} />}
      {isContinued && <span className="sr-only">{subject}</span>}
      <div
        className={cx(
          'col-2 flex min-h-5 min-w-0 items-center gap-1.5 text-xs',
          hasSubject ? 'row-2' : 'row-[1/3]',
          props.isNested === true && 'pl-5',
        )}
      >
        <Action {...props} />
        {repeats > 1 && (
          <CountChip
            expanded={props.expanded}
            onToggle={props.onToggle}
          >{`×${formatNumber(repeats, locale)}${hasMore === true ? '+' : ''}`}</CountChip>
        )}
        {!isAbsent(detail) && (
          <span
            title={typeof detail === 'string' ? detail : undefined}
            className={cx(
              'flex min-w-0 flex-1 items-center text-ink-2 empty:hidden',
              !isActionImplied && "before:mr-1.5 before:content-['·'_/_'']",
              controls,
            )}
          >
            {typeof detail === 'string' ? <span className="truncate">{detail}</span> : detail}
          </span>
        )}
      </div>
      <span
        className={cx(
          'col-3 row-[1/3] ml-3 max-w-[32cqw] truncate text-xs text-ink-2 empty:hidden @max-[520px]:max-w-[24cqw]',
          hasSubject && '@max-[720px]:row-2',
          controls,
        )}
      >
        {who}
      </span>
      <span className={cx('col-4 row-[1/3] ml-3 max-w-[35cqw] truncate text-xs empty:hidden', controls)}>
        {status}
      </span>
    </div>
  );
}

function Subject({ subject, isUndone = false, isNested = false }: ChangeRowProps) {
  const classes = cx(
    'col-2 row-1 min-w-0 truncate leading-5 @max-[720px]:col-[2/4]',
    controls,
    isNested && 'pl-5',
    isUndone && 'text-ink-3 line-through',
  );
  if (typeof subject !== 'string') return <span className={classes}>{subject}</span>;
  return (
    <span title={subject} className={classes}>
      {!subject.startsWith('/') ? (
        <VisibleText text={subject} />
      ) : subject.includes(' → ') ? (
        <ReadablePath path={subject} truncate />
      ) : (
        <ChangePath path={subject} />
      )}
    </span>
  );
}

function Action({ action, isActionImplied, path, onOpen, href, ...props }: ChangeRowProps) {
  const t = useTranslations('changeRow');
  const readable = useReadablePath();
  const { icon: Icon, label, tone } = action;
  const subject = path ?? props.subject;
  const words = typeof subject === 'string' && subject.startsWith('/') ? readable(subject) : subject;
  const name = typeof words === 'string' ? t('open', { action: label, subject: words }) : undefined;
  const classes = 'flex max-w-full shrink-0 items-center gap-1.5 text-left';
  // The control's ::before covers the row, so that a click anywhere opens it.
  const control = cx(
    classes,
    'before:absolute before:inset-0 focus-visible:outline-none focus-visible:before:outline-2 focus-visible:before:-outline-offset-2 focus-visible:before:outline-accent-text',
  );
  const content = (
    <>
      <Icon aria-hidden size={14} className={cx('shrink-0', colors[tone])} />
      <span className={isActionImplied === true ? 'sr-only' : 'truncate'}>{label}</span>
    </>
  );
  if (href !== undefined)
    return (
      <Link href={href} aria-label={name} className={control}>
        {content}
      </Link>
    );
  if (onOpen === undefined)
    return (
      <span title={label} className={classes}>
        {content}
      </span>
    );
  return (
    <button type="button" aria-label={name} onClick={onOpen} className={control}>
      {content}
    </button>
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

export interface OldNewProps extends MarkedChange {
  /** The number of other fields that changed. */
  readonly more?: number | undefined;
  /** The number of other differences. */
  readonly moreInText?: number | undefined;
}

/** Shows the first difference of a value on one line, and counts the other ones. */
export function OldNew({ more = 0, moreInText = 0, ...change }: OldNewProps) {
  const t = useTranslations('changeRow');
  const { field } = change;
  const count = more + moreInText;
  return (
    <span
      translate="no"
      title={changeText(change)}
      className="flex min-w-0 items-center gap-1 font-mono text-xs"
    >
      {field !== undefined && (
        // The end of a field's name says the most, so it is cut at the start.
        <span className="min-w-0 shrink-[3] truncate text-left text-ink-2 [direction:rtl]">
          <bdi dir="ltr" className="after:content-[':']">
            <VisibleText text={field} />
          </bdi>
        </span>
      )}
      <MarkedWords change={change} isOneLine />
      {count > 0 && <span className="shrink-0 font-sans text-ink-2">{t('more', { count })}</span>}
    </span>
  );
}
