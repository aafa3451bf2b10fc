import { isWholeAcl } from '@/lib/data/acls/new-acls';
import { BackupError } from '@/lib/data/backup/error';
import type { BackupNode } from '@/lib/data/backup/format';
import { counterInFile } from '@/lib/data/subtree/counter-plan';
import { isSystem, parentPath, pathError } from '@/lib/protocol/path';

/** Selects the znodes of a backup that can be restored, and their target paths. Both passes of a restore use it. */

export type LeftOut = 'ephemeral' | 'aclHidden' | 'system' | 'below';

/** How many paths of each kind are printed. */
export const namedMax = 10;

export class Selection {
  /** Skipped znodes whose descendants cannot be created either. */
  private readonly absent = new Set<string>();

  constructor(
    private readonly target: string,
    private readonly replacesUnknownAcls: boolean,
  ) {}

  pathOf({ path }: BackupNode): string {
    const { target } = this;
    const whole = path === '' ? target : target === '/' ? path : `${target}${path}`;
    const fault = pathError(whole);
    if (fault !== null)
      throw new BackupError(`${JSON.stringify(whole.slice(0, 200))} is not a valid path: ${fault}`);
    return whole;
  }

  skipReason(node: BackupNode, path: string): LeftOut | null {
    if (node.ephemeral === true) return 'ephemeral';
    if (isSystem(path)) return 'system';
    if (this.absent.size > 0 && this.absent.has(parentPath(path))) return this.skip(path, 'below');
    // A digest that members masked would lock its user out.
    if (!this.replacesUnknownAcls && !isWholeAcl(node.acl)) return this.skip(path, 'aclHidden');
    return null;
  }

  private skip(path: string, why: LeftOut): LeftOut {
    this.absent.add(path);
    return why;
  }
}

/** Derives the sequence counters of a backup's parents. Children count even if they are not restored. */
export class SourceCounters {
  private readonly parents = new Map<string, { readonly cversion: number; children: number }>();

  add(path: string, cversion = 0): void {
    // The root always exists, and its counter also counts ZooKeeper's own znodes.
    if (path === '/') return;
    const parent = this.parents.get(parentPath(path));
    if (parent !== undefined) parent.children += 1;
    if (cversion !== 0) this.parents.set(path, { cversion, children: 0 });
  }

  *all(): Generator<readonly [string, number]> {
    for (const [path, { cversion, children }] of this.parents)
      yield [path, counterInFile(cversion, children)];
  }
}

/** Counts znodes by kind, and keeps the first paths of each. */
export class Tally<Kind extends string> {
  private readonly counts = new Map<Kind, { count: number; first: string[] }>();

  add(kind: Kind, path: string): void {
    const entry = this.counts.getOrInsertComputed(kind, () => ({ count: 0, first: [] }));
    entry.count += 1;
    if (entry.first.length < namedMax) entry.first.push(path);
  }

  kinds(): readonly Kind[] {
    return [...this.counts.keys()];
  }

  of(kind: Kind): number {
    return this.counts.get(kind)?.count ?? 0;
  }

  /** `/a, /b and 5 more` */
  names(kind: Kind): string {
    const { count, first } = this.counts.get(kind) ?? { count: 0, first: [] };
    return first.join(', ') + (count > first.length ? ` and ${count - first.length} more` : '');
  }
}
