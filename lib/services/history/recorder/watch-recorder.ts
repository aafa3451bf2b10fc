import 'server-only';
import { rmSync } from 'node:fs';
import path from 'node:path';
import type { RecorderFailure } from '@/lib/api/recorder';
import { dayMs } from '@/lib/base/duration';
import type { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault } from '@/lib/client/faults';
import type { WatchEvent } from '@/lib/client/session-client';
import { roundTrip } from '@/lib/client/presence';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { retentionNow, settledTime } from '@/lib/config/retention-clock';
import type { Stat } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { isWithin, parentPath } from '@/lib/protocol/path';
import { formatZxid, parseZxid } from '@/lib/protocol/zxid';
import type { ChangeDraft, ZnodeImage } from '@/lib/data/history/changes';
import { closeSpans } from '@/lib/data/history/closed-spans';
import { toleranceMs } from '@/lib/data/history/leader-clock';
import { HistoryWriter } from '@/lib/data/history/writer';
import { retryOnConnectionLoss } from '@/lib/data/subtree/retry';
import { walkTree } from '@/lib/data/subtree/walk';
import type { RecorderPhase, RecorderStatus } from '@/lib/data/history/recorder-messages';
import { fromChroot } from '@/lib/services/core/clusters/chroot';
import { pacesOf } from '@/lib/services/core/clusters/paces';
import { ClusterSession, clusterSession } from '@/lib/services/core/clusters/sessions';
import { treeReader } from '@/lib/services/core/clusters/walk';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { KnownTree } from './known-tree';
import { ReportedZnodes } from './reported';
import { changesBetween, soleChangeTime, type ZnodeObservation } from './seen-changes';
import { withAuthorSessions } from './authors';
import { deniedRoot } from './denied-root';
import { everywhere, UnreadableZnodes } from './unreadable';
import { limitsOf } from './retention';

/**
 * Records changes if no leader can be followed: a recursive watch reports which znode changed, and the console reads
 * it. After a lost connection it compares all Stats. It has its own session, because the live stream adds and removes
 * watches in the shared one.
 */

const readBatchSize = 32;
/** Changes are batched for this long before they are attributed and written. */
const writeEveryMs = 2_000;
const tidyEveryMs = 10_000;
/** If more znodes wait to be read, the whole tree is compared instead. */
const waitingMax = 10_000;

export interface WatchRecorderParts {
  readonly cluster: ClusterSettings;
  readonly folder: string;
  readonly subtrees: readonly string[];
  readonly status: (status: RecorderStatus) => void;
  readonly failed: (fault: RecorderFailure, reason: string) => void;
}

/** The subject of an upcoming history query: znodes with their Stats, or a subtree. */
export type HistoryScope =
  | { readonly stats: readonly { readonly path: string; readonly stat: Stat | null }[] }
  | { readonly below: string };

export class WatchRecorder {
  private readonly session: ClusterSession;
  private readonly writer: HistoryWriter;
  private readonly known: KnownTree;
  private readonly waiting = new ReportedZnodes();
  private readonly unreadable = new UnreadableZnodes();
  private drafts: ChangeDraft[] = [];
  private phase: RecorderPhase = 'connecting';
  /** Counts connections, so that work for an earlier one can stop. */
  private round = 0;
  private reading: Promise<void> | null = null;
  private writing: Promise<void> = Promise.resolve();
  private newestZxid = 0n;
  /** Everything before this time is in the drafts or the history. */
  private completeMs = 0;
  private isFirstWalk = false;
  private isStopped = false;
  private readonly timers: NodeJS.Timeout[];

  constructor(private readonly parts: WatchRecorderParts) {
    const { cluster, folder } = parts;
    const { bounds } = limitsOf(cluster);
    this.writer = new HistoryWriter(path.join(folder, 'changes'), bounds, () => clock.now(), settledTime);
    this.known = new KnownTree(path.join(folder, 'known.db'));
    this.newestZxid = this.writer.position ?? 0n;
    this.session = new ClusterSession(cluster);
    this.session.onOpen((client) => {
      client.onWatch((event) => this.onWatch(event));
      client.onAttached(() => void this.catchUp(client));
      client.onWatchesLost(() => void this.catchUp(client));
    });
    this.session.onChange(({ state }) => {
      if (state !== 'connected') this.setPhase('connecting');
    });
    this.session.hold();
    this.timers = [
      setInterval(() => void this.write(), writeEveryMs),
      setInterval(() => this.tidy(), tidyEveryMs),
    ];
  }

