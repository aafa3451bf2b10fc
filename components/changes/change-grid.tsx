'use client';

import { EyeOff } from 'lucide-react';
import { useId, useMemo, useRef, useState, type KeyboardEvent, type MouseEvent } from 'react';
import { useTranslations } from 'use-intl';
import {
  groupChanges,
  groupOfOne,
  isGap,
  shareHeading,
  type ChangeGroup,
  type LoadedChanges,
} from '@/components/change-row/group-changes';
import { GroupRow } from '@/components/change-row/group-row';
import { cx } from '@/components/ui/cx';
import { useReadablePath } from '@/components/ui/readable-path';
import type { ChangeRow } from '@/lib/api/changes';
import { parentPath } from '@/lib/protocol/path';
import { useCluster } from '@/lib/queries/clusters';
import { useVirtualRows } from './use-virtual-rows';

export interface ChangeGridProps extends LoadedChanges {
  readonly cluster: string;
  readonly label: string;
  /** All rows belong to one znode. */
  readonly isOnePath?: boolean;
  readonly openId: number | null;
  readonly onChange: (id: number) => void;
  readonly onPath: (path: string) => void;
  readonly onHide?: ((path: string) => void) | undefined;
  readonly onScrolled: (isScrolled: boolean) => void;
}

interface Line {
  readonly group: ChangeGroup;
  /** The key of the expanded group that this line belongs to. */
  readonly parent: string | null;
}

function linesOf(groups: readonly ChangeGroup[], expanded: ReadonlySet<string>): Line[] {
  return groups.flatMap((group) => {
    const items = group.kind !== 'single' && expanded.has(group.key) ? group.items : [];
    return [
      { group, parent: null },
      ...items.map((item) => ({ group: groupOfOne(item), parent: group.key })),
    ];
  });
}

/** A long block repeats its time and path, so that a scrolled list still shows them. */
const headingEvery = 8;

const isContinued = (lines: readonly Line[], index: number): boolean =>
  index % headingEvery > 0 &&
  index < lines.length &&
  shareHeading(lines[index - 1]!.group, lines[index]!.group);

const steps: Readonly<Record<string, number>> = {
  ArrowDown: 1,
  ArrowUp: -1,
  PageDown: 15,
  PageUp: -15,
  Home: -Infinity,
  End: Infinity,
};

/**
 * Lists changes in groups, newest first. Up and Down move through the rows, Right and Left expand and collapse a group,
 * and Enter opens a change. A watch event has no details, so it opens its znode.
 */
export function ChangeGrid(props: ChangeGridProps) {
  const { label, items, onChange, onPath, onScrolled } = props;
  const id = useId();
  const scroller = useRef<HTMLDivElement>(null);
  const [expanded, setExpanded] = useState<ReadonlySet<string>>(new Set());
  const [activeKey, setActiveKey] = useState<string | null>(null);
  // Rows that exist when the list opens are not highlighted as new.
  const [openedWith] = useState(items[0]?.at ?? 0);
  const lines = useMemo(() => linesOf(groupChanges(items), expanded), [items, expanded]);
  const keys = useMemo(() => lines.map(({ group }) => group.key), [lines]);
  const rows = useVirtualRows(scroller, keys);
  const active = keys.indexOf(activeKey ?? '');
  const expand = (key: string, isOpen: boolean): void =>
    setExpanded(new Set(isOpen ? [...expanded, key] : [...expanded].filter((one) => one !== key)));
  const open = ({ key, items: [item] }: ChangeGroup): void => {
    setActiveKey(key);
    if (item.kind === 'seen') onPath(item.row.event.path);
    else if (item.kind === 'made' && !isGap(item)) onChange(item.change.id);
  };
  const moveTo = (index: number): void => {
    setActiveKey(keys[index] ?? null);
    rows.scrollTo(index);
  };
  const onKey = (event: KeyboardEvent): void => {
    if (event.target !== event.currentTarget || event.altKey || event.ctrlKey || event.metaKey) return;
    const line = lines[active];
    const step = steps[event.key];
    if (step !== undefined) moveTo(Math.max(0, Math.min(keys.length - 1, active + step)));
    else if (line === undefined) return;
    else if (event.key === 'Enter') open(line.group);
    else if (event.key === 'ArrowLeft' && line.parent !== null) moveTo(keys.indexOf(line.parent));
    else if (event.key === 'ArrowLeft' || event.key === 'ArrowRight')
      expand(line.group.key, event.key === 'ArrowRight');
    else return;
    event.preventDefault();
  };
  return (
    <div
      ref={scroller}
      role="grid"
      aria-label={label}
      aria-rowcount={lines.length}
      aria-activedescendant={rows.indexes.includes(active) ? `${id}-${active}` : undefined}
      tabIndex={0}
      onKeyDown={onKey}
      onScroll={({ currentTarget }) => onScrolled(currentTarget.scrollTop > 0)}
      className={cx(
        'group/grid @container h-full overflow-x-hidden overflow-y-auto [overflow-anchor:none]',
        active < 0 ? 'focus-visible:-outline-offset-2' : 'focus-visible:outline-none',
      )}
    >
      <div role="rowgroup" className="relative" style={{ height: rows.totalPx }}>
        {rows.indexes.map((index) => (
          <GridRow
            key={keys[index]}
            grid={props}
            id={`${id}-${index}`}
            line={lines[index]!}
            index={index}
            heightPx={rows.heightPx}
            isActive={index === active}
            isContinued={isContinued(lines, index)}
            hasBorder={!isContinued(lines, index + 1)}
            isNew={index === 0 && lines[0]!.group.items[0].at > openedWith}
            isExpanded={expanded.has(keys[index]!)}
            onExpand={expand}
            onOpen={open}
          />
        ))}
      </div>
    </div>
  );
}

