'use client';

import { useQueryClient } from '@tanstack/react-query';
import { useVirtualizer } from '@tanstack/react-virtual';
import { EyeOff, ListTree, Zap } from 'lucide-react';
import { useDeferredValue, useEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { NoAccess } from '@/components/editing/no-access';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { CertaintyMark } from '@/components/ui/certainty-note';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { clockOf, formatNumber } from '@/lib/base/format';
import { SearchInput } from '@/components/ui/input';
import { phoneRowClass } from '@/components/ui/phone-row';
import { Skeleton } from '@/components/ui/panel';
import { SiblingName, namesAround } from '@/components/ui/sibling-name';
import type { Sort } from '@/components/ui/sort';
import { EmptyState, ErrorState } from '@/components/ui/states';
import { Time } from '@/components/ui/time';
import { usePhone } from '@/components/ui/use-phone';
import { Bytes, Num } from '@/components/ui/values';
import type { StatView } from '@/lib/api/common';
import { isApiError } from '@/lib/api/errors';
import type { SizesView, SubtreeSize } from '@/lib/api/sizes';
import { nameHas } from '@/lib/base/readable-names';
import { joinPath } from '@/lib/protocol/path';
import { useChildren, type ChildList } from '@/lib/queries/children';
import { useLingeringLists } from '@/lib/queries/deleted-children';
import { usePointInTime } from '@/lib/queries/point-in-time';
import { useRowStats } from '@/lib/queries/live';
import { useSizes } from '@/lib/queries/sizes';
import type { RowStat } from '@/lib/queries/row-stats';
import { childColumns, ChildrenHead } from './children-head';
import { SubtreeSizes } from './subtree-sizes';
import { useChildOrder } from './use-child-order';

const wideRowPx = 30;
const phoneRowPx = 52;
const debounceMs = 80;

export interface ChildrenTabProps {
  readonly cluster: string;
  readonly path: string;
  readonly stat: StatView;
  readonly filter: string;
  readonly onFilter: (filter: string) => void;
  readonly onOpen: (path: string) => void;
  readonly onCreate: (() => void) | null;
}

/** Shows the children as a table. Stats are read only for the visible rows. */
export function ChildrenTab(props: ChildrenTabProps) {
  const { cluster, path, stat, filter } = props;
  const t = useTranslations('node.children');
  const { locale } = useDisplay();
  const client = useQueryClient();
  const { data, error, refetch } = useChildren(client, cluster, path, '');
  const sizes = useSizes(cluster, path);
  const measured = sizes.view?.state === 'done' ? sizes.view.children : null;
  const needle = useDeferredValue(filter.trim().toLowerCase());
  const { names, deleted } = useShownNames(path, data, needle);
  if (isApiError(error, 'NO_AUTH')) return <NoAccess cluster={{ id: cluster }} />;
  if (data === undefined && error !== null) {
    return <ErrorState error={error} subject={path} onRetry={() => void refetch()} />;
  }
  if (data === undefined) return <ChildrenSkeleton />;
  if (data.total === 0 && deleted.length === 0) {
    return (
      <EmptyState
        icon={ListTree}
        title={t('empty')}
        actions={
          props.onCreate !== null &&
          stat.ephemeralOwner === '0x0' && <CreateButton onCreate={props.onCreate} />
        }
      >
        {stat.ephemeralOwner === '0x0' ? t('emptyNext') : t('ephemeralEmpty')}
      </EmptyState>
    );
  }
  const number = (value: number): string => formatNumber(value, locale);
  return (
    <div className="flex h-full min-h-0 flex-col">
      <div className="flex flex-wrap items-center gap-2 border-b border-line px-3 py-1.5">
        <SearchInput
          label={t('filter')}
          value={filter}
          onChange={(event) => props.onFilter(event.target.value)}
          className="w-56"
        />
        <span role="status" className="tnum text-xs text-ink-3">
          {t('count', { shown: number(names.length - deleted.length), total: number(data.total) })}
          {data.names.length < data.matching &&
            ` · ${t('reading', { count: number(data.names.length), total: number(data.matching) })}`}
        </span>
        <SubtreeSizes sizes={sizes} />
      </div>
      {names.length === 0 ? (
        <EmptyState
          title={t('noMatch', { filter })}
          actions={<Button onClick={() => props.onFilter('')}>{t('clear')}</Button>}
        >
          {t('noMatchNext', { total: number(data.total) })}
        </EmptyState>
      ) : (
        <ChildRows path={path} names={names} deleted={deleted} sizes={measured} onOpen={props.onOpen} />
      )}
    </div>
  );
}

/** Returns the names that match the filter, and those among them that were just deleted. */
function useShownNames(path: string, list: ChildList | undefined, needle: string) {
  const { zone } = useDisplay();
  const complete = useMemo(
    () => new Map(list !== undefined && list.names.length === list.total ? [[path, list.names]] : []),
    [list, path],
  );
  const lists = useLingeringLists(usePointInTime()?.at, complete);
  return useMemo(() => {
    const lingering = lists.get(path);
    const clock = clockOf(zone);
    const matches = (name: string): boolean => needle === '' || nameHas(name, needle, clock);
    return {
      names: (lingering ?? list)?.names.filter(matches) ?? [],
      deleted: [...(lingering?.deleted.keys() ?? [])].filter(matches),
    };
  }, [lists, list, path, needle, zone]);
}

function CreateButton({ onCreate }: { readonly onCreate: () => void }) {
  const t = useTranslations('node.actions');
  return <Button onClick={onCreate}>{t('create')}</Button>;
}

function ChildRows(props: {
  readonly path: string;
  readonly names: readonly string[];
  /** Those of the names that were just deleted. */
  readonly deleted: readonly string[];
  /** Null until the user has measured the subtrees. */
  readonly sizes: SizesView['children'] | null;
  readonly onOpen: (path: string) => void;
}) {
  const { path, sizes, onOpen } = props;
  const [sort, setSort] = useState<Sort | null>(null);
  const names = useChildOrder(path, props.names, sort, sizes);
  const t = useTranslations('node.children');
  const scroller = useRef<HTMLDivElement>(null);
  const { rows, revision } = useRowStats();
  const rowHeightPx = usePhone() ? phoneRowPx : wideRowPx;
  // oxlint-disable-next-line react/incompatible-library -- its functions are called in this render only
  const virtualizer = useVirtualizer({
    count: names.length,
    getScrollElement: () => scroller.current,
    estimateSize: () => rowHeightPx,
    overscan: 20,
  });
  useEffect(() => virtualizer.measure(), [virtualizer, rowHeightPx]);
  const first = virtualizer.range?.startIndex ?? 0;
  const last = virtualizer.range?.endIndex ?? 0;
  useEffect(() => {
    const timer = setTimeout(
      () => void rows.load(names.slice(first, last + 1).map((name) => joinPath(path, name))),
      debounceMs,
    );
    return () => clearTimeout(timer);
  }, [rows, revision, names, path, first, last]);
  return (
    <div
      ref={scroller}
      role="region"
      aria-label={t('label')}
      tabIndex={0}
      className="min-h-0 grow overflow-auto"
    >
      <div role="table" aria-label={t('label')} aria-rowcount={names.length + 1} className="sm:min-w-[680px]">
        <div role="rowgroup" className="max-sm:sr-only">
          <ChildrenHead sort={sort} onSort={setSort} count={props.names.length} isMeasured={sizes !== null} />
        </div>
        <div role="rowgroup" className="relative" style={{ height: virtualizer.getTotalSize() }}>
          {virtualizer.getVirtualItems().map((item) => {
            const name = names[item.index] as string;
            const child = joinPath(path, name);
            const isDeleted = props.deleted.includes(name);
            return (
              <div
                key={child}
                role="row"
                aria-rowindex={item.index + 2}
                style={{ height: rowHeightPx, transform: `translateY(${item.start}px)` }}
                className={cx(
                  childColumns(sizes !== null),
                  'absolute top-0 left-0 w-full border-b border-line text-sm max-sm:content-center',
                  phoneRowClass,
                  isDeleted ? 'bg-danger-soft' : 'hover:bg-hover',
                )}
              >
                <ChildCells
                  name={name}
                  around={namesAround(names, item.index)}
                  row={isDeleted ? undefined : rows.get(child)}
                  isDeleted={isDeleted}
                  size={sizes === null ? null : (sizes[name] ?? 'later')}
                  onOpen={() => onOpen(child)}
                />
              </div>
            );
          })}
        </div>
      </div>
    </div>
  );
}

function ChildCells({
  name,
  around,
  row,
  isDeleted,
  size,
  onOpen,
}: {
  readonly name: string;
  readonly around: string;
  readonly row: RowStat | undefined;
  readonly isDeleted: boolean;
  /** Null if nothing was measured. `later` if the child was created after the measurement. */
  readonly size: SubtreeSize | 'later' | null;
  readonly onOpen: () => void;
}) {
  const t = useTranslations('node.children');
  const stat = row?.stat ?? null;
  return (
    <>
      <span role="cell" className="relative min-w-0 max-sm:-order-3 max-sm:flex-1">
        {row !== undefined && row.changes > 0 && (
          <span key={row.changes} data-glow aria-hidden className="absolute inset-0" />
        )}
        <button
          type="button"
          onClick={onOpen}
          className={cx('relative block max-w-full', isDeleted ? 'text-danger-text line-through' : 'link')}
        >
          <SiblingName name={name} around={around} />
        </button>
      </span>
      {size !== null && <SizeCells size={size === 'later' ? null : size} />}
      <span role="cell" className="max-sm:-order-2">
        {stat !== null && stat.ephemeralOwner !== '0x0' && (
          <Badge tone="accent" icon={Zap} title={stat.ephemeralOwner}>
            {t('ephemeral')}
          </Badge>
        )}
        {isDeleted && <span className="text-xs font-medium text-danger-text">{t('deleted')}</span>}
        <CertaintyMark certainty={row?.certainty} />
        {row !== undefined && row.fault !== null && row.certainty?.level !== 'unknown' && (
          <Badge tone="warn" icon={EyeOff} title={row.fault.message}>
            {row.fault.code === 'NO_AUTH' ? t('noAuth') : row.fault.code}
          </Badge>
        )}
      </span>
      <Figure label={t('size')} isMinor={size !== null}>
        {stat && <Bytes value={stat.dataLength} />}
      </Figure>
      <Figure label={t('children')} isMinor={size !== null}>
        {stat && <Num value={stat.numChildren} />}
      </Figure>
      {size === null && (
        <>
          <Figure isMinor>{stat && <Num value={stat.version} />}</Figure>
          <Figure>
            {stat !== null && stat.mtime > 0 && (
              <Time at={stat.mtime} className="text-xs" ageClassName="text-ink-3 max-sm:hidden" />
            )}
          </Figure>
        </>
      )}
    </>
  );
}

function SizeCells({ size }: { readonly size: SubtreeSize | null }) {
  const t = useTranslations('node.children');
  return (
    <>
      <Figure label={t('znodes')}>{size && <Num value={size.znodes} />}</Figure>
      <Figure label={t('bytes')}>{size && <Bytes value={size.bytes} />}</Figure>
      <Figure isMinor>{size && <Num value={size.newZnodes} />}</Figure>
    </>
  );
}

interface FigureProps {
  /** Shown on a phone, where the table has no header. */
  readonly label?: string;
  /** Omitted on a phone. */
  readonly isMinor?: boolean;
  readonly children: ReactNode;
}

function Figure({ label, isMinor = false, children }: FigureProps) {
  return (
    <span
      role="cell"
      className={cx('truncate text-right text-ink-2 max-sm:text-xs', isMinor && 'max-sm:hidden')}
    >
      {label !== undefined && children !== null && (
        <span aria-hidden className="mr-1 text-ink-3 sm:hidden">
          {label}
        </span>
      )}
      {children}
    </span>
  );
}

function ChildrenSkeleton() {
  const lines = [0, 1, 2, 3, 4, 5, 6, 7];
  return (
    <div className="flex flex-col gap-3 p-3">
      {lines.map((line) => (
        <Skeleton key={line} className="h-4 w-full" />
      ))}
    </div>
  );
}
