import { nextSequence } from '@/lib/base/sequence-numbers';
import type { Stat } from '@/lib/protocol/data';
import { joinPath, nodeName } from '@/lib/protocol/path';
import { looksLikeInstances } from './curator/discovery';
import type { Lens, Look } from './lens';

/**
 * Finds where systems keep their znodes, by the names of children alone. An application's own tree may have millions of znodes, so that a branch
 * is left after some siblings without any system.
 */

export interface Root {
  readonly lens: Lens;
  readonly path: string;
}

export interface Found {
  readonly roots: readonly Root[];
  /** Not all of the tree was looked at. */
  readonly isPartial: boolean;
}

const deepest = 9;
/** Siblings without a system below them, by depth, after which the others are taken to be alike. */
const emptyMax = [200, 60, 30, 15];
const emptyDeep = 8;
/** Where these have no children, neither have their siblings. */
const leavesLooked = 20;
const together = 25;

const numbered = (prefix: string, number: number): string => `${prefix}${String(number).padStart(10, '0')}`;

function spaced(names: readonly string[], count: number): string[] {
  if (names.length <= count) return [...names];
  return Array.from({ length: count }, (_, index) => names[Math.floor((index * names.length) / count)]!);
}

class Search {
  readonly roots = new Map<string, Root>();
  isPartial = false;
  private left: number;

  constructor(
    private readonly look: Look,
    private readonly lenses: readonly Lens[],
    lookedMax: number,
  ) {
    this.left = lookedMax;
  }

  private add(lens: Lens, path: string): void {
    this.roots.set(`${lens.system} ${path}`, { lens, path });
  }

  /** Whether a system is at or below the znode. */
  async below(path: string, stat: Stat, depth: number): Promise<boolean> {
    this.left -= 1;
    const names = await this.look.children(path);
    if (names === null) return this.longList(path, stat);
    const areFolders = await this.areFoldersWithIds(path, names);
    const found = this.lenses.flatMap((lens) => {
      const root = lens.rootAt(path, names);
      return root === null || areFolders ? [] : [{ lens, root }];
    });
    for (const { lens, root } of found) this.add(lens, root);
    for (const lens of this.lenses)
      if (lens.emptyBelow?.includes(nodeName(path)) === true)
        for (const name of names) this.add(lens, joinPath(path, name));
    if (depth >= deepest || found.some(({ lens, root }) => lens.owns === 'all' && root === path))
      return found.length > 0;
    // What was recognised from below is another system's root, and its other children look the same.
    if (found.some(({ root }) => root !== path)) return true;
    const owned = new Set(found.flatMap(({ lens }) => lens.owns));
    const others = names.filter((name) => !owned.has(name) && !(path === '/' && name === 'zookeeper'));
    return (await this.among(path, others, depth)) || found.length > 0;
  }

  /** Instances of a service have no children. ClickHouse's default path, `tables/{uuid}/{shard}`, has the same names. */
  private async areFoldersWithIds(path: string, names: readonly string[]): Promise<boolean> {
    if (!looksLikeInstances(names)) return false;
    // A dropped table leaves an empty folder, which once had children.
    const [first = null] = await this.look.stats([joinPath(path, names[0]!)]);
    return first !== null && (first.numChildren > 0 || first.cversion > 0);
  }

  private async among(path: string, names: readonly string[], depth: number): Promise<boolean> {
    const sample = await this.look.stats(spaced(names, leavesLooked).map((name) => joinPath(path, name)));
    if (sample.every((stat) => (stat?.numChildren ?? 0) === 0)) return false;
    const paths = names.map((name) => joinPath(path, name));
    const stats = await this.look.stats(paths);
    this.left -= names.length;
    const parents = paths.flatMap((at, index) => {
      const stat = stats[index] ?? null;
      return stat === null || stat.numChildren === 0 ? [] : [{ at, stat }];
    });
    let isFound = false;
    let empty = 0;
    for (let from = 0; from < parents.length; from += together) {
      if (this.left <= 0 || (!isFound && empty >= (emptyMax[depth] ?? emptyDeep))) {
        this.isPartial = true;
        break;
      }
      const part = parents.slice(from, from + together);
      const results = await Promise.all(part.map(({ at, stat }) => this.below(at, stat, depth + 1)));
      isFound ||= results.includes(true);
      empty += results.filter((one) => !one).length;
    }
    return isFound;
  }

  /** The newest of numbered children has a known name. */
  private async longList(path: string, stat: Stat): Promise<boolean> {
    const candidates = this.lenses.flatMap((lens) =>
      lens.numbered === undefined ? [] : [{ lens, name: numbered(lens.numbered, nextSequence(stat) - 1) }],
    );
    const stats = await this.look.stats(candidates.map(({ name }) => joinPath(path, name)));
    const found = candidates.filter((_, index) => (stats[index] ?? null) !== null);
    for (const { lens } of found) this.add(lens, path);
    if (found.length === 0) this.isPartial = true;
    return found.length > 0;
  }
}

export async function findRoots(look: Look, lenses: readonly Lens[], lookedMax = 20_000): Promise<Found> {
  const [top = null] = await look.stats(['/']);
  if (top === null) return { roots: [], isPartial: true };
  const search = new Search(look, lenses, lookedMax);
  await search.below('/', top, 0);
  return { roots: [...search.roots.values()], isPartial: search.isPartial };
}