interface GridRowProps {
  readonly grid: ChangeGridProps;
  readonly id: string;
  readonly line: Line;
  readonly index: number;
  readonly heightPx: number;
  readonly isActive: boolean;
  readonly isNew: boolean;
  readonly isContinued: boolean;
  readonly hasBorder: boolean;
  readonly isExpanded: boolean;
  readonly onExpand: (key: string, isOpen: boolean) => void;
  readonly onOpen: (group: ChangeGroup) => void;
}

function GridRow({ grid, id, line, index, heightPx, isExpanded, onExpand, onOpen, ...state }: GridRowProps) {
  const { cluster, isOnePath = false, openId } = grid;
  const { group, parent } = line;
  const [item] = group.items;
  const isOpen = item.kind === 'made' && item.change.id === openId;
  const onClick = ({ target }: MouseEvent): void => {
    if ((target as Element).closest('a, button') === null) onOpen(group);
  };
  return (
    // The grid handles the keyboard. This click is the pointer's equivalent of Enter.
    <div
      id={id}
      role="row"
      aria-rowindex={index + 1}
      aria-selected={isOpen}
      data-glow={state.isNew ? '' : undefined}
      onClick={onClick}
      style={{ height: heightPx, transform: `translateY(${index * heightPx}px)` }}
      className={cx(
        'group/row absolute top-0 left-0 w-full overflow-hidden',
        state.hasBorder && 'border-b border-line',
        !isGap(item) && 'cursor-pointer hover:bg-hover',
        isOpen ? '!bg-selected' : parent !== null && 'bg-sunken',
        state.isActive &&
          'group-focus-visible/grid:outline-2 group-focus-visible/grid:-outline-offset-2 group-focus-visible/grid:outline-accent-text',
      )}
    >
      <div role="gridcell">
        <GroupRow
          cluster={cluster}
          group={group}
          without={isOnePath ? 'subject' : undefined}
          isNested={parent !== null}
          isContinued={state.isContinued}
          loaded={grid}
          expanded={isExpanded}
          onToggle={() => onExpand(group.key, !isExpanded)}
          actions={<HoverActions grid={grid} group={group} />}
        />
      </div>
    </div>
  );
}

/** Shortcuts for the pointer. The details of a change have the same actions. */
function HoverActions({ grid, group }: { readonly grid: ChangeGridProps; readonly group: ChangeGroup }) {
  const t = useTranslations('changes');
  const readable = useReadablePath();
  const mayChange = useCluster(grid.cluster)?.refusesChanges === null;
  const { subject, items } = group;
  const path = items.length > 1 && subject.endsWith('*') ? parentPath(subject) : subject;
  const { onHide } = grid;
  return (
    <span className="hidden shrink-0 items-center gap-2 @min-[640px]:group-hover/row:flex">
      {onHide !== undefined && group.kind !== 'instance' && /^\/./.test(path) && (
        <button
          type="button"
          tabIndex={-1}
          aria-label={t('hide.path', { path: readable(path) })}
          title={t('hide.path', { path: readable(path) })}
          onClick={() => onHide(path)}
          className="flex size-6 items-center justify-center rounded-base text-ink-3 hover:bg-selected hover:text-ink"
        >
          <EyeOff aria-hidden size={14} />
        </button>
      )}
      {mayChange && group.kind !== 'instance' && items[0].kind === 'made' && mayUndo(items[0].change) && (
        <span className="font-medium text-accent-text">{t('undoIt')}</span>
      )}
    </span>
  );
}

/** Whether the details may offer an undo; they also check the znode. A bulk change is undone through its job. */
function mayUndo({ kind, items, job, recorded }: ChangeRow): boolean {
  const isKept = (items === null || job !== null) && recorded?.sessionEnded !== true;
  return isKept && !['reconfig', 'command', 'restart', 'counter'].includes(kind);
}
