import { ownReadBytesMax } from '@/lib/api/member-facts/reading-costs';
import { joinPath } from '@/lib/protocol/path';

/**
 * Estimates in which subtrees a tree grew, from a bounded number of Stats. The largest subtrees are visited first, and
 * long lists of siblings are sampled. Counting a subtree would make the member scan its whole tree.
 */

export interface GrowthStat {
  readonly ctime: number;
  readonly mtime: number;
  readonly dataLength: number;
  readonly numChildren: number;
}

export interface GrowthTreeReader {
  /** Returns null for a znode that is deleted or hidden. */
  readonly stats: (paths: readonly string[]) => Promise<readonly (GrowthStat | null)[]>;
  readonly children: (path: string) => Promise<readonly string[]>;
}

export interface TreeFigures {
  readonly since: number;
  /** The share of all znodes that is new. It is assumed for parents with too many children to list. */
  readonly newShare: number;
  readonly bytesEach: number;
  readonly statsMax?: number;
}

/** New znodes and bytes, by their nearest ancestor that was reached without sampling. */
export interface Growth {
  readonly znodes: ReadonlyMap<string, number>;
  readonly bytes: ReadonlyMap<string, number>;
}

const defaultStatsMax = 2_000;
const nameBytes = 25;
/** Up to this many siblings are all read. More are sampled. */
const siblingsMax = 500;
const sampledSiblings = 50;

interface Parent {
  readonly path: string;
  /** The path to which its children are attributed. */
  readonly home: string;
  /** The number of znodes that this sample represents. */
  readonly weight: number;
  readonly children: number;
}

function sampleOf(names: readonly string[], count: number): string[] {
  return Array.from({ length: count }, (_, index) => names[Math.floor((index * names.length) / count)]!);
}

function takeLargest(parents: Parent[]): Parent {
  let best = 0;
  parents.forEach(({ weight, children }, index) => {
    if (weight * children > parents[best]!.weight * parents[best]!.children) best = index;
  });
  return parents.splice(best, 1)[0]!;
}

export async function treeGrowth(reader: GrowthTreeReader, figures: TreeFigures): Promise<Growth> {
  const { since, newShare, bytesEach, statsMax = defaultStatsMax } = figures;
  const growth = { znodes: new Map<string, number>(), bytes: new Map<string, number>() };
  const add = (home: string, znodes: number, bytes: number) => {
    growth.znodes.set(home, (growth.znodes.get(home) ?? 0) + znodes);
    growth.bytes.set(home, (growth.bytes.get(home) ?? 0) + bytes);
  };
  const [root] = await reader.stats(['/']);
  const parents: Parent[] = [{ path: '/', home: '/', weight: 1, children: root?.numChildren ?? 0 }];
  let statsLeft = statsMax;
  let namesLeft = ownReadBytesMax / nameBytes;
  while (parents.length > 0 && statsLeft > 0) {
    const { path, home, weight, children } = takeLargest(parents);
    if (children > namesLeft) {
      add(home, weight * children * newShare, weight * children * newShare * bytesEach);
      continue;
    }
    const names = await reader.children(path);
    namesLeft -= names.length;
    const isWhole = names.length <= Math.min(siblingsMax, statsLeft);
    const sample = isWhole ? names : sampleOf(names, Math.min(sampledSiblings, statsLeft));
    statsLeft -= sample.length;
    const paths = sample.map((name) => joinPath(path, name));
    const each = (weight * names.length) / Math.max(1, sample.length);
    (await reader.stats(paths)).forEach((stat, index) => {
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
