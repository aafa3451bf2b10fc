'use client';

import {
  CheckSquare,
  ChevronRight,
  CircleAlert,
  Ellipsis,
  File,
  FileText,
  Folder,
  FolderOpen,
  LoaderCircle,
  RotateCw,
  Scissors,
  Trash2,
} from 'lucide-react';
import { memo, type CSSProperties } from 'react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { formatNumber } from '@/lib/base/format';
import { PendingMark } from '@/components/ui/row-mark';
import { useErrorLine } from '@/components/ui/server-text';
import { SiblingName } from '@/components/ui/sibling-name';
import type { PendingChange } from '@/components/ui/znode-commands';
import type { RowStat } from '@/lib/queries/row-stats';
import { DraftMark, type DraftMarkKind } from './draft-marks';
import { RowMarks, sequenceOf } from './row-marks';
import type { NodeRow, NoteRow } from './tree-model';

export const rowHeightPx = 28;
const indentPx = 16;
/** Indentation shrinks beyond `deepLevel` and stops growing at `deepestLevel`, so that deep names stay readable. */
const deepLevel = 10;
const deepestLevel = 26;
const deepIndentPx = 3;

/** Indents a row, and draws a guide line below the chevron of each ancestor. */
export function indent(level: number): CSSProperties {
  const plain = Math.min(level, deepLevel) - 1;
  const deep = Math.max(0, Math.min(level, deepestLevel) - deepLevel);
  return {
    paddingLeft: 6 + plain * indentPx + deep * deepIndentPx,
    backgroundImage: `repeating-linear-gradient(to right, var(--line) 0 1px, transparent 1px ${indentPx}px)`,
    backgroundPosition: '15px 0',
    backgroundSize: `${plain * indentPx}px 100%`,
    backgroundRepeat: 'no-repeat',
  };
}

function iconOf({ row: { expanded, isDeleted }, stat, leaf, marked, isCut }: NodeRowProps) {
  if (marked) return <CheckSquare aria-hidden size={14} />;
  if (isCut) return <Scissors aria-hidden size={14} />;
  if (isDeleted === true) return <Trash2 aria-hidden size={14} />;
  if (expanded) return <FolderOpen aria-hidden size={14} />;
  // Until its Stat is read, a row could be a folder or a leaf, so it has no icon.
  if (stat?.stat === undefined || stat.stat === null) return null;
  if (!leaf) return <Folder aria-hidden size={14} />;
  return stat.stat.dataLength > 0 ? <FileText aria-hidden size={14} /> : <File aria-hidden size={14} />;
}

/** Outlines the active row while the tree has the focus. */
const activeClass =
  'group-focus-visible/tree:outline-2 group-focus-visible/tree:-outline-offset-2 group-focus-visible/tree:outline-accent-text';

export interface NodeRowProps {
  readonly id: string;
  readonly row: NodeRow;
  /** A readable label for a znode whose name is an id. */
  readonly label: string | undefined;
  /** The result of `namesAround`. */
  readonly around: string;
  /** The name with its Java package abbreviated, from `shortNamesOf`. */
  readonly shortName: string | undefined;
  readonly stat: RowStat | undefined;
  readonly draft: DraftMarkKind | undefined;
  readonly match: string;
  readonly pending: PendingChange | undefined;
  readonly isProtected: boolean;
  /** The value is only a folder's placeholder, so its size says nothing. */
  readonly hasPlaceholder: boolean;
  readonly leaf: boolean;
  readonly loading: boolean;
  /** Whether the page shows this znode. */
  readonly shown: boolean;
  readonly selected: boolean;
  readonly marked: boolean;
  /** The row's menu is open, or a dragged row is over it. */
  readonly isTarget: boolean;
  /** It waits to be pasted. */
  readonly isCut: boolean;
  readonly active: boolean;
  readonly top: number;
}

