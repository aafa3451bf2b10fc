/**
 * Decides when a snapshot is due (Apache's SyncRequestProcessor.shouldSnapshot): after a random number of transactions
 * between snapCount/2 and snapCount, or of log bytes by the same rule. The randomness keeps the members of an ensemble
 * from writing snapshots at the same time.
 */
export class SnapshotTrigger {
  private txns = 0;
  private bytes = 0;
  private txnsMax = 0;
  private bytesMax = 0;

  /** A `snapSizeLimitBytes` of 0 or less disables the size rule. `random` returns a number in [0, 1). */
  constructor(
    private readonly snapCount: number,
    private readonly snapSizeLimitBytes: number,
    private readonly random: () => number,
  ) {
    this.reset();
  }

  /** Called when a snapshot begins. */
  reset(): void {
    this.txns = 0;
    this.bytes = 0;
    this.txnsMax = (this.snapCount / 2) * (1 + this.random());
    this.bytesMax = (this.snapSizeLimitBytes / 2) * (1 + this.random());
  }

  add(txns: number, bytes: number): void {
    this.txns += txns;
    this.bytes += bytes;
  }

  get isDue(): boolean {
    return this.txns > this.txnsMax || (this.snapSizeLimitBytes > 0 && this.bytes > this.bytesMax);
  }
}
