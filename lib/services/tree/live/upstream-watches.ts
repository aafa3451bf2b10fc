import 'server-only';
import pMap from 'p-map';
import type { WatchTarget } from '@/lib/api/live';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { WatchEvent } from '@/lib/client/session-client';
import type { Stat } from '@/lib/protocol/data';
import { parentPath, pathFault } from '@/lib/protocol/path';
import type { ClusterSession } from '@/lib/services/core/clusters/sessions';
import { asPurpose } from '@/lib/services/core/meter/meter';
import type { ChangeFeed, FeedChange } from './change-feed';
import { windowMs } from './event-coalescer';
import { MemberWatches, statOf, upstreamWatchesMax } from './member-watches';
import { RecordedZnodes } from './recorded-znodes';
import { eventsBetween, isNewer, newUpstream, targetsOf, type Upstream } from './upstream';

/**
 * The znodes that streams want to hear of, each once however many want it. A recorder tells of them where one is level with the leader, else watches
 * at the members do. Wants are counted; what nobody wants stays for a grace period, because people go back and forth.
 */

/** Where one recursive watch can stand for many, and where a recorder tells. */
const wantedMax = 20_000;
export const graceMs = 10_000;
/** Stats read side by side when a new connection makes it necessary to look what was missed. */
const rereadConcurrency = 16;

const noPersistent =
  'This member watches single znodes only. Subtrees need ZooKeeper 3.6 or ClickHouse Keeper 25.12.';

export interface WatchState {
  readonly active: boolean;
  readonly reason: string | null;
}

/** A want is counted at once, so that it can be taken back before it is known whether the watch stands. */
export interface Want {
  /** False where there is nothing to take back with `unwant`. */
  readonly counted: boolean;
  readonly state: Promise<WatchState>;
}

export interface UpstreamPorts {
  /** A change, told by the member or found by looking again. */
  readonly onEvent: (event: WatchEvent) => void;
  /** A change with its Stat, told by a recorder. */
  readonly onRecorded?: (change: FeedChange) => void;
  /** Changes below a watched subtree may have been missed. */
  readonly onGap: () => void;
  /** Which watches stand has changed without anyone asking. */
  readonly onStates: () => void;
}

export class UpstreamWatches {
  private readonly upstreams = new Map<string, Upstream>();
  private readonly members: MemberWatches;
  private readonly recorded: RecordedZnodes;
  private feed: ChangeFeed | null = null;
  /** The recorder tells of everything, so that what members still tell is known. */
  isRecorded = false;

  constructor(
    private readonly session: ClusterSession,
    private readonly ports: UpstreamPorts,
  ) {
    this.members = new MemberWatches(session, this.upstreams, (upstream) => this.arm(upstream));
    this.recorded = new RecordedZnodes(session);
    session.onOpen((client) => this.adopt(client));
  }

  get size(): number {
    return this.upstreams.size;
  }

  private adopt(client: ZooKeeperClient): void {
    const { members } = this;
    members.client = client;
    members.lost();
    client.onWatch((event) => {
      if (members.client === client && !this.isRecorded) this.onWatch(event);
    });
    client.onAttached(() => {
      if (members.client === client) void this.onAttached(client);
    });
    client.onWatchesLost(() => {
      members.lost();
      void this.onAttached(client);
    });
  }

  /** Counts one want; its state resolves once the watch stands or it is known why not. */
  want(target: WatchTarget): Want {
    const refused = (reason: string) => ({
      counted: false,
      state: Promise.resolve({ active: false, reason }),
    });
    const fault = pathFault(target.path);
    if (fault !== null) return refused(`Not a path: ${fault}.`);
    let upstream = this.upstreams.get(target.path);
    if (upstream === undefined) {
      const most = this.feed !== null || this.members.persistent ? wantedMax : upstreamWatchesMax;
      if (this.upstreams.size >= most)
        return refused(`The console already holds ${most} watches on this cluster.`);
      upstream = newUpstream(target.path);
      this.upstreams.set(target.path, upstream);
    }
    upstream.wants[target.mode] += 1;
    if (upstream.release !== null) clearTimeout(upstream.release);
    upstream.release = null;
    return { counted: true, state: this.arm(upstream).then(() => this.stateOf(target)) };
  }

