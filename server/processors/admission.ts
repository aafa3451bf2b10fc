import { ops } from '@/lib/protocol/ops';
import type { Client } from './client';
import type { PipelineMeter } from './meter';
import type { PipelineSettings } from './settings';

/**
 * Limits the outstanding requests, and decides what happens to a request that had to wait (Apache's RequestThrottler
 * and ZooKeeperServer.shouldThrottle). A waiting request stays unread in its connection.
 */

/** The number of reads that may queue behind a connection's own writes before the connection is paused. */
export const waitingReadsMax = 128;

/** The result for a request that waited: `overdue` is answered with THROTTLEDOP, `stale` closes its connection. */
export type AdmissionResult = 'taken' | 'overdue' | 'stale';

export class Admission {
  constructor(
    private readonly settings: Pick<PipelineSettings, 'globalOutstandingLimit' | 'limitShares' | 'throttle'>,
    private readonly meter: PipelineMeter,
  ) {}

  /** Whether all further requests must wait (request_throttle_max_requests). */
  isFull(outstanding: number): boolean {
    const { requestsMax } = this.settings.throttle;
    return requestsMax > 0 && outstanding >= requestsMax;
  }

  /** Whether a connection's next frame must wait, for its handshake or because of too many outstanding requests. */
  isHeld(client: Client, outstanding: number): boolean {
    if (client.phase === 'connecting') return true;
    if (this.isFull(outstanding)) {
      this.meter.requestHeld();
      return true;
    }
    if (client.waitingReads.size >= waitingReadsMax) return true;
    if (client.outstanding === 0) return false;
    const { globalOutstandingLimit, limitShares } = this.settings;
    return outstanding >= globalOutstandingLimit / limitShares();
  }

  /** Whether waiting requests are still processed after their connection has closed. */
  get outlivesConnection(): boolean {
    const { dropsStale, isStaleUnconnected } = this.settings.throttle;
    return !dropsStale || !isStaleUnconnected;
  }

  /** Records that a connection closed with waiting requests. This counts once per connection. */
  dropped(): void {
    this.meter.requestStale(true);
  }

  /** Classifies a request that waited. Ping and closeSession are never throttled, and closeSession is never stale. */
  classify(client: Client, type: number, waitedMs: number, isConnected: boolean): AdmissionResult {
    const { opWaitMs, dropsStale, isStaleUnconnected, isStaleOverdue } = this.settings.throttle;
    const isOld = isStaleOverdue && waitedMs > client.sessionTimeoutMs;
    if (type !== ops.closeSession.code && (isOld || (isStaleUnconnected && !isConnected))) {
      this.meter.requestStale(dropsStale);
      if (dropsStale) return 'stale';
    }
    const isThrottlable = type !== ops.ping.code && type !== ops.closeSession.code;
    const isOverdue = isThrottlable && opWaitMs > 0 && waitedMs > opWaitMs;
    this.meter.requestThrottled(waitedMs, isOverdue);
    return isOverdue ? 'overdue' : 'taken';
  }
}
