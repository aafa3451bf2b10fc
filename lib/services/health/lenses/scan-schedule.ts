/**
 * Decides when the tree is scanned for applications. The more a scan reads, the later the next one begins, so that
 * scans need about 100 reads a second on average. A reason to expect something new brings the next one forward. Pure.
 */

export const msPerRead = 10;
const pauseMs = { least: 30_000, most: 900_000 };
/** A new application adds znodes. While their number stays the same, a scan is only a safeguard. */
const sameCountsMs = 300_000;
/** An early scan waits for this share of the pause that its reads deserve. */
const earlyShare = 0.1;
const earlyLeastMs = { change: 10_000, request: 1_000 };

export class ScanSchedule {
  /** When the last scan began. */
  scannedAt: number | null = null;
  isRequested = false;
  private costMs = 0;
  /** The number of paths that changed since the last scan. Null if they are not all known. */
  private changed: number | null = null;
  private hasCreations = false;
  private counts: string | null = null;
  private hasSameCounts = false;

  get dueAt(): number {
    const { scannedAt, costMs, changed } = this;
    if (scannedAt === null) return 0;
    const waits = [this.regularMs];
    if (this.isRequested) waits.push(Math.max(earlyLeastMs.request, costMs * earlyShare));
    // Only the changed znodes are read again.
    if (changed !== null && this.hasCreations) waits.push(Math.max(earlyLeastMs.change, changed * msPerRead));
    return scannedAt + Math.min(...waits);
  }

  private get regularMs(): number {
    return Math.min(pauseMs.most, Math.max(this.hasSameCounts ? sameCountsMs : pauseMs.least, this.costMs));
  }

  /** Takes the members' numbers of znodes and ephemerals. Null means that they are unknown. */
  noteCounts(counts: string | null): void {
    if (counts === null || counts !== this.counts) this.hasSameCounts = false;
    this.counts = counts;
  }

  /** Counts the paths that a recorder reported. Null means that they are unknown. */
  noteChanges(count: number | null, hasCreations: boolean): void {
    this.hasCreations ||= hasCreations;
    this.changed = count === null || this.changed === null ? null : this.changed + count;
  }

  /** Returns whether a user asked for this scan. A request that arrives later gets another one. */
  begin(): boolean {
    const { isRequested } = this;
    this.isRequested = false;
    return isRequested;
  }

  scanned(at: number, reads: number): void {
    this.scannedAt = at;
    this.costMs = reads * msPerRead;
    this.changed = 0;
    this.hasSameCounts = this.counts !== null;
    this.hasCreations = false;
  }
}
