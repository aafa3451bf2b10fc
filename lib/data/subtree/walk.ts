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
const heldBytes = 16 * 1_048_576;

/** The position of a znode in a walk. There is one object per znode, and its children link to it. */
export interface WalkPosition {
  readonly path: string;
  /** Null for a root of the walk. */
  readonly above: WalkPosition | null;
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
  readonly above: WalkPosition | null;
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
async function passThrough(client: ZooKeeperClient, place: WalkPosition, sight: Visibility): Promise<Found> {
  const names = sight.children(place.path);
  const children = names ?? (await readable(client.getChildren(place.path)))?.children ?? [];
  return { place, node: null, children: [...children] };
}

/** Returns null if the znode was deleted in the meantime. */
async function readOne(
  client: ZooKeeperClient,
  place: WalkPosition,
  wants: TreeWalkOptions,
): Promise<Found | null> {
  const { path } = place;
  const part = wants.sight?.seesBelow(path) === false ? wants.sight : null;
  if (wants.withoutSystem === true && place.above !== null && client.isSystem(path)) return null;
  try {
    if (part?.sees(path) === false) return await passThrough(client, place, part);
    const readsValue = wants.data === true && (wants.isMasked === undefined || !(await wants.isMasked(path)));
    const [read, acl] = await Promise.all([
      readsValue ? readable(client.getData(path)) : null,
      wants.acl === true ? readable(client.getACL(path)) : null,
    ]);
    // getACL returns the Stat too. Older members answer `exists` even if the value may not be read.
    const stat = read?.stat ?? acl?.stat ?? (await readable(client.exists(path)));
    if (stat !== null && part === null) wants.expect?.(path, stat.numChildren);
    const hasNone = stat !== null && stat.numChildren === 0;
    const listed = hasNone ? null : await readable(client.getChildren(path));
    const isReadable = (hasNone || listed !== null) && (wants.data !== true || read !== null);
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

  add(above: WalkPosition | null, names: readonly string[]): void {
    if (names.length === 0) return;
    this.stack.push({ above, names, next: 0 });
    this.count += names.length;
  }

  take(most: number): WalkPosition[] {
    const taken: WalkPosition[] = [];
    while (taken.length < most && this.stack.length > 0) {
      const top = this.stack.at(-1)!;
      if (top.next === top.names.length) {
        this.stack.pop();
        continue;
      }
      const name = top.names[top.next++]!;
      taken.push({ path: top.above === null ? name : joinPath(top.above.path, name), above: top.above });
    }
    this.count -= taken.length;
    return taken;
  }
}

/** Yields the roots and their descendants in batches. Skips znodes that do not exist or are deleted during the walk. */
export async function* walkTree(
  { run, reads }: TreeReader,
  roots: readonly string[],
  wants: TreeWalkOptions,
): AsyncGenerator<readonly WalkedZnode[]> {
  const waiting = new WalkQueue();
  waiting.add(null, roots);
  const window = new ReadWindow();
  const cost = wants.acl === true && wants.data === true ? 2 : 1;
  let largest = 1;
  while (waiting.count > 0) {
    const most = Math.max(1, Math.min(concurrencyMax, Math.floor(heldBytes / largest)));
    const batch = waiting.take(most).filter(({ path }) => wants.skip?.(path) !== true);
    await reads.wait(batch.length * cost);
    const found = await run((client) => window.map(batch, (place) => readOne(client, place, wants)));
    const there = found.filter((one) => one !== null);
    largest = there.reduce((most, { node }) => Math.max(most, node?.data?.byteLength ?? 0), 1);
    // The rate limit counts getChildren requests afterwards, when their number is known.
    await reads.wait(there.filter(({ children }) => children.length > 0).length);
    for (const { place, children } of [...there].reverse()) waiting.add(place, children);
    const nodes = there.flatMap(({ node }) => node ?? []);
    if (nodes.length > 0) yield nodes;
  }
}
