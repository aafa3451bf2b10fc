import type { DifferenceGroup, RegistryDifference } from '@/lib/api/watch-differences';
import { groupBy } from '@/lib/base/group-by';
import { registeredName } from '@/lib/base/registered-name';
import { ancestorPaths, isDescendant, isWithin, parentPath } from '@/lib/protocol/path';
import { lifted, type NetZnode, type Passing } from './net-changes';

/** Decides which znodes get a row of their own, so that a bulk change does not hide a single one. Pure. */

/** This many creations or deletions under one parent are grouped into one row. */
const groupMin = 10;
const passingGroupsMax = 5;
const namesMax = 20;

export interface Group extends DifferenceGroup {
  readonly znodes: readonly NetZnode[];
  /** For a `passing` group, the ids of the newest deletions. Such a group has no `znodes`. */
  readonly ids: readonly number[];
}

export interface Arranged {
  readonly znodes: readonly NetZnode[];
  readonly registries: readonly RegistryDifference[];
  readonly groups: readonly Group[];
}

/** Sorts by the first change, so that a busy znode does not jump to the top with each write. */
const newestFirst = (one: NetZnode, other: NetZnode): number => other.firstId - one.firstId;

function instanceOf({ path, isEphemeral, existed, exists }: NetZnode) {
  return existed === exists ? null : registeredName(path, isEphemeral);
}

function registryOf(path: string, instances: readonly NetZnode[]): RegistryDifference {
  const byName = groupBy(instances, (one) => JSON.stringify(instanceOf(one)));
  const names = { joined: new Set<string>(), left: new Set<string>(), again: new Set<string>() };
  for (const same of byName.values()) {
    const joined = same.some(({ exists }) => exists);
    const left = same.some(({ existed }) => existed);
    names[joined && left ? 'again' : joined ? 'joined' : 'left'].add(instanceOf(same[0]!)!.name);
  }
  const last = instances.reduce((one, other) => (other.lastId > one.lastId ? other : one));
  const named = (all: ReadonlySet<string>): string[] => [...all].sort().slice(0, namesMax);
  return {
    path,
    id: last.lastId,
    at: last.atMs,
    joined: named(names.joined),
    left: named(names.left),
    again: named(names.again),
    more: Object.values(names).reduce((sum, { size }) => sum + Math.max(0, size - namesMax), 0),
  };
}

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
  return [...groupBy(znodes, placeOf).values()];
}

/** Groups short-lived znodes by parent, and merges nested groups, because a lock's own parent is often short-lived too. */
function passingGroups(root: string, passing: ReadonlyMap<string, Passing>): Group[] {
  const few = [...lifted(passing, passingGroupsMax)];
  const topOf = ([path]: readonly [string, Passing]): string =>
    ancestorPaths(path).find((above) => isDescendant(above, root) && few.some(([one]) => one === above)) ??
    path;
  return [...groupBy(few, topOf)].map(([path, parts]) => ({
    kind: 'passing' as const,
    path,
    znodes: [],
    count: parts.reduce((sum, [, { count }]) => sum + count, 0),
    ids: parts.flatMap(([, { ids }]) => ids).sort((one, other) => other - one),
  }));
}

/** Splits the differences into rows and groups. Service instances, as chosen by `isInstance`, get one row per parent. */
export function arrange(
  root: string,
  { different, same }: Readonly<Record<'different' | 'same', readonly NetZnode[]>>,
  passing: ReadonlyMap<string, Passing>,
  isInstance = (znode: NetZnode): boolean => instanceOf(znode) !== null,
): Arranged {
  const sorted = different.toSorted(newestFirst);
  const byKind = groupBy(sorted, (one) => {
    if (isInstance(one)) return 'instance';
    return one.existed === one.exists ? 'changed' : one.exists ? 'created' : 'deleted';
  });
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
  const registries = [...groupBy(byKind.get('instance') ?? [], ({ path }) => parentPath(path))];
  return {
    znodes: [...(byKind.get('changed') ?? []), ...singles.sort(newestFirst)],
    registries: registries.map(([path, instances]) => registryOf(path, instances)),
    groups: [...groups, ...passingGroups(root, passing)],
  };
}
