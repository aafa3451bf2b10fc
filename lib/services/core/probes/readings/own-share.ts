import type { Bounds, CountedTraffic } from '@/lib/services/core/clusters/own-traffic';
import type { ProbeReading } from './reading';

/** Takes the console's own share out of one member's readings. */

/** Totals since the console started. */
export interface OwnTotals {
  readonly slowSyncs: { readonly count: number; readonly sumMs: number };
  /** Sessions of the probe that have probably expired, on any member of the ensemble. */
  readonly lapsedSessions: number;
}

/** A member's counter without the console's part. It decreases only when the member's does. */
export class DiscountedCounter {
  private last: { readonly reported: number; readonly own: number } | null = null;
  private discount = 0;

  of(reported: number | null, own: number): number | null {
    if (reported === null) return null;
    const { last } = this;
    if (last === null || reported < last.reported) this.discount = 0;
    else this.discount += Math.min(Math.round(own) - last.own, reported - last.reported);
    this.last = { reported, own: Math.round(own) };
    return reported - this.discount;
  }
}

type Corrected = Pick<
  ProbeReading,
  'connections' | 'ownConnections' | 'ownRequests' | 'readSumMs' | 'readCount' | 'expiredSessions'
>;

export class OwnShare {
  private readonly readSumMs = new DiscountedCounter();
  private readonly readCount = new DiscountedCounter();
  private readonly expiredSessions = new DiscountedCounter();
  /** The number of clients in the previous reading. */
  private clients = 0;
  private wasExact = false;
  private requests: { readonly all: number; readonly own: number; readonly sent: number } | null = null;

  without(
    reading: ProbeReading,
    { connections, requests }: CountedTraffic,
    { slowSyncs, lapsedSessions }: OwnTotals,
  ): Corrected {
    const reported = reading.connections;
    const clients = reported === null ? null : this.clientsOf(reported, connections);
    return {
      connections: clients,
      ownConnections: clients === null || !this.wasExact ? null : reported! - clients,
      ownRequests:
        reading.packetsReceived === null ? null : this.ownRequestsOf(reading.packetsReceived, requests),
      readSumMs: this.readSumMs.of(reading.readSumMs, slowSyncs.sumMs),
      readCount: this.readCount.of(reading.readCount, slowSyncs.count),
      expiredSessions: this.expiredSessions.of(reading.expiredSessions, lapsedSessions),
    };
  }

  /**
   * Counts only the console's requests that the member can have received. One that was counted while still in flight
   * would look like a client's request in the next interval.
   */
  private ownRequestsOf(all: number, { least, most }: Bounds): number {
    const last = this.requests;
    const isContinued = last !== null && all >= last.all;
    const counted = isContinued ? Math.min(most, last.own + all - last.all) : least;
    // Requests that were sent before the previous reading always count. Behind a load balancer, they may never arrive here.
    const own = Math.max(counted, last?.sent ?? 0);
    this.requests = { all, own, sent: most };
    return own;
  }

  /** Subtracts the console's connections. If their number changed during the reading, keeps closest to the previous result. */
  private clientsOf(reported: number, { least, most }: Bounds): number {
    this.wasExact ||= least === most || reported <= least;
    this.clients = Math.max(0, Math.min(reported - least, Math.max(reported - most, this.clients)));
    return this.clients;
  }
}
