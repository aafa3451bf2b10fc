import type { DataLoss } from '@/lib/api/backups';
import { isIgnored } from '@/lib/api/ignored-paths';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { absolutePath, ancestorPaths, parentPath } from '@/lib/protocol/path';
import { parseZxid } from '@/lib/protocol/zxid';
import { baselineOf, ctimeOf, isDurable, type Baseline, type SampledZnode } from './baseline';
import type { BackupHead, BackupNode } from './format';
import type { Backup } from './read';

/**
 * Decides from two consecutive backups whether data was lost between them. It uses only the files, so it needs no
 * running console, and works for those of earlier releases. A higher zxid proves nothing: a new ensemble can overtake
 * the old one, and a rebuild starts a new epoch.
 */

/** A mass deletion removes this share of the durable znodes, or one subtree with this share of all znodes. */
const deletedShare = 0.4;
const subtreeShare = 0.25;
const deletedMin = 10;

/** What the later backup has at the path of a sampled znode. */
interface Successor {
  readonly isSame: boolean;
  /** Without creation times, a higher version may also be that of another znode. */
  readonly isCertain: boolean;
  readonly cversion: number;
  children: number;
}

function isSameZnode(was: SampledZnode, now: BackupNode): boolean {
  const { version = 0, mtime = 0 } = now;
  const ctime = ctimeOf(now);
  if (was.path === '/' && was.ctime === null && ctime === null) return true;
  if (ctime !== null) return was.ctime === null ? ctime <= was.mtime : ctime === was.ctime;
  return mtime <= was.mtime || version > was.version;
}

/** Counters have 32 bits, and wrap around. */
const isLower = (now: number, was: number): boolean => ((now - was) | 0) < 0;

/** `cversion` counts the creates and the deletes of children. */
const deletesOf = ({ cversion, children }: Pick<Successor, 'cversion' | 'children'>): number =>
  (cversion - children) / 2;

class LaterTree {
  private readonly successors = new Map<string, Successor>();
  private readonly unread = new Set<string>();
  private hasOlderZnode = false;
  stored = 0;
  private durable = 0;

  constructor(
    private readonly baseline: Baseline,
    private readonly root: string,
    private readonly exclude: readonly string[],
  ) {}

  add(node: BackupNode): void {
    const path = this.countChild(node.path);
    if (node.ephemeral === true || isIgnored(this.exclude, path)) return;
    this.stored += 1;
    if (isDurable(node, path)) this.durable += 1;
    const was = this.baseline.sample.get(path);
    if (was === undefined) return;
    const { version = 0, cversion = 0, mtime = 0 } = node;
    const isSame = isSameZnode(was, node);
    const isCertain = ctimeOf(node) !== null || mtime <= was.mtime;
    this.successors.set(path, { isSame, isCertain, cversion, children: 0 });
    if (!isSame) return;
    const isOtherValue = version === was.version && mtime !== was.mtime;
    this.hasOlderZnode ||= isOtherValue || isLower(version, was.version) || isLower(cversion, was.cversion);
  }

  addUnread(relative: string): void {
    const path = this.countChild(relative);
    if (this.baseline.sample.has(path)) this.unread.add(path);
  }

  private countChild(relative: string): string {
    const path = absolutePath(this.root, relative);
    const parent = path === '/' ? undefined : this.successors.get(parentPath(path));
    if (parent !== undefined) parent.children += 1;
    return path;
  }

  private isUnread(path: string): boolean {
    return this.unread.size > 0 && [path, ...ancestorPaths(path)].some((one) => this.unread.has(one));
  }

