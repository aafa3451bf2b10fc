'use client';

import { ChevronDown, ChevronRight } from 'lucide-react';
import { useState, type ComponentType, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { OldNew } from '@/components/ui/change-row';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { SearchInput } from '@/components/ui/input';
import { Skeleton } from '@/components/ui/panel';
import { ReadablePath, useReadablePath } from '@/components/ui/readable-path';
import { EmptyState, ErrorNote } from '@/components/ui/states';
import type { ValueChangeProps } from '@/components/ui/value-change';
import { VisibleText } from '@/components/ui/visible-text';
import type { ComparisonList, ComparisonView, DifferenceRow } from '@/lib/api/comparisons';
import { formatNumber } from '@/lib/base/format';
import { isDescendant } from '@/lib/protocol/path';
import { differencesPerPage, useDifferences } from '@/lib/queries/comparisons';
import { DifferenceView, type NewRule } from './difference-view';
import { directionOf, sidesOf } from './direction';
import { ListMark } from './list-mark';
import { isBelowSelected, isSyncable, selectorOf } from './selection';
import { useListNames } from './use-list-names';

export interface DifferenceListProps {
  readonly cluster: string;
  readonly view: ComparisonView;
  /** Null lists all differences. */
  readonly list: ComparisonList | null;
  /** The control that selects `list`. */
  readonly filter: ReactNode;
  /** The path of the expanded difference. */
  readonly node: string | null;
  readonly onNode: (node: string | null) => void;
  readonly marked: ReadonlySet<string>;
  /** Null if nothing can be synced. */
  readonly onMark: ((paths: readonly string[], isMarked: boolean) => void) | null;
  readonly onRule: (rule: NewRule) => void;
  readonly valueChange: ComponentType<ValueChangeProps>;
}

/** Lists the differences, page by page. Each row expands to show both values. */
export function DifferenceList(props: DifferenceListProps) {
  const { cluster, view, list, marked, onMark } = props;
  const t = useTranslations('compare.list');
  const [text, setText] = useState('');
  /** The `seq` of each previous page's last row. */
  const [paging, setPaging] = useState({ list, cursors: [] as readonly number[] });
  const cursors = paging.list === list ? paging.cursors : [];
  const setCursors = (next: readonly number[]): void => setPaging({ list, cursors: next });
  const query = useDifferences(cluster, view, { is: list ?? undefined, text, after: cursors.at(-1) ?? 0 });
  const rows = query.data?.differences ?? [];
  const syncable = rows.filter(isSyncable).map(selectorOf);
  const allMarked = syncable.length > 0 && syncable.every((path) => marked.has(path));
  return (
    <div>
      <div className="flex flex-wrap items-center gap-x-3 gap-y-1.5 border-y border-line px-3 py-1.5">
        {onMark !== null && (
          <input
            type="checkbox"
            aria-label={t('selectPage')}
            checked={allMarked}
            onChange={() => onMark(syncable, !allMarked)}
          />
        )}
        {props.filter}
        <div className="w-full sm:ml-auto sm:max-w-64">
          <SearchInput
            label={t('filter')}
            value={text}
            onChange={(event) => {
              setText(event.target.value);
              setCursors([]);
            }}
          />
        </div>
      </div>
      {query.error !== null && (
        <ErrorNote error={query.error} onRetry={() => void query.refetch()} className="m-3" />
      )}
      {query.data === undefined && query.error === null && <Skeleton className="m-3 h-16" />}
      {query.data !== undefined && rows.length === 0 && (
        <EmptyState title={t(text === '' ? 'nothing' : 'noMatch')} />
      )}
      <Rows {...props} label={t('label')} rows={rows} isCurrent={!query.isPlaceholderData} />
      <Pages
        count={rows.length}
        page={cursors.length}
        total={query.data?.total ?? null}
        more={query.data?.more === true && !query.isPlaceholderData}
        onBack={() => setCursors(cursors.slice(0, -1))}
        onNext={() => setCursors([...cursors, rows.at(-1)?.seq ?? 0])}
      />
    </div>
  );
}

interface RowsProps extends Omit<DifferenceListProps, 'list' | 'filter'> {
  readonly label: string;
  readonly rows: readonly DifferenceRow[];
  /** False while the rows of other rules or another page are shown. */
  readonly isCurrent: boolean;
  /** The subtree whose inside these rows are. */
  readonly top?: string;
}

function Rows({ label, rows, isCurrent, top, ...props }: RowsProps) {
  const { cluster, view, node, onNode, marked, onMark, onRule, valueChange } = props;
  const isOpen = ({ path, descendants }: DifferenceRow): boolean =>
    path === node || (descendants !== undefined && node !== null && isDescendant(node, path));
  return (
    <ul aria-label={label}>
      {rows.map((row) => (
        <Line
          key={row.path}
          view={view}
          row={row}
          isInside={top !== undefined}
          isOpen={isOpen(row)}
          onOpen={(opens) => onNode(opens ? row.path : (top ?? null))}
          isMarked={marked.has(selectorOf(row))}
          isIncluded={marked.size > 0 && isBelowSelected(row.path, marked)}
          onMark={onMark && ((isMarked) => onMark([selectorOf(row)], isMarked))}
        >
          <DifferenceView
            cluster={cluster}
            view={view}
            path={row.path}
            isSubtree={row.descendants !== undefined}
            isListed={(view.counts !== null || view.partial !== null) && isCurrent}
            valueChange={valueChange}
            onRule={onRule}
          />
          {row.descendants !== undefined && <Inside {...props} row={row} />}
        </Line>
      ))}
    </ul>
  );
}

/** Lists the descendants of a subtree that only one side has. */
function Inside({
  row,
  ...props
}: Omit<DifferenceListProps, 'list' | 'filter'> & { readonly row: DifferenceRow }) {
  const t = useTranslations('compare.list');
  const readable = useReadablePath();
  const [cursors, setCursors] = useState<readonly number[]>([]);
  const page = { is: row.is, text: '', below: row.path, after: cursors.at(-1) ?? 0 };
  const { data, error, refetch, isPlaceholderData } = useDifferences(props.cluster, props.view, page);
  if (error !== null) return <ErrorNote error={error} onRetry={() => void refetch()} className="mt-3" />;
  if (data === undefined) return <Skeleton className="mt-3 h-16" />;
  const label = t('inside', { path: readable(row.path) });
  return (
    <div className="mt-3 overflow-hidden rounded-base border border-line bg-surface">
      <Rows {...props} label={label} rows={data.differences} isCurrent={!isPlaceholderData} top={row.path} />
      <Pages
        label={label}
        count={data.differences.length}
        page={cursors.length}
        total={row.descendants ?? null}
        more={data.more && !isPlaceholderData}
        onBack={() => setCursors(cursors.slice(0, -1))}
        onNext={() => setCursors([...cursors, data.differences.at(-1)?.seq ?? 0])}
      />
    </div>
  );
}

interface LineProps {
  readonly view: ComparisonView;
  readonly row: DifferenceRow;
  /** The row of its subtree names the side already. */
  readonly isInside: boolean;
  readonly isOpen: boolean;
  readonly onOpen: (isOpen: boolean) => void;
  readonly isMarked: boolean;
  /** A subtree that contains it is selected. */
  readonly isIncluded: boolean;
  readonly onMark: ((isMarked: boolean) => void) | null;
  readonly children: ReactNode;
}

function Line({ view, row, isInside, isOpen, onOpen, isMarked, isIncluded, onMark, children }: LineProps) {
  const t = useTranslations('compare.list');
  const readable = useReadablePath();
  const Icon = isOpen ? ChevronDown : ChevronRight;
  return (
    <li className="border-b border-line last:border-b-0">
      <div className="flex items-center gap-2 px-3 hover:bg-hover">
        {onMark !== null && (
          <input
            type="checkbox"
            aria-label={t('select', { path: readable(row.path) })}
            checked={isMarked || (isIncluded && isSyncable(row))}
            disabled={isIncluded || !isSyncable(row)}
            onChange={() => onMark(!isMarked)}
          />
        )}
        <button
          type="button"
          aria-expanded={isOpen}
          onClick={() => onOpen(!isOpen)}
          className="grid min-h-8 min-w-0 grow grid-cols-[13px_16px_minmax(0,1fr)] items-center gap-x-2 py-1 text-left md:grid-cols-[13px_16px_minmax(0,2fr)_minmax(0,3fr)]"
        >
          <Icon aria-hidden size={13} className="text-ink-3" />
          <ListMark view={view} list={row.is} />
          <span className="font-mono text-xs break-all">
            <ReadablePath path={row.path} />
          </span>
          <Preview view={view} row={row} isInside={isInside} />
        </button>
      </div>
      {isOpen && <div className="border-t border-line bg-canvas px-3 py-3">{children}</div>}
    </li>
  );
}

function Preview({ view, row, isInside }: Pick<LineProps, 'view' | 'row' | 'isInside'>) {
  const { is, in: parts, descendants, isMasked, isBelowIgnored } = row;
  // The value of its root says little about a subtree.
  const preview = descendants === undefined ? row.preview : undefined;
  const names = useListNames(view);
  const t = useTranslations('compare');
  const { before, after } = directionOf(sidesOf(view));
  const notes = [
    descendants !== undefined && t('list.znodes', { count: descendants + 1 }),
    is !== 'different' && !isInside && names[is],
    preview !== undefined && preview.more > 0 && t('list.more', { count: preview.more }),
    ...parts.map(
      (part) => (part !== 'value' || !(preview ?? parts.includes('layout'))) && t(`list.parts.${part}`),
    ),
    isMasked && t('list.masked'),
    isBelowIgnored && t('list.belowIgnored'),
  ].filter(Boolean);
  const shown = (text: string | null): string | undefined => (text === '' ? '""' : (text ?? undefined));
  return (
    <span className="flex min-w-0 items-center gap-2 text-xs max-md:col-start-3">
      {preview?.field && (
        <span className="max-w-2/5 shrink-0 truncate font-mono text-ink-2">
          <VisibleText text={preview.field} />
        </span>
      )}
      {preview !== undefined && (
        <OldNew
          before={shown(preview[before])}
          after={shown(preview[after])}
          unchanged={preview.unchanged}
          moreInText={preview.moreInText}
        />
      )}
      {notes.length > 0 && (
        <span
          className={cx(
            'text-ink-3',
            preview === undefined ? 'wrap-anywhere' : 'max-w-3/5 shrink-0 truncate',
          )}
        >
          {notes.join(' · ')}
        </span>
      )}
    </span>
  );
}

interface PagesProps {
  readonly label?: string;
  readonly count: number;
  readonly page: number;
  /** Null while a filter is set. */
  readonly total: number | null;
  readonly more: boolean;
  readonly onBack: () => void;
  readonly onNext: () => void;
}

function Pages({ label, count, page, total, more, onBack, onNext }: PagesProps) {
  const t = useTranslations('compare.list');
  const { locale } = useDisplay();
  if (page === 0 && !more) return null;
  const from = page * differencesPerPage + 1;
  const number = (value: number): string => formatNumber(value, locale);
  return (
    <nav
      aria-label={label ?? t('pages')}
      className="flex flex-wrap items-center gap-2 px-3 py-1.5 text-xs text-ink-2"
    >
      {total !== null && count > 0 && (
        <span className="tnum">
          {t('range', { from: number(from), to: number(from + count - 1), total: number(total) })}
        </span>
      )}
      <Button disabled={page === 0} onClick={onBack}>
        {t('previous')}
      </Button>
      <Button disabled={!more} onClick={onNext}>
        {t('next')}
      </Button>
    </nav>
  );
}
