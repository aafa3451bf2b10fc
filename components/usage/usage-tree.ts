import type { UsageMeasure, UsageResult, UsageSize } from '@/lib/api/usage';
import { joinPath } from '@/lib/protocol/path';

export interface UsageNode extends UsageSize {
  readonly path: string;
  readonly name: string;
  /** The number of children, of which `known` may omit some. */
  readonly children: number;
  readonly known: UsageNode[];
}

export function usageTree(path: string, { total, children, descendants }: UsageResult): UsageNode {
  const root: UsageNode = { ...total, path, known: [] };
  const all: UsageNode[] = [];
  for (const row of [...children, ...descendants]) {
    const parent = 'parent' in row ? all[row.parent]! : root;
    const node = { ...row, path: joinPath(parent.path, row.name), known: [] };
    parent.known.push(node);
    all.push(node);
  }
  return root;
}

export const largestFirst = (nodes: readonly UsageNode[], by: UsageMeasure): UsageNode[] =>
  nodes.filter((node) => node[by] > 0).sort((left, right) => right[by] - left[by]);

/** Returns the deepest subtree that has more than half of the total, or else the largest child. */
export function mainSubtree(root: UsageNode, by: UsageMeasure): UsageNode | null {
  let [main] = largestFirst(root.known, by);
  if (main === undefined) return null;
  for (;;) {
    const next: UsageNode | undefined = main.known.find((node) => node[by] > root[by] / 2);
    if (next === undefined) return main;
    main = next;
  }
}

export const seriesColor = (rank: number): string => `var(--series-${(rank % 6) + 1})`;
