import { exactChildren, type Visibility } from '@/lib/access/visibility';
import type { ZooKeeperClient } from '@/lib/client/client';
import { jutemaxbufferDefault } from '@/lib/client/session-client';
import type { Acl, Stat } from '@/lib/protocol/data';
import { joinPath, nodeName } from '@/lib/protocol/path';
import type { Pacer } from './pace';
import { defaultPace } from './pace-control';
import { partStat } from './part-stat';
import { BatchReader, readList, unreadZnode, type ZnodeRead } from './read-batch';
import type { Burst } from './usual-latency';

/**
 * Reads subtrees from the members, parents first, in paced batches. The queue holds only the names of the siblings along
 * the current path, not a whole level of the tree.
 */

/** With this many znodes left, the next batch is sent before the caller gets the current one. */
const readAheadMin = 200;

/** The position of a znode in a walk. There is one object per znode, and its children link to it. */
export interface WalkPosition {
  readonly path: string;
  /** Null for a root of the walk. */
  readonly parent: WalkPosition | null;
}

export interface WalkedZnode {
  readonly path: string;
  readonly place: WalkPosition;
  readonly stat: Stat | null;
  /** Whether the znode, or its list of children, could be read. */
  readonly readable: boolean;
  /** Null if not requested, or not readable. */
  readonly acl: readonly Acl[] | null;
  readonly data: Buffer | null;
  /** Set if it is not readable because members cannot return its list of children. The recorder's copy can. */
  readonly isTooWide?: true;
}

/** Follows the load of the members, and sets the rate of `TreeReader.reads`. */
export interface LoadGauge {
  /** Returns how many znodes to read next. `backlog` is the number that is known to be left. */
  batchSize(backlog: number): Promise<number>;
  noteBatch(batch: { readonly count: number; readonly bytes: number }): void;
  noteBurst(burst: Burst): void;
}

/** Sends requests to a member. `run` may retry after a connection loss. */
export interface TreeReader {
  readonly run: <T>(work: (client: ZooKeeperClient) => Promise<T>) => Promise<T>;
  readonly reads: Pacer;
  readonly load?: LoadGauge;
  readonly juteMaxBuffer?: number;
}

export interface TreeWalkOptions {
  readonly acl?: boolean;
  readonly data?: boolean;
  /** How many levels below the roots to read. With 0, it reads only the roots. */
  readonly depth?: number;
  /** Skips a znode and its whole subtree. It may be called before the caller has seen the parent. */
  readonly skip?: (path: string) => boolean;
  /** Skips the members' system znodes, unless they are roots of the walk. */
  readonly withoutSystem?: boolean;
  /** The user's visibility. Hidden znodes are left out, even from counts. */
  readonly visibility?: Visibility;
  /** The values of masked znodes are not read, as if their ACLs forbade it. */
  readonly isMasked?: (path: string) => Promise<boolean>;
  /** Called with the number of children before they are listed. Throws if there are too many. */
  readonly expect?: (path: string, children: number) => void;
}

interface Siblings {
  readonly parent: WalkPosition | null;
  readonly names: readonly string[];
  next: number;
}

interface Found {
  readonly place: WalkPosition;
  /** Null for a znode that is only an ancestor of visible ones. */
  readonly node: WalkedZnode | null;
  readonly children: readonly string[];
}

/** Visits a znode that is only an ancestor of visible ones. Lists its children only if a role has a wildcard there. */
async function passThrough(
  client: ZooKeeperClient,
  place: WalkPosition,
  visibility: Visibility,
): Promise<Found> {
  const names = exactChildren(visibility, place.path);
  if (names !== null) return { place, node: null, children: names };
  const listed = await readList(client, place.path);
  const children =
    typeof listed === 'string'
      ? (visibility.children(place.path)?.literalNames ?? [])
      : visibility.visibleChildren(place.path, listed.children);
  return { place, node: null, children };
}

function isAtDepth(place: WalkPosition, { depth }: TreeWalkOptions): boolean {
  if (depth === undefined) return false;
  let level = 0;
  for (let at = place.parent; at !== null; at = at.parent) level += 1;
  return level >= depth;
}

/** The Stat of a partly visible znode counts its visible children, so these are listed at any depth. */
const needsList = (place: WalkPosition, options: TreeWalkOptions): boolean =>
  !isAtDepth(place, options) || options.visibility?.seesBelow(place.path) === false;

const isSameAcl = (one: Stat | null, other: Stat | null): boolean =>
  one?.czxid === other?.czxid && one?.aversion === other?.aversion;

function foundOf(place: WalkPosition, read: ZnodeRead, options: TreeWalkOptions): Found {
  const { path, stat, acl, data } = read;
  const part = options.visibility?.seesBelow(path) === false ? options.visibility : null;
  const isListed = !needsList(place, options) || (stat !== null && typeof read.children !== 'string');
  const names = typeof read.children === 'string' ? [] : read.children;
  const children = part?.visibleChildren(path, names) ?? names;
  const node: WalkedZnode = {
    path,
    place,
    stat: part === null || stat === null ? stat : partStat(stat, children.length),
    readable: isListed && (options.data !== true || data !== undefined),
    acl,
    data: data ?? null,
  };
  return { place, node: read.children === 'tooLarge' ? { ...node, isTooWide: true } : node, children };
}

class WalkQueue {
  private readonly stack: Siblings[] = [];
  count = 0;

  add(parent: WalkPosition | null, names: readonly string[]): void {
    if (names.length === 0) return;
    this.stack.push({ parent, names, next: 0 });
    this.count += names.length;
  }

