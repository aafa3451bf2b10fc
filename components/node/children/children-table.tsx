'use client';

import { defaultRangeExtractor, useVirtualizer, type Range } from '@tanstack/react-virtual';
import {
  useCallback,
  useEffect,
  useId,
  useMemo,
  useRef,
  useState,
  type CSSProperties,
  type RefObject,
} from 'react';
import { useTranslations } from 'use-intl';
import { useDraft } from '@/components/editing/use-draft';
import { cx } from '@/components/ui/cx';
import { namesAround } from '@/components/ui/sibling-name';
import { ErrorNote } from '@/components/ui/states';
import { usePhone } from '@/components/ui/use-phone';
import { useZnodeCommands } from '@/components/ui/znode-commands';
import type { ClusterInfo } from '@/lib/api/clusters';
import type { SizesView } from '@/lib/api/sizes';
import type { Override } from '@/lib/api/instances';
import { firstRows } from '@/lib/queries/children';
import { drafts } from '@/lib/queries/drafts';
import { useRowStats } from '@/lib/queries/live';
import type { RowValues } from '@/lib/queries/row-values';
import { useRefusal } from '../use-refusal';
import { isValueRecord } from '../value/value-record';
import { cellValueOf, inPlaceText } from './cell-value';
import { ChildRow } from './child-row';
import { ChildrenHead, headPx } from './children-head';
import { columnsOf, contentsWith, nameWidthPx, noContents, type Columns } from './columns';
import { isOverridden } from './instance-rows';
import { rowPath } from './row-path';
import { useChildOrder, useChildSort } from './use-child-order';
import { useInstanceOrder, type Instances } from './use-instances';
import { useTableInput, type Cursor, type TableContext } from './use-table-input';
import { useVisibleRows } from './use-visible-rows';

const wideRowPx = 30;
const phoneRowPx = 52;
/** Rows to read below the visible ones, because Enter in the last visible cell starts editing the next row. */
const rowsAhead = 2;

interface ChildrenTableProps extends Pick<TableContext, 'path' | 'names' | 'deleted' | 'onOpen'> {
  readonly cluster: ClusterInfo;
  /** Null until the user has measured the subtrees. */
  readonly sizes: SizesView['children'] | null;
  /** Null if the table shows the children by name instead of as service instances. */
  readonly instances: Instances | null;
  readonly overrides: readonly Override[];
}

function useRowWindow(grid: RefObject<HTMLElement | null>, count: number, cursorIndex: number) {
  const isPhone = usePhone();
  const heightPx = isPhone ? phoneRowPx : wideRowPx;
  const marginPx = isPhone ? 0 : headPx;
  // oxlint-disable-next-line react/incompatible-library -- its functions are called in this render only
  const virtualizer = useVirtualizer({
    count,
    getScrollElement: () => grid.current,
    estimateSize: () => heightPx,
    overscan: 20,
    scrollMargin: marginPx,
    scrollPaddingStart: marginPx,
    // The cursor's row stays mounted, so that its field keeps the focus.
    rangeExtractor: useCallback(
      (range: Range) => {
        const indexes = defaultRangeExtractor(range);
        return cursorIndex < 0 ? indexes : [...new Set([...indexes, cursorIndex])].sort((a, b) => a - b);
      },
      [cursorIndex],
    ),
  });
  useEffect(() => virtualizer.measure(), [virtualizer, heightPx]);
  const indexes = virtualizer.getVirtualItems().map(({ index }) => index);
  const { startIndex: first = 0, endIndex: last = 0 } = virtualizer.range ?? {};
  return {
    heightPx,
    indexes,
    first,
    last,
    scrollToIndex: (index: number) => virtualizer.scrollToIndex(index),
  };
}

function useEditPlace(
  cluster: ClusterInfo,
  parent: string,
  values: RowValues,
  hasValues: boolean,
): TableContext['editPlaceOf'] {
  const { rows } = useRowStats();
  const refusal = useRefusal(cluster);
  const { key } = useDraft(cluster.id, parent, 'value', isValueRecord);
  return (path) => {
    if (!hasValues) return 'editor';
    const stored = drafts.read({ ...key, path });
    const record = isValueRecord(stored) ? stored : null;
    const listed = values.get(path);
    const { kind } = cellValueOf(rows.get(path), listed, record);
    if (kind === 'loading') return null;
    const isShown = kind === 'text' || kind === 'empty' || kind === 'null';
    return isShown && refusal('edit', 'at', path) === null && inPlaceText(listed!.node!, record) !== null
      ? 'cell'
      : 'editor';
  };
}

