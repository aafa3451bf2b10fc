'use client';

import { useVirtualizer, type VirtualItem } from '@tanstack/react-virtual';
import {
  useCallback,
  useId,
  useImperativeHandle,
  useMemo,
  useRef,
  useState,
  type DragEvent,
  type RefObject,
} from 'react';
import { useTranslations } from 'use-intl';
import { lazyComponent } from '@/components/ui/lazy';
import { pointedIndex, useZnodeCommands } from '@/components/ui/znode-commands';
import { parentPath } from '@/lib/protocol/path';
import { useRowStats } from '@/lib/queries/live';
import type { RowStats } from '@/lib/queries/row-stats';
import { useZnodeClipboard } from '@/lib/queries/znode-clipboard';
import type { DraftMarks } from './draft-marks';
import { successorOf, type Marks } from './marks';
import { RenameField } from './rename-field';
import { shortNamesOf } from './short-packages';
import { matchIn } from './tree-filter';
import { namesAround, type Folder, type NodeRow, type TreeRow } from './tree-model';
import { TreeNodeRow, TreeNoteRow, indent, rowHeightPx } from './tree-row';
import { isOnZnode, useCursor } from './use-cursor';
import { useDrag } from './use-drag';
import { useMarks } from './use-marks';
import { useNameColumns } from './use-name-columns';
import { usePrefetch } from './use-prefetch';
import { useReveal } from './use-reveal';
import { indexOf, useTreeInput, type TreeHandlers } from './use-tree-input';
import { useVisibleWatches } from './use-visible-watches';

const MarksBar = lazyComponent(() => import('./marks-bar').then((module) => module.MarksBar));

const overscanRows = 24;

export interface TreeViewProps extends TreeHandlers {
  readonly cluster: string;
  readonly rows: readonly TreeRow[];
  readonly folders: ReadonlyMap<string, Folder>;
  /** Readable labels for znodes whose names are ids, by path. */
  readonly labels: Readonly<Record<string, string>>;
  readonly drafts: DraftMarks;
  readonly selected: string;
  readonly filter: string;
}

/**
 * The virtualized tree. The focus stays on the container and `aria-activedescendant` names the row, so that a row can
 * scroll out of view without losing the focus.
 */
export function TreeView(props: TreeViewProps) {
  const { rows, folders, selected } = props;
  const cursor = useCursor(selected);
  const current = isOnZnode(cursor) ? cursor.key : selected;
  const marking = useMarks(rows, folders, current);
  const clipboard = useZnodeClipboard();
  const cut = clipboard?.isCut === true && clipboard.cluster === props.cluster ? clipboard.paths : [];
  const { menu, treeFocus } = useZnodeCommands();
  const t = useTranslations('tree');
  const base = useId();
  const tree = useRef<HTMLDivElement>(null);
  const scroller = useRef<HTMLDivElement>(null);
  const { rows: stats, revision } = useRowStats();
  const activeIndex = useMemo(() => indexOf(rows, cursor.key), [rows, cursor.key]);
  // oxlint-disable-next-line react/incompatible-library -- its functions are called in this render only
  const virtualizer = useVirtualizer({
    count: rows.length,
    getScrollElement: () => scroller.current,
    estimateSize: () => rowHeightPx,
    overscan: overscanRows,
    getItemKey: (index) => keyOf(rows[index], index),
  });
  const items = virtualizer.getVirtualItems();
  const range = virtualizer.range;
  useVisibleWatches(rows, range?.startIndex ?? 0, range?.endIndex ?? 0, stats, revision);
  useReveal(props, scroller, virtualizer.scrollToIndex);
  const columnsAt = useNameColumns(scroller);
  const isLeaf = useCallback(
    (row: NodeRow) =>
      row.isDeleted === true || (!row.expanded && stats.get(row.path)?.stat?.numChildren === 0),
    [stats],
  );
  useImperativeHandle(treeFocus, () => ({
    successorOf: (paths) => (document.activeElement === tree.current ? successorOf(rows, paths) : null),
  }));
  const { scrollToIndex } = virtualizer;
  const focus = { cursor, activeIndex, scroller, scrollToIndex };
  const input = useTreeInput({ ...props, ...focus, stats, marking, isLeaf, hasCut: cut.length > 0 });
  const rowAt = (event: DragEvent): NodeRow | null => {
    const row = rows[pointedIndex(event)];
    return row?.kind === 'node' && row.isDeleted !== true ? row : null;
  };
  const drag = useDrag(rowAt, (path) => stats.get(path)?.stat?.numChildren !== 0 && props.onExpand([path]));
  // Until the shown znode has a row, the active row is one of its ancestors.
  const isAtShown = isOnZnode(cursor) && cursor.key === selected && rows[activeIndex]?.path === selected;
  const prefetch = usePrefetch(props.cluster, rows, isAtShown ? activeIndex : null);
  const menuRow = menu?.paths.length === 1 && 'x' in menu.anchor ? menu.paths[0]! : null;
  return (
    <>
      <div ref={scroller} className="relative h-full overflow-y-auto overscroll-contain" tabIndex={-1}>
        <div
          ref={tree}
          role="tree"
          aria-label={t('label')}
          aria-multiselectable
          tabIndex={0}
          aria-activedescendant={`${base}-${activeIndex}`}
          {...input}
          {...prefetch}
          {...drag.handlers}
          style={{ height: virtualizer.getTotalSize() }}
          className="group/tree relative min-h-full w-full outline-none select-none"
        >
          <Rows
            {...props}
            selected={current}
            base={base}
            items={items}
            stats={stats}
            activeIndex={activeIndex}
            marks={marking.marks}
            cut={cut}
            target={drag.over ?? menuRow}
            isLeaf={isLeaf}
            columnsAt={columnsAt}
          />
        </div>
        <RowRenamer rows={rows} folders={folders} tree={tree} />
      </div>
      {marking.marks.size > 0 && <MarksBar />}
    </>
  );
}

