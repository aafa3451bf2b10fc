import { nodeName, parentPath } from '@/lib/protocol/path';
import type { FoundZnodes } from './tree-filter';

const byName = new Intl.Collator('en', { numeric: true }).compare;

export function foundZnodesOf(paths: readonly string[]): FoundZnodes {
  const names = new Map<string, Set<string>>();
  for (const found of paths) {
    for (let path = found; path !== '/'; path = parentPath(path)) {
      const parent = parentPath(path);
      names.set(parent, (names.get(parent) ?? new Set<string>()).add(nodeName(path)));
    }
  }
  const sorted = [...names].map(([parent, set]) => [parent, [...set].sort(byName)] as const);
  return { paths: new Set(paths), names: new Map(sorted) };
}