  /** Returns znodes to the queue, so that they are taken next and in the same order. */
  putBack(places: readonly WalkPosition[]): void {
    for (const { path, parent } of places.toReversed())
      this.add(parent, [parent === null ? path : nodeName(path)]);
  }

  take(max: number): WalkPosition[] {
    const taken: WalkPosition[] = [];
    while (taken.length < max && this.stack.length > 0) {
      const top = this.stack.at(-1)!;
      if (top.next === top.names.length) {
        this.stack.pop();
        continue;
      }
      const name = top.names[top.next++]!;
      taken.push({ path: top.parent === null ? name : joinPath(top.parent.path, name), parent: top.parent });
    }
    this.count -= taken.length;
    return taken;
  }
}

class MembersWalk {
  readonly waiting = new WalkQueue();
  private readonly batches: BatchReader;
  /** Limits the batch after one whose values or lists were too large, so that few Stats are read twice. */
  private fitting = Infinity;
  /** The requests that the rate limit has counted. */
  private counted = 0;

  constructor(
    private readonly reader: TreeReader,
    private readonly options: TreeWalkOptions,
  ) {
    this.batches = new BatchReader(reader.juteMaxBuffer ?? jutemaxbufferDefault, (burst) =>
      reader.load?.noteBurst(burst),
    );
  }

  async next(): Promise<WalkedZnode[]> {
    const { waiting, batches, options } = this;
    const { run, reads, load } = this.reader;
    const size = (await load?.batchSize(waiting.count)) ?? defaultPace.batchSize;
    const places = waiting
      .take(Math.min(size, this.fitting))
      .filter(({ path }) => options.skip?.(path) !== true);
    if (places.length === 0) return [];
    // Requests for values and lists are counted with the next batch, when their number is known.
    const cost = places.length + Math.max(0, batches.requests - this.counted);
    this.counted = batches.requests + places.length;
    await reads.wait(cost);
    const { bytes } = batches;
    const { found, postponed } = await run((client) => this.read(client, places));
    load?.noteBatch({ count: places.length, bytes: batches.bytes - bytes });
    this.fitting = postponed.length > 0 ? (places.length - postponed.length) * 2 : this.fitting * 2;
    waiting.putBack(postponed);
    for (const { place, children } of found.toReversed())
      if (!isAtDepth(place, options)) waiting.add(place, children);
    return found.flatMap(({ node }) => node ?? []);
  }

  private async read(client: ZooKeeperClient, all: readonly WalkPosition[]) {
    const { batches, options } = this;
    const { visibility, isMasked, acl = false, data = false } = options;
    const isSystem = ({ path, parent }: WalkPosition) => parent !== null && client.isSystem(path);
    const wanted = options.withoutSystem === true ? all.filter((place) => !isSystem(place)) : all;
    const isPassed = ({ path }: WalkPosition) =>
      visibility?.seesBelow(path) === false && !visibility.sees(path);
    const places = wanted.filter((place) => !isPassed(place));
    const candidates = places.map(({ path }) => unreadZnode(path));
    // The caller chose these znodes, so their values are no surprise, and one request each is enough.
    const isDirect = options.depth === 0 && data && !acl && isMasked === undefined;
    await batches.readStats(client, candidates, isDirect ? 'getData' : acl ? 'getACL' : 'exists');
    const count = batches.countFitting(candidates, data && !isDirect, (at) =>
      needsList(places[at]!, options),
    );
    const reads = candidates.slice(0, count);
    const firstStats = reads.map(({ stat }) => stat);
    if (data && !isDirect) {
      const known = reads.filter(({ stat }) => stat !== null);
      const masked = isMasked === undefined ? [] : await Promise.all(known.map(({ path }) => isMasked(path)));
      await batches.readValues(
        client,
        known.filter((_, at) => masked[at] !== true),
      );
    }
    const isPart = ({ path }: ZnodeRead) => visibility?.seesBelow(path) === false;
    if (options.expect !== undefined)
      for (const read of reads)
        if (read.stat !== null && !isPart(read)) options.expect(read.path, read.stat.numChildren);
    await batches.readLists(
      client,
      reads.filter((_, at) => needsList(places[at]!, options)),
    );
    // Values and lists bring newer Stats. Plans rely on the ACL being the one whose version they store.
    const outdated = acl ? reads.filter(({ stat }, at) => !isSameAcl(firstStats[at]!, stat)) : [];
    for (const read of outdated) read.acl = null;
    if (outdated.length > 0) await batches.readStats(client, outdated, 'getACL');
    const passed = wanted
      .filter((place) => isPassed(place) && !isAtDepth(place, options))
      .map((place) => passThrough(client, place, visibility!));
    const found = reads.flatMap((read, at) => (read.isMissing ? [] : foundOf(places[at]!, read, options)));
    return { found: found.concat(await Promise.all(passed)), postponed: places.slice(count) };
  }
}

/** Yields the roots and their descendants in batches. Skips znodes that do not exist or are deleted during the walk. */
export async function* walkTree(
  reader: TreeReader,
  roots: readonly string[],
  options: TreeWalkOptions,
): AsyncGenerator<readonly WalkedZnode[]> {
  const walk = new MembersWalk(reader, options);
  walk.waiting.add(null, roots);
  let ahead: Promise<WalkedZnode[]> | null = null;
  while (ahead !== null || walk.waiting.count > 0) {
    const nodes: WalkedZnode[] = await (ahead ?? walk.next());
    ahead = walk.waiting.count >= readAheadMin ? walk.next() : null;
    if (ahead !== null) {
      // The caller may stop before it asks for that batch.
      ahead.catch(() => undefined);
      // Let the requests go out, so that the member works while the caller does.
      await new Promise((resolve) => setImmediate(resolve));
    }
    if (nodes.length > 0) yield nodes;
  }
}
