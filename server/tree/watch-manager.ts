import type { Acl } from '@/lib/protocol/data';

/** The transaction that caused an event. `Txn` satisfies this interface. */
export interface Cause {
  readonly zxidHigh: number;
  readonly zxidLow: number;
}

/** A client connection that receives watch events: at most one per change, in the order of the changes. */
export interface Watcher {
  /**
   * `acl` is the znode's ACL: a watcher without READ permission gets no event. Null skips that check. `cause` is null
   * if the change happened before the watch was set.
   */
  notify(eventType: number, path: string, acl: readonly Acl[] | null, cause: Cause | null): void;
}

/** These are bits, because a watcher can have independent watches of each mode on one path. */
export const watchModes = { standard: 1, persistent: 2, persistentRecursive: 4 } as const;
export type WatchMode = keyof typeof watchModes;
const { standard, persistentRecursive } = watchModes;
const removalsPerStep = 256;

/** A single watcher is stored without a set, because most paths have only one. */
type Watchers = Watcher | Set<Watcher>;

/** One watcher's watches in one table. `modes` lists only the paths with a mode other than standard. */
interface Watches {
  readonly watcher: Watcher;
  readonly paths: Set<string>;
  modes: Map<string, number> | null;
}

/**
 * A table of watches (Apache's WatchManager as of 3.9). A watcher counts once per path, regardless of its number of
 * modes. Ancestors are searched for recursive watches only while any exist.
 */
export class WatchTable {
  private readonly byPath = new Map<string, Watchers>();
  private readonly byWatcher = new Map<Watcher, Watches>();
  /** Kept apart, so that a change does not visit the other watchers of its ancestors. */
  private readonly recursiveByPath = new Map<string, Set<Watcher>>();
  /** The number of (watcher, path) pairs with a mode other than standard. */
  private persistentCount = 0;
  private watchCount = 0;

  get size(): number {
    return this.watchCount;
  }

  get pathCount(): number {
    return this.byPath.size;
  }

  get watcherCount(): number {
    return this.byWatcher.size;
  }

  add(path: string, watcher: Watcher, mode: WatchMode = 'standard'): void {
    let watches = this.byWatcher.get(watcher);
    if (watches === undefined)
      this.byWatcher.set(watcher, (watches = { watcher, paths: new Set(), modes: null }));
    if (!watches.paths.has(path)) {
      watches.paths.add(path);
      this.watchCount += 1;
      this.link(path, watcher);
      this.setModes(watches, path, standard, watchModes[mode]);
    } else {
      const modes = this.modesAt(watches, path);
      this.setModes(watches, path, modes, modes | watchModes[mode]);
    }
  }

  private modesAt(watches: Watches, path: string): number {
    return watches.modes?.get(path) ?? standard;
  }

  private link(path: string, watcher: Watcher): void {
    const entry = this.byPath.get(path);
    if (entry === undefined) this.byPath.set(path, watcher);
    else if (entry instanceof Set) entry.add(watcher);
    else this.byPath.set(path, new Set([entry, watcher]));
  }

  /** Called with the number of watches that an event fires. */
  onFired: ((eventType: number, watches: number) => void) | null = null;

  private setModes(watches: Watches, path: string, before: number, after: number): void {
    if (before === after) return;
    if (before !== standard) this.persistentCount -= 1;
    if (after !== standard) this.persistentCount += 1;
    if (((before ^ after) & persistentRecursive) !== 0) this.toggleRecursive(path, watches.watcher);
    if (after !== standard) (watches.modes ??= new Map()).set(path, after);
    else watches.modes?.delete(path);
  }

  private toggleRecursive(path: string, watcher: Watcher): void {
    const watchers = this.recursiveByPath.get(path) ?? new Set();
    if (!watchers.delete(watcher)) watchers.add(watcher);
    if (watchers.size === 0) this.recursiveByPath.delete(path);
    else this.recursiveByPath.set(path, watchers);
  }

  /** Whether the watcher has a watch on the path, of `mode` if given. */
  has(path: string, watcher: Watcher, mode?: WatchMode): boolean {
    const watches = this.byWatcher.get(watcher);
    if (watches === undefined || !watches.paths.has(path)) return false;
    return mode === undefined || (this.modesAt(watches, path) & watchModes[mode]) !== 0;
  }