  /** The disk may be full, or the history damaged. */
  private fail(error: unknown): void {
    if (!this.isStopped) this.parts.failed('ended', (error as Error).message);
  }

  private tidy(): void {
    try {
      const jumpedMs = this.writer.returnToPresent();
      if (jumpedMs !== null) {
        this.completeMs = Math.min(this.completeMs, jumpedMs);
        this.waiting.forgetTime();
      }
      this.writer.bounds = limitsOf(this.parts.cluster).bounds;
      this.writer.tidy();
    } catch (error) {
      this.fail(error);
    }
  }

  private get roots(): readonly string[] {
    return this.parts.subtrees.length === 0 ? ['/'] : this.parts.subtrees;
  }

  private fullPath(node: string): string {
    return fromChroot(this.parts.cluster, node);
  }

  private setPhase(phase: RecorderPhase): void {
    this.phase = phase;
    this.reportStatus();
  }

  private reportStatus(): void {
    if (this.isStopped) return;
    const { position, newestId } = this.writer;
    this.parts.status({
      phase: this.phase,
      reason: null,
      zxid: position === null ? null : formatZxid(position),
      znodes: this.known.size,
      newestId,
    });
  }

  // --- after each connection --------------------------------------------------------------------------------------

  private async catchUp(client: ZooKeeperClient): Promise<void> {
    this.round += 1;
    const { round } = this;
    this.setPhase('receiving');
    this.writer.clock.disconnected();
    const { roots } = this;
    try {
      for (const root of roots) await client.addWatch(root, 'persistentRecursive');
      const denied = await deniedRoot(client, roots);
      if (denied !== null && !this.isStopped) return this.parts.failed('denied', denied);
      await this.compare(client, roots, () => this.isStopped || round !== this.round);
      if (this.isStopped || round !== this.round) return;
      this.setPhase('level');
      this.readSoon();
    } catch (error) {
      if (this.isStopped || isConnectionFault(error)) return;
      const isOld = isKeeperError(error, 'UNIMPLEMENTED');
      this.parts.failed(isOld ? 'noWatches' : 'ended', (error as Error).message);
    }
  }

  /** Reads every znode that differs from the known tree. The first walk only fills that tree. */
  private async compare(
    client: ZooKeeperClient,
    roots: readonly string[],
    isStopped: () => boolean,
  ): Promise<void> {
    const { known, writer } = this;
    const watched = roots.map((root) => this.fullPath(root));
    const isSame = (writer.watched ?? watched).join('\n') === watched.join('\n');
    if (isSame && known.position === writer.position && known.position !== null) await this.write();
    const isFirst = !isSame || known.position === null || known.position !== writer.position;
    const [sinceMs, position] = [writer.knownMs, writer.position ?? 0n];
    this.isFirstWalk = isFirst;
    if (isFirst) known.clear();
    // Earlier releases did not record what they watched.
    else if (writer.watched === null) writer.setWatched(watched, 0);
    const from = client.lastZxid;
    const reader = {
      run: <T>(work: (client: ZooKeeperClient) => Promise<T>) =>
        retryOnConnectionLoss(() => work(client), isStopped),
      reads: pacesOf(this.parts.cluster).reads,
    };
    known.beginWalk();
    let found = 0;
    const look = async (paths: readonly string[]): Promise<void> => {
      for (let at = 0; at < paths.length; at += readBatchSize)
        found += await this.look(client, paths.slice(at, at + readBatchSize), isFirst ? 'first' : sinceMs);
    };
    for await (const nodes of walkTree(reader, roots, {})) {
      if (isStopped()) return;
      const changed: string[] = [];
      known.inTransaction(() => {
        for (const { path: node, stat } of nodes) {
          const before = known.markSeen(node);
          if (before?.mzxid !== stat?.mzxid || before?.aversion !== stat?.aversion) changed.push(node);
          if (stat === null) this.unreadable.refused(node);
          else this.unreadable.onWalked(node, stat);
          // Children that were created and deleted again leave no other trace.
          if (stat !== null && stat.pzxid > position) found += 1;
        }
      });
      await look(changed);
    }
    await look(known.unseen());
    if (isStopped()) return;
    if (isFirst) this.takeOver(watched);
    this.noteUnreadable();
    this.completeMs = clock.now();
    if (sinceMs !== null && (isFirst || found > 0))
      this.drafts.push(gapChange(sinceMs, isFirst ? undefined : null));
    this.noteZxid(from);
    await this.write();
  }

