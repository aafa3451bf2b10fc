import type { NamespaceReads } from '@/lib/services/core/command-output/namespace-reads';
import { ownReadBytesMax } from '@/lib/api/member-facts/reading-costs';
import { joinPath } from '@/lib/protocol/path';
import type { GrowthTreeReader } from './tree-growth';

/** Finds the znode from which most bytes are read, using the members' counters for each top-level znode. */

export interface NamespaceSnapshot {
  readonly at: number;
  readonly member: string;
  readonly reads: NamespaceReads;
}

export interface HeavyNamespace {
  readonly name: string;
  readonly readsPerSecond: number;
  readonly bytesPerSecond: number;
}

/** Many smaller replies are normal for a busy member. */
export const largeBytes = 10_000;

/** Compares a member's last two samples. Returns null if its clients read nothing large. */
export function heavyNamespace(
  snapshots: readonly NamespaceSnapshot[],
  member: string,
): HeavyNamespace | null {
  const [before, after] = snapshots.filter((reader) => reader.member === member).slice(-2);
  if (before === undefined || after === undefined) return null;
  const seconds = Math.max(1, after.at - before.at) / 1_000;
  let top: HeavyNamespace | null = null;
  for (const [name, { count, bytes }] of after.reads) {
    const was = before.reads.get(name) ?? { count: 0, bytes: 0 };
    const readsPerSecond = (count - was.count) / seconds;
    const bytesPerSecond = (bytes - was.bytes) / seconds;
    if (readsPerSecond > 0 && bytesPerSecond > (top?.bytesPerSecond ?? 0))
      top = { name, readsPerSecond, bytesPerSecond };
  }
  return top !== null && top.bytesPerSecond >= top.readsPerSecond * largeBytes ? top : null;
}

export interface LargeZnode {
  readonly path: string;
  readonly what: 'value' | 'children';
  /** The size of the value, or of all child names. */
  readonly bytes: number;
}

export interface LargeBelow {
  /** The console's path of the top-level znode, or null if it is outside the chroot. */
  readonly top: string | null;
  readonly znodes: readonly LargeZnode[];
  /** Whether all znodes were checked. */
  readonly isWhole: boolean;
}

const statsMax = 2_000;
const nameBytes = 25;
/** Only this many siblings are checked. */
const siblingsMax = 500;

/** Searches breadth-first for large values and child lists below a znode, with a bounded number of Stats. */
export async function largeBelow(
  reader: GrowthTreeReader,
  top: string,
  known: readonly string[] = [],
): Promise<LargeBelow> {
  const znodes: LargeZnode[] = [];
  const parents: string[] = [];
  const seen = new Set<string>();
  let isWhole = true;
  const visit = async (all: readonly string[]) => {
    const paths = all.filter((path) => !seen.has(path));
    for (const path of paths) seen.add(path);
    (await reader.stats(paths)).forEach((stat, index) => {
      const path = paths[index]!;
      if (stat === null) return;
      if (stat.dataLength >= largeBytes) znodes.push({ path, what: 'value', bytes: stat.dataLength });
      if (stat.numChildren > 0) parents.push(path);
    });
  };
  let statsLeft = statsMax - known.length;
  let namesLeft = ownReadBytesMax / nameBytes;
  await visit([top, ...known.filter((path) => path !== top)]);
  for (let path = parents.shift(); path !== undefined; path = parents.shift()) {
    if (statsLeft <= 0 || namesLeft <= 0) return { top, znodes, isWhole: false };
    const names = await reader.children(path);
    const bytes = names.reduce((sum, name) => sum + name.length, 0);
    if (bytes >= largeBytes) znodes.push({ path, what: 'children', bytes });
    const some = names.slice(0, Math.min(siblingsMax, statsLeft));
    if (some.length < names.length) isWhole = false;
    statsLeft = statsLeft - some.length;
    namesLeft = namesLeft - names.length;
    await visit(some.map((name) => joinPath(path, name)));
  }
  return { top, znodes, isWhole };
}

/** Sizes that differ by less than this share count as equal. */
const sameShare = 0.02;

/** Returns the znode that must account for at least half of the bytes, or null if other reads could explain them. */
export function mostReadZnode(
  { readsPerSecond, bytesPerSecond }: HeavyNamespace,
  { znodes, isWhole }: Omit<LargeBelow, 'top'>,
): LargeZnode | null {
  const each = bytesPerSecond / readsPerSecond;
  const size = ({ path, bytes }: LargeZnode) => path.length + bytes;
  const alike = znodes.filter((znode) => Math.abs(size(znode) - each) <= each * sameShare);
  if (alike.length > 0) return alike.length === 1 ? alike[0]! : null;
  const [first, second] = [...znodes].sort((left, right) => size(right) - size(left));
  if (first === undefined || !isWhole) return null;
  // The largest znode's minimum share: assume that all other reads were of the second largest.
  const next = second === undefined ? largeBytes : size(second);
  const least = ((bytesPerSecond - readsPerSecond * next) * size(first)) / Math.max(1, size(first) - next);
  return least >= bytesPerSecond / 2 ? first : null;
}
