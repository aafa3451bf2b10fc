import { nextSequence } from '@/lib/base/sequence-numbers';
import type { Stat } from '@/lib/protocol/data';
import { joinPath, nodeName } from '@/lib/protocol/path';
import { looksLikeInstances } from './curator/discovery';
import { ifAllowed } from './hidden';
import type { Lens, LensReader } from './lens';

/**
 * Finds the roots of systems, from the names of children and a few values. An application's tree may have millions of
 * znodes, so the search abandons a branch after several siblings without a system.
 */

export interface LensRoot {
  readonly lens: Lens;
  readonly path: string;
}

/** A znode below which a system could appear, as the search saw it. */
export interface Folder {
  readonly path: string;
  readonly depth: number;
  readonly pzxid: bigint;
  readonly names: readonly string[];
}

export interface RootSearchResult {
  readonly roots: readonly LensRoot[];
  readonly folders: readonly Folder[];
  /** The search skipped a part of the tree. */
  readonly isPartial: boolean;
}

const depthMax = 9;
/** By depth: after this many siblings without a system, the remaining siblings are skipped. */
const emptyMax = [200, 60, 30, 15];
const emptyDeep = 8;
/** If this many sampled siblings are leaves, the others are assumed to be leaves too. */
const leafSampleSize = 20;
const batchSize = 25;
/** Only a value of this size can be a service instance. */
const leafBytes = { least: 60, most: 16_384 };

const numbered = (prefix: string, number: number): string => `${prefix}${String(number).padStart(10, '0')}`;

function sampleOf(names: readonly string[], count: number): string[] {
  if (names.length <= count) return [...names];
  return Array.from({ length: count }, (_, index) => names[Math.floor((index * names.length) / count)]!);
}

class Search {
  readonly roots = new Map<string, LensRoot>();
  readonly folders: Folder[] = [];
  isPartial = false;
  private visitsLeft: number;

  constructor(
    private readonly reader: LensReader,
    private readonly lenses: readonly Lens[],
    visitsMax: number,
  ) {
    this.visitsLeft = visitsMax;
  }

  private add(lens: Lens, path: string): void {
    this.roots.set(`${lens.system} ${path}`, { lens, path });
  }

  /** Whether a system is at or below the znode. The `known` children are skipped. */
  async below(path: string, stat: Stat, depth: number, known: readonly string[] = []): Promise<boolean> {
    this.visitsLeft -= 1;
    const listed = await this.reader.children(path);
    if (listed === null) return this.longList(path, stat);
    const isClosedRoot = path === '/' && listed.length === 0 && stat.numChildren > 0;
    return this.among(path, isClosedRoot ? await this.usualNames() : listed, stat.pzxid, depth, known);
  }

  /** Newer releases also hide the Stat of a root that cannot be listed. */
  async belowHiddenRoot(): Promise<boolean> {
    return this.among('/', await this.usualNames(), 0n, 0, []);
  }

  /** Returns those children of `/` that systems use by default, and that exist. */
  private async usualNames(): Promise<string[]> {
    this.isPartial = true;
    const names = [...new Set(this.lenses.flatMap(({ usualNames }) => usualNames))].sort();
    const stats = await this.reader.stats(names.map((name) => joinPath('/', name)));
    return names.filter((_, index) => (stats[index] ?? null) !== null);
  }

  private async among(
    path: string,
    names: readonly string[],
    pzxid: bigint,
    depth: number,
    known: readonly string[],
  ): Promise<boolean> {
    const areFolders = await this.areFoldersWithIds(path, names);
    const found = this.lenses.flatMap((lens) => {
      const root = lens.rootAt(path, names);
      return root === null || areFolders ? [] : [{ lens, root }];
    });
    for (const { lens, root } of found) this.add(lens, root);
    for (const lens of this.lenses)
      if (lens.emptyBelow?.includes(nodeName(path)) === true)
        for (const name of names) this.add(lens, joinPath(path, name));
    if (depth >= depthMax || found.some(({ lens, root }) => lens.owns === 'all' && root === path))
      return found.length > 0;
    // A root was recognised above this znode, so the other children would only match it again.
    if (found.some(({ root }) => root !== path)) return true;
    this.folders.push({ path, depth, pzxid, names });
    const owned = new Set([...known, ...found.flatMap(({ lens }) => lens.owns)]);
    const others = names.filter((name) => !owned.has(name) && !(path === '/' && name === 'zookeeper'));
    return (await this.searchChildren(path, others, depth)) || found.length > 0;
  }

