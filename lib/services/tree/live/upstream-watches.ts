import 'server-only';
import pMap from 'p-map';
import type { WatchTarget } from '@/lib/api/live';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { WatchEvent } from '@/lib/client/session-client';
import type { Stat } from '@/lib/protocol/data';
import { parentPath, pathError } from '@/lib/protocol/path';
import type { ClusterSession } from '@/lib/services/core/clusters/sessions';
import { asPurpose } from '@/lib/services/core/meter/meter';
import type { ChangeFeed, FeedChange } from './change-feed';
import { windowMs } from './event-coalescer';
import { MemberWatches, statOf, upstreamWatchesMax } from './member-watches';
import { RecordedZnodes } from './recorded-znodes';
import { eventsBetween, isNewer, newUpstream, targetsOf, type Upstream } from './upstream';

/**
 * Tracks the znodes that streams subscribe to, each once. Changes come from a recorder if one is in sync with the
 * leader, and otherwise from watches on the members. Subscriptions are reference-counted. Unused ones remain for a
 * grace period, because users navigate back and forth. The `watchKind` of each path is its state:
 *
 * - null: nothing reports it. Its watch is being set, has failed (`reason`), or was lost with the session. A new
 *   subscription, a reconnect or a recorder tries again. Subscribers still count as served while `settingAgain` renews a
 *   one-time watch.
 * - `persistent`, `persistentRecursive`: it has its own watch on the member. A subtree or a cover needs the second kind.
 * - `oneTime`: the member has no usable persistent watches. Each event sets the watch again. Subtrees are not reported.
 * - `covered`: the console has too many watches, so the recursive watch of an ancestor (a cover) reports it.
 * - `recorded`: the recorder reports it. A lost connection or session does not change this state.
 *
 * Invariants:
 *
 * 1. `arm` waits for the path's running attempt (`arming`), and starts another only if the state does not serve all its
 *    subscribers, or a recorder has become available.
 * 2. Only `settle` removes a path: when it has no subscriber, is not a cover, and no attempt is running.
 * 3. A switch to the recorder removes the member's watch only after the recorder reports the path. So a change in between
 *    may be reported twice, but is not lost.
 * 4. After a reconnect, each znode that still has a watch is compared with its last Stat. `onGap` reports what that
 *    cannot find: changes below a recursive watch, and changes while a watch was missing.
 */

/** The limit if recursive watches or a recorder are available. */
const wantedMax = 20_000;
export const graceMs = 10_000;
/** Parallel Stat reads when checking for missed changes after a reconnect. */
const rereadConcurrency = 16;

const noPersistent = 'This member watches single znodes only. Subtrees need ZooKeeper 3.6.';

export interface WatchState {
  readonly active: boolean;
  readonly reason: string | null;
}

/** A subscription is counted immediately, so that it can be cancelled while its watch is still being set. */
export interface Subscription {
  /** False if there is nothing to cancel with `unsubscribe`. */
  readonly counted: boolean;
  readonly state: Promise<WatchState>;
}

export interface UpstreamPorts {
  /** A change that the member reported, or that a reread found. */
  readonly onEvent: (event: WatchEvent) => void;
  /** A change with its Stat, from a recorder. */
  readonly onRecorded?: (change: FeedChange) => void;
  /** Changes below a watched subtree may have been missed. */
  readonly onGap: () => void;
  /** The set of active watches changed without a request. */
  readonly onStates: () => void;
}

export class UpstreamWatches {
  private readonly upstreams = new Map<string, Upstream>();
  private readonly members: MemberWatches;
  private readonly recorded: RecordedZnodes;
  private feed: ChangeFeed | null = null;
  /** The recorder reports every target, so the members' notifications are duplicates. */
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

