import { parentPath } from '@/lib/protocol/path';

/**
 * The watched znodes that the console may not read. Since 3.8.4 and 3.9.2, members send no event when such a znode is
 * created, changed or deleted. So they and the Stats of their parents are read again in turn. Pure.
 */

/** For each round. */
const znodesMax = 50;
const parentsMax = 200;
/** An unreadable znode that was deleted often has a successor, such as a provider after a deployment. */
const parentMs = 86_400_000;

export class RefusedZnodes {
  private readonly znodes = new Set<string>();
  /** With the time of the last refusal below each. The next one to read is first. */
  private readonly parents = new Map<string, number>();

  note(path: string, now: number): void {
    this.znodes.add(path);
    if (path !== '/') this.parents.set(parentPath(path), now);
  }

  /** Forgets a znode until it is refused again. Returns whether it was known. */
  take(path: string): boolean {
    return this.znodes.delete(path);
  }

  /** Takes the znodes whose refusals are the oldest. */
  nextZnodes(): string[] {
    const due = this.znodes.values().take(znodesMax).toArray();
    for (const path of due) this.take(path);
    return due;
  }

  nextParents(now: number): string[] {
    const due = this.parents.entries().take(parentsMax).toArray();
    for (const [path, refusedAt] of due) {
      this.parents.delete(path);
      if (Math.abs(now - refusedAt) < parentMs) this.parents.set(path, refusedAt);
    }
    return due.map(([path]) => path);
  }
}
