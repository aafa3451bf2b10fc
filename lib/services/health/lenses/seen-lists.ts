import { hourMs } from '@/lib/base/duration';
import { joinPath } from '@/lib/protocol/path';

/** The lists of children as the lenses last read them. Unlike their cache it outlives a round, so a list can be outdated. */

const namesMax = 300_000;
/** Twice the longest pause between rounds. An older list is no longer visited. */
const keptMs = 2 * hourMs;

export class SeenLists {
  private readonly lists = new Map<string, { readonly names: readonly string[]; readonly at: number }>();
  private count = 0;

  /** An empty list also stands for one that is gone, hidden or too long. */
  note(path: string, names: readonly string[], at: number): void {
    const before = this.lists.get(path)?.names;
    if (before !== undefined && before !== names) {
      const kept = new Set(names);
      for (const name of before) if (!kept.has(name)) this.note(joinPath(path, name), [], at);
    }
    this.forget(path);
    if (names.length === 0 || this.count + names.length > namesMax) return;
    this.lists.set(path, { names, at });
    this.count += names.length;
  }

  sweep(now: number): void {
    for (const [path, { at }] of this.lists) if (Math.abs(now - at) > keptMs) this.forget(path);
  }

  namesOf(path: string): readonly string[] {
    return this.lists.get(path)?.names ?? [];
  }

  entries(): [path: string, names: readonly string[]][] {
    return Array.from(this.lists, ([path, { names }]) => [path, names]);
  }

  private forget(path: string): void {
    this.count -= this.lists.get(path)?.names.length ?? 0;
    this.lists.delete(path);
  }
}
