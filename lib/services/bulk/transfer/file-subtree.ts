import { importFault, type ImportNode } from '@/lib/data/imports/imported';
import { isBelow } from '@/lib/data/subtree/roots';

/** The part of a file that an import takes. Its paths begin below the subtree's root, and are empty for that root. */
export class FileSubtree {
  /** @param root A path below the file's root; `/` for the whole file. */
  constructor(private readonly root: string) {}

  private pathOf(path: string): string | null {
    const { root } = this;
    if (root === '/') return path;
    return path === root || isBelow(path, root) ? path.slice(root.length) : null;
  }

  /** The entry with its new path, or nothing if it is outside. */
  take<Entry extends Pick<ImportNode, 'path'>>(entry: Entry): Entry[] {
    const path = this.pathOf(entry.path);
    return path === null ? [] : [path === entry.path ? entry : { ...entry, path }];
  }

  /** For paths that mean a znode with all below it. One above the subtree covers the whole subtree. */
  takeTrees(paths: readonly string[]): string[] {
    return paths.flatMap((path) => this.pathOf(path) ?? (isBelow(this.root, path) ? '' : []));
  }

  /** With `prune`, an import of a misspelled subtree would delete everything at its target. */
  requireFound(isFound: boolean, isUnread: boolean): void {
    if (this.root === '/' || isFound) return;
    const root = this.root.slice(0, 200);
    throw importFault(
      isUnread
        ? `it lacks ${root}, which could not be read when the file was made`
        : `it has no znode ${root} below its root`,
    );
  }
}
