import type { Stat } from '@/lib/protocol/data';

/**
 * Estimates the time of a zxid. A deletion leaves only its zxid in the parent, without a time. Each Stat has zxids with
 * their times, so the event lies between the two nearest known zxids.
 */
const uncertaintyMsMax = 120_000;
const keptMax = 300_000;

export class ZxidTimes {
  private readonly known = new Set<bigint>();
  private pairs: { readonly zxid: bigint; readonly at: number }[] = [];
  private isSorted = true;

  record({ czxid, ctime, mzxid, mtime }: Pick<Stat, 'czxid' | 'ctime' | 'mzxid' | 'mtime'>): void {
    this.add(czxid, ctime);
    this.add(mzxid, mtime);
  }

  /** Skips duplicates, because each round reads the same Stats again. */
  private add(zxid: bigint, at: bigint): void {
    if (this.known.has(zxid)) return;
    if (this.known.size >= keptMax) {
      this.known.clear();
      this.pairs = [];
    }
    this.known.add(zxid);
    this.pairs.push({ zxid, at: Number(at) });
    this.isSorted = false;
  }

  /** `now` is the upper bound for a zxid that is newer than all known ones. */
  of(zxid: bigint, now: number): number | null {
    if (!this.isSorted) {
      this.pairs.sort((left, right) => (left.zxid < right.zxid ? -1 : left.zxid > right.zxid ? 1 : 0));
      this.isSorted = true;
    }
    let low = 0;
    let high = this.pairs.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.pairs[middle]!.zxid < zxid) low = middle + 1;
      else high = middle;
    }
    const after = this.pairs[low];
    if (after?.zxid === zxid) return after.at;
    const before = this.pairs[low - 1];
    if (before === undefined) return null;
    const end = after?.at ?? now;
    return end - before.at <= uncertaintyMsMax ? Math.min(before.at, end) : null;
  }
}
