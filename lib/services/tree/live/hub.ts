import 'server-only';
import { randomUUID } from 'node:crypto';
import { ApiError } from '@/lib/api/errors';
import type { WatchesResponse, WatchTarget, ZnodeEvent, ZnodeEventKind } from '@/lib/api/live';
import type { WatchEvent } from '@/lib/client/session-client';
import { clock } from '@/lib/config/clock';
import type { Stat } from '@/lib/protocol/data';
import type { EventName } from '@/lib/protocol/proto';
import { formatZxid } from '@/lib/protocol/zxid';
import { askerKey } from '@/lib/services/core/access/asker';
import { currentSight } from '@/lib/services/core/access/sight';
import { statView } from '@/lib/services/core/clusters/views';
import type { ClusterSession } from '@/lib/services/core/clusters/sessions';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { Turn } from '@/lib/services/core/meter/turn';
import { Audience } from './audience';
import { changeFeed } from './change-feed';
import { EventCoalescer, type CoalescedEvent } from './event-coalescer';
import { EventRing } from './event-ring';
import { LiveStream, type StreamSink } from './stream';
import { targetKey } from './targets';
import { UpstreamWatches, type WatchState } from './upstream-watches';

/**
 * The live events of one cluster. On one side a recorder or watches at the members tell of changes, on the other are browsers' streams. Without a
 * recorder, the Stat of each changed node is read once, however many browsers look.
 */

const ringEventsMax = 10_000;
export const streamsMax = 1_000;
/** How long a stream whose browser went away can be resumed; its watches stand as long. */
const resumableMs = 60_000;
const sweepEveryMs = 10_000;

const kinds: Partial<Record<EventName, ZnodeEventKind>> = {
  NodeCreated: 'created',
  NodeDeleted: 'deleted',
  NodeDataChanged: 'dataChanged',
  NodeChildrenChanged: 'childrenChanged',
};

/** The zxid of the change that a Stat was read after, as far as the Stat tells. */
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

/** Gets the path of each change, and null where some may have been missed. */
export type Follower = (path: string | null) => void;

const hidden: WatchState = { active: false, reason: 'No role of yours shows this znode.' };

export class LiveHub {
  private readonly ring = new EventRing(ringEventsMax);
  private readonly streams = new Map<string, LiveStream>();
  private readonly audience = new Audience();
  private readonly upstream: UpstreamWatches;
  private readonly coalescer: EventCoalescer;
  private readonly sweep: NodeJS.Timeout;
  private releaseSession: (() => void) | null = null;
  private readonly followers = new Set<Follower>();

