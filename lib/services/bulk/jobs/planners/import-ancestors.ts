import { absolutePath, isDescendant, parentPath } from '@/lib/protocol/path';
import type { ImportNode } from '@/lib/data/imports/imported';
import { counterInFile } from '@/lib/data/subtree/counter-plan';

/** Tracks the ancestors of the znode that an import is planning. Znodes arrive parents first, so no others are held. */

export interface TargetNode extends ImportNode {
  /** Only an ancestor of znodes in the file. It is created if it is missing, and never changed. */
  readonly implied: boolean;
}

/** The planned state of a znode, as far as it matters to its descendants. */
export interface Ancestor {
  /** Whether it can have children: it will exist, and is not ephemeral. */
  readonly canBeParent: boolean;
  readonly isNew: boolean;
}

interface Frame extends Ancestor {
  readonly path: string;
  readonly cversion: number | null;
  /** The number of children in the file. */
  children: number;
}

export class ImportAncestors {
  private readonly frames: Frame[] = [];
  /** The last znode, and its ancestors up to the target. */
  private chain: string[] = [];

  constructor(
    private readonly target: string,
    /** Called after a znode's last child, with its sequence counter in the source, or 0 if that is not known. */
    private readonly onEnd: (znode: Ancestor & { readonly path: string }, counter: number) => void,
  ) {}

  /** Returns a znode of the file, preceded by the ancestors that the file omits, with their destination paths. */
  withImplied(node: ImportNode): TargetNode[] {
    const { target } = this;
    const path = absolutePath(target, node.path);
    while (this.chain.length > 0 && !isDescendant(path, this.chain.at(-1)!)) this.chain.pop();
    const nearest = this.chain.at(-1) ?? parentPath(target);
    const missing: TargetNode[] = [];
    for (let above = path; above !== '/' && above !== target;) {
      above = parentPath(above);
      if (above === '/' || above === nearest) break;
      missing.push({ path: above, data: null, acl: null, implied: true });
    }
    missing.reverse();
    this.chain.push(...missing.map((one) => one.path), path);
    return [...missing, { ...node, path, implied: node.isFolder === true }];
  }

  /** The topmost current ancestor that does not exist yet, or null if none is known to be missing. */
  get missing(): string | null {
    return this.frames.find(({ isNew }) => isNew)?.path ?? null;
  }

  /** Moves on to a znode and returns its parent, or null for the topmost one. */
  enter(path: string): Ancestor | null {
    while (this.frames.length > 0 && !isDescendant(path, this.frames.at(-1)!.path)) this.pop();
    return this.frames.at(-1) ?? null;
  }

  push({ path, cversion }: Pick<TargetNode, 'path' | 'cversion'>, { canBeParent, isNew }: Ancestor): void {
    const parent = this.frames.at(-1);
    if (parent !== undefined) parent.children += 1;
    this.frames.push({ canBeParent, isNew, path, cversion: cversion ?? null, children: 0 });
  }

  end(): void {
    while (this.frames.length > 0) this.pop();
  }

  private pop(): void {
    const frame = this.frames.pop()!;
    this.onEnd(frame, frame.cversion === null ? 0 : counterInFile(frame.cversion, frame.children));
  }
}