  /** The tree of a recorder that followed the leader is stale from now on, but a recovery may still need it. */
  private takeOver(watched: readonly string[]): void {
    const { folder, cluster } = this.parts;
    closeSpans(path.join(folder, 'tree'), retentionNow() - cluster.history.days * dayMs);
    rmSync(path.join(folder, 'before'), { recursive: true, force: true });
    this.writer.setWatched(watched, clock.now());
    this.isFirstWalk = false;
  }

  // --- changes ----------------------------------------------------------------------------------------------------

  private onWatch(event: WatchEvent): void {
    if (event.type === 'NodeChildrenChanged') return;
    this.waiting.add(event, clock.now());
    this.unreadable.onEvent(event);
    if (this.waiting.size > waitingMax) {
      this.waiting.clear();
      return void this.catchUp(this.session.use());
    }
    this.readSoon();
  }

  private readSoon(): void {
    if (this.phase !== 'level' || this.waiting.size === 0 || this.isStopped) return;
    this.reading ??= this.readSome().then((isOk) => {
      this.reading = null;
      if (isOk) this.readSoon();
    });
  }

  private async readSome(): Promise<boolean> {
    const batch = this.waiting.next(readBatchSize);
    try {
      await pacesOf(this.parts.cluster).reads.wait(batch.length * 2);
      await this.look(this.session.use(), batch, null);
      return true;
    } catch (error) {
      // After a lost connection, the whole tree is compared anyway.
      if (!isConnectionFault(error)) this.fail(error);
      return false;
    }
  }

  /** Reads znodes and records their changes. Returns the number of changes. */
  private async look(
    client: ZooKeeperClient,
    nodes: readonly string[],
    since: number | 'first' | null,
  ): Promise<number> {
    const reports = nodes.map((node) => this.waiting.take(node));
    const images = await asPurpose(this.parts.cluster.id, 'live', () =>
      Promise.all(nodes.map((node) => imageOf(client, node))),
    );
    if (this.isStopped) return 0;
    // A hidden znode exists, but the console may not read it.
    const read = nodes.flatMap((node, index) => {
      const after = images[index]!;
      const reported = reports[index]!();
      if (after === 'hidden') this.unreadable.refused(node);
      return after === 'hidden' ? [] : { node, after, reported };
    });
    if (since === 'first') {
      this.known.inTransaction(() => read.forEach(({ node, after }) => this.known.set(node, after)));
      return 0;
    }
    const changes = read.flatMap(({ node, ...seen }) =>
      this.changesOf({ path: this.fullPath(node), before: this.known.get(node), ...seen, gapFromMs: since }),
    );
    const drafts =
      since === null ? await Promise.all(changes.map((one) => this.withDeleteZxid(client, one))) : changes;
    this.drafts.push(...drafts);
    for (const { node, after } of read) this.known.stage(node, after);
    return changes.length;
  }

  private changesOf(seen: Omit<ZnodeObservation, 'readMs' | 'offsetMs'>): ChangeDraft[] {
    const look = { ...seen, readMs: clock.now(), offsetMs: 0 };
    const leaderMs = soleChangeTime(look);
    const { reported } = look;
    if (leaderMs !== null && reported !== null) {
      const atMs = this.writer.clock.convert({ leaderMs, receivedMs: reported.lastMs, isLive: true });
      if (!this.writer.clock.isLate) this.waiting.date(reported, atMs);
    }
    return changesBetween({ ...look, offsetMs: this.writer.clock.offsetMs });
  }

  /** Members before 3.9 omit the zxid of a deletion. The parent's `pzxid` has it until the next child change. */
  private async withDeleteZxid(client: ZooKeeperClient, change: ChangeDraft): Promise<ChangeDraft> {
    if (change.kind !== 'delete' || change.zxid !== 0n) return change;
    const { chroot } = this.parts.cluster;
    const parent = parentPath(change.path.slice(chroot.length) || '/');
    const stat = await client.exists(parent).catch(() => null);
    return { ...change, zxid: stat?.value?.pzxid ?? 0n };
  }

  private noteZxid(zxid: bigint): void {
    if (zxid > this.newestZxid) this.newestZxid = zxid;
  }

  /** Events precede later replies. So if none are pending, the history is complete up to the reply's zxid. */
  private async advance(): Promise<void> {
    const seen = parseZxid(clusterSession(this.parts.cluster).view().zxid) ?? 0n;
    if (this.phase !== 'level' || seen <= this.newestZxid) return;
    const client = this.session.use();
    const { round } = this;
    if (client.lastZxid < seen) await roundTrip(client).catch(() => undefined);
    const { lastZxid } = client;
    if (round === this.round && this.waiting.size === 0 && this.reading === null) this.noteZxid(lastZxid);
  }