function useColumns(props: ChildrenTableProps, visible: readonly string[]): Columns {
  const { rows } = useRowStats();
  const [known, setKnown] = useState(noContents);
  // The Stats of the first rows arrive with the list, so the columns can be chosen before the visible range is known.
  const first = props.names.slice(0, firstRows).map((name) => rowPath(props.path, name));
  const contents = contentsWith(
    known,
    [...first, ...visible].map((child) => rows.get(child)),
  );
  if (contents !== known) setKnown(contents);
  const isMeasured = props.sizes !== null;
  const instances = props.instances?.layout;
  return useMemo(
    () =>
      instances === undefined
        ? columnsOf(contents, isMeasured)
        : { hasValues: false, figures: [], instances },
    [contents, isMeasured, instances],
  );
}

function useOrder({ path, names, sizes, instances }: ChildrenTableProps) {
  const [sort, setSort] = useChildSort(names.length, sizes !== null, instances?.layout);
  const byName = useChildOrder(path, names, instances === null ? sort : null, sizes);
  return { sort, setSort, names: useInstanceOrder(path, byName, sort, instances) };
}

function useNameWidth({ names, instances }: ChildrenTableProps): CSSProperties {
  const { addressPx, addressMinPx = 0, restMinPx = 0 } = instances?.layout ?? {};
  return useMemo(() => {
    // In a narrow table, the address column shrinks first, so that the other columns stay in view.
    const address = `clamp(${addressMinPx}px, 100cqw - ${restMinPx}px, ${addressPx}px)`;
    return {
      '--name-width': addressPx === undefined ? `${nameWidthPx(names)}px` : address,
      '--row-width': `${addressMinPx + restMinPx}px`,
    } as CSSProperties;
  }, [names, addressPx, addressMinPx, restMinPx]);
}

/** Renders only the visible rows. It is one tab stop. */
export function ChildrenTable(props: ChildrenTableProps) {
  const { cluster, path, deleted, sizes, instances } = props;
  const t = useTranslations('node.children');
  const id = useId();
  const grid = useRef<HTMLDivElement>(null);
  const { sort, setSort, names } = useOrder(props);
  const [cursor, setCursor] = useState<Cursor | null>(null);
  const cursorName = cursor?.name;
  const index = useMemo(
    () => (cursorName === undefined ? -1 : names.indexOf(cursorName)),
    [names, cursorName],
  );
  const { heightPx, indexes, first, last, scrollToIndex } = useRowWindow(grid, names.length, index);
  const visible = names
    .slice(Math.max(0, first - 1), last + 1 + rowsAhead)
    .map((name) => rowPath(path, name));
  const { rows } = useRowStats();
  const { pending } = useZnodeCommands();
  const columns = useColumns(props, visible);
  const values = useVisibleRows(
    cluster.id,
    visible,
    columns.hasValues,
    instances === null ? 'details' : 'current',
  );
  const editPlaceOf = useEditPlace(cluster, path, values, columns.hasValues);
  const pageRows = Math.max(1, last - first - 1);
  const { selected, onExit, handlers } = useTableInput({
    ...props,
    ...columns,
    names,
    index,
    setCursor,
    grid,
    pageRows,
    scrollToIndex,
    editPlaceOf,
  });
  const nameWidth = useNameWidth(props);
  return (
    <>
      {values.error !== null && <ErrorNote error={values.error} subject={path} className="m-2" />}
      <div
        ref={grid}
        role="grid"
        aria-label={t('label')}
        aria-rowcount={names.length + 1}
        aria-multiselectable
        aria-activedescendant={index < 0 ? undefined : `${id}-${index}`}
        tabIndex={0}
        {...handlers}
        style={nameWidth}
        className={cx(
          'group/grid @container min-h-0 grow overflow-auto select-none sm:*:min-w-(--row-width)',
          index < 0 ? 'focus-visible:-outline-offset-2' : 'focus-visible:outline-none',
        )}
      >
        <ChildrenHead sort={sort} onSort={setSort} count={names.length} columns={columns} />
        <div role="rowgroup" className="relative" style={{ height: names.length * heightPx }}>
          {indexes.map((at) => {
            const name = names[at]!;
            const child = rowPath(path, name);
            const isDeleted = deleted.includes(name);
            const instance = instances?.rowOf(name);
            return (
              <ChildRow
                key={name}
                {...{ heightPx, columns, isDeleted, instance }}
                isOverridden={isOverridden(instance, props.overrides)}
                cluster={cluster.id}
                path={child}
                id={`${id}-${at}`}
                index={at}
                around={namesAround(names, at)}
                row={isDeleted ? undefined : rows.get(child)}
                listed={values.get(child)}
                size={sizes !== null && Object.hasOwn(sizes, name) ? sizes[name] : undefined}
                pending={pending[child]}
                isProtected={rows.isProtected(child)}
                isActive={at === index}
                isSelected={selected.length > 0 ? selected.includes(child) : at === index}
                onExit={at === index && cursor!.isEditing ? onExit : null}
              />
            );
          })}
        </div>
      </div>
    </>
  );
}
