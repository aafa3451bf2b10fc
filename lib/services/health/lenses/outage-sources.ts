import { joinPath } from '@/lib/protocol/path';
import type { SeenRoot } from './seen-root';

/**
 * The watched znodes on which an outage rests. No event reports the first unreadable znode in a list, such as a new
 * provider, and refused-znodes.ts does not know that list yet. So their Stats are read again in turn. Pure.
 */

/** For each round. The findings' own paths come first, and get up to half of it. */
export const sourcesPerRound = 100;

class Turn {
  private position = 0;

  next(paths: readonly string[], count: number): string[] {
    const start = this.position % Math.max(1, paths.length);
    const due = paths.slice(start, start + count);
    due.push(...paths.slice(0, Math.min(start, count - due.length)));
    this.position = start + due.length;
    return due;
  }
}

export class OutageSources {
  private readonly paths = new Turn();
  private readonly sources = new Turn();

  /** `needsEvent` is true if only a watch would report the change of a znode. */
  next(roots: readonly SeenRoot[], needsEvent: (path: string) => boolean): string[] {
    const paths = new Set<string>();
    const sources = new Set<string>();
    for (const { lens, report } of roots)
      for (const { tone, isDown, path, from = [] } of report?.findings ?? []) {
        if (tone === 'note' || (tone === 'warn' && isDown !== true)) continue;
        paths.add(path);
        for (const source of from) {
          sources.add(source);
          // A finding names whole interfaces, and a new provider changes only the Stat of this child.
          if (lens.system === 'dubbo') sources.add(joinPath(source, 'providers'));
        }
      }
    const first = this.paths.next([...paths].filter(needsEvent), sourcesPerRound / 2);
    const others = [...sources.difference(paths)].filter(needsEvent);
    return [...first, ...this.sources.next(others, sourcesPerRound - first.length)];
  }
}
