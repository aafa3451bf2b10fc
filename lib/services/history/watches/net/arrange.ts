import type { DifferenceGroup } from '@/lib/api/watch-differences';
import { ancestorPaths, isDescendant, isWithin, parentPath } from '@/lib/protocol/path';
import { lifted, type NetZnode, type Passing } from './net-changes';

/** Decides which znodes get a row of their own, so that a bulk change does not hide a single one. Pure. */

/** This many creations or deletions under one parent are grouped into one row. */
const groupMin = 10;
const passingGroupsMax = 5;

export interface Group extends DifferenceGroup {
  readonly znodes: readonly NetZnode[];
  /** For a `passing` group, the ids of the newest deletions. Such a group has no `znodes`. */
  readonly ids: readonly number[];
}

export interface Arranged {
  readonly znodes: readonly NetZnode[];
  readonly groups: readonly Group[];
}

/** Sorts by the first change, so that a busy znode does not jump to the top with each write. */
const newestFirst = (one: NetZnode, other: NetZnode): number => other.firstId - one.firstId;

function commonPath(znodes: readonly NetZnode[]): string {
  let common = znodes[0]!.path;
  for (const { path } of znodes) while (!isWithin(path, common)) common = parentPath(common);
  return common;
}

/** Groups znodes by parent. All znodes of a created or deleted subtree belong to the parent of its root. */
function byPlace(znodes: readonly NetZnode[]): (readonly NetZnode[])[] {
  const paths = new Set(znodes.map(({ path }) => path));
  const placeOf = ({ path }: NetZnode): string =>
    parentPath(ancestorPaths(path).find((one) => paths.has(one)) ?? path);
  return [...Map.groupBy(znodes, placeOf).values()];
}

/** Groups short-lived znodes by parent, and merges nested groups, because a lock's own parent is often short-lived too. */
function passingGroups(root: string, passing: ReadonlyMap<string, Passing>): Group[] {
  const few = [...lifted(passing, passingGroupsMax)];
  const topOf = ([path]: readonly [string, Passing]): string =>
    ancestorPaths(path).find((above) => isDescendant(above, root) && few.some(([one]) => one === above)) ??
    path;
  return [...Map.groupBy(few, topOf)].map(([path, parts]) => ({
    kind: 'passing' as const,
    path,
    znodes: [],
    count: parts.reduce((sum, [, { count }]) => sum + count, 0),
    ids: parts.flatMap(([, { ids }]) => ids).sort((one, other) => other - one),
  }));
}

/** Splits the differences into rows and groups. */
export function arrange(
  root: string,
  { different, same }: Readonly<Record<'different' | 'same', readonly NetZnode[]>>,
  passing: ReadonlyMap<string, Passing>,
): Arranged {
  const sorted = different.toSorted(newestFirst);
  const byKind = Map.groupBy(sorted, (one) =>
    one.existed === one.exists ? 'changed' : one.exists ? 'created' : 'deleted',
  );
  const groupOf = (kind: Group['kind'], path: string, znodes: readonly NetZnode[]): Group => ({
    kind,
    path,
    znodes,
    count: znodes.length,
    ids: [],
  });
  const singles: NetZnode[] = [];
  const groups: Group[] = [];
  for (const kind of ['deleted', 'created'] as const)
    for (const znodes of byPlace(byKind.get(kind) ?? []))
      if (znodes.length < groupMin) singles.push(...znodes);
      else groups.push(groupOf(kind, commonPath(znodes), znodes));
  if (same.length > 0) groups.push(groupOf('same', root, same.toSorted(newestFirst)));
  return {
    znodes: [...(byKind.get('changed') ?? []), ...singles.sort(newestFirst)],
    groups: [...groups, ...passingGroups(root, passing)],
  };
}