  stateOf(target: WatchTarget): WatchState {
    const upstream = this.upstreams.get(target.path);
    if (upstream === undefined || upstream.standing === null) {
      return { active: false, reason: upstream?.reason ?? 'not watched' };
    }
    const isSingle = upstream.standing === 'persistent' || upstream.standing === 'oneTime';
    return target.mode === 'subtree' && isSingle
      ? { active: false, reason: noPersistent }
      : { active: true, reason: null };
  }

  /** Takes one want back. */
  unwant(target: WatchTarget): void {
    const upstream = this.upstreams.get(target.path);
    if (upstream === undefined || upstream.wants[target.mode] === 0) return;
    upstream.wants[target.mode] -= 1;
    if (upstream.release !== null || upstream.wants[target.mode] > 0) return;
    upstream.release = setTimeout(() => void this.settle(upstream), graceMs);
    upstream.release.unref();
  }

  /** After the grace period: ends a watch nobody wants, or narrows one whose subtree nobody wants. */
  private async settle(upstream: Upstream): Promise<void> {
    upstream.release = null;
    // A watch that is still being set would stand for ever once its entry here is gone.
    while (upstream.arming !== null) await upstream.arming;
    const { wants, path, recorded, isCover } = upstream;
    const ended = [...recorded].filter((mode) => wants[mode] === 0);
    if (ended.length > 0) this.feed?.unwatch(ended.map((mode) => ({ path, mode })));
    upstream.recorded = new Set([...recorded].filter((mode) => wants[mode] > 0));
    if (wants.node + wants.subtree === 0 && !isCover) {
      this.upstreams.delete(path);
      await this.members.remove(upstream);
      for (const cover of this.members.idleCovers()) await this.settle(cover);
      return;
    }
    if (wants.subtree > 0 || isCover || upstream.standing !== 'persistentRecursive') return;
    await this.members.remove(upstream);
    upstream.standing = null;
    await this.arm(upstream);
  }

  /** A watch is set and looked at again in the middle of whatever let the connection come back. */
  private asLive<T>(work: () => T): T {
    return asPurpose(this.session.settings.id, 'live', work);
  }

  // --- setting them -----------------------------------------------------------------------------------------------

  /** One attempt at a time for each path; a want that came during it looks again afterwards. */
  private async arm(upstream: Upstream): Promise<void> {
    while (upstream.arming !== null) await upstream.arming;
    if (this.suffices(upstream)) return;
    upstream.arming = this.asLive(async () => {
      if (this.feed !== null && (await this.record(upstream, this.feed))) return;
      this.isRecorded = false;
      await this.members.set(upstream);
    }).finally(() => {
      upstream.arming = null;
    });
    await upstream.arming;
  }

  private suffices({ standing, wants, recorded, isCover }: Upstream): boolean {
    if (standing === 'recorded')
      return (wants.node === 0 || recorded.has('node')) && (wants.subtree === 0 || recorded.has('subtree'));
    if (standing === null || this.feed !== null) return false;
    if (standing === 'persistentRecursive' || standing === 'covered') return true;
    return (wants.subtree === 0 && !isCover) || !this.members.persistent;
  }

  /** False where the recorder has just ended. */
  private async record(upstream: Upstream, feed: ChangeFeed): Promise<boolean> {
    const targets = targetsOf(upstream);
    const stats = await Promise.all(targets.map((target) => this.recorded.watch(feed, target)));
    if (feed !== this.feed || stats.includes(undefined)) return false;
    const before = upstream.standing === null ? undefined : upstream.stat;
    const [now = null] = stats;
    upstream.standing = 'recorded';
    upstream.recorded = new Set(targets.map(({ mode }) => mode));
    if (targets.length > 0) this.noteChanges(upstream, before, now);
    // All that it had to tell has come: the member has what the recorder has.
    await this.members.remove(upstream);
    return true;
  }

  // --- a recorder -------------------------------------------------------------------------------------------------

  /** A recorder is level and tells from now on; null when it no longer is, and watches have to take over. */
  async follow(feed: ChangeFeed | null): Promise<void> {
    this.feed = feed;
    this.isRecorded = false;
    const all = [...this.upstreams.values()];
    if (feed !== null) {
      await Promise.all(all.map((upstream) => this.arm(upstream)));
      for (const cover of this.members.idleCovers()) await this.settle(cover);
      this.isRecorded = this.feed === feed && all.every(({ standing }) => standing === 'recorded');
      return;
    }
    const left = all.filter(({ standing }) => standing === 'recorded');
    for (const upstream of left) upstream.standing = null;
    await pMap(left, (upstream) => this.takeOver(upstream), { concurrency: rereadConcurrency });
    if (left.length > 0) this.ports.onStates();
    if (left.some(({ wants }) => wants.subtree > 0)) this.ports.onGap();
  }

