import { importError, type ImportNode } from '@/lib/data/imports/imported';
import { isDescendant, isWithin, pathSuffix } from '@/lib/protocol/path';

/** Selects the subtree of a file to import. The resulting paths are relative, and empty for its root. */
export class FileSubtree {
  /** @param root A path below the file's root; `/` for the whole file. */
  constructor(private readonly root: string) {}

  private pathOf(path: string): string | null {
    const { root } = this;
    if (root === '/') return path;
    return isWithin(path, root) ? pathSuffix(root, path) : null;
  }

  take<Entry extends Pick<ImportNode, 'path'>>(entry: Entry): Entry[] {
    const path = this.pathOf(entry.path);
    return path === null ? [] : [path === entry.path ? entry : { ...entry, path }];
  }

  /** Maps paths that represent whole subtrees. An ancestor of the root covers everything. */
  takeTrees(paths: readonly string[]): string[] {
    return paths.flatMap((path) => this.pathOf(path) ?? (isDescendant(this.root, path) ? '' : []));
  }

  /** With `prune`, an import of a misspelled subtree would delete everything at its target. */
  requireFound(isFound: boolean, isUnread: boolean, isExcluded: boolean): void {
    if (this.root === '/' || isFound) return;
    const root = this.root.slice(0, 200);
    if (isExcluded) throw importError(`it lacks ${root}, which was excluded from the backup`);
    throw importError(
      isUnread
        ? `it lacks ${root}, which could not be read when the file was made`
        : `it has no znode ${root} below its root`,
    );
  }
}
