import { ancestorPaths, parentPath } from '@/lib/protocol/path';

/** Finds the ancestors that a backup lacks: those of its root, and those between its root and its saved subtrees. */
export class UnsavedAncestors {
  /** The file has all parents within these subtrees. */
  private readonly subtrees = new Set<string>();
  private readonly seen = new Set<string>();

  /** Call it for each znode in file order. Returns its ancestors that are new, topmost first. */
  add(path: string, isPartial: boolean): string[] {
    for (let at = path; at !== '/';) if (this.subtrees.has((at = parentPath(at)))) return [];
    const unsaved = ancestorPaths(path).filter((one) => one !== '/' && !this.seen.has(one));
    for (const one of unsaved) this.seen.add(one);
    (isPartial ? this.seen : this.subtrees).add(path);
    return unsaved;
  }
}