  kindOfLoss(isKnownOlder: boolean): DataLoss['kind'] | null {
    // Every tree has the same root.
    const known = [...this.baseline.sample.values()].filter(
      ({ path, ctime }) => (path !== '/' || ctime !== null) && !this.isUnread(path),
    );
    if (known.length === 0) return null;
    const gone = known.filter(({ path }) => this.successors.get(path)?.isSame !== true);
    const isOlder = isKnownOlder || this.hasOlderZnode || this.lacksDeletes(gone);
    const hasSurvivor = known.some(({ path }) => {
      const now = this.successors.get(path);
      return now?.isSame === true && now.isCertain;
    });
    const isAnyLost = gone.some((znode) => isOlder || znode.isDurable);
    if (isAnyLost && !hasSurvivor && this.unread.size === 0) return 'replaced';
    if (isOlder) return 'older';
    return this.isMassDeletion(gone) ? 'deleted' : null;
  }

  /**
   * Whether children are gone that their parent never saw deleted. That shows older data even after new writes have
   * raised all counters again. The factor allows for writes between the reads of a Stat and of its children.
   */
  private lacksDeletes(gone: readonly SampledZnode[]): boolean {
    const counts = new Map<string, number>();
    for (const { path } of gone.filter((znode) => znode.isDurable && znode.path !== '/'))
      counts.set(parentPath(path), (counts.get(parentPath(path)) ?? 0) + 1);
    return [...counts].some(([path, count]) => {
      const was = this.baseline.sample.get(path);
      const now = this.successors.get(path);
      if (was === undefined || was.children === 0 || now?.isSame !== true) return false;
      return count > 2 * (deletesOf(now) - deletesOf(was));
    });
  }

  private isMassDeletion(gone: readonly SampledZnode[]): boolean {
    const { stored, durable, sample } = this.baseline;
    const unread = [...this.unread].reduce((sum, path) => sum + 1 + sample.get(path)!.durableBelow, 0);
    const deleted = durable - unread - this.durable;
    if (deleted > 0 && this.durable <= 1 && this.unread.size === 0) return true;
    if (deleted >= Math.max(deletedMin, durable * deletedShare)) return true;
    return gone.some(
      (znode) => znode.isDurable && znode.below >= Math.max(deletedMin, stored * subtreeShare),
    );
  }
}

const zxidOf = ({ zxid, startZxid }: BackupHead): bigint | null => parseZxid(zxid ?? startZxid ?? '');

export interface LossOptions {
  /** When the console last found another cluster, or older data, at the address. */
  readonly replacedAt?: number;
  /** The subtrees of the later backup, if they are known. A schedule may have had others before. */
  readonly paths?: readonly string[] | null | undefined;
  readonly sampleMax?: number;
}

function isKnownOlder(earlier: BackupHead, later: BackupHead, replacedAt: number): boolean {
  const from = zxidOf(earlier);
  const to = zxidOf(later);
  if (from !== null && to !== null && to < from) return true;
  return Date.parse(earlier.at) < replacedAt && replacedAt <= Date.parse(later.at);
}

/** Reads both backups to their ends. Returns null if ordinary changes lead from the earlier one to the later one. */
export async function lossBetween(
  earlier: Backup,
  later: Pick<Backup, 'head' | 'batches'>,
  { replacedAt = 0, paths, sampleMax }: LossOptions = {},
): Promise<DataLoss | null> {
  const { root } = later.head;
  // A subtree that only one of them excludes was neither lost nor added.
  const exclude = [earlier, later].flatMap(({ head }) => head.exclude ?? []);
  const baseline = await baselineOf(
    earlier,
    { paths: paths ?? later.head.paths ?? [root], exclude },
    sampleMax,
  );
  const tree = new LaterTree(baseline, root, exclude);
  const slice = new TimeSlice();
  for await (const { nodes, unread } of later.batches) {
    await slice.yieldIfDue();
    for (const { node } of nodes) tree.add(node);
    for (const path of unread) tree.addUnread(path);
  }
  const kind = tree.kindOfLoss(isKnownOlder(earlier.head, later.head, replacedAt));
  return kind === null ? null : { kind, nodesBefore: baseline.stored, nodesAfter: tree.stored };
}