  private async takeOver(upstream: Upstream): Promise<void> {
    const before = upstream.stat;
    upstream.recorded = new Set();
    await this.arm(upstream);
    if (upstream.standing !== null) this.noteChanges(upstream, before, upstream.stat);
  }

  /** Passes on what a recorder tells. */
  recordedChanges(changes: readonly FeedChange[], isMissed: boolean): void {
    this.recorded.pass(
      changes,
      (path) => (this.upstreams.get(path)?.wants.node ?? 0) > 0,
      (change) => this.ports.onRecorded?.(change),
      isMissed,
      () => this.ports.onGap(),
    );
  }

  // --- what members tell ------------------------------------------------------------------------------------------

  private onWatch(event: WatchEvent): void {
    if (this.members.isWanted(event.path)) this.ports.onEvent(event);
    const upstream = this.upstreams.get(event.path);
    if (upstream !== undefined && (upstream.standing === 'oneTime' || upstream.settingAgain))
      void this.setAgain(upstream);
    // A recursive watch does not tell of a node's children as such: those who want the node learn it from the child.
    if (event.path === '/' || (event.type !== 'NodeCreated' && event.type !== 'NodeDeleted')) return;
    const parent = parentPath(event.path);
    const above = this.upstreams.get(parent);
    if (above === undefined || above.wants.node === 0) return;
    if (above.standing !== 'persistentRecursive' && above.standing !== 'covered') return;
    this.ports.onEvent({ type: 'NodeChildrenChanged', path: parent, zxid: event.zxid });
  }

  /** Sets one-time watches again, as often as one fires meanwhile: what fired and was not set again tells no more. */
  private async setAgain(upstream: Upstream): Promise<void> {
    upstream.fired = true;
    if (upstream.settingAgain) return;
    upstream.settingAgain = true;
    while (upstream.fired && this.upstreams.get(upstream.path) === upstream) {
      while (upstream.arming !== null) await upstream.arming;
      upstream.fired = false;
      upstream.standing = null;
      await this.arm(upstream);
    }
    upstream.settingAgain = false;
    // By then the event that fired has gone out with its Stat; what the watch was set at and is newer went unseen.
    setTimeout(() => {
      const { stat, armed } = upstream;
      if (stat !== undefined && armed !== undefined && isNewer(armed, stat))
        this.noteChanges(upstream, stat, armed);
    }, windowMs).unref();
  }

  /** After every connection: sets what does not stand, and looks what the persistent ones may have missed. */
  private async onAttached(client: ZooKeeperClient): Promise<void> {
    const watched = [...this.upstreams.values()].filter(({ standing }) => standing !== 'recorded');
    const standing = watched.filter((upstream) => upstream.standing !== null);
    const missing = watched.filter((upstream) => upstream.standing === null);
    const gap =
      standing.some((upstream) => upstream.standing === 'persistentRecursive') || missing.length > 0;
    await Promise.all(missing.map((upstream) => this.arm(upstream)));
    if (missing.length > 0) this.ports.onStates();
    if (gap) this.ports.onGap();
    const again = (upstream: Upstream) => this.asLive(() => this.lookAgain(client, upstream));
    await pMap(standing, again, { concurrency: rereadConcurrency });
  }

  private async lookAgain(client: ZooKeeperClient, upstream: Upstream): Promise<void> {
    try {
      this.noteChanges(upstream, upstream.stat, await statOf(client, upstream.path));
    } catch {
      // The connection is gone again; the next one comes back here.
    }
  }

  private noteChanges(
    { path }: Upstream,
    before: Stat | null | undefined,
    now: Stat | null | undefined,
  ): void {
    if (before === undefined || now === undefined) return;
    for (const event of eventsBetween(path, before, now)) this.ports.onEvent(event);
  }

  /** The Stat that went out with an event is what later looks compare with. */
  seen(path: string, stat: Stat | null): void {
    const upstream = this.upstreams.get(path);
    if (upstream !== undefined) upstream.stat = stat;
  }
}
