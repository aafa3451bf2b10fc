import type { NamespaceReads } from '@/lib/services/core/command-output/namespace-reads';
import { ownReadBytesMax } from '@/lib/base/readings';
import { joinPath } from '@/lib/protocol/path';
import type { TreeLook } from './tree-growth';

/** Which znode most of the bytes are read from: judged by what members count below each top-level znode. */

export interface NamespaceLook {
  readonly at: number;
  readonly member: string;
  readonly reads: NamespaceReads;
}

/** What is read most below one top-level znode. */
export interface HeavyNamespace {
  readonly name: string;
  readonly readsPerSecond: number;
  readonly bytesPerSecond: number;
}

/** Smaller answers are many, and not large: that is what a busy member has. */
export const largeBytes = 10_000;

/** Between the last two looks at a member; null where its clients read nothing large. */
export function heavyNamespace(looks: readonly NamespaceLook[], member: string): HeavyNamespace | null {
  const [before, after] = looks.filter((look) => look.member === member).slice(-2);
  if (before === undefined || after === undefined) return null;
  const seconds = Math.max(1, after.at - before.at) / 1_000;
  let top: HeavyNamespace | null = null;
  for (const [name, { count, bytes }] of after.reads) {
    const was = before.reads.get(name) ?? { count: 0, bytes: 0 };
    const [readsPerSecond, bytesPerSecond] = [(count - was.count) / seconds, (bytes - was.bytes) / seconds];
    if (readsPerSecond > 0 && bytesPerSecond > (top?.bytesPerSecond ?? 0))
      top = { name, readsPerSecond, bytesPerSecond };
  }
  return top !== null && top.bytesPerSecond >= top.readsPerSecond * largeBytes ? top : null;
}

export interface LargeZnode {
  readonly path: string;
  readonly what: 'value' | 'children';
  /** Of the value, or of the names of all children. */
  readonly bytes: number;
}

export interface LargeBelow {
  /** The top-level znode as the console names it; null where the cluster's chroot hides it. */
  readonly top: string | null;
  readonly znodes: readonly LargeZnode[];
  /** All znodes were looked at. */
  readonly isWhole: boolean;
}

const statsMax = 2_000;
const nameBytes = 25;
/** Of more siblings only the first are looked at. */
const siblingsMax = 500;

/** Looks for large values and lists of children below a znode, level by level, by a bounded number of Stats. */
export async function largeBelow(
  look: TreeLook,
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
    (await look.stats(paths)).forEach((stat, index) => {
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
    const names = await look.children(path);
    const bytes = names.reduce((sum, name) => sum + name.length, 0);
    if (bytes >= largeBytes) znodes.push({ path, what: 'children', bytes });
    const some = names.slice(0, Math.min(siblingsMax, statsLeft));
    if (some.length < names.length) isWhole = false;
    [statsLeft, namesLeft] = [statsLeft - some.length, namesLeft - names.length];
    await visit(some.map((name) => joinPath(path, name)));
  }
  return { top, znodes, isWhole };
}

/** The size of all reads that differ by less is the same. */
const sameShare = 0.02;

/** The znode that at least half of the bytes must be of; null where other reads explain them as well. */
export function readZnode(
  { readsPerSecond, bytesPerSecond }: HeavyNamespace,
  { znodes, isWhole }: Omit<LargeBelow, 'top'>,
): LargeZnode | null {
  const each = bytesPerSecond / readsPerSecond;
  const size = ({ path, bytes }: LargeZnode) => path.length + bytes;
  const alike = znodes.filter((znode) => Math.abs(size(znode) - each) <= each * sameShare);
  if (alike.length > 0) return alike.length === 1 ? alike[0]! : null;
  const [first, second] = [...znodes].sort((left, right) => size(right) - size(left));
  if (first === undefined || !isWhole) return null;
  // If all others were of the next largest one, so much would be left for the largest.
  const next = second === undefined ? largeBytes : size(second);
  const least = ((bytesPerSecond - readsPerSecond * next) * size(first)) / Math.max(1, size(first) - next);
  return least >= bytesPerSecond / 2 ? first : null;
}
