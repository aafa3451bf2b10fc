import type { Sight } from '@/lib/access/sight';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { Acl, Stat } from '@/lib/protocol/data';
import { isConnectionFault } from '@/lib/client/faults';
import { isKeeperError } from '@/lib/protocol/errors';
import { joinPath } from '@/lib/protocol/path';
import type { Pacer } from './pace';
import { partStat } from './part-stat';
import { ReadWindow } from './read-window';

/**
 * Reads subtrees: parents before children, a bounded number of requests at a time and a second. What waits is a path's siblings
 * on each level, by name, not a whole level of the tree.
 */

/** Znodes read side by side at most, and the bytes of their values, as far as those before them foretell it. */
const abreastMax = 64;
const heldBytes = 16 * 1_048_576;

/** Where a znode stands in a walk: one object a znode, from which those below it lead up to it. */
export interface Place {
  readonly path: string;
  /** Null for a root of the walk. */
  readonly above: Place | null;
}

export interface Walked {
  readonly path: string;
  readonly place: Place;
  readonly stat: Stat | null;
  /** Whether the znode, or its list of children, could be read. */
  readonly readable: boolean;
  /** Null where not asked for, or not readable. */
  readonly acl: readonly Acl[] | null;
  readonly data: Buffer | null;
}

/** How requests reach a member: again after a lost connection, if the caller wants that. */
export interface TreeReader {
  readonly run: <T>(work: (client: ZooKeeperClient) => Promise<T>) => Promise<T>;
  readonly reads: Pacer;
}

export interface WalkWants {
  readonly acl?: boolean;
  readonly data?: boolean;
  /** What is left out together with all below it. */
  readonly skip?: (path: string) => boolean;
  /** Leaves out the members' own znodes, but for roots. */
  readonly withoutSystem?: boolean;
  /** Of whom the subtrees are read for: what they do not see is left out, in counts too. */
  readonly sight?: Sight;
  /** Whose values are left unread, as if their ACLs forbade it. */
  readonly isMasked?: (path: string) => Promise<boolean>;
  /** Told before a list of children is asked for, and of each that came; throws where it is too much. */
  readonly expect?: (path: string, children: number) => void;
}

interface Siblings {
  readonly above: Place | null;
  readonly names: readonly string[];
  next: number;
}

interface Found {
  readonly place: Place;
  /** Null for a znode that only leads to what is seen. */
  readonly node: Walked | null;
  readonly children: readonly string[];
}

/** Null for what the member does not let the client read, and for what no reply can bring. */
async function readable<T>(read: Promise<{ value: T }>): Promise<T | null> {
  try {
    return (await read).value;
  } catch (error) {
    if (isKeeperError(error, 'NOAUTH') || isConnectionFault(error, 'tooLarge')) return null;
    throw error;
  }
}

/** Nothing is read of a znode that only leads on, but for its children where a role grants any name. */
async function passThrough(client: ZooKeeperClient, place: Place, sight: Sight): Promise<Found> {
  const names = sight.children(place.path);
  const children = names ?? (await readable(client.getChildren(place.path)))?.children ?? [];
  return { place, node: null, children: [...children] };
}

/** One znode; null when it is gone meanwhile. */
async function readOne(client: ZooKeeperClient, place: Place, wants: WalkWants): Promise<Found | null> {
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
    // An ACL comes with the Stat. Older members tell that a znode is there where they do not tell what it holds.
    const stat = read?.stat ?? acl?.stat ?? (await readable(client.exists(path)));
    if (stat !== null && part === null) wants.expect?.(path, stat.numChildren);
    const hasNone = stat !== null && stat.numChildren === 0;
    const listed = hasNone ? null : await readable(client.getChildren(path));
    const isReadable = (hasNone || listed !== null) && (wants.data !== true || read !== null);
    const children = part?.among(path, listed?.children ?? []) ?? listed?.children ?? [];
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

class Waiting {
  private readonly stack: Siblings[] = [];
  count = 0;

  add(above: Place | null, names: readonly string[]): void {
    if (names.length === 0) return;
    this.stack.push({ above, names, next: 0 });
    this.count += names.length;
  }

  take(most: number): Place[] {
    const taken: Place[] = [];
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

/** The roots and all below them in batches; what is gone meanwhile, or was never there, is passed over. */
export async function* walkTree(
  { run, reads }: TreeReader,
  roots: readonly string[],
  wants: WalkWants,
): AsyncGenerator<readonly Walked[]> {
  const waiting = new Waiting();
  waiting.add(null, roots);
  const window = new ReadWindow();
  const cost = wants.acl === true && wants.data === true ? 2 : 1;
  let largest = 1;
  while (waiting.count > 0) {
    const most = Math.max(1, Math.min(abreastMax, Math.floor(heldBytes / largest)));
    const batch = waiting.take(most).filter(({ path }) => wants.skip?.(path) !== true);
    await reads.wait(batch.length * cost);
    const found = await run((client) => window.map(batch, (place) => readOne(client, place, wants)));
    const there = found.filter((one) => one !== null);
    largest = there.reduce((most, { node }) => Math.max(most, node?.data?.byteLength ?? 0), 1);
    // Lists of children are paid for once it is known how many there were to ask for.
    await reads.wait(there.filter(({ children }) => children.length > 0).length);
    for (const { place, children } of [...there].reverse()) waiting.add(place, children);
    const nodes = there.flatMap(({ node }) => node ?? []);
    if (nodes.length > 0) yield nodes;
  }
}
