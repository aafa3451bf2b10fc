import 'server-only';
import { LRUCache } from 'lru-cache';
import { ConnectionFault, isConnectionFault } from '@/lib/client/faults';

/**
 * ZooKeeper gives a list of children only whole. One that is too long for a member, or for what lies between, ends the connection and
 * all other requests on it. So all readers share what is known of such lists, and none asks for one again soon.
 */

/** Above this many children a list is refused unasked: its reply would pass what the console takes (64 MiB). */
const childrenMax = 2_000_000;
/** A connection that ends while a list of at least this many is read ended because of it, as far as anyone can tell. */
const suspectChildren = 20_000;
/** How long such a list is not asked for again, unless it has become shorter by a tenth. */
const refusedMs = 60_000;
const shorterShare = 0.9;

/** Length of a list, by path, for those looked at last. */
const lengthsMax = 5_000;
const refusedMax = 1_000;

class TooLongList extends ConnectionFault {
  constructor(
    readonly path: string,
    readonly numChildren: number,
    reason: string,
  ) {
    const message = `The list of the ${numChildren} children of ${path} ${reason}. ZooKeeper cannot give a list in parts; it is not asked for again`;
    super('tooLarge', message, null, childrenMax);
  }
}

/** By its fields, not by class: one process may hold this module twice. */
export function isTooLongList(error: unknown): error is TooLongList {
  return isConnectionFault(error, 'tooLarge') && 'numChildren' in error;
}

export class LongLists {
  private readonly lengths = new LRUCache<string, number>({ max: lengthsMax, ttl: refusedMs });
  private readonly refused = new LRUCache<string, TooLongList>({ max: refusedMax, ttl: refusedMs });
  /** Long lists that are being read, in the order in which members answer them. */
  private readonly underWay = new Map<string, Promise<unknown>>();

  note(path: string, numChildren: number): void {
    this.lengths.set(path, numChildren);
  }

  /** Whether the length of the list is known, without which `read` cannot tell that it is long. */
  knows(path: string): boolean {
    return this.lengths.has(path);
  }

  async read<T>(path: string, ask: () => Promise<T>): Promise<T> {
    const length = this.lengths.get(path) ?? 0;
    if (length < suspectChildren) return ask();
    if (length > childrenMax) throw new TooLongList(path, length, 'is too long to be read');
    // Its failure is the failure of all who want the list meanwhile. Its answer may be older than what they want to see.
    if (this.underWay.has(path)) await this.underWay.get(path);
    const refused = this.refused.get(path);
    if (refused !== undefined && length >= refused.numChildren * shorterShare) throw refused;
    const asked = this.asked(path, length, ask);
    this.underWay.set(path, asked);
    try {
      return await asked;
    } finally {
      if (this.underWay.get(path) === asked) this.underWay.delete(path);
    }
  }

  private async asked<T>(path: string, length: number, ask: () => Promise<T>): Promise<T> {
    try {
      return await ask();
    } catch (error) {
      if (isConnectionFault(error, 'tooLarge')) throw this.refuse(path, length, `has ${error.size} bytes`);
      // Members answer in order: the lists behind the first one are not to blame.
      const [first] = this.underWay.keys();
      if (!isConnectionFault(error, 'lost') || first !== path) throw error;
      this.underWay.clear();
      throw this.refuse(
        path,
        length,
        'ended the connection when it was asked for: its reply is probably above jute.maxbuffer',
      );
    }
  }

  private refuse(path: string, length: number, reason: string): TooLongList {
    const fault = new TooLongList(path, length, reason);
    this.refused.set(path, fault);
    return fault;
  }
}
