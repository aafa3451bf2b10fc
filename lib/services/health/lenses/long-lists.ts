import { hourMs } from '@/lib/base/duration';
import { shortList, type LensRoot } from '@/lib/lenses/find-roots';
import type { LensSource } from '@/lib/lenses/reading';
import { Unread } from '@/lib/lenses/unread';
import { isWithin } from '@/lib/protocol/path';

/** A long list is one large reply, which delays a member's other clients. Searches repeat it only if it has a system. Pure. */

const pauseMs = hourMs;

export class LongLists {
  /** When each one was last read. */
  private readonly readAt = new Map<string, number>();

  /** Returns a source that refuses the long lists that were read recently, unless they lead to one of the roots. */
  over(source: LensSource, roots: readonly LensRoot[]): LensSource {
    for (const [path, at] of this.readAt) {
      const isUseful = roots.some(
        (root) => isWithin(root.path, path) || (root.lens.owns === 'all' && isWithin(path, root.path)),
      );
      if (isUseful || Math.abs(source.now - at) >= pauseMs) this.readAt.delete(path);
    }
    const children = async (path: string): Promise<readonly string[] | Unread> => {
      if (this.readAt.has(path)) return new Unread(path, 'limit');
      const names = await source.children(path);
      if (!(names instanceof Unread) && names.length > shortList) this.readAt.set(path, source.now);
      return names;
    };
    return { ...source, children };
  }

  forget(): void {
    this.readAt.clear();
  }
}
