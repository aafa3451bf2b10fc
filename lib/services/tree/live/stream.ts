import 'server-only';
import { fullVisibility, type Visibility } from '@/lib/access/visibility';
import type { SessionView } from '@/lib/api/clusters';
import type {
  DroppedEvent,
  HelloEvent,
  OverviewEvent,
  WatchedEvent,
  WatchesResponse,
  WatchTarget,
  ZnodeEvent,
} from '@/lib/api/live';
import { clock } from '@/lib/config/clock';
import type { Listener } from './audience';
import { encryptedEventIds, plainEventIds } from './event-ids';
import type { EventRing, RingEntry } from './event-ring';
import { needsChildDiffs, visibleChildDiff, visibleEvent, visibleTargets } from './visible-events';
import { StreamQueue } from './stream-queue';
import { targetForEvent, targetKey } from './targets';

/**
 * One browser's stream. It outlives its connection for a while, so that a reconnecting browser keeps its watches and
 * gets the missed events from the ring. Events for a slow browser wait in a bounded queue.
 */

export const heartbeatMs = 15_000;
/** A browser that has read nothing for this many heartbeats is considered gone, even if its connection is open. */
const heartbeatsMissedMax = 4;
const paceMs = 25;
/** A brief response ends when the queue is empty, or after this time at the latest. */
const briefMs = 1_000;
const retryMs = 1_000;
/** The delay before a browser requests the next brief response. */
const briefRetryMs = 2_000;
const lostResume: DroppedEvent = { count: null, reason: 'resume' };
const lostSession: DroppedEvent = { count: null, reason: 'session' };

/** One HTTP response. */
export interface StreamSink {
  /** The response ends once all queued events are sent. */
  readonly isBrief: boolean;
  /** Whether the reader still has the same permissions. If not, the response ends. */
  readonly mayRead?: () => boolean;
  /** False while the browser has not read the previous data. */
  readonly ready: () => boolean;
  readonly write: (text: string) => void;
  readonly close: () => void;
}

function message(name: string, data: unknown, id: string | null): string {
  return messageOf(name, JSON.stringify(data), id);
}

function messageOf(name: string, json: string, id: string | null): string {
  const idLine = id === null ? '' : `id: ${id}\n`;
  return `event: ${name}\n${idLine}data: ${json}\n\n`;
}

/** An event goes to many browsers but is serialized only once. */
const jsonCache = new WeakMap<ZnodeEvent, string>();

function jsonOf(event: ZnodeEvent): string {
  const json = jsonCache.get(event) ?? JSON.stringify(event);
  jsonCache.set(event, json);
  return json;
}

/** The owner of a stream. Another user, or the same one with other permissions, gets a separate stream. */
export interface StreamOwner {
  readonly key: string;
  readonly visibility: Visibility;
  /** The owner of the saved watches that the stream reports. */
  readonly user: string;
}

const everybody: StreamOwner = { key: '', visibility: fullVisibility, user: '' };

export class LiveStream implements Listener {
  private wanted: ReadonlyMap<string, WatchTarget> = new Map();
  /** Each requested target, with the targets that are actually watched for it. */
  asked: readonly { readonly target: WatchTarget; readonly parts: readonly WatchTarget[] }[] = [];
  /** Whether everything watched is visible, so that counts of dropped events reveal nothing hidden. */
  private isAllVisible = true;
  readonly eventIds;
  /** The targets for which this stream holds a reference-counted subscription in `UpstreamWatches`, by key. */
  readonly counted = new Map<string, WatchTarget>();
  detachedAt: number | null = null;
  private sink: StreamSink | null = null;
  private isBrief = false;
  private readonly queue = new StreamQueue(() => performance.now());
  private pace: NodeJS.Timeout | null = null;
  private heartbeat: NodeJS.Timeout | null = null;
  private session: SessionView | null = null;
  private watches: WatchesResponse | null = null;
  private overviewAt: number | null = null;
  private watchedAt: number | null = null;
  private gap = false;
  private slow = false;
  /** Events up to this position were replayed from the ring, or predate the connection. */
  private replayedTo = 0;

