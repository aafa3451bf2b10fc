import 'server-only';
import { ChildFilter } from '@/lib/access/child-filter';
import type { Visibility } from '@/lib/access/visibility';
import type { ClusterSettings } from '@/lib/config/settings';
import { partStat } from '@/lib/data/subtree/part-stat';
import type { SourceWalkOptions, SourceZnode } from '@/lib/data/subtree/source';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { walkTree, type TreeReader, type WalkPosition } from '@/lib/data/subtree/walk';
import type { Acl } from '@/lib/protocol/data';
import { KeeperError } from '@/lib/protocol/errors';
import { isSystem, joinPath } from '@/lib/protocol/path';
import { belowChroot, fromChroot } from '../clusters/chroot';
import { requireCurrent } from '../clusters/require-current';
import { notHidden } from '../redaction/gate';
import { shownAcl, type CopyAccess, type ZnodeAccess } from './copy-access';
import type { CopyLink } from './copy-link';
import { copyRows, type CopyRows } from './copy-rows';

/** Walks the copy, which has everything, and yields what `walkTree` would get from the members. */

export interface CopyReading {
  readonly cluster: ClusterSettings;
  readonly link: CopyLink;
  readonly access: CopyAccess;
  readonly reader: TreeReader;
  readonly zxid: bigint;
}

const batchZnodes = 1_024;
const rootsPerRequest = 4_096;
/** Members write this znode without a transaction when they start, so the copy can miss a change. */
const configPath = '/zookeeper/config';

/** A znode whose descendants follow. */
interface Level {
  readonly place: WalkPosition;
  /** Its path, with a slash at the end. */
  readonly prefix: string;
  /** Null if the user sees its whole subtree. */
  readonly part: Visibility | null;
  /** The visible children, or null for all. */
  readonly shown: ChildFilter | null;
}

interface Granted extends ZnodeAccess {
  readonly shown: readonly Acl[] | null;
}

export async function childrenOf(
  { cluster, link, access }: CopyReading,
  path: string,
): Promise<string[] | null> {
  let names: string[] | null = null;
  const request = { roots: [fromChroot(cluster, path)], depth: 1, hasValues: false };
  for await (const rows of copyRows(link, request, () => null)) {
    while (rows.next()) {
      if (names !== null) {
        names.push(rows.name());
        continue;
      }
      const acl = rows.acls[rows.aclIndex]!;
      const { canRead } =
        access.lookUp(acl, false) ?? (await access.ask(acl, false, { path, stat: rows.stat() }));
      if (!canRead) throw new KeeperError('NOAUTH', { path });
      names = [];
    }
  }
  return names;
}

class CopyWalk {
  private readonly levels: Level[] = [];
  /** Deeper znodes are left out, because they are below the znode at `skipped`. */
  private skippedDepth = Infinity;
  skipped: number | null = null;
  /** By the index of the ACL in the current batch. */
  private granted: (Granted | undefined)[] = [];
  private found: SourceZnode[] = [];

  constructor(
    private readonly reading: CopyReading,
    private readonly options: SourceWalkOptions,
  ) {}

  async *batchesOf(rows: CopyRows): AsyncGenerator<readonly SourceZnode[]> {
    this.granted = [];
    for (let hasMore = true; hasMore;) {
      const step = this.fill(rows);
      if (typeof step === 'object') await step;
      else hasMore = step;
      if (this.found.length < batchZnodes && hasMore) continue;
      const { found } = this;
      this.found = [];
      if (found.length > 0) yield found;
    }
  }

  /** Visits znodes until one must wait, or the batch is full. Returns false after the last row. */
  private fill(rows: CopyRows): Promise<void> | boolean {
    while (this.found.length < batchZnodes) {
      if (!rows.next()) return false;
      const waiting = rows.depth > this.skippedDepth ? undefined : this.visit(rows);
      if (waiting !== undefined) return waiting;
    }
    return true;
  }

  private visit(rows: CopyRows): Promise<void> | undefined {
    const { options, reading } = this;
    const { depth } = rows;
    // Nothing below this znode is visited, unless `descend` is called for it.
    this.skippedDepth = depth;
    this.skipped = rows.position;
    const above = depth === 0 ? null : this.levels[depth - 1]!;
    const name = rows.name();
    if (above !== null && above.shown?.has(name) === false) return;
    const path = above === null ? belowChroot(reading.cluster, name || '/')! : above.prefix + name;
    if (options.skip?.(path) === true) return;
    if (options.withoutSystem === true && above !== null && isSystem(reading.cluster.chroot + path)) return;
    const place = { path, parent: above === null ? null : above.place };
    const visibility = above === null ? (options.visibility ?? null) : above.part;
    const part = visibility === null || visibility.seesBelow(path) ? null : visibility;
    const granted = this.granted[rows.aclIndex];
    const isMasked = options.data === true && part === null ? options.isMasked?.(path) : undefined;
    const isConfig = name === 'config' || depth === 0 ? reading.cluster.chroot + path === configPath : false;
    if (granted === undefined || part !== null || isConfig || (isMasked ?? notHidden) !== notHidden)
      return this.visitSlowly(rows, place, part, isMasked);
    this.found.push(this.znodeOf(rows, place, null, granted, false));
  }

