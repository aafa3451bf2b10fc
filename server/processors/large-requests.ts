import type { Client } from './client';

/**
 * Limits the total size of outstanding large requests (largeRequestThreshold, largeRequestMaxBytes). Small requests are
 * not counted, because their number is limited.
 */
export class LargeRequests {
  private bytes = 0;

  constructor(
    /** Requests above this size are large. 0 or less disables the limit. */
    private readonly largeBytes: number,
    private readonly bytesMax: number,
  ) {}

  admits(length: number): boolean {
    return this.largeBytes <= 0 || length <= this.largeBytes || this.bytes + length <= this.bytesMax;
  }

  /** Counts an accepted request until all writes that its client has outstanding now are done. */
  add(client: Client, length: number): void {
    if (this.largeBytes <= 0 || length <= this.largeBytes || client.writesBegun === client.writesDone) return;
    this.bytes += length;
    client.largeRequests.push({ length, afterWrites: client.writesBegun });
  }

  /** Called after each of the client's writes is done. */
  done(client: Client): void {
    while (client.largeRequests.length > 0 && client.largeRequests[0]!.afterWrites <= client.writesDone)
      this.bytes -= client.largeRequests.shift()!.length;
  }

  /** Called when all outstanding requests and their clients are discarded. */
  clear(): void {
    this.bytes = 0;
  }
}
