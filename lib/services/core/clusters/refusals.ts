import { clock } from '@/lib/config/clock';
import { perCluster } from '@/lib/config/per-cluster';
import { isSystem } from '@/lib/protocol/path';
import { isBelow } from '@/lib/data/subtree/roots';

/** Znodes that members would not let the console read, as it meets them when people or its own readings open them. */

export interface Refusal {
  readonly path: string;
  readonly since: number;
  /** When something was refused there last, other than to look again. */
  readonly at: number;
}

const keptMax = 50;
const keptMs = 3_600_000;

export class Refusals {
  private readonly kept = new Map<string, Refusal>();
  /** What is refused while somebody only looks whether it still is, is no news. */
  private readonly checked = new Set<string>();

  note(path: string, now = clock.now()): void {
    if (isSystem(path) || this.checked.has(path)) return;
    // Below a closed znode there may be many more, and the highest one says enough.
    const above = [...this.kept.values()].find((one) => path === one.path || isBelow(path, one.path));
    if (above !== undefined) return void this.kept.set(above.path, { ...above, at: now });
    for (const below of this.kept.keys()) if (isBelow(below, path)) this.kept.delete(below);
    if (this.kept.size < keptMax) this.kept.set(path, { path, since: now, at: now });
  }

  drop(path: string): void {
    this.kept.delete(path);
  }

  list(now: number): Refusal[] {
    for (const { path, at } of this.kept.values()) if (now - at > keptMs) this.kept.delete(path);
    return [...this.kept.values()];
  }

  /** Looks at a znode again, which does not count as somebody who opens it. */
  async check<Found>(path: string, look: () => Promise<Found>): Promise<Found> {
    this.checked.add(path);
    try {
      return await look();
    } finally {
      this.checked.delete(path);
    }
  }
}

export const refusals = perCluster<string, Refusals>('refusals', () => new Refusals());
