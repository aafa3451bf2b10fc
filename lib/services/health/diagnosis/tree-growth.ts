import { ownReadBytesMax } from '@/lib/base/readings';
import { joinPath } from '@/lib/protocol/path';

/**
 * Estimates below which znodes a tree grew, from a bounded number of Stats. Parents with the most znodes below them come
 * first, and of many siblings only some are looked at. The member would go through its whole tree to count a subtree.
 */

export interface Born {
  readonly ctime: number;
  readonly mtime: number;
  readonly dataLength: number;
  readonly numChildren: number;
}

export interface TreeLook {
  /** Null for a znode that is gone or may not be seen. */
  readonly stats: (paths: readonly string[]) => Promise<readonly (Born | null)[]>;
  readonly children: (path: string) => Promise<readonly string[]>;
}

export interface TreeFigures {
  readonly since: number;
  /** Which part of all znodes is new: taken for parents whose children are too many to list. */
  readonly newShare: number;
  readonly bytesEach: number;
  /** Stats that may be read. */
  readonly statsMax?: number;
}

/** New znodes and bytes by the nearest znode above them that was reached without sampling. */
export interface Growth {
  readonly znodes: ReadonlyMap<string, number>;
  readonly bytes: ReadonlyMap<string, number>;
}

const statsMaxUsual = 2_000;
const nameBytes = 25;
/** Fewer siblings are all looked at. */
const siblingsMax = 500;
const sampledSiblings = 50;

interface Parent {
  readonly path: string;
  /** What its children are counted for. */
  readonly home: string;
  /** For how many znodes it stands. */
  readonly weight: number;
  readonly children: number;
}

/** Evenly spaced. */
function someOf(names: readonly string[], count: number): string[] {
  return Array.from({ length: count }, (_, index) => names[Math.floor((index * names.length) / count)]!);
}

function takeLargest(parents: Parent[]): Parent {
  let best = 0;
  parents.forEach(({ weight, children }, index) => {
    if (weight * children > parents[best]!.weight * parents[best]!.children) best = index;
  });
  return parents.splice(best, 1)[0]!;
}

export async function treeGrowth(look: TreeLook, figures: TreeFigures): Promise<Growth> {
  const { since, newShare, bytesEach, statsMax = statsMaxUsual } = figures;
  const growth = { znodes: new Map<string, number>(), bytes: new Map<string, number>() };
  const add = (home: string, znodes: number, bytes: number) => {
    growth.znodes.set(home, (growth.znodes.get(home) ?? 0) + znodes);
    growth.bytes.set(home, (growth.bytes.get(home) ?? 0) + bytes);
  };
  const [root] = await look.stats(['/']);
  const parents: Parent[] = [{ path: '/', home: '/', weight: 1, children: root?.numChildren ?? 0 }];
  let statsLeft = statsMax;
  let namesLeft = ownReadBytesMax / nameBytes;
  while (parents.length > 0 && statsLeft > 0) {
    const { path, home, weight, children } = takeLargest(parents);
    if (children > namesLeft) {
      add(home, weight * children * newShare, weight * children * newShare * bytesEach);
      continue;
    }
    const names = await look.children(path);
    namesLeft -= names.length;
    const isWhole = names.length <= Math.min(siblingsMax, statsLeft);
    const some = isWhole ? names : someOf(names, Math.min(sampledSiblings, statsLeft));
    statsLeft -= some.length;
    const paths = some.map((name) => joinPath(path, name));
    const each = (weight * names.length) / Math.max(1, some.length);
    (await look.stats(paths)).forEach((stat, index) => {
      if (stat === null) return;
      add(home, stat.ctime >= since ? each : 0, stat.mtime >= since ? each * stat.dataLength : 0);
      if (stat.numChildren === 0) return;
      const at = paths[index]!;
      const isKnown = isWhole && home === path;
      parents.push({ path: at, home: isKnown ? at : home, weight: each, children: stat.numChildren });
    });
  }
  return growth;
}
