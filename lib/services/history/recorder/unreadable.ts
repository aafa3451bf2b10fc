import type { WatchEvent } from '@/lib/client/session-client';
import type { Stat } from '@/lib/protocol/data';
import { parentPath } from '@/lib/protocol/path';

const parentsMax = 500;
/** The key for the whole tree. No real path is empty. */
export const everywhere = '';

/**
 * Watches cannot record a znode that the console may not read, and newer members do not even report it. This finds the
 * parents of such znodes: by a denied read, or by a `cversion` that counts more children than were reported. Pure.
 */
export class UnreadableZnodes {
  readonly parents = new Set<string>();
  /** The `cversion` that the last walk and the events since then explain. A missing entry means 0. */
  private readonly explained = new Map<string, number>();

  refused(path: string): void {
    this.add(path === '/' ? path : parentPath(path));
  }

  onWalked(path: string, { cversion }: Stat): void {
    if (cversion > 0) this.explained.set(path, Math.max(cversion, this.explained.get(path) ?? 0));
  }

  onEvent({ type, path }: WatchEvent): void {
    if ((type !== 'NodeCreated' && type !== 'NodeDeleted') || path === '/') return;
    if (type === 'NodeDeleted') this.explained.delete(path);
    const parent = parentPath(path);
    this.explained.set(parent, (this.explained.get(parent) ?? 0) + 1);
  }

  /** Call this after all events up to this Stat have arrived. */
  check(path: string, { cversion }: Stat): void {
    if (cversion > (this.explained.get(path) ?? 0)) this.add(path);
  }

  /** Every query about the past stores these parents, so too many of them count as the whole tree. */
  private add(parent: string): void {
    this.parents.add(this.parents.size < parentsMax || this.parents.has(parent) ? parent : everywhere);
  }
}