/** One node of the tree. Clicks are handled by the tree, which finds the row by its `data-index`. */
export const TreeNodeRow = memo(function TreeNodeRow(props: NodeRowProps & { readonly index: number }) {
  const { id, row, label, around, stat, leaf, loading, shown, selected, active, top, index } = props;
  const t = useTranslations('tree');
  const changes = stat?.changes ?? 0;
  const isDeleted = row.isDeleted === true;
  return (
    <div
      id={id}
      role="treeitem"
      aria-level={row.level}
      aria-posinset={row.posInSet}
      aria-setsize={row.setSize}
      aria-expanded={leaf ? undefined : row.expanded}
      aria-selected={selected}
      aria-current={shown || undefined}
      data-index={index}
      draggable={row.path !== '/' && !isDeleted}
      style={{ transform: `translateY(${top}px)`, height: rowHeightPx, ...indent(row.level) }}
      className={cx(
        '@container absolute top-0 left-0 flex w-full items-center pr-2 text-sm',
        isDeleted ? 'bg-danger-soft text-danger-text' : selected ? 'bg-selected' : 'hover:bg-hover',
        props.isTarget && 'outline-1 -outline-offset-1 outline-accent-text',
        props.isCut && 'text-ink-3 italic',
        active && activeClass,
      )}
    >
      {changes > 0 && <span key={changes} data-glow aria-hidden className="absolute inset-0" />}
      <Chevron leaf={leaf} loading={loading} row={row} />
      <span
        className={cx(
          'relative mr-1.5 w-3.5 shrink-0',
          !isDeleted && (selected ? 'text-accent-text' : 'text-ink-3'),
        )}
      >
        {iconOf(props)}
      </span>
      {/* In a narrow row, the name is truncated before its label, because an id says less than the label. */}
      <span className={cx('relative min-w-0', isDeleted && 'line-through')}>
        <SiblingName
          name={row.name}
          around={around}
          preferred={props.shortName}
          quiet={sequenceOf(row.name)?.length}
          match={props.match}
        />
      </span>
      {label !== undefined && (
        <span className="relative ml-2 max-w-[50cqw] shrink-0 truncate text-xs text-ink-2">{label}</span>
      )}
      <span className="relative ml-auto flex shrink-0 items-center">
        {(props.draft === 'own' || (props.draft === 'below' && !row.expanded)) && (
          <DraftMark kind={props.draft} />
        )}
        {isDeleted ? (
          <span className="pl-2 text-xs">{t('deleted')}</span>
        ) : props.pending !== undefined ? (
          <PendingMark change={props.pending} />
        ) : (
          <RowMarks
            path={row.path}
            name={row.name}
            row={stat}
            isProtected={props.isProtected}
            hasPlaceholder={props.hasPlaceholder}
            hasLabel={label !== undefined}
          />
        )}
        {changes > 0 && <span className="sr-only">{t('changed')}</span>}
        {/* Not every phone opens a context menu on a long press. */}
        <span
          data-menu
          aria-hidden
          className="-mr-2 ml-1 hidden h-7 w-9 items-center justify-center text-ink-3 pointer-coarse:flex"
        >
          <Ellipsis size={14} />
        </span>
      </span>
    </div>
  );
});

function Chevron({ leaf, loading, row }: Pick<NodeRowProps, 'leaf' | 'loading' | 'row'>) {
  return (
    <span
      data-chevron={leaf ? undefined : ''}
      aria-hidden
      className="relative flex size-5 shrink-0 items-center justify-center text-ink-3"
    >
      {loading ? (
        <LoaderCircle size={12} className="animate-spin" />
      ) : (
        !leaf && (
          <ChevronRight
            size={14}
            className={cx('transition-transform duration-100', row.expanded && 'rotate-90')}
          />
        )
      )}
    </span>
  );
}

export interface NoteRowProps {
  readonly id: string;
  readonly row: NoteRow;
  readonly active: boolean;
  readonly top: number;
  readonly index: number;
}

/** A status row in place of children: loading, empty, or an error. */
export const TreeNoteRow = memo(function TreeNoteRow({ id, row, active, top, index }: NoteRowProps) {
  const t = useTranslations('tree');
  const text = useNoteText(row);
  const errorLine = useErrorLine();
  const fault = row.note === 'fault';
  const busy = row.note === 'loading' || row.note === 'loadingMore';
  return (
    <div
      id={id}
      role="treeitem"
      aria-level={row.level}
      aria-selected={false}
      data-index={index}
      title={row.fault ? errorLine(row.fault) : undefined}
      style={{ transform: `translateY(${top}px)`, height: rowHeightPx, ...indent(row.level) }}
      className={cx(
        'absolute top-0 left-0 flex w-full items-center gap-1.5 pr-2 text-xs',
        fault ? 'text-warn-text' : 'text-ink-3',
        active && activeClass,
      )}
    >
      <span className="flex size-5 shrink-0 items-center justify-center" aria-hidden>
        {busy && <LoaderCircle size={12} className="animate-spin" />}
        {fault && <CircleAlert size={12} />}
      </span>
      <span className="truncate">{text}</span>
      {fault && (
        <span
          data-retry
          className="ml-auto inline-flex shrink-0 cursor-pointer items-center gap-1 text-ink-2 hover:text-ink"
        >
          <RotateCw aria-hidden size={11} />
          {t('faultRetry')}
        </span>
      )}
    </div>
  );
});

function useNoteText(row: NoteRow): string {
  const t = useTranslations('tree');
  const { locale } = useDisplay();
  const total = formatNumber(row.total ?? 0, locale);
  switch (row.note) {
    case 'loading':
      return t('loading');
    case 'loadingMore':
      return t('loadingMore', { shown: formatNumber(row.shown, locale), total });
    case 'empty':
      return t('empty');
    case 'fault': {
      const code = row.fault?.code ?? 'INTERNAL';
      return code in errorNotes ? t(errorNotes[code as keyof typeof errorNotes]) : t('otherNote', { code });
    }
  }
}

const errorNotes = {
  TOO_LARGE: 'tooLargeNote',
  NO_AUTH: 'noAuthNote',
  NO_NODE: 'noNodeNote',
  MOMENT_UNKNOWN: 'unknownPastNote',
  DISCONNECTED: 'disconnectedNote',
} as const;
