'use client';

import { Menu } from '@base-ui/react/menu';
import {
  CheckSquare,
  ChevronDown,
  ChevronRight,
  Copy,
  FilePlus2,
  RotateCw,
  SquareArrowOutUpRight,
  Trash2,
  type LucideIcon,
} from 'lucide-react';
import { useMemo, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Action } from '@/components/ui/actions';
import { cx } from '@/components/ui/cx';
import { copyText } from '@/components/ui/values';
import { isSystem } from '@/lib/protocol/path';

import type { TreeRow, NodeRow } from './tree-model';
import type { Marking } from './use-marks';

export interface TreeMenuActions {
  readonly open: (path: string) => void;
  readonly refresh: (path: string) => void;
  readonly watch: (path: string) => readonly Action[];
  readonly create: (path: string) => void;
  /** Returns why no child can be created, or null if one can. */
  readonly createRefusal: (path: string) => string | null;
  readonly remove: (path: string) => void;
  readonly removeRefusal: (path: string) => string | null;
}

export interface TreeMenuProps {
  readonly rows: readonly TreeRow[];
  readonly activeIndex: number;
  readonly actions: TreeMenuActions;
  readonly isLeaf: (row: NodeRow) => boolean;
  readonly onExpand: (paths: readonly string[]) => void;
  readonly onCollapse: (path: string) => void;
  readonly marking: Marking;
  readonly children: ReactNode;
}

/** The row whose menu is open, and the menu's screen position. */
export interface MenuTarget {
  readonly row: NodeRow;
  readonly x: number;
  readonly y: number;
}

export interface RowMenuProps extends Omit<TreeMenuProps, 'children'> {
  readonly target: MenuTarget;
  readonly open: boolean;
  readonly onOpenChange: (open: boolean) => void;
}

export function RowMenu({ target, open, onOpenChange, actions, marking, ...props }: RowMenuProps) {
  const t = useTranslations('tree.menu');
  const { row, x, y } = target;
  const anchor = useMemo(() => ({ getBoundingClientRect: () => new DOMRect(x, y, 0, 0) }), [x, y]);
  return (
    <Menu.Root open={open} onOpenChange={onOpenChange}>
      <Menu.Portal>
        <Menu.Positioner anchor={anchor} align="start" className="z-50">
          <Menu.Popup
            aria-label={row.path}
            className="pop min-w-44 rounded-base bg-surface p-1 shadow-lift outline-none"
          >
            <Item icon={SquareArrowOutUpRight} onSelect={() => actions.open(row.path)}>
              {t('open')}
            </Item>
            {!props.isLeaf(row) && (
              <Item
                icon={row.expanded ? ChevronDown : ChevronRight}
                onSelect={() => (row.expanded ? props.onCollapse(row.path) : props.onExpand([row.path]))}
              >
                {row.expanded ? t('collapse') : t('expand')}
              </Item>
            )}
            {row.path !== '/' && (
              <Item icon={CheckSquare} onSelect={() => marking.toggle(row.path)}>
                {marking.marks.has(row.path) ? t('unmark') : t('mark')}
              </Item>
            )}
            <Item icon={RotateCw} onSelect={() => actions.refresh(row.path)}>
              {t('refresh')}
            </Item>
            <Separator />
            <Item icon={Copy} onSelect={() => void copyText(row.path)}>
              {t('copyPath')}
            </Item>
            <Item icon={Copy} onSelect={() => void copyText(row.name)}>
              {t('copyName')}
            </Item>
            <Separator />
            {actions.watch(row.path).map(({ id, icon, label, disabled, hint, run }) => (
              <Item
                key={id}
                icon={icon}
                disabled={disabled}
                refused={disabled === true ? hint : null}
                onSelect={run}
              >
                {label}
              </Item>
            ))}
            <Separator />
            <Item
              icon={FilePlus2}
              refused={actions.createRefusal(row.path)}
              onSelect={() => actions.create(row.path)}
            >
              {t('create')}
            </Item>
            <Item
              icon={Trash2}
              danger
              disabled={row.path === '/' || isSystem(row.path)}
              refused={actions.removeRefusal(row.path)}
              onSelect={() => actions.remove(row.path)}
            >
              {t('delete')}…
            </Item>
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.Root>
  );
}

interface ItemProps {
  readonly icon: LucideIcon;
  readonly onSelect: () => void;
  readonly disabled?: boolean;
  /** Why the item is not available. A reason also disables it. */
  readonly refused?: string | null;
  readonly danger?: boolean;
  readonly children: ReactNode;
}

function Item({ icon: Icon, onSelect, refused = null, danger = false, children, ...props }: ItemProps) {
  const disabled = props.disabled === true || refused !== null;
  return (
    <Menu.Item
      disabled={disabled}
      title={refused ?? undefined}
      onClick={onSelect}
      className={cx(
        'flex min-h-7 cursor-default items-center gap-2 rounded-base px-2 text-sm outline-none select-none data-disabled:text-ink-3 data-highlighted:bg-hover',
        danger && !disabled && 'text-danger-text',
      )}
    >
      <Icon aria-hidden size={14} />
      {children}
    </Menu.Item>
  );
}

function Separator() {
  return <Menu.Separator className="my-1 h-px bg-line" />;
}
