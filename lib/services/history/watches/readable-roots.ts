import { exactChildren, type Visibility } from '@/lib/access/visibility';
import { ignoredPatterns, ignoredWithin, isIgnored } from '@/lib/api/ignored-paths';
import type { HistoryRoot } from '@/lib/data/history/reader';
import { joinPath } from '@/lib/protocol/path';
import { plainStatus, type WatchStatus } from '../recorder/watching/watch-status';
import { rootOf } from './matching';
import type { StoredWatch } from './watch-store';

/** Divides a watch into the parts that its owner may read. Pure. */

export const partsMax = 200;

export interface WatchParts {
  readonly roots: readonly HistoryRoot[];
  /**
   * The znodes whose children must be listed, because a role has a `*` there. They are listed once a minute, and earlier
   * changes of a new child are not reported.
   */
  readonly lists: readonly string[];
  /** What the owner may see. It filters the children in `lists`. */
  readonly visibility: Visibility;
  /** The watch needs more than `partsMax` roots and lists, and the rest are not watched. */
  readonly isCut: boolean;
}

/** Filters the stored list again, as roles may have changed. A child that a role names is watched before it exists. */
function listedChildren(visibility: Visibility, path: string, listed: readonly string[]): Set<string> {
  const named = visibility.children(path)?.literalNames ?? [];
  return new Set([...named, ...visibility.visibleChildren(path, listed)]);
}

/** If all children of a znode are readable, that znode is a root too, because only its watch reports new ones. */
export function readableParts(
  visibility: Visibility,
  watch: Pick<StoredWatch, 'path' | 'mode' | 'ignored' | 'listed'>,
): WatchParts {
  const parts = { roots: [] as HistoryRoot[], lists: [] as string[], visibility, isCut: false };
  const ignored = ignoredPatterns(watch.path, watch.ignored);
  const hasRoom = (): boolean => !(parts.isCut ||= parts.roots.length + parts.lists.length >= partsMax);
  const add = (path: string, depth: number): void => {
    if (hasRoom()) parts.roots.push({ path, depth, ignored: ignoredWithin(ignored, path) });
  };
  const visit = (path: string, depth: number, isCovered: boolean): void => {
    if (parts.isCut || isIgnored(ignored, path)) return;
    // No role can name a child `*` literally, so this path tests the permission for an arbitrary child.
    const anyChild = joinPath(path, '*');
    if (depth > 1 && visibility.seesBelow(anyChild)) return add(path, depth);
    const seesChildren = depth > 0 && visibility.sees(anyChild);
    if (seesChildren) add(path, 1);
    else if (!isCovered && visibility.sees(path)) add(path, 0);
    if (depth === 0 || (seesChildren && depth === 1)) return;
    const named = exactChildren(visibility, path);
    if (named === null && hasRoom()) parts.lists.push(path);
    for (const name of named ?? listedChildren(visibility, path, watch.listed[path] ?? []))
      visit(joinPath(path, name), depth - 1, seesChildren);
  };
  visit(watch.path, rootOf(watch).depth, false);
  return parts;
}

/** Takes the status of each root. A watch is denied only if all of them are. */
export function joinedStatus(all: readonly WatchStatus[], isCut: boolean): WatchStatus {
  const open = all.filter(({ state }) => state !== 'denied');
  if (open.length === 0) return all[0] ?? plainStatus('active');
  const sum = (name: 'znodes' | 'bytes' | 'readsPerMinute'): number | null =>
    open.some((one) => one[name] === null) ? null : open.reduce((total, one) => total + one[name]!, 0);
  const behind = open.flatMap(({ behindSince }) => behindSince ?? []);
  const cut = { what: 'changes', limit: partsMax, unit: 'znodes', isShared: false } as const;
  return {
    ...(open.find(({ state }) => state !== 'active') ?? open[0]!),
    znodes: sum('znodes'),
    bytes: sum('bytes'),
    readsPerMinute: sum('readsPerMinute'),
    behindSince: behind.length === 0 ? null : Math.min(...behind),
    unreadable: open.reduce((total, { unreadable }) => total + unreadable, all.length - open.length),
    leavesOut: isCut ? cut : (open.find(({ leavesOut }) => leavesOut !== null)?.leavesOut ?? null),
  };
}