  constructor(private readonly session: ClusterSession) {
    this.coalescer = new EventCoalescer({
      // A clock that is put back would hold events for as long.
      now: () => performance.now(),
      later: (delayMs, run) => void setTimeout(run, delayMs),
      read: (path) => this.readStat(path),
      publish: (event) => this.publishCoalesced(event),
    });
    this.upstream = new UpstreamWatches(session, {
      onEvent: (event) => this.onEvent(event),
      onRecorded: ({ path, kind, zxids, stat }) => {
        for (const zxid of zxids) this.coalescer.push(path, kind, zxid, stat);
      },
      onGap: () => {
        for (const stream of this.streams.values()) stream.offerGap();
        for (const follower of this.followers) follower(null);
      },
      onStates: () => void this.offerStates(),
    });
    changeFeed(session.settings.id).listen({
      feed: (feed) => void this.upstream.follow(feed),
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

  /** For work in the background. False where members cannot watch a subtree; whoever follows holds the session. */
  async follow(path: string, follower: Follower): Promise<boolean> {
    this.followers.add(follower);
    return (await this.upstream.want({ path, mode: 'subtree' }).state).active;
  }

  private async readStat(path: string): Promise<Stat | null> {
    try {
      const { id } = this.session.settings;
      return (await asPurpose(id, 'live', () => this.session.use().exists(path))).value;
    } catch {
      // Gone, unreadable or the connection lost: the event still goes out, without a Stat.
      return null;
    }
  }

  private publishCoalesced(event: CoalescedEvent): void {
    // A member answers the read of a Stat after earlier writes. Deletions need no read, and a recorder tells before a member answers.
    const isRead = event.kind !== 'deleted' && !this.upstream.isRecorded;
    const answered = isRead ? null : this.session.writes.answered();
    if (answered === null) this.publishKnown(event);
    else void answered.then(() => this.publishKnown(event));
  }

  /** The answers to this console's writes are known by now. */
  private publishKnown({ path, kind, zxids, stat }: CoalescedEvent): void {
    if (kind === 'deleted' || stat !== null) this.upstream.seen(path, stat);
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

  /** Puts an event into the ring and to every stream that asks for it. */
  publish(event: ZnodeEvent): void {
    this.audience.publish(this.ring.push(event));
  }

  publishOverview(at: number): void {
    for (const stream of this.streams.values()) stream.offerOverview(at);
  }

  /** A recorder tells of the changes. */
  get isRecorded(): boolean {
    return this.upstream.isRecorded;
  }

  // --- streams ----------------------------------------------------------------------------------------------------

  /** Browsers connected now. */
  get browsers(): number {
    return [...this.streams.values()].filter((stream) => stream.isRead).length;
  }

  /** Streams kept, those included whose browser may come back. */
  get streamCount(): number {
    return this.streams.size;
  }

  /** Opens a stream for whoever asks, or theirs that `lastEventId` names where it is still kept. */
  open(sink: StreamSink, lastEventId: string | null): LiveStream {
    const [id = '', place = ''] = (lastEventId ?? '').split(':');
    const known = this.streamOf(id);
    const since = known?.places.read(place) ?? null;
    const stream = known ?? this.newStream();
    this.releaseSession ??= this.session.hold();
    const asked = lastEventId !== null && lastEventId !== '';
    stream.attach(sink, this.session.view(), since, asked && since === null);
    return stream;
  }

  /** Of whoever asks. */
  private streamOf(id: string): LiveStream | undefined {
    const stream = this.streams.get(id);
    return stream?.reader.key === askerKey() ? stream : undefined;
  }

  private newStream(): LiveStream {
    if (this.streams.size >= streamsMax) this.dropStale(Number.POSITIVE_INFINITY);
    if (this.streams.size >= streamsMax) {
      throw new ApiError('TOO_MANY', `${streamsMax} live streams are open on this cluster.`);
    }
    const stream: LiveStream = new LiveStream(
      randomUUID(),
      this.ring,
      () => this.audience.waitingFrom(stream.targets),
      { key: askerKey(), sight: currentSight(this.session.settings.id) },
    );
    this.streams.set(stream.id, stream);
    return stream;
  }

  /** Replaces what a stream watches and tells which of it stands. */
  async setWatches(streamId: string, targets: readonly WatchTarget[]): Promise<WatchesResponse> {
    const stream = this.streamOf(streamId);
    if (stream === undefined) {
      throw new ApiError('UNKNOWN_JOB', 'This live stream is not known any more; open a new one.', {
        stream: streamId,
      });
    }
    const { added, removed } = stream.retarget(targets);
    this.audience.join(stream, added);
    this.audience.leave(stream, removed);
    const wanted = added.map((target) => this.want(stream, target));
    for (const target of removed) this.unwant(stream, target);
    const states = await Promise.all(wanted);
    // What could not even be counted upstream (not a path, the cap) is known only here.
    const refused = new Map(
      added.flatMap((target, index) => {
        const key = targetKey(target);
        return stream.counted.has(key) ? [] : [[key, states[index]!] as const];
      }),
    );
    return this.watchesOf(stream, refused);
  }

  /** A thousand streams may have two hundred watches each. */
  private async offerStates(): Promise<void> {
    const turn = new Turn();
    for (const stream of this.streams.values()) {
      await turn.giveWay();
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

  private want(stream: LiveStream, target: WatchTarget): Promise<WatchState> {
    const { counted, state } = this.upstream.want(target);
    if (counted) stream.counted.set(targetKey(target), target);
    return state;
  }

  private unwant(stream: LiveStream, target: WatchTarget): void {
    if (stream.counted.delete(targetKey(target))) this.upstream.unwant(target);
  }

  /** Forgets streams whose browsers did not come back, and lets the session go when none is left. */
  private dropStale(now: number): void {
    for (const [id, stream] of this.streams) {
      if (stream.detachedAt === null || now - stream.detachedAt < resumableMs) continue;
      this.streams.delete(id);
      this.audience.leave(stream, stream.targets);
      for (const target of stream.counted.values()) this.unwant(stream, target);
    }
    if (this.streams.size > 0) return;
    this.releaseSession?.();
    this.releaseSession = null;
  }

  stop(): void {
    clearInterval(this.sweep);
    this.audience.stop();
    for (const stream of this.streams.values()) stream.detach();
  }
}