  private get isIdle(): boolean {
    return this.phase === 'level' && this.waiting.size === 0 && this.reading === null;
  }

  private markComplete(untilMs: number): void {
    this.completeMs = Math.max(this.completeMs, untilMs);
  }

  /** Records everything up to now, including ACL changes of these znodes. Returns false if that is not possible. */
  async settle(checked: HistoryScope): Promise<boolean> {
    const { round } = this;
    const isOn = (): boolean => this.phase === 'level' && round === this.round && !this.isStopped;
    const beganMs = clock.now();
    try {
      if (!isOn()) return false;
      // A page waits for this, so it does not slow down like a scan.
      const { run } = treeReader(this.parts.cluster, () => !isOn());
      const reader = { run, reads: pacesOf(this.parts.cluster).reads };
      const batches = 'stats' in checked ? [checked.stats] : walkTree(reader, [checked.below], {});
      for await (const nodes of batches) {
        // These were read in another session. The events that they reflect arrive before this reply.
        await this.session.use().sync('/');
        if (!isOn()) return false;
        for (const { path: node, stat } of nodes) if (stat !== null) this.check(node, stat);
      }
      if ('below' in checked) await this.session.use().sync('/');
    } catch (error) {
      if (isConnectionFault(error)) return false;
      throw error;
    }
    // Do not wait for an empty queue: under constant writes, it never is.
    for (let left = Math.ceil(this.waiting.size / readBatchSize) + 1; left > 0 && isOn(); left -= 1) {
      this.readSoon();
      await this.reading;
    }
    if (!isOn()) return false;
    this.markComplete(beganMs);
    this.noteUnreadable();
    await this.write();
    return isOn();
  }

  /** Checks for changes that watches do not report. */
  private check(node: string, stat: Stat): void {
    if (!this.roots.some((root) => isWithin(node, root))) return;
    this.unreadable.check(node, stat);
    const known = stat.aversion === 0 ? null : this.known.get(node);
    if (known !== null && known.stat.aversion !== stat.aversion) this.waiting.forceRead(node);
  }

  private noteUnreadable(): void {
    for (const parent of this.unreadable.parents)
      this.writer.note({
        kind: 'unreadable',
        key: parent === everywhere ? parent : this.fullPath(parent),
        fromMs: null,
        toMs: clock.now(),
        detail: null,
      });
  }

  /** Writes are serialized, because the history must be in the order of the changes. */
  private write(): Promise<void> {
    this.writing = this.writing.then(() => this.writeNow()).catch((error: unknown) => this.fail(error));
    return this.writing;
  }

  private async writeNow(): Promise<void> {
    await this.advance();
    // A connection that is silent for a whole session timeout is dropped, so older events cannot be missing.
    if (this.isIdle)
      this.markComplete(Math.max(this.waiting.datedMs, clock.now() - this.parts.cluster.sessionTimeoutMs));
    if (this.isStopped || this.isFirstWalk || this.phase === 'connecting') return;
    const drafts = this.drafts.splice(0);
    const commit = this.known.prepare();
    const { completeMs } = this;
    const changes = drafts.length === 0 ? drafts : await withAuthorSessions(this.parts.cluster, drafts);
    if (this.isStopped) return;
    for (const change of changes) {
      this.writer.add(change);
      this.noteZxid(change.zxid);
    }
    if (this.newestZxid === 0n) return;
    this.writer.flush(this.newestZxid, completeMs);
    commit(this.newestZxid);
    if (changes.length > 0) this.reportStatus();
  }

  async end(): Promise<void> {
    if (this.isIdle) this.markComplete(clock.now() - toleranceMs);
    this.noteUnreadable();
    if (this.phase === 'level') await this.write();
    this.isStopped = true;
    for (const timer of this.timers) clearInterval(timer);
    void this.session.end();
    await Promise.all([this.reading, this.writing]);
    this.known.close();
    this.writer.close();
  }
}

async function imageOf(client: ZooKeeperClient, node: string): Promise<ZnodeImage | null | 'hidden'> {
  try {
    const [read, acls] = await Promise.all([client.getData(node), client.getACL(node)]);
    return { data: read.value.data, stat: read.value.stat, acl: acls.value.acl };
  } catch (error) {
    if (isKeeperError(error, 'NONODE')) return null;
    if (isKeeperError(error, 'NOAUTH')) return 'hidden';
    throw error;
  }
}

function gapChange(sinceMs: number, before: null | undefined): ChangeDraft {
  const facts = { path: '/', atMs: clock.now(), sinceMs, zxid: 0n, session: 0n };
  return { kind: 'gap', ...facts, before, after: null };
}