  /** ClickHouse's default path `tables/{uuid}/{shard}` looks like service instances, but those have no children. */
  private async areFoldersWithIds(path: string, names: readonly string[]): Promise<boolean> {
    if (!looksLikeInstances(names)) return false;
    // A dropped table leaves an empty folder, which once had children.
    const [first = null] = await this.reader.stats([joinPath(path, names[0]!)]);
    return first !== null && (first.numChildren > 0 || first.cversion > 0);
  }

  private async searchChildren(path: string, names: readonly string[], depth: number): Promise<boolean> {
    const sampled = sampleOf(names, leafSampleSize).map((name) => joinPath(path, name));
    const sample = await this.reader.stats(sampled);
    if (sample.every((stat) => (stat?.numChildren ?? 0) === 0)) {
      if (await this.hasSystemInLeaves(sampled, sample)) return true;
      this.noteEmptyFolders(sampled, sample, depth + 1);
      return false;
    }
    const paths = names.map((name) => joinPath(path, name));
    const stats = await this.reader.stats(paths);
    this.visitsLeft -= names.length;
    this.noteEmptyFolders(paths, stats, depth + 1);
    const parents = paths.flatMap((at, index) => {
      const stat = stats[index] ?? null;
      return stat === null || stat.numChildren === 0 ? [] : [{ at, stat }];
    });
    let isFound = false;
    let empty = 0;
    for (let from = 0; from < parents.length; from += batchSize) {
      if (this.visitsLeft <= 0 || (!isFound && empty >= (emptyMax[depth] ?? emptyDeep))) {
        this.isPartial = true;
        break;
      }
      const part = parents.slice(from, from + batchSize);
      const results = await Promise.all(part.map(({ at, stat }) => this.below(at, stat, depth + 1)));
      isFound ||= results.includes(true);
      empty += results.filter((one) => !one).length;
    }
    return isFound;
  }

  /** Reads one value. Instances of a service have any id that their program chooses. */
  private async hasSystemInLeaves(
    paths: readonly string[],
    stats: readonly (Stat | null)[],
  ): Promise<boolean> {
    const path = paths.find((_, index) => {
      const bytes = stats[index]?.dataLength ?? 0;
      return bytes >= leafBytes.least && bytes <= leafBytes.most;
    });
    const [leaf = null] = path === undefined ? [] : await ifAllowed(() => this.reader.znodes([path]), []);
    const found = this.lenses.flatMap((lens) => {
      const root = leaf === null ? null : (lens.rootOfLeaf?.(leaf) ?? null);
      return root === null ? [] : [{ lens, root }];
    });
    for (const { lens, root } of found) this.add(lens, root);
    return found.length > 0;
  }

  /** Operators often create a system's chroot long before they start it. A leaf with a long value is no chroot. */
  private noteEmptyFolders(paths: readonly string[], stats: readonly (Stat | null)[], depth: number): void {
    stats.forEach((stat, index) => {
      if (stat?.numChildren === 0 && stat.ephemeralOwner === 0n && stat.dataLength < leafBytes.least)
        this.folders.push({ path: paths[index]!, depth, pzxid: stat.pzxid, names: [] });
    });
  }

  get result(): RootSearchResult {
    return { roots: [...this.roots.values()], folders: this.folders, isPartial: this.isPartial };
  }

  /** The list is too long to read, but the name of the newest sequential child can be computed. */
  private async longList(path: string, stat: Stat): Promise<boolean> {
    const candidates = this.lenses.flatMap((lens) =>
      lens.numbered === undefined ? [] : [{ lens, name: numbered(lens.numbered, nextSequence(stat) - 1) }],
    );
    const stats = await this.reader.stats(candidates.map(({ name }) => joinPath(path, name)));
    const found = candidates.filter((_, index) => (stats[index] ?? null) !== null);
    for (const { lens } of found) this.add(lens, path);
    if (found.length === 0) this.isPartial = true;
    return found.length > 0;
  }
}

export async function findRoots(
  reader: LensReader,
  lenses: readonly Lens[],
  visitsMax = 20_000,
): Promise<RootSearchResult> {
  const [top = null] = await reader.stats(['/']);
  const search = new Search(reader, lenses, visitsMax);
  await (top === null ? search.belowHiddenRoot() : search.below('/', top, 0));
  return search.result;
}

/** Searches a folder whose children have changed, and only the children that are new. */
export async function findRootsAgain(
  reader: LensReader,
  lenses: readonly Lens[],
  { path, depth, names }: Folder,
  stat: Stat,
): Promise<RootSearchResult> {
  const search = new Search(reader, lenses, 1_000);
  await search.below(path, stat, depth, names);
  return search.result;
}
