import { imageAt } from '@/server/recorder/images';
import type { Stat } from '@/lib/protocol/data';
import { parentPath } from '@/lib/protocol/path';
import { loadFolder } from '@/server/tools/recover/inspect-data';
import { withUnpacked } from '@/server/tools/recover/inspect-unpack';
import { layoutOf } from '@/server/source/layout';
import type { DataTree } from '@/server/tree/data-tree';
import type { Random } from '../random';

/** Writes that each leave a trace of their own, so that any tree shows which of them it has. */

export interface Write {
  readonly op: 'create' | 'setData' | 'setACL' | 'createChild' | 'deleteChild';
  readonly path: string;
}

export type ZnodeReader = (path: string) => Promise<Stat | null>;

export const readerOf =
  (tree: DataTree): ZnodeReader =>
  async (path) =>
    imageAt(tree, path)?.stat ?? null;

async function has(read: ZnodeReader, { op, path }: Write): Promise<boolean> {
  const stat = await read(op === 'createChild' || op === 'deleteChild' ? parentPath(path) : path);
  if (stat === null) return false;
  const counts = { create: 1, setData: stat.version, setACL: stat.aversion, createChild: stat.cversion };
  return (op === 'deleteChild' ? stat.cversion - 1 : counts[op]) > 0;
}

export async function foundIn(read: ZnodeReader, writes: readonly Write[]): Promise<Write[]> {
  const found = await Promise.all(writes.map((write) => has(read, write)));
  return writes.filter((_, at) => found[at]);
}

export async function writesIn(
  dataDir: string,
  dataLogDir: string,
  writes: readonly Write[],
): Promise<Write[]> {
  const layout = layoutOf({ dataDir, dataLogDir });
  const { loaded, isPartial } = await withUnpacked(layout, (files) => loadFolder({ ...layout, ...files }));
  return loaded === null || isPartial ? [] : foundIn(readerOf(loaded.database.tree), writes);
}

export class Writes {
  private count = 0;
  private parent: string | null = null;
  private readonly possible: Write[] = [];

  constructor(private readonly random: Random) {}

  /** The next writes go below a new top-level znode, like those of an application that found an empty tree. */
  newParent(): void {
    this.parent = null;
  }

  next(): Write {
    const { random, possible } = this;
    this.count += 1;
    if (this.parent === null) return { op: 'create', path: (this.parent = `/app-${this.count}`) };
    if (possible.length > 0 && random.chance(0.5)) {
      const [write] = possible.splice(random.int(0, possible.length - 1), 1);
      if (write!.op === 'createChild') possible.push({ op: 'deleteChild', path: write!.path });
      return write!;
    }
    const path = `${this.parent}/n-${this.count}`;
    possible.push(
      { op: 'setData', path },
      { op: 'setACL', path },
      { op: 'createChild', path: `${path}/child` },
    );
    return { op: 'create', path };
  }

  some(count: number): Write[] {
    return Array.from({ length: count }, () => this.next());
  }
}