interface RowRenamerProps extends Pick<TreeViewProps, 'rows' | 'folders'> {
  readonly tree: RefObject<HTMLElement | null>;
}

/** Lays the field for a new name over its row. It is not part of the row, which is removed when it scrolls away. */
function RowRenamer({ rows, folders, tree }: RowRenamerProps) {
  const { rename, renameInTree } = useZnodeCommands();
  const [renamed, setRenamed] = useState<string | null>(null);
  const rowIndex = (path: string | null): number =>
    rows.findIndex((row) => row.kind === 'node' && row.path === path);
  useImperativeHandle(renameInTree, () => (path: string) => {
    const isOnScreen = rowIndex(path) >= 0 && tree.current?.offsetParent instanceof Element;
    if (isOnScreen) setRenamed(path);
    return isOnScreen;
  });
  if (renamed === null) return null;
  const index = rowIndex(renamed);
  const row = rows[index];
  if (row === undefined) {
    setRenamed(null);
    return null;
  }
  const onDone = (name: string | null): void => {
    tree.current?.focus({ preventScroll: true });
    setRenamed(null);
    if (name !== null) rename(renamed, name);
  };
  return (
    <div
      style={{ top: index * rowHeightPx, left: indent(row.level).paddingLeft }}
      className="absolute right-1 ml-9"
    >
      <RenameField
        key={renamed}
        path={renamed}
        siblings={folders.get(parentPath(renamed))?.names}
        onDone={onDone}
        onLeave={() => setRenamed(null)}
      />
    </div>
  );
}

interface RowsProps extends TreeViewProps {
  readonly base: string;
  readonly items: readonly VirtualItem[];
  readonly stats: RowStats;
  readonly activeIndex: number;
  readonly marks: Marks;
  readonly cut: readonly string[];
  readonly target: string | null;
  readonly isLeaf: (row: NodeRow) => boolean;
  readonly columnsAt: (level: number) => number;
}

function Rows({ base, items, stats, activeIndex, marks, cut, target, isLeaf, ...tree }: RowsProps) {
  const { rows, folders, selected, labels, drafts, filter, columnsAt } = tree;
  const { pending } = useZnodeCommands();
  const shortNameOf = useMemo(
    () => shortNamesOf(rows, folders, filter, columnsAt),
    [rows, folders, filter, columnsAt],
  );
  return items.map((item) => {
    const row = rows[item.index];
    if (row === undefined) return null;
    const shared = {
      id: `${base}-${item.index}`,
      index: item.index,
      active: item.index === activeIndex,
      top: item.start,
    };
    if (row.kind === 'note') return <TreeNoteRow key={item.key} row={row} {...shared} />;
    const folder = folders.get(row.path);
    return (
      <TreeNodeRow
        key={item.key}
        row={row}
        label={labels[row.path]}
        draft={drafts.get(row.path)}
        around={namesAround(rows, item.index, folders)}
        shortName={shortNameOf(row)}
        stat={stats.get(row.path)}
        match={matchIn(row.path, filter)}
        pending={pending[row.path]}
        isProtected={stats.isProtected(row.path)}
        hasPlaceholder={stats.hasPlaceholder(row.path)}
        leaf={isLeaf(row)}
        loading={row.expanded && folder?.total === null && folder.fault === null}
        shown={row.path === selected}
        // Without marked rows, the shown znode counts as selected.
        selected={marks.size === 0 ? row.path === selected : marks.has(row.path)}
        marked={marks.has(row.path)}
        isCut={cut.includes(row.path)}
        isTarget={row.path === target}
        {...shared}
      />
    );
  });
}

function keyOf(row: TreeRow | undefined, index: number): string | number {
  if (row === undefined) return index;
  return row.kind === 'node' ? row.path : `${row.path}\0${row.note}`;
}
