import { exactChildren, type Visibility } from '@/lib/access/visibility';
import type { WatchTarget, ZnodeEvent } from '@/lib/api/live';
import { joinPath } from '@/lib/protocol/path';

/** Filters events and watch targets for a user who sees only part of the tree. */

/**
 * Returns the event as the user may see it, or null. If only a znode's name is visible, only its creation and deletion
 * are reported. Changes of a list with hidden children are dropped, because they would reveal those.
 */
export function visibleEvent(visibility: Visibility, event: ZnodeEvent): ZnodeEvent | null {
  const { path, kind } = event;
  if (visibility.seesBelow(path)) return event;
  if (kind === 'childrenChanged')
    return visibility.showsName(path) && visibility.children(path) === null
      ? { ...event, stat: null, zxid: null }
      : null;
  if (visibility.sees(path)) return { ...event, stat: null };
  const isNameEvent = kind === 'created' || kind === 'deleted';
  return isNameEvent && visibility.showsName(path) ? { ...event, stat: null, zxid: null } : null;
}

/** Whether a prefix selects the visible children, so that only a comparison of lists shows their changes. */
export function needsChildDiffs(visibility: Visibility, path: string): boolean {
  return visibility.children(path)?.exactNames === null;
}

/** Returns the event of a list in which these children were added or removed, or null if the user must not get it. */
export function visibleChildDiff(
  visibility: Visibility,
  event: ZnodeEvent,
  changed: readonly string[],
): ZnodeEvent | null {
  const { path } = event;
  return needsChildDiffs(visibility, path) && visibility.visibleChildren(path, changed).length > 0
    ? event
    : null;
}

/**
 * Replaces a partly visible target with targets for the children that the roles name, which report their own creation
 * and deletion. Returns nothing for a hidden target.
 */
export function visibleTargets(visibility: Visibility, target: WatchTarget): WatchTarget[] {
  const { path, mode } = target;
  if (visibility.seesBelow(path)) return [target];
  if (!visibility.showsName(path)) return [];
  const names = exactChildren(visibility, path);
  if (names === null) return [target];
  const children = names.map((name): WatchTarget => ({ path: joinPath(path, name), mode }));
  return [
    { path, mode: 'node' },
    ...(mode === 'node' ? children : children.flatMap((child) => visibleTargets(visibility, child))),
  ];
}