  /** Adds a subscription. Its state resolves when the watch is active or has failed. */
  subscribe(target: WatchTarget): Subscription {
    const refused = (reason: string) => ({
      counted: false,
      state: Promise.resolve({ active: false, reason }),
    });
    const fault = pathError(target.path);
    if (fault !== null) return refused(`Not a path: ${fault}.`);
    let upstream = this.upstreams.get(target.path);
    if (upstream === undefined) {
      const limit = this.feed !== null || this.members.persistent ? wantedMax : upstreamWatchesMax;
      if (this.upstreams.size >= limit)
        return refused(`The console already holds ${limit} watches on this cluster.`);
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
    const kind = upstream?.watchKind ?? (upstream?.settingAgain === true ? 'oneTime' : null);
    if (kind === null) return { active: false, reason: upstream?.reason ?? 'not watched' };
    const isSingle = kind === 'persistent' || kind === 'oneTime';
    return target.mode === 'subtree' && isSingle
      ? { active: false, reason: noPersistent }
      : { active: true, reason: null };
  }

  unsubscribe(target: WatchTarget): void {
    const upstream = this.upstreams.get(target.path);
    if (upstream === undefined || upstream.wants[target.mode] === 0) return;
    upstream.wants[target.mode] -= 1;
    if (upstream.release !== null || upstream.wants[target.mode] > 0) return;
    upstream.release = setTimeout(() => void this.settle(upstream), graceMs);
    upstream.release.unref();
  }

  /** After the grace period, removes an unused watch, or narrows one whose subtree has no subscriber. */
  private async settle(upstream: Upstream): Promise<void> {
    upstream.release = null;
    // A watch that is still being set would leak if its entry were removed now.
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
    if (wants.subtree > 0 || isCover || upstream.watchKind !== 'persistentRecursive') return;
    await this.members.remove(upstream);
    upstream.watchKind = null;
    await this.arm(upstream);
  }

  /** Counts the requests as `live`, whichever work caused the reconnect. */
  private asLive<T>(work: () => T): T {
    return asPurpose(this.session.settings.id, 'live', work);
  }

  // --- setting watches --------------------------------------------------------------------------------------------

  /** One attempt at a time per path. A subscription that arrives during an attempt checks again afterwards. */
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

  private suffices({ watchKind, wants, recorded, isCover }: Upstream): boolean {
    if (watchKind === 'recorded')
      return (wants.node === 0 || recorded.has('node')) && (wants.subtree === 0 || recorded.has('subtree'));
    if (watchKind === null || this.feed !== null) return false;
    if (watchKind === 'persistentRecursive' || watchKind === 'covered') return true;
    return (wants.subtree === 0 && !isCover) || !this.members.persistent;
  }

  /** Returns false if the recorder has just stopped. */
  private async record(upstream: Upstream, feed: ChangeFeed): Promise<boolean> {
    const targets = targetsOf(upstream);
    const stats = await Promise.all(targets.map((target) => this.recorded.watch(feed, target)));
    if (feed !== this.feed || stats.includes(undefined)) return false;
    const before = upstream.watchKind === null ? undefined : upstream.stat;
    const [now = null] = stats;
    upstream.watchKind = 'recorded';
    upstream.recorded = new Set(targets.map(({ mode }) => mode));
    if (targets.length > 0) this.noteChanges(upstream, before, now);
    // If the recorder stops, `takeOver` finds missed changes by comparing with this Stat.
    // For a subtree, `onGap` is called instead.
    if (upstream.stat === undefined && upstream.recorded.has('node')) upstream.stat = now;
    // The member has caught up with the recorder, so its watch has delivered all its events.
    await this.members.remove(upstream);
    return true;
  }

  // --- a recorder -------------------------------------------------------------------------------------------------

  /** Switches to a recorder that is in sync, or back to watches if `feed` is null. */
  async setFeed(feed: ChangeFeed | null): Promise<void> {
    this.feed = feed;
    this.isRecorded = false;
    const all = [...this.upstreams.values()];
    if (feed !== null) {
      await Promise.all(all.map((upstream) => this.arm(upstream)));
      for (const cover of this.members.idleCovers()) await this.settle(cover);
      this.isRecorded = this.feed === feed && all.every(({ watchKind }) => watchKind === 'recorded');
      return;
    }
    const left = all.filter(({ watchKind }) => watchKind === 'recorded');
    for (const upstream of left) upstream.watchKind = null;
    await pMap(left, (upstream) => this.takeOver(upstream), { concurrency: rereadConcurrency });
    if (left.length > 0) this.ports.onStates();
    if (left.some(({ wants }) => wants.subtree > 0)) this.ports.onGap();
  }

  private async takeOver(upstream: Upstream): Promise<void> {
    const before = upstream.stat;
    upstream.recorded = new Set();
    upstream.armed = undefined;
    await this.arm(upstream);
    // Setting a one-time watch does not update `stat`, so the current Stat is then in `armed`.
    if (upstream.armed !== undefined) this.noteChanges(upstream, before, upstream.armed);
    else if (upstream.watchKind !== null) this.noteChanges(upstream, before, upstream.stat);
  }

  recordedChanges(changes: readonly FeedChange[], isMissed: boolean): void {
    this.recorded.deliver(
      changes,
      (path) => (this.upstreams.get(path)?.wants.node ?? 0) > 0,
      (change) => this.ports.onRecorded?.(change),
      isMissed,
      () => this.ports.onGap(),
    );
  }

  // --- notifications from members ---------------------------------------------------------------------------------

  private onWatch(event: WatchEvent): void {
    if (this.members.isWanted(event.path)) this.ports.onEvent(event);
    const upstream = this.upstreams.get(event.path);
    if (upstream !== undefined && this.hasOneTimeWatch(upstream)) void this.setAgain(upstream);
    // A recursive watch sends no NodeChildrenChanged, so derive it from the child's event.
    if (event.path === '/' || (event.type !== 'NodeCreated' && event.type !== 'NodeDeleted')) return;
    const parent = parentPath(event.path);
    const above = this.upstreams.get(parent);
    if (above === undefined || above.wants.node === 0) return;
    if (above.watchKind !== 'persistentRecursive' && above.watchKind !== 'covered') return;
    this.ports.onEvent({ type: 'NodeChildrenChanged', path: parent, zxid: event.zxid });
  }

  /** Also true while the watches are still being set, because the data watch can fire before the child watch is in place. */
  private hasOneTimeWatch({ watchKind, settingAgain, hasOwnWatch }: Upstream): boolean {
    if (watchKind === 'oneTime' || settingAgain) return true;
    return watchKind === null && hasOwnWatch && !this.members.persistent;
  }

  /** Sets one-time watches again, and repeats if one fires meanwhile, because a fired watch reports nothing more. */
  private async setAgain(upstream: Upstream): Promise<void> {
    upstream.fired = true;
    if (upstream.settingAgain) return;
    upstream.settingAgain = true;
    while (upstream.fired && this.upstreams.get(upstream.path) === upstream) {
      while (upstream.arming !== null) await upstream.arming;
      upstream.fired = false;
      upstream.watchKind = null;
      await this.arm(upstream);
    }
    upstream.settingAgain = false;
    // After `windowMs`, the event has been published and `stat` is its Stat. If the watch was set again at a newer Stat, the
    // change in between fired no watch, so it is reported here.
    setTimeout(() => {
      const { stat, armed } = upstream;
      if (stat !== undefined && armed !== undefined && isNewer(armed, stat))
        this.noteChanges(upstream, stat, armed);
    }, windowMs).unref();
  }

  /** After each reconnect, sets the missing watches and checks what the persistent ones may have missed. */
  private async onAttached(client: ZooKeeperClient): Promise<void> {
    const watched = [...this.upstreams.values()].filter(({ watchKind }) => watchKind !== 'recorded');
    const active = watched.filter((upstream) => upstream.watchKind !== null);
    const missing = watched.filter((upstream) => upstream.watchKind === null);
    const gap = active.some((upstream) => upstream.watchKind === 'persistentRecursive') || missing.length > 0;
    await Promise.all(missing.map((upstream) => this.arm(upstream)));
    if (missing.length > 0) this.ports.onStates();
    if (gap) this.ports.onGap();
    const again = (upstream: Upstream) => this.asLive(() => this.reread(client, upstream));
    await pMap(active, again, { concurrency: rereadConcurrency });
  }

  private async reread(client: ZooKeeperClient, upstream: Upstream): Promise<void> {
    try {
      this.noteChanges(upstream, upstream.stat, await statOf(client, upstream.path));
    } catch {
      // The connection was lost again. The next one retries.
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

  /** Records the Stat that was sent with an event, for later rereads to compare with. */
  recordStat(path: string, stat: Stat | null): void {
    const upstream = this.upstreams.get(path);
    if (upstream !== undefined) upstream.stat = stat;
  }
}