  /** `heldFrom` returns the position of the first event that is still on its way to this stream. */
  constructor(
    readonly id: string,
    private readonly ring: EventRing,
    private readonly heldFrom: () => number = () => Infinity,
    readonly reader: StreamOwner = everybody,
  ) {
    this.eventIds = reader.visibility.isWhole ? plainEventIds : encryptedEventIds();
  }

  get targets(): readonly WatchTarget[] {
    return [...this.wanted.values()];
  }

  /** The watched znodes that need `ChildDiffs`, because the user may see only those of their children that have a prefix. */
  get diffedPaths(): string[] {
    return this.targets
      .filter(({ mode, path }) => mode === 'node' && needsChildDiffs(this.reader.visibility, path))
      .map(({ path }) => path);
  }

  /** Whether a browser is connected, or will soon request its next brief response. */
  get hasReader(): boolean {
    return this.sink !== null || (this.isBrief && clock.now() - (this.detachedAt ?? 0) < 2 * briefRetryMs);
  }

  private eventId(seq: number): string {
    return `${this.id}:${this.eventIds.write(seq)}`;
  }

  /** Returns the id from which to resume after this event. It is lower if older events are still queued. */
  private resumeId(seq: number): string {
    const held = Math.max(this.heldFrom(), this.replayedTo + 1);
    return this.eventId(Math.min(seq, held - 1, this.queue.waitingFrom - 1));
  }

  /** The newest zxid would reveal to a user with partial access when others write. */
  private visibleSession(session: SessionView): SessionView {
    return this.reader.visibility.isWhole ? session : { ...session, zxid: '0x0' };
  }

  /**
   * Starts sending to a browser. `since` is the last event that a resuming browser saw. `lost` means that it asked to
   * resume a stream that no longer exists.
   */
  attach(sink: StreamSink, session: SessionView, since: number | null, lost: boolean): void {
    this.detach();
    this.sink = sink;
    this.detachedAt = null;
    const resumed = since !== null;
    const brief = (this.isBrief = sink.isBrief);
    sink.write(`retry: ${brief ? briefRetryMs : retryMs}\n\n`);
    const id = this.eventId(since ?? this.ring.lastSeq);
    const hello: HelloEvent = { stream: this.id, resumed, session: this.visibleSession(session), brief };
    sink.write(message('hello', hello, id));
    if (lost) sink.write(message('dropped', lostResume, null));
    if (since !== null) this.replay(since);
    this.replayedTo = this.ring.lastSeq;
    this.heartbeat = brief ? setTimeout(() => this.detach(sink), briefMs) : this.startHeartbeat(sink);
    this.heartbeat.unref();
    this.drain();
  }

  private startHeartbeat(sink: StreamSink): NodeJS.Timeout {
    // An EventSource does not report comments, so only an event shows a page that its connection works.
    const text = message('heartbeat', {}, null);
    let missed = 0;
    return setInterval(() => {
      missed = sink.ready() ? 0 : missed + 1;
      if (missed >= heartbeatsMissedMax || sink.mayRead?.() === false) this.detach(sink);
      else if (missed === 0) sink.write(text);
    }, heartbeatMs);
  }

  private replay(since: number): void {
    const { entries, complete } = this.ring.since(since);
    if (!complete) this.sink?.write(message('dropped', lostResume, null));
    for (const entry of entries) if (this.deliveringTarget(entry.event) !== null) this.queueIfVisible(entry);
  }

  private queueIfVisible({ seq, event, changedChildren }: RingEntry): void {
    const { visibility } = this.reader;
    const seen =
      changedChildren === undefined
        ? visibleEvent(visibility, event)
        : visibleChildDiff(visibility, event, changedChildren);
    if (seen !== null) this.queue.push({ seq, event: seen });
  }

  /** Disconnects the browser, and keeps the stream resumable. Does nothing if `expected` has already been replaced. */
  detach(expected?: StreamSink): void {
    const { sink } = this;
    if (sink === null || (expected !== undefined && expected !== sink)) return;
    this.sink = null;
    this.detachedAt = clock.now();
    if (this.heartbeat !== null) clearInterval(this.heartbeat);
    if (this.pace !== null) clearTimeout(this.pace);
    this.heartbeat = this.pace = null;
    this.queue.clear();
    sink.close();
  }

