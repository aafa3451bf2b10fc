import 'server-only';
import { randomUUID } from 'node:crypto';
import { ApiError } from '@/lib/api/errors';
import type { WatchesResponse, WatchTarget, ZnodeEvent, ZnodeEventKind } from '@/lib/api/live';
import type { WatchEvent } from '@/lib/client/session-client';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { onSettingsChange } from '@/lib/config/live-settings';
import type { Stat } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import type { EventName } from '@/lib/protocol/proto';
import { formatZxid } from '@/lib/protocol/zxid';
import type { Visibility } from '@/lib/access/visibility';
import { readerKey, userKey } from '@/lib/services/core/access/caller';
import { currentVisibility } from '@/lib/services/core/access/visibility';
import { statView } from '@/lib/services/core/clusters/views';
import type { ClusterSession } from '@/lib/services/core/clusters/sessions';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { currentList } from '../browse/child-lists';
import { Audience } from './audience';
import { changeFeed } from './change-feed';
import { ChildDiffs } from './child-diffs';
import { EventCoalescer, type CoalescedEvent } from './event-coalescer';
import { EventRing } from './event-ring';
import { LiveStream, type StreamSink } from './stream';
import { targetKey } from './targets';
import { UpstreamWatches, type WatchState } from './upstream-watches';

/**
 * Delivers one cluster's changes, from a recorder or from watches, to the browsers' streams. Without a recorder, the
 * Stat of each changed znode is read once for all browsers.
 */

const ringEventsMax = 10_000;
export const streamsMax = 1_000;
/** How long a disconnected stream can be resumed. Its watches remain for that time. */
const resumableMs = 60_000;
const sweepEveryMs = 10_000;

const kinds: Partial<Record<EventName, ZnodeEventKind>> = {
  NodeCreated: 'created',
  NodeDeleted: 'deleted',
  NodeDataChanged: 'dataChanged',
  NodeChildrenChanged: 'childrenChanged',
};

/** Infers a change's zxid from the Stat that was read after it. */
function zxidOf(kind: ZnodeEventKind, stat: Stat | null): bigint | null {
  if (stat === null) return null;
  switch (kind) {
    case 'created':
      return stat.czxid;
    case 'dataChanged':
      return stat.mzxid;
    case 'childrenChanged':
      return stat.pzxid;
    case 'deleted':
    case 'aclChanged':
      return null;
  }
}

/** Called with the path of each change, or with null if some may have been missed. */
export type Follower = (path: string | null) => void;

const hidden: WatchState = { active: false, reason: "You don't have permission to view this znode." };

export class LiveHub {
  private readonly ring = new EventRing(ringEventsMax);
  private readonly streams = new Map<string, LiveStream>();
  private readonly audience = new Audience();
  private readonly upstream: UpstreamWatches;
  private readonly coalescer: EventCoalescer;
  private readonly childDiffs = new ChildDiffs({
    list: (path) => this.readNames(path),
    publish: (path, changed) => this.publishChildDiff(path, changed),
  });
  private readonly sweep: NodeJS.Timeout;
  private releaseSession: (() => void) | null = null;
  private readonly followers = new Set<Follower>();
  private readonly stopFollowingRoles = onSettingsChange(({ before }) => {
    if (before.access === consoleHost().settings.access) return;
    for (const stream of this.streams.values()) stream.detachIfForbidden();
  });

  constructor(private readonly session: ClusterSession) {
    this.coalescer = new EventCoalescer({
      // Monotonic, because setting the wall clock back would delay events.
      now: () => performance.now(),
      later: (delayMs, run) => void setTimeout(run, delayMs),
      read: (path) => this.readStat(path),
      publish: (event) => this.publishCoalesced(event),
    });
    this.upstream = new UpstreamWatches(session, {
      onEvent: (event) => this.onEvent(event),
      onRecorded: ({ path, kind, zxids, stat }) => {
        for (const follower of this.followers) follower(path);
        for (const zxid of zxids) this.coalescer.push(path, kind, zxid, stat);
      },
      onGap: () => {
        for (const stream of this.streams.values()) stream.offerGap();
        for (const follower of this.followers) follower(null);
        this.childDiffs.refreshAll();
      },
      onStates: () => void this.offerStates(),
    });
    changeFeed(session.settings.id).listen({
      feed: (feed) => void this.upstream.setFeed(feed),
      changed: (changes, isMissed) => this.upstream.recordedChanges(changes, isMissed),
    });
    session.onChange((view) => {
      for (const stream of this.streams.values()) stream.offerSession(view);
    });
    this.sweep = setInterval(() => this.dropStale(clock.now()), sweepEveryMs);
    this.sweep.unref();
  }

