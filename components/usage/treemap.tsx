'use client';

import {
  memo,
  useId,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  type KeyboardEvent,
  type ReactNode,
} from 'react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { ReadablePath, useReadablePath } from '@/components/ui/readable-path';
import { shortcutOf } from '@/components/ui/shortcuts';
import type { UsageMeasure } from '@/lib/api/usage';
import { parentPath } from '@/lib/protocol/path';
import { classNameAt } from '@/lib/base/dotted-names';
import { fitName } from '@/components/ui/fit-name';
import { neighbour, tileHeadPx, tilesOf, type Tile } from './treemap-layout';
import type { UsageNode } from './usage-tree';
import { useFigures } from './use-figures';

export interface TreemapProps {
  readonly root: UsageNode;
  readonly by: UsageMeasure;
  readonly onOpen: (path: string) => void;
}

const directions = { mapLeft: 'left', mapRight: 'right', mapUp: 'up', mapDown: 'down' } as const;
/** The share of a tile's colour in its background, by depth. All keep the text's contrast. */
const tints = [17, 28, 37, 44];

function useSize() {
  const ref = useRef<HTMLDivElement>(null);
  const [size, setSize] = useState({ width: 0, height: 0 });
  useLayoutEffect(() => {
    const element = ref.current!;
    const observer = new ResizeObserver(() =>
      setSize({ width: element.clientWidth, height: element.clientHeight }),
    );
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return [ref, size] as const;
}

/**
 * Draws each subtree with an area in proportion to its size. It is one tab stop, and arrow keys move between tiles. The
 * treemap of Recharts has no keyboard support.
 */
export function Treemap({ root, by, onOpen, empty }: TreemapProps & { readonly empty: ReactNode }) {
  const t = useTranslations('usage.map');
  const id = useId();
  const [ref, size] = useSize();
  const tiles = useMemo(
    () => (size.width === 0 ? [] : tilesOf(root, by, { x: 0, y: 0, ...size })),
    [root, by, size],
  );
  const [chosen, setChosen] = useState<string | null>(null);
  const [pointed, setPointed] = useState<Tile | null>(null);
  const [hasKeyFocus, setHasKeyFocus] = useState(false);
  const keyOf = ({ node, parent }: Tile): string => node?.path ?? `${parent.path}//`;
  const active = Math.max(
    0,
    tiles.findIndex((tile) => keyOf(tile) === chosen),
  );
  const onKey = (event: KeyboardEvent): void => {
    const shortcut = shortcutOf(event, 'treemap');
    if (shortcut === null || event.target !== event.currentTarget) return;
    event.preventDefault();
    setPointed(null);
    setHasKeyFocus(true);
    const tile = tiles[active];
    if (shortcut === 'mapParent') {
      setChosen(root.path);
      if (root.path !== '/') onOpen(parentPath(root.path));
    } else if (tile === undefined) return;
    else if (shortcut !== 'mapOpen') setChosen(keyOf(tiles[neighbour(tiles, active, directions[shortcut])]!));
    else if (tile.node !== null) onOpen(tile.node.path);
  };
  const described = pointed ?? (hasKeyFocus ? tiles[active] : undefined);
  return (
    <>
      <div
        ref={ref}
        role={tiles.length > 0 ? 'listbox' : 'group'}
        tabIndex={0}
        aria-label={t('label')}
        aria-activedescendant={tiles.length > 0 ? `${id}-${active}` : undefined}
        onKeyDown={onKey}
        onFocus={({ currentTarget }) => setHasKeyFocus(currentTarget.matches(':focus-visible'))}
        onBlur={() => setHasKeyFocus(false)}
        onPointerLeave={() => setPointed(null)}
        className={cx(
          'relative min-h-0 grow overflow-hidden select-none',
          tiles.length > 0 && 'outline-none',
        )}
      >
        {tiles.length === 0 && size.width > 0 && empty}
        {tiles.map((tile, index) => (
          <TileView
            key={keyOf(tile)}
            id={`${id}-${index}`}
            {...{ tile, by, onOpen }}
            depth={0}
            isActive={hasKeyFocus && index === active}
            onPoint={setPointed}
          />
        ))}
      </div>
      <p
        aria-hidden
        className="tnum flex h-7 shrink-0 items-end gap-3 px-1 pb-0.5 text-xs whitespace-nowrap text-ink-3"
      >
        {described === undefined || !described.parent.path.startsWith(root.path) ? (
          <span className="truncate">{tiles.length > 0 && t('hint')}</span>
        ) : (
          <Description tile={described} root={root} by={by} />
        )}
      </p>
    </>
  );
}

function Description({ tile, root, by }: { readonly tile: Tile } & Omit<TreemapProps, 'onOpen'>) {
  const t = useTranslations('usage.map');
  const { amount, share, size } = useFigures();
  const { node, parent, value } = tile;
  return (
    <>
      <span className="truncate font-mono text-ink">
        <ReadablePath path={(node ?? parent).path} />
      </span>
      <span className="text-ink-2">
        {node === null ? `${t(restKey(by))}: ${amount(by, value)}` : size(node)}
      </span>
      <span className="ml-auto font-medium text-ink">{share(value, root[by])}</span>
    </>
  );
}

const restKey = (by: UsageMeasure) => (by === 'bytes' ? 'restAndValue' : 'rest');

interface TileProps extends Omit<TreemapProps, 'root'> {
  readonly tile: Tile;
  readonly depth: number;
  /** Only the tiles of the first level are options. */
  readonly id?: string;
  readonly isActive?: boolean;
  readonly onPoint: (tile: Tile | null) => void;
}

const TileView = memo(function TileView({ tile, id, isActive = false, depth, ...shared }: TileProps) {
  const t = useTranslations('usage.map');
  const readable = useReadablePath();
  const { amount, size } = useFigures();
  const { node, parent, value, color, x, y, width, height, tiles } = tile;
  const { by, onOpen, onPoint } = shared;
  const tint = (percent: number): string => `color-mix(in oklab, ${color} ${percent}%, var(--surface))`;
  const percent = tints[tiles.length === 0 ? Math.max(1, depth) : depth]!;
  const name =
    node === null ? t(restKey(by)) : readable(node.path.slice(parent.path.length).replace(/^\//, ''));

  const label = `${name}: ${node === null ? amount(by, value) : size(node)}`;
  return (
    // The map handles the keyboard. This click is the pointer's equivalent of Enter.
    <div
      {...(id === undefined
        ? { 'aria-hidden': true }
        : { id, role: 'option', 'aria-selected': isActive, 'aria-label': label })}
      onPointerOver={(event) => {
        event.stopPropagation();
        onPoint(tile);
      }}
      onClick={(event) => {
        event.stopPropagation();
        onPoint(null);
        if (depth > 0 && (node === null || node.children === 0)) onOpen(parent.path);
        else if (node !== null) onOpen(node.path);
      }}
      style={{
        left: x + 1,
        top: y + 1,
        width: Math.max(1, width - 2),
        height: Math.max(1, height - 2),
        color,
        backgroundColor: tint(node === null ? 12 + 4 * depth : percent),
        backgroundImage:
          node === null
            ? `repeating-linear-gradient(135deg, ${tint(percent + 4)} 0 1px, transparent 1px 6px)`
            : undefined,
      }}
      className={cx(
        'absolute overflow-hidden rounded-[4px] -outline-offset-2 outline-current forced-colors:border',
        (node !== null || depth > 0) && 'cursor-pointer [&:hover:not(:has(div:hover))]:outline-2',
        isActive && '!outline-2 !outline-ink',
      )}
    >
      <TileLabel {...{ tile, name }} figure={amount(by, value)} isTop={depth === 0} />
      {tiles.map((inner) => (
        <TileView key={inner.node?.path ?? ''} tile={inner} depth={depth + 1} {...shared} />
      ))}
    </div>
  );
});

const characterPx = 7.3;
const linePx = 18;
const nameLinesMax = 3;

interface LabelProps {
  readonly tile: Tile;
  readonly name: string;
  readonly figure: string;
  readonly isTop: boolean;
}

/** Classes share their package and their last word, so a small tile has the start of the class name. */
function tileName(name: string, room: number): string {
  const className = classNameAt(name) > 0 ? name.slice(classNameAt(name)) : '';
  if (className.length < room) return fitName(name, [], (text) => text.length <= room);
  return className.length === room ? className : `${className.slice(0, room - 1)}…`;
}

/** Shows as much as fits. A figure is never cut. */
function TileLabel({ tile: { node, tiles, width, height }, name, figure, isTop }: LabelProps) {
  const t = useTranslations('usage.map');
  const room = Math.floor((width - 12) / characterPx);
  if (room < 4 || height < tileHeadPx) return null;
  const isStacked = tiles.length === 0 && height >= 44;
  const hasFigure = figure.length + (isStacked ? 0 : name.length + 1) <= room;
  const isLarge = isStacked && room >= 20 && height >= 96;
  const freeLines = isStacked ? Math.floor((height - (isLarge ? 60 : 26)) / linePx) : 1;
  const nameRoom = room * Math.min(freeLines, nameLinesMax);
  return (
    <span
      className={cx(
        'pointer-events-none flex px-[5px] pt-[3px] text-xs whitespace-nowrap text-ink',
        isStacked ? 'flex-col' : 'gap-2',
      )}
    >
      <span
        className={cx(
          node !== null && freeLines > 1 ? 'break-all whitespace-normal' : 'truncate',
          node !== null && 'font-mono',
          isTop && 'font-semibold',
        )}
      >
        {node === null ? name : tileName(name, nameRoom)}
      </span>
      {hasFigure && <span className={cx('tnum', isLarge && 'text-xl font-semibold')}>{figure}</span>}
      {isLarge && node !== null && node.children > 0 && t('children', { count: node.children })}
    </span>
  );
}
