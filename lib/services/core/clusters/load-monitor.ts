import 'server-only';
import { memberName, type Member } from '@/lib/base/connection-string';
import { isAtLeast, kindOfVersion } from '@/lib/client/capabilities';
import type { ZooKeeperClient } from '@/lib/client/client';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { waitAtMost } from '@/lib/config/wait-at-most';
import { startBurst } from '@/lib/data/subtree/burst-timer';
import { fastestPace, PaceControl, type Pace } from '@/lib/data/subtree/pace-control';
import type { Burst } from '@/lib/data/subtree/usual-latency';
import type { LoadGauge } from '@/lib/data/subtree/walk';
import { parseSrvr } from '../command-output/state';
import { sendFourLetterWord, WordError } from '../four-letter/send';
import { clusterDialer } from './dialer';
import { memberVersion, noteMemberVersion } from './member-versions';
import { ownTraffic } from './own-traffic';
import { clusterSession } from './sessions';

/**
 * Times the requests of bulk work, and asks the members for their load while large work runs. It uses `srvr`, which is
 * cheap and which Apache's members always allow. It has no timer: the work asks between two batches.
 */

const everyMs = 400;
/** The second report comes early, because it shows whether there are other clients. */
const secondAfterMs = 150;
/** The work waits this long for the reports. Later ones count for the next decision. */
const waitMaxMs = 100;
const timeoutMs = 2_000;
/** A member that did not report is asked again after this time. */
const retryMs = 5_000;
/** Work is large if this many znodes are left, or were handled without a pause. Smaller work asks no member. */
const largeCount = 2_000;
const pauseMs = 2_000;

/** A read of a znode that does not exist needs no permission. */
const absentPath = '/zoodeck-pace-probe';

/** Since 3.6, Apache's members of an ensemble answer reads while other sessions' writes are pending. Ours always do. */
function readsWaitForWrites(version: string | null, mode: string | null): boolean {
  const kind = kindOfVersion(version);
  if (kind?.product !== 'zookeeper' || version?.includes('zoodeck') === true) return false;
  return mode === 'standalone' || !isAtLeast(kind.release, [3, 6, 0]);
}

class LoadMonitor implements LoadGauge {
  /** How long the console had nothing to do but wait for the replies to bulk work, in total. */
  waitedMs = 0;
  /** Whether the latest burst was kept short for the sake of other clients. */
  isShortened = false;
  private readonly control = new PaceControl();
  private client: ZooKeeperClient | null = null;
  private readonly scanned = new Map<string, number>();
  /** When each member may be asked again. */
  private readonly askableAt = new Map<string, number>();
  private asking: Promise<void> | null = null;
  private dueAt = 0;
  private wroteAt = -Infinity;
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
    await this.refresh(backlog);
    return this.pace.batchSize;
  }

  /** Returns the number of operations for the next transaction. Updates the pace first, if that is due. */
  async transactionSize(backlog: number): Promise<number> {
    // Pauses between transactions can be long, and must not turn the rest of a large job into small work.
    await this.refresh(this.pace.reason === 'small' ? backlog : Infinity, true);
    return this.pace.transactionSize;
  }

  /** Sends one transaction of `count` operations, and measures how long the members take. */
  async timeWrite<T>(count: number, send: () => Promise<T>): Promise<T> {
    const end = startBurst('write', count);
    const reply = await send();
    this.noteBurst(end());
    this.noteBatch({ count, bytes: 0 });
    return reply;
  }

  noteBurst(burst: Burst): void {
    this.waitedMs += burst.idleMs;
    this.control.noteBurst(burst);
    const size = burst.kind === 'read' ? 'batchSize' : 'transactionSize';
    this.isShortened = this.pace[size] * 2 < fastestPace[size];
  }

  noteBatch({ count, bytes }: Parameters<LoadGauge['noteBatch']>[0]): void {
    this.recent = { count: this.recent.count + count, at: performance.now() };
    const member = this.client?.status.member ?? null;
    if (member !== null && bytes > 0) this.scanned.set(member, this.bytesFrom(member) + bytes);
  }

  private async refresh(backlog: number, isWriting = false): Promise<void> {
    const now = performance.now();
    if (now - this.recent.at > pauseMs) this.recent = { count: 0, at: now };
    if (isWriting) this.wroteAt = now;
    if (now >= this.dueAt && backlog + this.recent.count >= largeCount)
      this.asking ??= this.askAll().finally(() => (this.asking = null));
    await this.asking;
  }

  /** A job may send no reads, and only a read shows how much of a transaction's time is the network's. */
  private async timeRead(): Promise<void> {
    const { client } = this;
    if (client?.connectionManager.attached !== true || client.connectionManager.pendingQueue.size > 0) return;
    const end = startBurst('read', 1);
    // The work notices a lost connection by itself.
    const replies = await client.readEach('exists', [absentPath]).catch(() => null);
    if (replies !== null) this.control.noteBurst(end(replies.roundTripMs));
  }

  private async askAll(): Promise<void> {
    this.control.beginRound(performance.now());
    const reports = this.cluster.members.map((member) => this.ask(member));
    const read = performance.now() - this.wroteAt < everyMs ? this.timeRead() : null;
    await waitAtMost(waitMaxMs, Promise.all([...reports, read]));
    const now = performance.now();
    this.control.decide(now);
    this.dueAt = now + (this.control.needsReport ? secondAfterMs : everyMs);
  }

  private async ask(member: Member): Promise<void> {
    const name = memberName(member);
    if (performance.now() < (this.askableAt.get(name) ?? 0)) return;
    this.askableAt.set(name, performance.now() + retryMs);
    const traffic = ownTraffic(this.cluster).get(name)!;
    const least = traffic.requests - LoadMonitor.pendingAt(name);
    const options = { dialer: clusterDialer(this.cluster), timeoutMs, bytesMax: 4_096 };
    const reply = await sendFourLetterWord(member, 'srvr', options).catch((error: unknown) => {
      if (error instanceof WordError) return null;
      throw error;
    });
    const { received, connections, outstanding, zxid, version, mode } = parseSrvr(reply?.text ?? '');
    if (received === null) return;
    this.askableAt.delete(name);
    // Work that starts before the first probe needs the version to use multiRead.
    if (memberVersion(this.cluster.id, name) === null) noteMemberVersion(this.cluster.id, name, version);
    this.control.noteReport(name, {
      atMs: performance.now(),
      received,
      connections: connections ?? 0,
      outstanding: outstanding ?? 0,
      transactions: Number(BigInt.asUintN(32, BigInt(zxid ?? 0))),
      readsWaitForWrites: readsWaitForWrites(version, mode),
      // The count includes this word.
      own: { least: least + 1, most: traffic.requests },
    });
  }

  /** Sums all clusters, because several can be chroots of one ensemble, and must not slow each other down. */
  private static pendingAt(member: string): number {
    let count = 0;
    for (const { id } of consoleHost().settings.clusters) {
      const client = loadMonitorOf.made(id)?.client;
      if (client?.status.member === member) count += client.connectionManager.pendingQueue.size;
    }
    return count;
  }
}

export const loadMonitorOf = perCluster(
  'loadMonitors',
  (cluster: ClusterSettings) => new LoadMonitor(cluster),
);
