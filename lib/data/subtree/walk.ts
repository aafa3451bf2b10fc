import type { Visibility } from '@/lib/access/visibility';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { Acl, Stat } from '@/lib/protocol/data';
import { isConnectionFault } from '@/lib/client/faults';
import { isKeeperError } from '@/lib/protocol/errors';
import { joinPath } from '@/lib/protocol/path';
import type { Pacer } from './pace';
import { partStat } from './part-stat';
import { ReadWindow } from './read-window';

/**
 * Reads subtrees, parents first, with limits on concurrency and request rate. The queue holds only the names of the
 * siblings along the current path, not a whole level of the tree.
 */

/** The limits of a batch: concurrent reads, and bytes of values as estimated from the previous batch. */
const concurrencyMax = 64;
const batchBytesMax = 16 * 1_048_576;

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
}

/** Sends requests to a member. `run` may retry after a connection loss. */
export interface TreeReader {
  readonly run: <T>(work: (client: ZooKeeperClient) => Promise<T>) => Promise<T>;
  readonly reads: Pacer;
}

export interface TreeWalkOptions {
  readonly acl?: boolean;
  readonly data?: boolean;
  /** How many levels below the roots to read. With 0, it reads only the roots. */
  readonly depth?: number;
  /** Skips a znode and its whole subtree. */
  readonly skip?: (path: string) => boolean;
  /** Skips the members' system znodes, unless they are roots of the walk. */
  readonly withoutSystem?: boolean;
  /** The user's visibility. Hidden znodes are left out, even from counts. */
  readonly sight?: Visibility;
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

/** Returns null if the ACL forbids the read, or the reply is too large. */
async function readable<T>(read: Promise<{ value: T }>): Promise<T | null> {
  try {
    return (await read).value;
  } catch (error) {
    if (isKeeperError(error, 'NOAUTH') || isConnectionFault(error, 'tooLarge')) return null;
    throw error;
  }
}

/** Visits a znode that is only an ancestor of visible ones. Lists its children only if a role has a wildcard there. */
async function passThrough(
  client: ZooKeeperClient,
  place: WalkPosition,
  visibility: Visibility,
): Promise<Found> {
  const names = visibility.children(place.path);
  const children = names ?? (await readable(client.getChildren(place.path)))?.children ?? [];
  return { place, node: null, children: [...children] };
}

function isAtDepth(place: WalkPosition, depth: number | undefined): boolean {
  if (depth === undefined) return false;
  let level = 0;
  for (let above = place.parent; above !== null; above = above.parent) level += 1;
  return level >= depth;
}

/** Returns null if the znode was deleted in the meantime. */
async function readOne(
  client: ZooKeeperClient,
  place: WalkPosition,
  options: TreeWalkOptions,
): Promise<Found | null> {
  const { path } = place;
  const part = options.sight?.seesBelow(path) === false ? options.sight : null;
  if (options.withoutSystem === true && place.parent !== null && client.isSystem(path)) return null;
  try {
    if (part?.sees(path) === false) return await passThrough(client, place, part);
    const readsValue =
      options.data === true && (options.isMasked === undefined || !(await options.isMasked(path)));
    const [read, acl] = await Promise.all([
      readsValue ? readable(client.getData(path)) : null,
      options.acl === true ? readable(client.getACL(path)) : null,
    ]);
    // getACL returns the Stat too. Older members answer `exists` even if the value may not be read.
    const stat = read?.stat ?? acl?.stat ?? (await readable(client.exists(path)));
    if (stat !== null && part === null) options.expect?.(path, stat.numChildren);
    const hasNone = stat?.numChildren === 0 || (part === null && isAtDepth(place, options.depth));
    const listed = hasNone ? null : await readable(client.getChildren(path));
    const isReadable = (hasNone || listed !== null) && (options.data !== true || read !== null);
    const children = part?.visibleChildren(path, listed?.children ?? []) ?? listed?.children ?? [];
    const newest = listed?.stat ?? stat;
    return {
      place,
      node: {
        path,
        place,
        stat: part === null || newest === null ? newest : partStat(newest, children.length),
        readable: isReadable,
        acl: acl?.acl ?? null,
        data: read?.data ?? null,
      },
      children,
    };
  } catch (error) {
    if (isKeeperError(error, 'NONODE')) return null;
    throw error;
  }
}

class WalkQueue {
  private readonly stack: Siblings[] = [];
  count = 0;

  add(parent: WalkPosition | null, names: readonly string[]): void {
    if (names.length === 0) return;
    this.stack.push({ parent, names, next: 0 });
    this.count += names.length;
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

/** Yields the roots and their descendants in batches. Skips znodes that do not exist or are deleted during the walk. */
export async function* walkTree(
  { run, reads }: TreeReader,
  roots: readonly string[],
  options: TreeWalkOptions,
): AsyncGenerator<readonly WalkedZnode[]> {
  const waiting = new WalkQueue();
  waiting.add(null, roots);
  const window = new ReadWindow();
  const cost = options.acl === true && options.data === true ? 2 : 1;
  let largest = 1;
  while (waiting.count > 0) {
    const max = Math.max(1, Math.min(concurrencyMax, Math.floor(batchBytesMax / largest)));
    const batch = waiting.take(max).filter(({ path }) => options.skip?.(path) !== true);
    await reads.wait(batch.length * cost);
    const found = await run((client) => window.map(batch, (place) => readOne(client, place, options)));
    const existing = found.filter((one) => one !== null);
    largest = existing.reduce((max, { node }) => Math.max(max, node?.data?.byteLength ?? 0), 1);
    // The rate limit counts getChildren requests afterwards, when their number is known.
    await reads.wait(existing.filter(({ children }) => children.length > 0).length);
    for (const { place, children } of [...existing].reverse())
      if (!isAtDepth(place, options.depth)) waiting.add(place, children);
    const nodes = existing.flatMap(({ node }) => node ?? []);
    if (nodes.length > 0) yield nodes;
  }
}
