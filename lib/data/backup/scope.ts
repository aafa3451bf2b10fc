import { isIgnored } from '@/lib/api/ignored-paths';
import { isWithinAny, topmost } from '@/lib/data/subtree/roots';
import { absolutePath, isDescendant, isWithin, pathSuffix } from '@/lib/protocol/path';

/**
 * What a backup or an export covers. Inside its scope, a znode that the file lacks did not exist, unless it is `unread`.
 * Outside, the file says nothing about such a znode, so a restore does not delete it and Compare does not count it. Pure.
 */

/** Plain data, which can be sent to another process. All paths are those of the file's source. */
export interface ScopeFacts {
  /** The znode to which the file's paths are relative. */
  readonly root: string;
  /** The saved subtrees. */
  readonly paths: readonly string[];
  /** Path patterns as in roles. Each excludes whole subtrees. */
  readonly exclude: readonly string[];
}

/** Whether a file's first line declares that it lacks this znode. The path is relative to the root. */
export const isExcludedIn = (
  { root, exclude }: Pick<ScopeFacts, 'root'> & Partial<ScopeFacts>,
  path: string,
): boolean => isIgnored(exclude, absolutePath(root, path));

/** Its methods take paths relative to the file's root, which is empty or `/`. */
export class BackupScope {
  /** The scope of a file that does not say what it covers, such as another program's. */
  static readonly whole = new BackupScope({ root: '/', paths: ['/'], exclude: [] });

  private readonly saved: ReadonlySet<string>;

  constructor(readonly facts: ScopeFacts) {
    this.saved = new Set(facts.paths);
  }

  /** The topmost covered znodes. The file's root has an empty path. */
  get roots(): string[] {
    const { root, paths } = this.facts;
    const tops = isWithinAny(root, this.saved) ? [root] : paths.filter((path) => isDescendant(path, root));
    return tops.map((path) => pathSuffix(root, path)).filter((path) => !this.isExcluded(path));
  }

  covers(path: string): boolean {
    return isWithinAny(absolutePath(this.facts.root, path), this.saved) && !this.isExcluded(path);
  }

  isExcluded(path: string): boolean {
    return isExcludedIn(this.facts, path);
  }

  /** Returns the same scope for paths that are relative to a subtree of the file. */
  within(subtree: string): BackupScope {
    return new BackupScope({ ...this.facts, root: absolutePath(this.facts.root, subtree) });
  }
}

/**
 * Finds a file's scope. Without `paths`, the saved subtrees are the topmost znodes that the file lists. Parents come
 * first, so only those are held in memory.
 */
export class ScopeFinder {
  private readonly found = new Set<string>();

  constructor(private readonly head: Pick<ScopeFacts, 'root'> & Partial<ScopeFacts>) {}

  /** Call it for each znode that the file has or names as unread, unless some of its descendants were hidden. */
  add(relative: string): void {
    const { root, paths } = this.head;
    if (paths !== undefined || this.found.has(root)) return;
    const path = absolutePath(root, relative);
    if (!isWithinAny(path, this.found)) this.found.add(path);
  }

  get scope(): BackupScope {
    const { root, paths = [...this.found], exclude = [] } = this.head;
    return new BackupScope({ root, paths: topmost(paths.filter((path) => isWithin(path, root))), exclude });
  }
}
