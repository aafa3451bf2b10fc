import { LRUCache } from 'lru-cache';
import type { ZnodeEventKind } from '@/lib/api/live';

/**
 * What this console wrote lately. The watches of its own session report these changes too, and its history has them already,
 * with who made them and why: pages show each change once.
 */

/** Far more than a job writes before its first notifications are told. */
const keptMax = 20_000;

export interface Reported {
  readonly kind: ZnodeEventKind;
  readonly path: string;
  /** Of each notification that the event stands for; null where the member did not tell. */
  readonly zxids: readonly (bigint | null)[];
}

export class OwnWrites {
  private readonly zxids = new LRUCache<bigint, true>({ max: keptMax });
  private readonly deleted = new LRUCache<string, true>({ max: keptMax });
  private readonly awaited = new Set<Promise<unknown>>();

  /** Remembers the write once it is answered. */
  follow<T extends { readonly zxid: bigint }>(answer: Promise<T>): Promise<T> {
    const noted = answer
      .then(({ zxid }) => void this.zxids.set(zxid, true))
      .catch(() => undefined)
      .finally(() => this.awaited.delete(noted));
    this.awaited.add(noted);
    return answer;
  }

  /** Members before 3.9 report a deletion without its zxid, and there is no Stat left that has it. */
  noteDeleted(path: string): void {
    this.deleted.set(path, true);
  }

  /** A member reports a deletion before it answers whoever deleted; null where no answer is awaited. */
  answered(): Promise<unknown> | null {
    return this.awaited.size === 0 ? null : Promise.all(this.awaited);
  }

  has(zxid: bigint): boolean {
    return this.zxids.has(zxid);
  }

  /** Whether all of it was written here. What cannot be told apart from the writes of others counts as theirs. */
  made({ kind, path, zxids }: Reported): boolean {
    if (kind === 'deleted') {
      const isNoted = this.deleted.delete(path);
      if (zxids.length === 1 && zxids[0] === null) return isNoted;
    }
    return zxids.every((zxid) => zxid !== null && this.zxids.has(zxid));
  }
}
