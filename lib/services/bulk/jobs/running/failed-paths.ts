import { ancestorPaths, parentPath } from '@/lib/protocol/path';
import type { ItemOp } from '@/lib/api/jobs';

/** The children of a failed create are not attempted, because another znode may be in its place. Nor are the parents of a failed delete. Pure. */

interface Change {
  readonly op: ItemOp;
  readonly path: string;
}

export class FailedPaths {
  private readonly creates = new Set<string>();
  /** The failed delete below each ancestor. */
  private readonly aboveDeletes = new Map<string, string>();

  add({ op, path }: Change, code: string): void {
    if (code === 'DEPENDS' || code === 'SOURCE_GONE') return;
    if (op === 'create') this.creates.add(path);
    if (op === 'delete') for (const above of ancestorPaths(path)) this.aboveDeletes.set(above, path);
  }

  /** Returns the failed path that a change depends on, or null. */
  dependencyOf({ op, path }: Change): string | null {
    if (op === 'delete') return this.aboveDeletes.get(path) ?? null;
    if (op !== 'create' || this.creates.size === 0) return null;
    for (let at = parentPath(path); at !== '/'; at = parentPath(at)) if (this.creates.has(at)) return at;
    return null;
  }
}
