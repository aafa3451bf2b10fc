'use client';

import { ChevronDown, ChevronRight } from 'lucide-react';
import { useState, type ComponentType } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { SearchInput } from '@/components/ui/input';
import { Skeleton } from '@/components/ui/panel';
import { EmptyState, ErrorNote } from '@/components/ui/states';
import type { ValueChangeProps } from '@/components/ui/value-change';
import { VisibleText } from '@/components/ui/visible-text';
import type { ComparisonList, ComparisonView, DifferenceRow } from '@/lib/api/comparisons';
import { formatNumber } from '@/lib/base/format';
import { differencesPerPage, useDifferences } from '@/lib/queries/comparisons';
import { DifferenceView, type NewRule } from './difference-view';

export interface DifferenceListProps {
  readonly cluster: string;
  readonly view: ComparisonView;
  readonly list: ComparisonList;
  /** The path of the expanded difference. */
  readonly node: string | null;
  readonly onNode: (node: string | null) => void;
  readonly marked: ReadonlySet<string>;
  /** Null if nothing can be synced. */
  readonly onMark: ((paths: readonly string[], isMarked: boolean) => void) | null;
  readonly onRule: (rule: NewRule) => void;
  readonly valueChange: ComponentType<ValueChangeProps>;
}

/** Shows one list of differences, page by page. Each row expands to show both values. */
export function DifferenceList(props: DifferenceListProps) {
  const { cluster, view, list, node, onNode, marked, onMark, onRule, valueChange } = props;
  const t = useTranslations('compare.list');
  const [text, setText] = useState('');
  /** The `seq` of each previous page's last row. */
  const [cursors, setCursors] = useState<readonly number[]>([]);
  const query = useDifferences(cluster, view, { is: list, text, after: cursors.at(-1) ?? 0 });
  const rows = query.data?.differences ?? [];
  const allMarked = rows.length > 0 && rows.every(({ path }) => marked.has(path));
  if (view.counts?.[list] === 0) return <EmptyState title={t('nothing')} />;
  return (
    <div>
      <div className="flex flex-wrap items-center gap-3 border-b border-line px-3 py-1.5">
        {onMark !== null && (
          <input
            type="checkbox"
            aria-label={t('selectPage')}
            checked={allMarked}
            onChange={() =>
              onMark(
                rows.map(({ path }) => path),
                !allMarked,
              )
            }
          />
        )}
        <div className="w-full max-w-72">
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
      {list === 'unread' && <p className="px-3 py-2 text-xs text-ink-2">{t('unreadNext')}</p>}
      {query.error !== null && (
        <ErrorNote error={query.error} onRetry={() => void query.refetch()} className="m-3" />
      )}
      {query.data === undefined && query.error === null && <Skeleton className="m-3 h-16" />}
      {query.data !== undefined && rows.length === 0 && <EmptyState title={t('noMatch')} />}
      <ul>
        {rows.map((row) => (
          <Line
            key={row.path}
            row={row}
            isOpen={row.path === node}
            onOpen={(isOpen) => onNode(isOpen ? row.path : null)}
            isMarked={marked.has(row.path)}
            onMark={onMark && ((isMarked) => onMark([row.path], isMarked))}
          >
            <DifferenceView
              cluster={cluster}
              view={view}
              path={row.path}
              valueChange={valueChange}
              onRule={onRule}
            />
          </Line>
        ))}
      </ul>
      <Pages
        count={rows.length}
        page={cursors.length}
        total={text === '' ? (view.counts?.[list] ?? 0) : null}
        more={query.data?.more === true}
        onBack={() => setCursors(cursors.slice(0, -1))}
        onNext={() => setCursors([...cursors, rows.at(-1)?.seq ?? 0])}
      />
    </div>
  );
}

interface LineProps {
  readonly row: DifferenceRow;
  readonly isOpen: boolean;
  readonly onOpen: (isOpen: boolean) => void;
  readonly isMarked: boolean;
  readonly onMark: ((isMarked: boolean) => void) | null;
  readonly children: React.ReactNode;
}

function Line({ row, isOpen, onOpen, isMarked, onMark, children }: LineProps) {
  const t = useTranslations('compare.list');
  const Icon = isOpen ? ChevronDown : ChevronRight;
  return (
    <li className="border-b border-line last:border-b-0">
      <div className="flex items-center gap-2 px-3 hover:bg-hover">
        {onMark !== null && (
          <input
            type="checkbox"
            aria-label={t('select', { path: row.path })}
            checked={isMarked}
            onChange={() => onMark(!isMarked)}
          />
        )}
        <button
          type="button"
          aria-expanded={isOpen}
          onClick={() => onOpen(!isOpen)}
          className="flex min-h-8 min-w-0 grow items-center gap-2 py-1 text-left"
        >
          <Icon aria-hidden size={13} className="shrink-0 text-ink-3" />
          <span className="min-w-0 font-mono text-xs break-all">
            <VisibleText text={row.path} />
          </span>
          <span className="text-xs whitespace-nowrap text-ink-3">
            {row.in.map((part) => t(`parts.${part}`)).join(', ')}
          </span>
        </button>
      </div>
      {isOpen && <div className="border-t border-line bg-sunken px-3 py-3">{children}</div>}
    </li>
  );
}

interface PagesProps {
  readonly count: number;
  readonly page: number;
  /** Null while a filter is set. */
  readonly total: number | null;
  readonly more: boolean;
  readonly onBack: () => void;
  readonly onNext: () => void;
}

function Pages({ count, page, total, more, onBack, onNext }: PagesProps) {
  const t = useTranslations('compare.list');
  const { locale } = useDisplay();
  if (page === 0 && !more) return null;
  const from = page * differencesPerPage + 1;
  const number = (value: number): string => formatNumber(value, locale);
  return (
    <nav aria-label={t('pages')} className="flex flex-wrap items-center gap-2 px-3 py-1.5 text-xs text-ink-2">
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
