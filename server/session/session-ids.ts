/**
 * Generates session ids: the server id in the top byte, then the start time, then a counter, so ids are unique across
 * servers and restarts. It uses the wall clock, because a monotonic clock resets at boot.
 */
export class SessionIds {
  private next: bigint;

  constructor(
    private readonly serverId: number,
    startedAtMs: number,
  ) {
    const time = BigInt.asUintN(64, BigInt(startedAtMs) << 24n) >> 8n;
    this.next = BigInt.asIntN(64, (BigInt(serverId) << 56n) | time);
  }

  isOwn(sessionId: bigint): boolean {
    return BigInt.asUintN(8, sessionId >> 56n) === BigInt(this.serverId);
  }

  nextFree(taken: (sessionId: bigint) => boolean): bigint {
    let sessionId = this.next;
    while (taken(sessionId)) sessionId += 1n;
    this.next = BigInt.asIntN(64, sessionId + 1n);
    return sessionId;
  }
}
