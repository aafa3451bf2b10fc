import { expect, test } from 'vitest';
import { neighbour, squarify, tilesOf } from '@/components/usage/treemap-layout';
import type { UsageNode } from '@/components/usage/usage-tree';
import { Random } from '../sim/random';

test('a parent of single znodes is one tile, unless their sizes are shown', () => {
  const node = (path: string, known: UsageNode[] = []): UsageNode => {
    const znodes = known.reduce((sum, child) => sum + child.znodes, 1);
    return { path, name: path, known, children: known.length, znodes, bytes: 10 * znodes, ephemerals: 0 };
  };
  const root = node('/', [node('/a', [node('/a/x'), node('/a/y')])]);
  const inner = (by: 'znodes' | 'bytes') =>
    tilesOf(root, by, { x: 0, y: 0, width: 800, height: 400 })[0]!.tiles.flatMap(
      (tile) => tile.node?.path ?? [],
    );
  expect(inner('znodes')).toEqual([]);
  expect(inner('bytes')).toEqual(['/a/x', '/a/y']);
});

test.each([1, 2, 3, 4, 5])(
  'tiles fill the map in proportion, and arrow keys reach each one (seed %i)',
  (seed) => {
    const random = new Random(seed);
    const values = Array.from({ length: random.int(1, 60) }, () => random.int(1, 30) ** 2).sort(
      (a, b) => b - a,
    );
    const width = random.int(300, 1_200);
    const height = 400;
    const boxes = squarify(values, { x: 0, y: 0, width, height });
    const total = values.reduce((sum, value) => sum + value);
    const overlap = (from: number, length: number, other: number, otherLength: number) =>
      Math.max(0, Math.min(from + length, other + otherLength) - Math.max(from, other));
    boxes.forEach((box, index) => {
      const inside = overlap(box.x, box.width, 0, width) * overlap(box.y, box.height, 0, height);
      expect(inside / (width * height)).toBeCloseTo(values[index]! / total, 8);
      for (const other of boxes.slice(0, index))
        expect(
          overlap(box.x, box.width, other.x, other.width) * overlap(box.y, box.height, other.y, other.height),
        ).toBeCloseTo(0);
    });
    const reached = new Set([0]);
    for (const index of reached)
      for (const direction of ['left', 'right', 'up', 'down'] as const)
        reached.add(neighbour(boxes, index, direction));
    expect(reached.size).toBe(values.length);
  },
);
