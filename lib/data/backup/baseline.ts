import { isIgnored } from '@/lib/api/ignored-paths';
import { absolutePath, isWithin, parentPath, pathDepth } from '@/lib/protocol/path';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import type { BackupNode } from './format';
import type { Backup } from './read';
import type { ScopeFacts } from './scope';

/** A sample of a backup's znodes, against which the next backup is checked for lost data. Its size is bounded. */

export interface SampledZnode {
  readonly path: string;
  readonly version: number;
  readonly cversion: number;
  readonly mtime: number;
  /** Null if the file does not have it. */
  readonly ctime: number | null;
  /** Applications do not delete it as a matter of course. */
  readonly isDurable: boolean;
  children: number;
  /** The descendants that are not ephemeral, and the durable ones among them. */
  below: number;
  durableBelow: number;
}

export interface Baseline {
  /** All znodes that are not ephemeral, and the durable ones among them. */
  readonly stored: number;
  readonly durable: number;
  readonly sample: ReadonlyMap<string, SampledZnode>;
}

/** Parents near the root show what is left of the tree. The latest changes are the first that older data lacks. */
const sampleMaxDefault = 10_000;

/** Leaves only take the room that parents leave. */
const leafRank = 1_000;

const sequenceNumber = /0\d{9}(\/|$)/;

/** Ephemerals, TTL znodes, containers and the entries of queues come and go in normal operation. */
export const isDurable = ({ ephemeral, container, ttlMs }: BackupNode, path: string): boolean =>
  ephemeral !== true && container !== true && ttlMs === undefined && !sequenceNumber.test(path);

/** A tree that was built from a backup has 0 in place of the times that the backup lacked. */
export const ctimeOf = ({ version, mtime, ctime }: BackupNode): number | null =>
  (ctime ?? (version === 0 ? mtime : 0)) || null;

/** Keeps the znodes with the lowest ranks. */
class BestZnodes {
  readonly byPath = new Map<string, SampledZnode>();
  private cutoff = Infinity;

  constructor(
    private readonly max: number,
    private readonly rankOf: (znode: SampledZnode) => number,
  ) {}

  offer(znode: SampledZnode): void {
    if (this.rankOf(znode) >= this.cutoff) return;
    this.byPath.set(znode.path, znode);
    if (this.byPath.size < 2 * this.max) return;
    const dropped = [...this.byPath.values()].sort((a, b) => this.rankOf(a) - this.rankOf(b)).slice(this.max);
    for (const { path } of dropped) this.byPath.delete(path);
    this.cutoff = this.rankOf(dropped[0]!);
  }
}

/** Adds the counts of each parent to those of its own parent. They are too low where the sample lacks a parent. */
function sumSubtrees(parents: ReadonlyMap<string, SampledZnode>): void {
  for (const znode of [...parents.values()].sort((a, b) => b.path.length - a.path.length)) {
    const parent = znode.path === '/' ? undefined : parents.get(parentPath(znode.path));
    if (parent === undefined) continue;
    parent.below += znode.below;
    parent.durableBelow += znode.durableBelow;
  }
}

/** Reads a backup to its end, and samples its znodes within `paths`, except the excluded ones. */
export async function baselineOf(
  { head, batches }: Backup,
  { paths, exclude }: Pick<ScopeFacts, 'paths' | 'exclude'>,
  sampleMax: number = sampleMaxDefault,
): Promise<Baseline> {
  const parents = new BestZnodes(
    sampleMax,
    ({ path, cversion }) => pathDepth(path) + (cversion === 0 ? leafRank : 0),
  );
  const latest = new BestZnodes(sampleMax, ({ mtime }) => -mtime);
  let stored = 0;
  let durable = 0;
  const slice = new TimeSlice();
  const countChild = (path: string): SampledZnode | undefined => {
    const parent = path === '/' ? undefined : parents.byPath.get(parentPath(path));
    if (parent !== undefined) parent.children += 1;
    return parent;
  };
  for await (const { nodes, unread } of batches) {
    await slice.yieldIfDue();
    for (const { node } of nodes) {
      const path = absolutePath(head.root, node.path);
      if (!paths.some((root) => isWithin(path, root))) continue;
      const parent = countChild(path);
      if (node.ephemeral === true || isIgnored(exclude, path)) continue;
      const { version = 0, cversion = 0, mtime = 0 } = node;
      const znode: SampledZnode = {
        path,
        version,
        cversion,
        mtime,
        ctime: ctimeOf(node),
        isDurable: isDurable(node, path),
        children: 0,
        below: 0,
        durableBelow: 0,
      };
      stored += 1;
      if (znode.isDurable) durable += 1;
      if (parent !== undefined) {
        parent.below += 1;
        if (znode.isDurable) parent.durableBelow += 1;
      }
      parents.offer(znode);
      if (znode.isDurable) latest.offer(znode);
    }
    for (const path of unread) countChild(absolutePath(head.root, path));
  }
  sumSubtrees(parents.byPath);
  return { stored, durable, sample: new Map([...latest.byPath, ...parents.byPath]) };
}
