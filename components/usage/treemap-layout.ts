import type { UsageMeasure } from '@/lib/api/usage';
import { largestFirst, seriesColor, type UsageNode } from './usage-tree';

/** Lays out a squarified treemap (Bruls, Huizing and van Wijk), in pixels. */

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface Tile extends Box {
  /** Null for the parent's own value together with the children that are too small to draw. */
  readonly node: UsageNode | null;
  readonly parent: UsageNode;
  readonly value: number;
  readonly color: string;
  /** Their boxes are relative to this one. */
  readonly tiles: readonly Tile[];
}

export const tileHeadPx = 22;
const paddingPx = 3;
const areaMinPx = 220;
const nestedMin = { width: 64, height: 56 };
const depthMax = 4;

/** Divides the box in proportion to the values, which are positive and mostly descending. */
export function squarify(values: readonly number[], box: Box): Box[] {
  const scale = (box.width * box.height) / values.reduce((sum, value) => sum + value, 0);
  const areas = values.map((value) => value * scale);
  const boxes: Box[] = [];
  let { x, y, width, height } = box;
  for (let from = 0; from < areas.length;) {
    const side = Math.min(width, height);
    let to = from;
    let sum = 0;
    let least = Infinity;
    let most = 0;
    let worst = Infinity;
    for (; to < areas.length; to += 1) {
      const area = areas[to]!;
      least = Math.min(least, area);
      most = Math.max(most, area);
      const thickness = (sum + area) / side;
      const ratio = Math.max(most / thickness ** 2, thickness ** 2 / least);
      if (ratio > worst) break;
      sum = sum + area;
      worst = ratio;
    }
    const thickness = sum / side;
    const isColumn = width >= height;
    let offset = 0;
    for (const area of areas.slice(from, to)) {
      const length = area / thickness;
      boxes.push(
        isColumn
          ? { x, y: y + offset, width: thickness, height: length }
          : { x: x + offset, y, width: length, height: thickness },
      );
      offset += length;
    }
    if (isColumn) {
      x = x + thickness;
      width = width - thickness;
    } else {
      y = y + thickness;
      height = height - thickness;
    }
    from = to;
  }
  return boxes;
}

/** Follows only children, which would otherwise be drawn as frames around one tile. */
function endOfChain(top: UsageNode, by: UsageMeasure): UsageNode {
  let node = top;
  for (;;) {
    const [only] = node.known;
    if (node.children !== 1 || only === undefined || only[by] < 0.99 * top[by]) return node;
    node = only;
  }
}

/** `color` is null if each child gets a colour of its own. */
export function tilesOf(
  parent: UsageNode,
  by: UsageMeasure,
  box: Box,
  color: string | null = null,
  depth = 1,
): Tile[] {
  const total = parent[by];
  const nodes = largestFirst(parent.known, by).filter(
    (node) => (node[by] / total) * box.width * box.height >= areaMinPx,
  );
  if (nodes.length === 0) return [];
  // The parent counts as one znode, which needs no tile.
  const rest = nodes.reduce((left, node) => left - node[by], total - (by === 'znodes' ? 1 : 0));
  const values = [...nodes.map((node) => node[by]), ...(rest > 0 ? [rest] : [])];
  return squarify(values, box).map((place, rank): Tile => {
    const node = rank === nodes.length ? null : depth === 1 ? nodes[rank]! : endOfChain(nodes[rank]!, by);
    const own = color ?? (node === null ? 'var(--control)' : seriesColor(rank));
    const tile = { ...place, node, parent, value: node?.[by] ?? rest, color: own, tiles: [] };
    if (
      node === null ||
      depth === depthMax ||
      place.width < nestedMin.width ||
      place.height < nestedMin.height
    )
      return tile;
    const inner = {
      x: paddingPx,
      y: tileHeadPx,
      width: place.width - 2 * paddingPx - 2,
      height: place.height - tileHeadPx - paddingPx - 2,
    };
    // A subtree that fills the map would give it a single colour.
    const fillsMap = color === null && node[by] > 0.85 * total && node.children <= 24;
    const tiles = tilesOf(node, by, inner, fillsMap ? null : own, depth + 1);
    // Equal tiles of one znode each would only repeat their parent's count.
    return by !== 'bytes' && tiles.every(({ value }) => value === 1) ? tile : { ...tile, tiles };
  });
}

export type Direction = 'left' | 'right' | 'up' | 'down';

/** Returns the index of the box that borders on another in a direction, or the same index at the edge. */
export function neighbour(boxes: readonly Box[], index: number, direction: Direction): number {
  const isAcross = direction === 'left' || direction === 'right';
  const spans = ({ x, y, width, height }: Box) =>
    isAcross
      ? { from: x, to: x + width, low: y, high: y + height }
      : { from: y, to: y + height, low: x, high: x + width };
  const own = spans(boxes[index]!);
  const found = boxes.findIndex((box, at) => {
    const other = spans(box);
    const gap = direction === 'right' || direction === 'down' ? other.from - own.to : own.from - other.to;
    return (
      at !== index &&
      Math.abs(gap) < 0.01 &&
      Math.min(own.high, other.high) - Math.max(own.low, other.low) > 0.01
    );
  });
  return found < 0 ? index : found;
}
