import 'server-only';
import type { Duplex } from 'node:stream';
import { memberName } from '@/lib/base/connection-string';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';

/** Counts the console's connections and requests to a member, which the member's own figures include. */

export interface Bounds {
  readonly least: number;
  readonly most: number;
}

/** How much of the console's traffic a member may have counted when it answered. */
export interface CountedTraffic {
  readonly connections: Bounds;
  readonly requests: Bounds;
}

interface Dialled {
  readonly number: number;
  readonly stream: Duplex;
}

export class OwnTraffic {
  /** Since the console started. Members count a four-letter word, a connect request and a ping as one request each. */
  requests = 0;
  private streams: Dialled[] = [];
  private dials = 0;
  private dialling = 0;

  async dial(connect: () => Promise<Duplex>): Promise<Duplex> {
    const number = (this.dials += 1);
    this.dialling += 1;
    try {
      const stream = await connect();
      this.streams = [...this.open(), { number, stream }];
      this.requests += 1;
      return stream;
    } finally {
      this.dialling -= 1;
    }
  }

  private open(): Dialled[] {
    return (this.streams = this.streams.filter(({ stream }) => !stream.destroyed));
  }

  /** Returns a number for each open connection. No other connection ever gets it. */
  openNumbers(): number[] {
    return this.open().map(({ number }) => number);
  }

  /**
   * Call this before asking the member, and the result after its reply. `asking` is the number of connections that the
   * question itself needs.
   */
  watch(asking: 0 | 1): () => CountedTraffic {
    const before = this.open();
    const { dials, dialling, requests } = this;
    return () => {
      const least = this.open().filter((one) => before.includes(one)).length + asking;
      return {
        connections: { least, most: Math.max(least, before.length + dialling + this.dials - dials) },
        requests: { least: requests + asking, most: this.requests },
      };
    };
  }
}

const byRoute = singleton('memberTraffic', () => new Map<string, OwnTraffic>());

/** By `host:port`. Clusters that list the same member share its object, as the chroots of one ensemble do. */
export const ownTraffic = perCluster('ownTraffic', ({ members, ssh, socks5 }: ClusterSettings) => {
  const entries = members.map(memberName).map((name) => {
    // The same address is another member behind another jump host or proxy.
    const route = JSON.stringify([name, ssh?.jump, socks5?.proxy]);
    return [name, byRoute().getOrInsertComputed(route, () => new OwnTraffic())] as const;
  });
  return new Map(entries) as ReadonlyMap<string, OwnTraffic>;
});
