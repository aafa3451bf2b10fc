import 'server-only';
import { LRUCache } from 'lru-cache';
import { entriesUpTo } from '@/lib/base/lru-limit';
import { ConnectionFault, isConnectionFault } from '@/lib/client/faults';

/**
 * ZooKeeper cannot page a child list. A list that is too long for a member or a proxy closes the connection and fails
 * all other requests on it. So all readers share what is known about such lists, and do not retry them soon.
 */

/** A longer list is not requested, because the reply would exceed the console's limit (64 MiB). */
const childrenMax = 2_000_000;
/** If the connection drops while a list of at least this length is read, the list is assumed to be the cause. */
export const suspectChildren = 20_000;
/** How long such a list is not requested again, unless it has shrunk by a tenth. */
const refusedMs = 60_000;
const shorterShare = 0.9;

const lengthsMax = 5_000;
const refusedMax = 1_000;

export const wideParentAdvice =
  'Start the recorder on the Changes page: the console can then list and delete them through its copy of the tree';

class TooLongList extends ConnectionFault {
  constructor(
    readonly path: string,
    readonly numChildren: number,
    reason: string,
  ) {
    const message = `The list of the ${numChildren} children of ${path} ${reason}. ZooKeeper cannot return a list in pages, so it is not requested again. ${wideParentAdvice}`;
    super('tooLarge', message, null, childrenMax);
  }
}

/** Checks fields instead of the class, because a process may load this module twice. */
export function isTooLongList(error: unknown): error is TooLongList {
  return isConnectionFault(error, 'tooLarge') && 'numChildren' in error;
}

export class LongLists {
  private readonly lengths = new LRUCache<string, number>({ ...entriesUpTo(lengthsMax), ttl: refusedMs });
  private readonly refused = new LRUCache<string, TooLongList>({
    ...entriesUpTo(refusedMax),
    ttl: refusedMs,
  });
  /** Pending reads of long lists, in the order in which the member answers them. */
  private readonly pending = new Map<string, Promise<unknown>>();

  note(path: string, numChildren: number): void {
    this.lengths.set(path, numChildren);
  }

  /** Whether the list's length is known. Without it, `read` cannot recognise a long list. */
  knows(path: string): boolean {
    return this.lengths.has(path);
  }

  async read<T>(path: string, send: () => Promise<T>): Promise<T> {
    const length = this.lengths.get(path) ?? 0;
    if (length < suspectChildren) return send();
    if (length > childrenMax) throw new TooLongList(path, length, 'is too long to be read');
    // Share a pending read's failure, but not its result, which may be stale for this caller.
    if (this.pending.has(path)) await this.pending.get(path);
    const refused = this.refused.get(path);
    if (refused !== undefined && length >= refused.numChildren * shorterShare) throw refused;
    const request = this.request(path, length, send);
    this.pending.set(path, request);
    try {
      return await request;
    } finally {
      if (this.pending.get(path) === request) this.pending.delete(path);
    }
  }

  private async request<T>(path: string, length: number, send: () => Promise<T>): Promise<T> {
    try {
      return await send();
    } catch (error) {
      if (isConnectionFault(error, 'tooLarge')) throw this.refuse(path, length, `has ${error.size} bytes`);
      // Members answer in order, so only the first pending list can be the cause.
      const [first] = this.pending.keys();
      if (!isConnectionFault(error, 'lost') || first !== path) throw error;
      this.pending.clear();
      throw this.refuse(
        path,
        length,
        'ended the connection when it was requested: its reply is probably above jute.maxbuffer',
      );
    }
  }

  private refuse(path: string, length: number, reason: string): TooLongList {
    const fault = new TooLongList(path, length, reason);
    this.refused.set(path, fault);
    return fault;
  }
}
