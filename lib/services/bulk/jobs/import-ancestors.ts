import type { Acl } from '@/lib/protocol/data';
import { parentPath } from '@/lib/protocol/path';
import { isBelow } from '@/lib/data/subtree/roots';
import type { ImportNode } from '@/lib/data/imports/imported';

/** The znodes above the one that an import looks at. They come parents first, so no others need be held. */

export interface Wanted extends ImportNode {
  /** Only there to hold what the file has below it: created where missing, never changed. */
  readonly implied: boolean;
}

/** What the plan makes of a znode, for those below it. */
export interface Ancestor {
  /** Whether it will be there, and no ephemeral. */
  readonly canHold: boolean;
  /** Whether it is not there yet. */
  readonly isNew: boolean;
  readonly acl: readonly Acl[] | null;
}

interface Frame extends Ancestor {
  readonly path: string;
  readonly cversion: number | null;
  /** Children in the file, and those of them that will be there. */
  children: number;
  made: number;
}

/** A path of the file where it goes. */
export function placeOf(target: string, path: string): string {
  if (path === '') return target;
  return target === '/' ? path : `${target}${path}`;
}

export class ImportAncestors {
  private readonly frames: Frame[] = [];
  /** The last znode that came, and all above it up to the target. */
  private came: string[] = [];

  constructor(
    private readonly target: string,
    /** Told of each new znode whose sequential children will not go on from the names that were given. */
    private readonly onCounter: (path: string) => void,
  ) {}

  /** A znode of the file with those above it that the file does not have, at their places. */
  withImplied(node: ImportNode): Wanted[] {
    const { target } = this;
    const path = placeOf(target, node.path);
    while (this.came.length > 0 && !isBelow(path, this.came.at(-1)!)) this.came.pop();
    const held = this.came.at(-1) ?? parentPath(target);
    const missing: Wanted[] = [];
    for (let above = path; above !== '/' && above !== target;) {
      above = parentPath(above);
      if (above === '/' || above === held) break;
      missing.push({ path: above, data: null, acl: null, implied: true });
    }
    missing.reverse();
    this.came.push(...missing.map((one) => one.path), path);
    return [...missing, { ...node, path, implied: node.isFolder === true }];
  }

  /** The highest znode above what comes next that is not there yet; null where each is, as far as is known. */
  get missing(): string | null {
    return this.frames.find(({ isNew }) => isNew)?.path ?? null;
  }

  /** The parent of a znode that comes now; null for the topmost. */
  enter(path: string): Ancestor | null {
    while (this.frames.length > 0 && !isBelow(path, this.frames.at(-1)!.path)) this.leave();
    return this.frames.at(-1) ?? null;
  }

  push({ path, cversion }: Pick<Wanted, 'path' | 'cversion'>, ancestor: Ancestor): void {
    const parent = this.frames.at(-1);
    if (parent !== undefined) {
      parent.children += 1;
      if (ancestor.canHold) parent.made += 1;
    }
    this.frames.push({ ...ancestor, path, cversion: cversion ?? null, children: 0, made: 0 });
  }

  end(): void {
    while (this.frames.length > 0) this.leave();
  }

  /**
   * A sequential child is named by how many children its parent ever had: half of the sum of what `cversion` counts, creates and
   * deletes, and of the children that are left.
   */
  private leave(): void {
    const { path, isNew, canHold, cversion, children, made } = this.frames.pop()!;
    if (!isNew || !canHold || cversion === null) return;
    if ((cversion + children) / 2 > made) this.onCounter(path);
  }
}
