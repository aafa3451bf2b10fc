import type { System } from '@/lib/api/applications/systems';
import { lenses } from '@/lib/lenses/all';
import { findRoots, type LensRoot } from '@/lib/lenses/find-roots';
import { NewRootFinder } from '@/lib/lenses/new-roots';
import type { LensSource } from '@/lib/lenses/reading';
import type { Unread } from '@/lib/lenses/unread';
import { LongLists } from './long-lists';

/** The possible roots of a cluster's systems: those of the last scan, and those that appeared since. */

/** For each system, because every root has a report in memory. Further roots are counted but not read. */
export const rootsMax = 5_000;
/** A false match may be a system that is still creating its znodes, so it is read again after a growing pause. */
const falseMatchMs = { least: 5_000, most: 120_000 };

export const rootKeyOf = ({ lens, path }: LensRoot): string => `${lens.system} ${path}`;

export class KnownRoots {
  all: readonly LensRoot[] = [];
  /** The number of roots of each system that has more than `rootsMax`. */
  readonly overLimit = new Map<string, number>();
  /** The folders that the last scan did not search to their end. */
  unsearched: readonly Unread[] = [];
  private readonly falseMatches = new Map<string, { readonly at: number; readonly pauseMs: number }>();
  private readonly finder = new NewRootFinder();
  readonly longLists = new LongLists();
  private treeSize: string | null = null;

  /** `treeSize` is what the members report anyway. While it stays the same, a check is not worth a request. */
  isCheckDue(treeSize: string): boolean {
    if (treeSize !== this.treeSize) this.finder.noteChange();
    this.treeSize = treeSize;
    return this.finder.isCheckOwed;
  }

  /** Adds the roots that have appeared since the last scan, and returns them. */
  async check(source: LensSource): Promise<LensRoot[]> {
    const found = await this.finder.check(this.longLists.over(source, this.all), lenses);
    const known = new Set(this.all.map(rootKeyOf));
    const added = found.filter(
      (root) => !known.has(rootKeyOf(root)) && !this.overLimit.has(root.lens.system),
    );
    if (added.length > 0) this.keep([...this.all, ...added]);
    return added;
  }

  /**
   * `seen` roots stay until they are known to be gone: a system without servers may no longer match, just when users need it.
   * `remembered` roots stay in any case.
   */
  async scan(source: LensSource, seen: readonly LensRoot[], remembered: readonly LensRoot[]): Promise<void> {
    // A scan skips parts of a large tree, so it could miss what a check finds.
    const added = await this.check(source);
    const { roots, folders, unsearched } = await findRoots(this.longLists.over(source, this.all), lenses);
    this.unsearched = unsearched;
    this.finder.reset(folders);
    const keys = new Set(roots.map(rootKeyOf));
    const others = [...seen, ...added].filter((root) => !keys.has(rootKeyOf(root)));
    const stats = await source.stats(others.map(({ path }) => path));
    this.overLimit.clear();
    this.keep([...roots, ...others.filter((_, index) => (stats[index] ?? null) !== null), ...remembered]);
    const kept = new Set(this.all.map(rootKeyOf));
    for (const key of this.falseMatches.keys()) if (!kept.has(key)) this.falseMatches.delete(key);
  }

  private keep(roots: readonly LensRoot[]): void {
    const distinct = new Map(roots.map(({ lens, path }) => [rootKeyOf({ lens, path }), { lens, path }]));
    this.all = [...Map.groupBy(distinct.values(), ({ lens }) => lens.system)].flatMap(([system, own]) => {
      if (own.length > rootsMax) this.overLimit.set(system, own.length);
      return own.slice(0, rootsMax);
    });
  }

  pathsOf(system: System): string[] {
    return this.all.flatMap(({ lens, path }) => (lens.system === system ? path : []));
  }

  /** Leaves out the recent false matches. */
  worthReading(now: number): LensRoot[] {
    return this.all.filter((root) => {
      const last = this.falseMatches.get(rootKeyOf(root));
      return last === undefined || Math.abs(now - last.at) >= last.pauseMs;
    });
  }

  noteFalseMatch(root: LensRoot, at: number): void {
    const before = this.falseMatches.get(rootKeyOf(root))?.pauseMs ?? 0;
    const pauseMs = Math.min(falseMatchMs.most, Math.max(falseMatchMs.least, before * 2));
    this.falseMatches.set(rootKeyOf(root), { at, pauseMs });
  }

  forgetFalseMatches(): void {
    this.falseMatches.clear();
  }
}
