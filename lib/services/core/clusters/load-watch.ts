import 'server-only';
import { memberName, type Member } from '@/lib/base/connection-string';
import type { ZooKeeperClient } from '@/lib/client/client';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { waitAtMost } from '@/lib/config/wait-at-most';
import { PaceControl, type Pace } from '@/lib/data/subtree/pace-control';
import type { LoadGauge } from '@/lib/data/subtree/walk';
import { parseSrvr } from '../command-output/state';
import { sendFourLetterWord, WordError } from '../four-letter/send';
import { clusterDialer } from './dialer';
import { memberVersion, noteMemberVersion } from './member-versions';
import { clusterSession } from './sessions';

/**
 * Asks the members for their load while large work runs. It uses `srvr`, which is cheap and which Apache's members
 * always allow. It has no timer: the work asks between two batches, when none of its own requests is outstanding.
 */

const everyMs = 400;
/** The second report comes early, because the work is slow until then. */
const secondAfterMs = 150;
/** The work waits this long for the reports. Later ones count for the next decision. */
const waitMaxMs = 100;
const timeoutMs = 2_000;
/** A member that did not report is asked again after this time. */
const retryMs = 5_000;
/** Work is large if this many znodes are left, or were handled without a pause. Smaller work asks no member. */
const largeCount = 2_000;
const pauseMs = 2_000;

class LoadWatch implements LoadGauge {
  private readonly control = new PaceControl();
  private client: ZooKeeperClient | null = null;
  private readonly scanned = new Map<string, number>();
  /** When each member may be asked again. */
  private readonly askableAt = new Map<string, number>();
  private asking: Promise<void> | null = null;
  private dueAt = 0;
  private recent = { count: 0, at: 0 };

  constructor(private readonly cluster: ClusterSettings) {
    clusterSession(cluster).onOpen((client) => (this.client = client));
  }

  get pace(): Pace {
    return this.control.paceAt(performance.now());
  }

  /** The bytes of the values that walks have read from a member. */
  bytesFrom(member: string): number {
    return this.scanned.get(member) ?? 0;
  }

  /** Updates the pace first, if that is due. */
  async batchSize(backlog: number): Promise<number> {
    const now = performance.now();
    if (now - this.recent.at > pauseMs) this.recent = { count: 0, at: now };
    if (now >= this.dueAt && backlog + this.recent.count >= largeCount)
      this.asking ??= this.askAll().finally(() => (this.asking = null));
    await this.asking;
    return this.pace.batchSize;
  }

  /** Returns the number of operations for the next transaction. Updates the pace first, if that is due. */
  async transactionSize(backlog: number): Promise<number> {
    await this.batchSize(backlog);
    return this.pace.transactionSize;
  }

  /** Sends one transaction of `count` operations, and measures how long the members take. */
  async timeWrite<T>(count: number, send: () => Promise<T>): Promise<T> {
    const sentAt = performance.now();
    const reply = await send();
    this.noteWrite({ count, roundTripMs: performance.now() - sentAt });
    return reply;
  }

  noteWrite({ count }: { readonly count: number; readonly roundTripMs: number }): void {
    this.noteBatch({ count, bytes: 0, roundTripMs: 0 });
  }

  noteBatch({ count, bytes, roundTripMs }: Parameters<LoadGauge['noteBatch']>[0]): void {
    this.recent = { count: this.recent.count + count, at: performance.now() };
    if (roundTripMs > 0) this.control.noteRoundTrip(roundTripMs);
    const member = this.client?.status.member ?? null;
    if (member !== null && bytes > 0) this.scanned.set(member, this.bytesFrom(member) + bytes);
  }

  private async askAll(): Promise<void> {
    await waitAtMost(waitMaxMs, Promise.all(this.cluster.members.map((member) => this.ask(member))));
    const now = performance.now();
    this.control.decide(now);
    this.dueAt = now + (this.control.needsReport ? secondAfterMs : everyMs);
  }

  private async ask(member: Member): Promise<void> {
    const name = memberName(member);
    if (performance.now() < (this.askableAt.get(name) ?? 0)) return;
    this.askableAt.set(name, performance.now() + retryMs);
    const least = LoadWatch.ownRequests(name).answered;
    const options = { dialer: clusterDialer(this.cluster), timeoutMs, bytesMax: 4_096 };
    const reply = await sendFourLetterWord(member, 'srvr', options).catch((error: unknown) => {
      if (error instanceof WordError) return null;
      throw error;
    });
    const { received, connections, outstanding, latencyMs, version } = parseSrvr(reply?.text ?? '');
    if (received === null) return;
    this.askableAt.delete(name);
    // Work that starts before the first probe needs the version to use multiRead.
    if (memberVersion(this.cluster.id, name) === null) noteMemberVersion(this.cluster.id, name, version);
    this.control.noteReport(name, {
      atMs: performance.now(),
      received,
      connections: connections ?? 0,
      outstanding: outstanding ?? 0,
      averageLatencyMs: latencyMs?.avg ?? 0,
      own: { least, most: LoadWatch.ownRequests(name).sent },
    });
  }

  /** Sums all clusters, because several can be chroots of one ensemble, and must not slow each other down. */
  private static ownRequests(member: string): { sent: number; answered: number } {
    const sum = { sent: 0, answered: 0 };
    for (const { id } of consoleHost().settings.clusters) {
      const client = loadWatchOf.made(id)?.client;
      if (client?.status.member !== member) continue;
      const { xid, pendingQueue } = client.connectionManager;
      sum.sent += xid;
      sum.answered += xid - pendingQueue.length;
    }
    return sum;
  }
}

export const loadWatchOf = perCluster('loadWatches', (cluster: ClusterSettings) => new LoadWatch(cluster));