  // --- events -----------------------------------------------------------------------------------------------------

  private onEvent(event: WatchEvent): void {
    for (const follower of this.followers) follower(event.path);
    const kind = kinds[event.type];
    if (kind !== undefined) this.coalescer.push(event.path, kind, event.zxid);
  }

  /** Watches a subtree for background work. The caller must hold the session. */
  async follow(path: string, follower: Follower): Promise<void> {
    this.followers.add(follower);
    await this.upstream.subscribe({ path, mode: 'subtree' }).state;
  }

  /** False if the members cannot watch a subtree. */
  isFollowing(path: string): boolean {
    return this.upstream.stateOf({ path, mode: 'subtree' }).active;
  }

  private async readStat(path: string): Promise<Stat | null> {
    try {
      const { id } = this.session.settings;
      return (await asPurpose(id, 'live', () => this.session.use().exists(path))).value;
    } catch {
      // Missing, unreadable or disconnected: the event is still sent, without a Stat.
      return null;
    }
  }

  private async readNames(path: string): Promise<readonly string[] | null> {
    try {
      const { id } = this.session.settings;
      return (await asPurpose(id, 'live', () => currentList(this.session, path))).value.names;
    } catch (error) {
      return isKeeperError(error, 'NONODE') ? [] : null;
    }
  }

  private publishChildDiff(path: string, changed: readonly string[]): void {
    const event: ZnodeEvent = {
      kind: 'childrenChanged',
      path,
      at: clock.now(),
      zxid: null,
      stat: null,
      folded: 0,
      own: false,
    };
    this.audience.publish(this.ring.push(event, changed));
  }

  private publishCoalesced(event: CoalescedEvent): void {
    // Setting `own` needs the replies to the console's pending writes. A Stat read implies them, because replies arrive in
    // order. Without that read (a deletion, a recorder), wait for them explicitly.
    const isRead = event.kind !== 'deleted' && !this.upstream.isRecorded;
    const answered = isRead ? null : this.session.writes.whenSettled();
    if (answered === null) this.publishKnown(event);
    else void answered.then(() => this.publishKnown(event));
  }

  /** The replies to the console's own writes must have arrived by now, because `own` is derived from them. */
  private publishKnown({ path, kind, zxids, stat }: CoalescedEvent): void {
    if (kind === 'deleted' || stat !== null) this.upstream.recordStat(path, stat);
    const zxid = zxids.at(-1) ?? zxidOf(kind, stat);
    this.publish({
      kind,
      path,
      at: clock.now(),
      zxid: zxid === null ? null : formatZxid(zxid),
      stat: stat === null ? null : statView(stat),
      folded: zxids.length - 1,
      own: this.session.writes.made({ kind, path, zxids: zxids.length === 1 ? [zxid] : zxids }),
    });
  }

  publish(event: ZnodeEvent): void {
    this.audience.publish(this.ring.push(event));
    if (event.kind !== 'dataChanged') this.childDiffs.refresh(event.path);
  }

  publishOverview(at: number): void {
    for (const stream of this.streams.values()) stream.offerOverview(at);
  }

  /** Notifies a user's streams that one of the user's saved watches has changed. Streams that fail `isVisible` are skipped. */
  publishWatched(user: string, isVisible: (visibility: Visibility) => boolean): void {
    for (const stream of this.streams.values())
      if (stream.reader.user === user && isVisible(stream.reader.visibility))
        stream.offerWatched(clock.now());
  }

  get isRecorded(): boolean {
    return this.upstream.isRecorded;
  }

  // --- streams ----------------------------------------------------------------------------------------------------

  get browsers(): number {
    return [...this.streams.values()].filter((stream) => stream.hasReader).length;
  }

  /** Includes disconnected streams that can still be resumed. */
  get streamCount(): number {
    return this.streams.size;
  }