  /** The browser reconnects, and gets a new stream with its new permissions. */
  detachIfForbidden(): void {
    if (this.sink?.mayRead?.() === false) this.detach();
  }

  deliveringTarget(event: ZnodeEvent): WatchTarget | null {
    return targetForEvent(this.wanted, event);
  }

  retarget(targets: readonly WatchTarget[]): { added: WatchTarget[]; removed: WatchTarget[] } {
    const before = this.wanted;
    const asked = new Map(targets.map((target) => [targetKey(target), target]));
    this.asked = [...asked.values()].map((target) => ({
      target,
      parts: visibleTargets(this.reader.visibility, target),
    }));
    const all = this.asked.flatMap(({ parts }) => parts);
    const after = new Map(all.map((target) => [targetKey(target), target]));
    this.wanted = after;
    this.isAllVisible = all.every(
      ({ mode, path }) => mode === 'node' || this.reader.visibility.seesBelow(path),
    );
    return {
      // Targets that were rejected earlier because of the limit are retried.
      added: [...after].filter(([key]) => !this.counted.has(key)).map(([, target]) => target),
      removed: [...before].filter(([key]) => !after.has(key)).map(([, target]) => target),
    };
  }

  offer(entry: RingEntry): void {
    if (this.sink === null || entry.seq <= this.replayedTo) return;
    this.queueIfVisible(entry);
    this.drain();
  }

  offerDropped(count: number): void {
    if (!this.isAllVisible) this.offerGap();
    else if (this.sink !== null) this.queue.drop(count);
  }

  /** Only the newest state matters, so at most one of each is queued. */
  offerSession(session: SessionView): void {
    this.session = this.visibleSession(session);
    this.drain();
  }

  offerWatches(watches: WatchesResponse): void {
    if (this.wanted.size === 0) return;
    this.watches = watches;
    this.drain();
  }

  offerOverview(at: number): void {
    this.overviewAt = at;
    this.drain();
  }

  offerWatched(at: number): void {
    if (this.sink?.mayRead?.() === false) return this.detach();
    this.watchedAt = at;
    this.drain();
  }

  offerGap(): void {
    if (this.wanted.size === 0) return;
    this.gap = true;
    this.drain();
  }

  /** Sends what it can. Called again when the browser has read, and while the rate limit holds events back. */
  drain(): void {
    const { sink } = this;
    if (sink === null) return;
    if (!sink.ready()) {
      this.slow = true;
      return;
    }
    this.sendStateUpdates(sink);
    // Checked only if there is something to send, because it reads the login.
    let mayRead: boolean | undefined;
    while (sink.ready()) {
      const entry = this.queue.take();
      if (entry === null) break;
      mayRead ??= sink.mayRead?.() ?? true;
      if (!mayRead) return this.detach(sink);
      const dropped = this.queue.takeDropped(this.slow);
      if (dropped !== null) sink.write(message('dropped', dropped, null));
      sink.write(messageOf('znode', jsonOf(entry.event), this.resumeId(entry.seq)));
    }
    if (this.queue.size === 0) {
      this.slow = false;
      if (this.isBrief) this.detach(sink);
    } else if (this.pace === null) {
      this.pace = setTimeout(() => {
        this.pace = null;
        this.drain();
      }, paceMs);
      this.pace.unref();
    }
  }

  private sendStateUpdates(sink: StreamSink): void {
    const { session, watches, gap, overviewAt, watchedAt } = this;
    // A write can call `drain` again.
    this.session = this.watches = this.overviewAt = this.watchedAt = null;
    this.gap = false;
    if (session !== null) sink.write(message('session', session, null));
    if (watches !== null) sink.write(message('watches', watches, null));
    if (gap) sink.write(message('dropped', lostSession, null));
    if (overviewAt !== null)
      sink.write(message('overview', { at: overviewAt } satisfies OverviewEvent, null));
    if (watchedAt !== null) sink.write(message('watched', { at: watchedAt } satisfies WatchedEvent, null));
  }
}