  private descend(
    rows: CopyRows,
    place: WalkPosition,
    part: Visibility | null,
    shown = part?.children(place.path) ?? null,
  ): void {
    const { path } = place;
    const prefix = path === '/' ? path : `${path}/`;
    this.levels[rows.depth] = { place, prefix, part, shown };
    this.skippedDepth = Infinity;
    this.skipped = null;
  }

  private znodeOf(
    rows: CopyRows,
    place: WalkPosition,
    part: Visibility | null,
    { canRead, showsStat, shown }: Granted,
    isMasked: boolean,
  ): SourceZnode {
    const { options } = this;
    const { path } = place;
    const stat = rows.stat();
    if (showsStat && part === null) options.expect?.(path, stat.numChildren);
    if (canRead && stat.numChildren > 0) this.descend(rows, place, part);
    const needsNoList =
      (showsStat && stat.numChildren === 0) || (part === null && rows.depth === options.depth);
    const hasValue = options.data === true && canRead && !isMasked;
    const readable = options.data === true ? hasValue : canRead || needsNoList;
    const node = {
      path,
      place,
      stat: showsStat ? stat : null,
      readable,
      acl: shown,
      data: hasValue ? rows.value() : null,
    };
    return rows.alike === 0 ? node : { ...node, alike: rows.alike };
  }

  private async grantedAt(rows: CopyRows, path: string): Promise<Granted> {
    const { access } = this.reading;
    const acl = rows.acls[rows.aclIndex]!;
    const wantsAcl = this.options.acl === true;
    const known = access.lookUp(acl, wantsAcl);
    const found = known ?? (await access.ask(acl, wantsAcl, { path, stat: rows.stat() }));
    const granted = { ...found, shown: shownAcl(acl, found) };
    if (known !== undefined) this.granted[rows.aclIndex] = granted;
    return granted;
  }

  private async visitSlowly(
    rows: CopyRows,
    place: WalkPosition,
    part: Visibility | null,
    masking: Promise<boolean> | boolean | undefined,
  ): Promise<void> {
    const { options } = this;
    const { path } = place;
    const granted = async () => this.granted[rows.aclIndex] ?? this.grantedAt(rows, path);
    if (part?.sees(path) === false) {
      const shown = part.children(path);
      if (shown?.prefixes.length === 0 || (await granted()).canRead) this.descend(rows, place, part, shown);
      // Children that a role names are read without listing their parent.
      else if (shown !== null) this.descend(rows, place, part, new ChildFilter(shown.literalNames));
      return;
    }
    const isMasked = options.data === true && (await (masking ?? options.isMasked?.(path))) === true;
    const access = await granted();
    const node = this.znodeOf(rows, place, part, access, isMasked);
    if (part !== null && node.stat !== null) {
      const children = access.canRead ? await this.visibleCount(path, node.stat.numChildren, part) : 0;
      this.found.push({ ...node, stat: partStat(node.stat, children) });
    } else
      this.found.push(this.reading.cluster.chroot + path === configPath ? await this.config(node) : node);
  }

  private async visibleCount(path: string, all: number, part: Visibility): Promise<number> {
    const shown = part.children(path);
    if (shown === null || all === 0) return all;
    if (shown.isEmpty) return 0;
    const names = shown.exactNames;
    if (names === null)
      return part.visibleChildren(path, (await childrenOf(this.reading, path)) ?? []).length;
    const { cluster, link } = this.reading;
    const paths = names.map((name) => fromChroot(cluster, joinPath(path, name)));
    return (await link.ask({ type: 'count', paths, isDeep: false })).count;
  }

  /** Prefers a member's configuration, unless a reconfiguration after the copy's zxid wrote it. */
  private async config(copied: SourceZnode): Promise<SourceZnode> {
    const { reader, zxid } = this.reading;
    const { acl, data, isMasked } = this.options;
    for await (const [live] of walkTree(reader, [copied.path], { acl, data, isMasked, depth: 0 }))
      if (live?.stat && live.stat.mzxid <= zxid) return { ...copied, stat: live.stat, data: live.data };
    return copied;
  }
}

/** Leaves can be counted without their paths only if no rule of the walk depends on those. */
function filterOf(roots: readonly string[], { filter, visibility, skip, withoutSystem }: SourceWalkOptions) {
  if (filter === undefined || skip !== undefined || withoutSystem === true) return undefined;
  if (visibility !== undefined && !roots.every((root) => visibility.seesBelow(root))) return undefined;
  return { ...filter, kept: [...filter.kept, `^${configPath}$`] };
}

export async function* walkCopy(
  reading: CopyReading,
  roots: readonly string[],
  options: SourceWalkOptions,
): AsyncGenerator<readonly SourceZnode[]> {
  const { cluster, link } = reading;
  const slice = new TimeSlice();
  const filter = filterOf(roots, options);
  for (let from = 0; from < roots.length; from += rootsPerRequest) {
    const walk = new CopyWalk(reading, options);
    const request = {
      roots: roots.slice(from, from + rootsPerRequest).map((root) => fromChroot(cluster, root)),
      depth: options.depth ?? null,
      hasValues: options.data === true,
      hasKinds: options.kinds === true,
      filter,
    };
    for await (const rows of copyRows(link, request, () => walk.skipped)) {
      requireCurrent(cluster);
      for await (const found of walk.batchesOf(rows)) {
        yield found;
        await slice.yieldIfDue();
      }
    }
  }
}
