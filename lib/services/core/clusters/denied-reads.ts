import { clock } from '@/lib/config/clock';
import { perCluster } from '@/lib/config/per-cluster';
import { isDescendant, isSystem, isWithin } from '@/lib/protocol/path';

/** Tracks znodes that members did not let the console read, as users or background reads encounter them. */

export interface DeniedRead {
  readonly path: string;
  readonly since: number;
  /** The time of the last denial, not counting rechecks. */
  readonly at: number;
}

const entriesMax = 50;
const retentionMs = 3_600_000;

export class DeniedReads {
  private readonly entries = new Map<string, DeniedRead>();
  /** The paths that are being rechecked. Their denials are not recorded. */
  private readonly checked = new Set<string>();

  note(path: string, now = clock.now()): void {
    if (isSystem(path) || this.checked.has(path)) return;
    // An unreadable znode may have many unreadable descendants. Only the topmost is tracked.
    const above = this.entries.values().find((one) => isWithin(path, one.path));
    if (above !== undefined) return void this.entries.set(above.path, { ...above, at: now });
    for (const below of this.entries.keys()) if (isDescendant(below, path)) this.entries.delete(below);
    if (this.entries.size < entriesMax) this.entries.set(path, { path, since: now, at: now });
  }

  drop(path: string): void {
    this.entries.delete(path);
  }

  list(now: number): DeniedRead[] {
    for (const { path, at } of this.entries.values())
      if (Math.abs(now - at) > retentionMs) this.entries.delete(path);
    return [...this.entries.values()];
  }

  /** Rechecks a znode without counting it as an access. */
  async check<Found>(path: string, read: () => Promise<Found>): Promise<Found> {
    this.checked.add(path);
    try {
      return await read();
    } finally {
      this.checked.delete(path);
    }
  }
}

export const deniedReads = perCluster<string, DeniedReads>('refusals', () => new DeniedReads());
