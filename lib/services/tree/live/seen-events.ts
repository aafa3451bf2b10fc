import type { Sight } from '@/lib/access/sight';
import type { WatchTarget, ZnodeEvent } from '@/lib/api/live';
import { joinPath } from '@/lib/protocol/path';

/** What of a cluster's events passes to somebody who sees only a part of its tree. Pure. */

/**
 * The event as they may see it, null for none. Of a znode that only leads on they learn that it came or went. A change of a list that
 * has hidden children would tell of these.
 */
export function seenEvent(sight: Sight, event: ZnodeEvent): ZnodeEvent | null {
  const { path, kind } = event;
  if (sight.seesBelow(path)) return event;
  if (kind === 'childrenChanged')
    return sight.shows(path) && sight.children(path) === null ? { ...event, stat: null, zxid: null } : null;
  if (sight.sees(path)) return { ...event, stat: null };
  const isOfName = kind === 'created' || kind === 'deleted';
  return isOfName && sight.shows(path) ? { ...event, stat: null, zxid: null } : null;
}

/**
 * What to watch in place of a target of which they see only a part: the children that roles name tell themselves when they come or
 * go. None for what is hidden.
 */
export function seenTargets(sight: Sight, target: WatchTarget): WatchTarget[] {
  const { path, mode } = target;
  if (sight.seesBelow(path)) return [target];
  if (!sight.shows(path)) return [];
  const names = sight.children(path);
  if (names === null) return [target];
  const children = [...names].map((name): WatchTarget => ({ path: joinPath(path, name), mode }));
  return [
    { path, mode: 'node' },
    ...(mode === 'node' ? children : children.flatMap((child) => seenTargets(sight, child))),
  ];
}