  /** Resumes the caller's stream that `lastEventId` names, or opens a new one. */
  open(sink: StreamSink, lastEventId: string | null): LiveStream {
    const [id = '', position = ''] = (lastEventId ?? '').split(':');
    const known = this.streamOf(id);
    const since = known?.eventIds.read(position) ?? null;
    const stream = known ?? this.newStream();
    this.releaseSession ??= this.session.hold();
    const asked = lastEventId !== null && lastEventId !== '';
    stream.attach(sink, this.session.view(), since, asked && since === null);
    return stream;
  }

  /** Returns the stream only if it belongs to the caller. */
  private streamOf(id: string): LiveStream | undefined {
    const stream = this.streams.get(id);
    return stream?.reader.key === readerKey(this.session.settings.id) ? stream : undefined;
  }

  private newStream(): LiveStream {
    if (this.streams.size >= streamsMax) this.dropStale(Number.POSITIVE_INFINITY);
    if (this.streams.size >= streamsMax) {
      throw new ApiError('TOO_MANY', `${streamsMax} live streams are open on this cluster.`);
    }
    const { id } = this.session.settings;
    const stream: LiveStream = new LiveStream(
      randomUUID(),
      this.ring,
      () => this.audience.waitingFrom(stream.targets),
      { key: readerKey(id), visibility: currentVisibility(id), user: userKey() },
    );
    this.streams.set(stream.id, stream);
    return stream;
  }

  /** Replaces a stream's targets, and returns which watches are active. */
  async setWatches(streamId: string, targets: readonly WatchTarget[]): Promise<WatchesResponse> {
    const stream = this.streamOf(streamId);
    if (stream === undefined) {
      throw new ApiError('UNKNOWN_JOB', 'This live stream has expired. Open a new one.', {
        stream: streamId,
      });
    }
    const { added, removed } = stream.retarget(targets);
    this.audience.join(stream, added);
    this.audience.leave(stream, removed);
    const wanted = added.map((target) => this.subscribe(stream, target));
    for (const target of removed) this.unsubscribe(stream, target);
    const states = await Promise.all(wanted);
    await this.childDiffs.follow(stream.id, stream.diffedPaths);
    // Upstream has no record of targets that it rejected (invalid path, limit reached), so add their states here.
    const refused = new Map(
      added.flatMap((target, index) => {
        const key = targetKey(target);
        return stream.counted.has(key) ? [] : [[key, states[index]!] as const];
      }),
    );
    return this.watchesOf(stream, refused);
  }

  /** Yields to the event loop, because a thousand streams may have two hundred watches each. */
  private async offerStates(): Promise<void> {
    const slice = new TimeSlice();
    for (const stream of this.streams.values()) {
      await slice.yieldIfDue();
      stream.offerWatches(this.watchesOf(stream));
    }
  }

  private watchesOf(stream: LiveStream, refused?: ReadonlyMap<string, WatchState>): WatchesResponse {
    const stateOf = (part: WatchTarget) => refused?.get(targetKey(part)) ?? this.upstream.stateOf(part);
    return {
      watches: stream.asked.map(({ target, parts }) => {
        const states = parts.map(stateOf);
        return { ...target, ...(states.find(({ active }) => !active) ?? states[0] ?? hidden) };
      }),
    };
  }

  private subscribe(stream: LiveStream, target: WatchTarget): Promise<WatchState> {
    const { counted, state } = this.upstream.subscribe(target);
    if (counted) stream.counted.set(targetKey(target), target);
    return state;
  }

  private unsubscribe(stream: LiveStream, target: WatchTarget): void {
    if (stream.counted.delete(targetKey(target))) this.upstream.unsubscribe(target);
  }

  /** Drops streams that were not resumed, and releases the session when none is left. */
  private dropStale(now: number): void {
    for (const [id, stream] of this.streams) {
      if (stream.detachedAt === null || Math.abs(now - stream.detachedAt) < resumableMs) continue;
      this.streams.delete(id);
      void this.childDiffs.follow(id, []);
      this.audience.leave(stream, stream.targets);
      for (const target of stream.counted.values()) this.unsubscribe(stream, target);
    }
    if (this.streams.size > 0) return;
    this.releaseSession?.();
    this.releaseSession = null;
  }

  stop(): void {
    clearInterval(this.sweep);
    this.stopFollowingRoles();
    this.audience.stop();
    for (const stream of this.streams.values()) stream.detach();
  }
}
