import type { WatchTarget, ZnodeEvent } from '@/lib/api/live';
import { parentPath } from '@/lib/protocol/path';

/**
 * Returns the target that delivers an event: the znode itself, or else the nearest subtree, or null. As with
 * ZooKeeper's recursive watches, a subtree reports a child's own events but never childrenChanged.
 */
export function targetForEvent(
  targets: ReadonlyMap<string, WatchTarget>,
  { path, kind }: Pick<ZnodeEvent, 'path' | 'kind'>,
): WatchTarget | null {
  const node = targets.get(`node ${path}`);
  if (node !== undefined || kind === 'childrenChanged') return node ?? null;
  for (let at = path; ; at = parentPath(at)) {
    const subtree = targets.get(`subtree ${at}`);
    if (subtree !== undefined) return subtree;
    if (at === '/') return null;
  }
}

export function targetKey(target: WatchTarget): string {
  return `${target.mode} ${target.path}`;
}
