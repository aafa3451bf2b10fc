import type { WatchTarget, ZnodeEvent } from '@/lib/api/live';
import { parentPath } from '@/lib/protocol/path';

/**
 * The target by which somebody with these targets learns of an event: the node itself, else the nearest subtree; null where
 * none asks for it. As with ZooKeeper's recursive watches, a subtree tells of a child by the child's own event and never by
 * childrenChanged.
 */
export function learnsBy(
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
