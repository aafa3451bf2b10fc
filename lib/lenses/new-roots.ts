import { findRootsAgain, type Folder, type LensRoot } from './find-roots';
import type { Lens } from './lens';
import type { LensSource } from './reading';
import { Unread } from './unread';

/**
 * Finds new systems between two scans. A new system adds a child to a folder that the last scan saw, which changes that
 * folder's `pzxid`. So a check reads only Stats, and searches only the new children of the folders that changed.
 */

/** Each check reads the newest folders and those nearest to the root. The others take turns. */
const newestMax = 50;
const nearestMax = 100;
const turnMax = 200;
const foldersMax = 2_000;
const namesMax = 10_000;
/** Further changed folders wait for the next check. */
const searchesMax = 20;

interface Watched {
  folder: Folder;
  /** The number of the check that last searched it. */
  searchedIn: number;
}

export class NewRootFinder {
  private scanned: Watched[] = [];
  /** Folders that appeared after the scan. A system may still be creating its znodes there. */
  private newest: Watched[] = [];
  private turn = 0;
  private checks = 0;
  private checksOwed = 0;

  /** Replaces the folders with those of a scan. */
  reset(folders: readonly Folder[]): void {
    const nearestFirst = [...folders].sort(
      (left, right) =>
        left.depth - right.depth || Math.sign(right.names.length) - Math.sign(left.names.length),
    );
    let names = 0;
    this.scanned = nearestFirst
      .slice(0, foldersMax)
      .filter((folder) => (names += folder.names.length) <= namesMax)
      .map((folder) => ({ folder, searchedIn: 0 }));
    this.newest = [];
  }

  /** The tree has changed somewhere, so every folder needs a check. */
  noteChange(): void {
    this.checksOwed = Math.max(1, Math.ceil((this.scanned.length - nearestMax) / turnMax));
  }

  get isCheckOwed(): boolean {
    return this.checksOwed > 0;
  }

  private takeTurn(): Watched[] {
    const others = this.scanned.slice(nearestMax);
    if (this.turn >= others.length) this.turn = 0;
    this.turn += turnMax;
    return [
      ...this.newest,
      ...this.scanned.slice(0, nearestMax),
      ...others.slice(this.turn - turnMax, this.turn),
    ];
  }

  /** The result can include roots that are known already. */
  async check(source: LensSource, lenses: readonly Lens[]): Promise<LensRoot[]> {
    const due = this.takeTurn();
    const answers = await source.stats(due.map(({ folder }) => folder.path));
    const stats = answers.map((stat) => (stat instanceof Unread ? null : stat));
    const changed = due
      .flatMap((one, index) => {
        const stat = stats[index] ?? null;
        return stat === null || stat.pzxid === one.folder.pzxid ? [] : [{ one, stat }];
      })
      // Folders that change all the time must not keep the others waiting.
      .sort((left, right) => left.one.searchedIn - right.one.searchedIn);
    this.checks += 1;
    const roots: LensRoot[] = [];
    const added: Folder[] = [];
    for (const { one, stat } of changed.slice(0, searchesMax)) {
      const found = await findRootsAgain(source, lenses, one.folder, stat);
      const { path } = one.folder;
      roots.push(...found.roots);
      added.push(...found.folders.filter((folder) => folder.path !== path));
      one.folder = found.folders.find((folder) => folder.path === path) ?? {
        ...one.folder,
        pzxid: stat.pzxid,
      };
      one.searchedIn = this.checks;
    }
    const gone = new Set(due.filter((_, index) => (stats[index] ?? null) === null));
    this.newest = [
      ...added.sort((left, right) => left.depth - right.depth).map((folder) => ({ folder, searchedIn: 0 })),
      ...this.newest.filter((one) => !gone.has(one)),
    ].slice(0, newestMax);
    if (changed.length <= searchesMax) this.checksOwed = Math.max(0, this.checksOwed - 1);
    return roots;
  }
}