  /** Removes the watch of one mode, or of all modes. Returns false if there was none. */
  remove(path: string, watcher: Watcher, mode?: WatchMode): boolean {
    if (!this.has(path, watcher, mode)) return false;
    const watches = this.byWatcher.get(watcher)!;
    this.retain(
      watches,
      path,
      watcher,
      mode === undefined ? 0 : this.modesAt(watches, path) & ~watchModes[mode],
    );
    return true;
  }

  /** Sets the watcher's remaining modes on a path, and removes the watch if there are none. */
  private retain(watches: Watches, path: string, watcher: Watcher, modes: number): void {
    if (modes === 0) this.drop(watches, path, watcher);
    else this.setModes(watches, path, this.modesAt(watches, path), modes);
  }

  private drop(watches: Watches, path: string, watcher: Watcher): void {
    this.setModes(watches, path, this.modesAt(watches, path), standard);
    watches.paths.delete(path);
    this.watchCount -= 1;
    if (watches.paths.size === 0) this.byWatcher.delete(watcher);
    const entry = this.byPath.get(path);
    if (entry === watcher) this.byPath.delete(path);
    else if (entry instanceof Set) {
      entry.delete(watcher);
      if (entry.size === 0) this.byPath.delete(path);
    }
  }

  /** Removes all watches of a watcher in steps. Between them the table is valid, and the remaining watches can fire. */
  *removeWatcher(watcher: Watcher): Generator<void, void> {
    const watches = this.byWatcher.get(watcher);
    if (watches === undefined) return;
    for (const path of watches.paths) {
      this.drop(watches, path, watcher);
      if (watches.paths.size % removalsPerStep === 0) yield;
    }
  }

  /**
   * Notifies the watchers of `path` and the recursive watchers above it, except those in `notified` and those that
   * `acl` denies READ. Their one-shot watches are consumed anyway. Returns the matched watchers, or null if there are
   * none.
   */
  trigger(
    path: string,
    eventType: number,
    acl: readonly Acl[],
    cause: Cause,
    notified: Set<Watcher> | null = null,
  ): Set<Watcher> | null {
    if (this.byPath.size === 0) return null;
    const found = this.recursiveByPath.size === 0 ? this.takeAt(path) : this.takeWithAncestors(path);
    if (found === null) return null;
    this.onFired?.(eventType, found.size);
    for (const watcher of found)
      if (notified === null || !notified.has(watcher)) watcher.notify(eventType, path, acl, cause);
    return found;
  }

  /** Returns the watchers of exactly this path, and removes their one-shot watches. */
  private takeAt(path: string): Set<Watcher> | null {
    const entry = this.byPath.get(path);
    if (entry === undefined) return null;
    if (this.persistentCount === 0) return this.takeStandard(path, entry);
    const found = entry instanceof Set ? new Set(entry) : new Set([entry]);
    for (const watcher of found) {
      const watches = this.byWatcher.get(watcher)!;
      this.retain(watches, path, watcher, this.modesAt(watches, path) & ~standard);
    }
    return found;
  }

  /** Like `takeAt`, if all watches are one-shot. */
  private takeStandard(path: string, entry: Watchers): Set<Watcher> {
    this.byPath.delete(path);
    const found = entry instanceof Set ? entry : new Set([entry]);
    for (const watcher of found) {
      const { paths } = this.byWatcher.get(watcher)!;
      paths.delete(path);
      if (paths.size === 0) this.byWatcher.delete(watcher);
    }
    this.watchCount -= found.size;
    return found;
  }

  private takeWithAncestors(path: string): Set<Watcher> | null {
    let found = this.takeAt(path);
    let above = path;
    while (above.length > 1) {
      const slash = above.lastIndexOf('/');
      above = slash <= 0 ? '/' : above.slice(0, slash);
      for (const watcher of this.recursiveByPath.get(above) ?? []) (found ??= new Set()).add(watcher);
    }
    return found;
  }

  *watchers(): Generator<readonly [Watcher, ReadonlySet<string>]> {
    for (const [watcher, watches] of this.byWatcher) yield [watcher, watches.paths];
  }

  *paths(): Generator<readonly [string, Iterable<Watcher>]> {
    for (const [path, entry] of this.byPath) yield [path, entry instanceof Set ? entry : [entry]];
  }
}
