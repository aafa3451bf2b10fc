import { nextSequence } from '@/lib/base/sequence-numbers';
import type { Stat } from '@/lib/protocol/data';
import { isWithin, joinPath, nodeName } from '@/lib/protocol/path';
import { looksLikeInstances } from './curator/discovery';
import type { Lens } from './lens';
import type { LensSource } from './reading';
import { Unread } from './unread';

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
  /** The folders that were not searched to their end. */
  readonly unsearched: readonly Unread[];
}

const depthMax = 9;
/** By depth: after this many siblings without a system, the remaining siblings are skipped. */
const emptyMax = [200, 60, 30, 15];
const emptyDeep = 8;
/** If this many sampled siblings are leaves, the others are assumed to be leaves too. */
const leafSampleSize = 20;
const batchSize = 25;
/** A longer list is searched in parts of this length, and may be a queue. */
export const shortList = 1_000;
/** The names of all long lists together. One list may take half of what is left, so that a huge one leaves room. */
const longNamesMax = 300_000;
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
  private readonly unsearched = new Map<string, Unread>();
  /** Only visits that find no system count. */
  private visitsLeft: number;
  private longNamesLeft = longNamesMax;

  constructor(
    private readonly source: LensSource,
    private readonly lenses: readonly Lens[],
    visitsMax: number,
  ) {
    this.visitsLeft = visitsMax;
  }

  private add(lens: Lens, path: string): void {
    this.roots.set(`${lens.system} ${path}`, { lens, path });
  }

  /** A znode that hides its Stat cannot be searched. */
  private async stats(paths: readonly string[]): Promise<(Stat | null)[]> {
    return (await this.source.stats(paths)).map((stat) => {
      if (stat instanceof Unread) this.skip(stat);
      return stat instanceof Unread ? null : stat;
    });
  }

  private skip(unread: Unread): false {
    this.unsearched.set(unread.path, unread);
    return false;
  }

  /** Whether a system is at or below the znode. The `known` children are skipped. */
  async below(path: string, stat: Stat, depth: number, known: readonly string[] = []): Promise<boolean> {
    this.visitsLeft -= 1;
    if (stat.numChildren > shortList && (await this.isQueue(path, stat))) return true;
    const listed = await this.list(path, stat);
    if (!(listed instanceof Unread)) return this.among(path, listed, stat.pzxid, depth, known);
    this.skip(listed);
    return path === '/' && this.among(path, await this.usualNames(), stat.pzxid, depth, known);
  }

  private async list(path: string, { numChildren }: Stat): Promise<readonly string[] | Unread> {
    if (numChildren > shortList) {
      if (numChildren > this.longNamesLeft / 2) return new Unread(path, 'limit');
      this.longNamesLeft -= numChildren;
    }
    return this.source.children(path);
  }

  /** Newer releases also hide the Stat of a root that cannot be listed. */
  async all(): Promise<boolean> {
    const [top = null] = await this.stats(['/']);
    return top === null ? this.among('/', await this.usualNames(), 0n, 0, []) : this.below('/', top, 0);
  }

  /** Returns those children of `/` that systems use by default, and that exist. */
  private async usualNames(): Promise<string[]> {
    const names = [...new Set(this.lenses.flatMap(({ usualNames }) => usualNames))].sort();
    const stats = await this.stats(names.map((name) => joinPath('/', name)));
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
    if (names.length <= shortList) this.folders.push({ path, depth, pzxid, names });
    const owned = new Set([...known, ...found.flatMap(({ lens }) => lens.owns)]);
    const others = names.filter((name) => !owned.has(name) && !(path === '/' && name === 'zookeeper'));
    return (await this.searchChildren(path, others, depth)) || found.length > 0;
  }

  /** ClickHouse's default path `tables/{uuid}/{shard}` looks like service instances, but those have no children. */
  private async areFoldersWithIds(path: string, names: readonly string[]): Promise<boolean> {
    if (!looksLikeInstances(names)) return false;
    // A dropped table leaves an empty folder, which once had children.
    const [first = null] = await this.stats([joinPath(path, names[0]!)]);
    return first !== null && (first.numChildren > 0 || first.cversion > 0);
  }

  private async searchChildren(path: string, names: readonly string[], depth: number): Promise<boolean> {
    const sampled = sampleOf(names, leafSampleSize).map((name) => joinPath(path, name));
    const sample = await this.stats(sampled);
    if (sample.every((stat) => (stat?.numChildren ?? 0) === 0)) {
      if (await this.hasSystemInLeaves(sampled, sample)) return true;
      this.noteEmptyFolders(sampled, sample, depth + 1);
      return names.length > shortList && this.skip(new Unread(path, 'limit'));
    }
    let isFound = false;
    let empty = 0;
    for await (const part of this.parentsAmong(path, names, depth)) {
      if (this.visitsLeft <= 0 || (!isFound && empty >= (emptyMax[depth] ?? emptyDeep))) {
        this.skip(new Unread(path, 'limit'));
        break;
      }
      const results = await Promise.all(part.map(({ at, stat }) => this.below(at, stat, depth + 1)));
      const found = results.filter(Boolean).length;
      this.visitsLeft += 2 * found;
      isFound ||= found > 0;
      empty += results.length - found;
      await this.source.yieldIfDue();
    }
    return isFound;
  }

  /** Yields the children that have children, in batches. */
  private async *parentsAmong(path: string, names: readonly string[], depth: number) {
    for (let from = 0; from < names.length; from += shortList) {
      // Lets the caller stop in a long list of leaves.
      if (from > 0) yield [];
      const paths = names.slice(from, from + shortList).map((name) => joinPath(path, name));
      const stats = await this.stats(paths);
      this.visitsLeft -= paths.length;
      if (from === 0) this.noteEmptyFolders(paths, stats, depth + 1);
      const parents = paths.flatMap((at, index) => {
        const stat = stats[index] ?? null;
        return stat === null || stat.numChildren === 0 ? [] : [{ at, stat }];
      });
      for (let next = 0; next < parents.length; next += batchSize)
        yield parents.slice(next, next + batchSize);
    }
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
    const [leaf = null] = path === undefined ? [] : await this.source.znodes([path]);
    if (leaf instanceof Unread) return false;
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
    const roots = [...this.roots.values()];
    // A report says by itself what it could not read.
    const owners = roots.filter(({ lens }) => lens.owns === 'all');
    const unsearched = [...this.unsearched.values()].filter(
      ({ path }) => !owners.some((root) => isWithin(path, root.path)),
    );
    return { roots, folders: this.folders, unsearched };
  }

  /** A long queue need not be listed, because the name of its newest child can be computed. */
  private async isQueue(path: string, stat: Stat): Promise<boolean> {
    const candidates = this.lenses.flatMap((lens) =>
      lens.numbered === undefined ? [] : [{ lens, name: numbered(lens.numbered, nextSequence(stat) - 1) }],
    );
    const stats = await this.stats(candidates.map(({ name }) => joinPath(path, name)));
    const found = candidates.filter((_, index) => (stats[index] ?? null) !== null);
    for (const { lens } of found) this.add(lens, path);
    return found.length > 0;
  }
}

export async function findRoots(
  source: LensSource,
  lenses: readonly Lens[],
  visitsMax = 20_000,
): Promise<RootSearchResult> {
  const search = new Search(source, lenses, visitsMax);
  await search.all();
  return search.result;
}

/** Searches a folder whose children have changed, and only the children that are new. */
export async function findRootsAgain(
  source: LensSource,
  lenses: readonly Lens[],
  { path, depth, names }: Folder,
  stat: Stat,
): Promise<RootSearchResult> {
  const search = new Search(source, lenses, 1_000);
  await search.below(path, stat, depth, names);
  return search.result;
}
