import type { WatchEvent } from '@/lib/client/session-client';
import type { Stat } from '@/lib/protocol/data';
import { parentPath } from '@/lib/protocol/path';

const parentsMax = 500;
/** No path is empty. */
export const everywhere = '';

/**
 * Watches cannot record a znode that the console may not read, and newer members do not even report it. This finds the parents of such
 * znodes: by a read that is refused, or by a `cversion` that counts more children than were reported. Pure.
 */
export class UnreadableZnodes {
  readonly parents = new Set<string>();
  /** The `cversion` that the last walk and the events since then explain; none is 0. */
  private readonly explained = new Map<string, number>();

  refused(path: string): void {
    this.add(path === '/' ? path : parentPath(path));
  }

  walked(path: string, { cversion }: Stat): void {
    if (cversion > 0) this.explained.set(path, Math.max(cversion, this.explained.get(path) ?? 0));
  }

  reported({ type, path }: WatchEvent): void {
    if ((type !== 'NodeCreated' && type !== 'NodeDeleted') || path === '/') return;
    if (type === 'NodeDeleted') this.explained.delete(path);
    const parent = parentPath(path);
    this.explained.set(parent, (this.explained.get(parent) ?? 0) + 1);
  }

  /** Call it once all events up to this Stat have come. */
  check(path: string, { cversion }: Stat): void {
    if (cversion > (this.explained.get(path) ?? 0)) this.add(path);
  }

  /** Each question about the past writes them down, so that very many count as the whole tree. */
  private add(parent: string): void {
    this.parents.add(this.parents.size < parentsMax || this.parents.has(parent) ? parent : everywhere);
  }
}
