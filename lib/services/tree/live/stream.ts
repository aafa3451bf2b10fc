import 'server-only';
import { wholeSight, type Sight } from '@/lib/access/sight';
import type { SessionView } from '@/lib/api/clusters';
import type {
  DroppedEvent,
  HelloEvent,
  OverviewEvent,
  WatchesResponse,
  WatchTarget,
  ZnodeEvent,
} from '@/lib/api/live';
import { clock } from '@/lib/config/clock';
import type { Listener } from './audience';
import { hiddenPlaces, plainPlaces } from './event-places';
import type { EventRing, RingEntry } from './event-ring';
import { seenEvent, seenTargets } from './seen-events';
import { StreamQueue } from './stream-queue';
import { learnsBy, targetKey } from './targets';

/**
 * One browser's stream. It outlives its connection for a while, so that a browser that comes back finds its watches
 * standing and gets what it missed from the ring. While a browser reads slowly, events wait in a bounded queue.
 */

export const heartbeatMs = 15_000;
/** A browser that has taken nothing for this many heartbeats is gone, although its connection never ended. */
const heartbeatsMissedMax = 4;
const paceMs = 25;
/** A brief answer ends when nothing waits, and at the latest after this time. */
const briefMs = 1_000;
const retryMs = 1_000;
/** Before a browser asks for the next brief answer. */
const briefRetryMs = 2_000;
const lostResume: DroppedEvent = { count: null, reason: 'resume' };
const lostSession: DroppedEvent = { count: null, reason: 'session' };

/** Where bytes go: one HTTP response. */
export interface StreamSink {
  /** The connection is not kept: the response ends once it has said what there is. */
  readonly isBrief: boolean;
  /** Whether its reader still has the rights that it began with; the response ends once they do not. */
  readonly mayRead?: () => boolean;
  /** False while the browser has not taken what was sent before. */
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

/** One event goes to many browsers, and is written out once. */
const written = new WeakMap<ZnodeEvent, string>();

function jsonOf(event: ZnodeEvent): string {
  const json = written.get(event) ?? JSON.stringify(event);
  written.set(event, json);
  return json;
}

/** Whose stream it is. Another person, or the same with other rights, gets one of their own. */
export interface Reader {
  readonly key: string;
  readonly sight: Sight;
}

const everybody: Reader = { key: '', sight: wholeSight };

export class LiveStream implements Listener {
  private wanted: ReadonlyMap<string, WatchTarget> = new Map();
  /** What was asked for, with what is watched for it. */
  asked: readonly { readonly target: WatchTarget; readonly parts: readonly WatchTarget[] }[] = [];
  /** Whether all that is watched is theirs, so that counts of it tell of nothing else. */
  private isTheirs = true;
  readonly places;
  /** The targets that are counted upstream for this stream, by key. */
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
  private gap = false;
  private slow = false;
  /** Events up to here came from the ring, or before the browser did. */
  private replayedTo = 0;

  /** `heldFrom` tells the first event that is still on its way to this stream. */
  constructor(
    readonly id: string,
    private readonly ring: EventRing,
    private readonly heldFrom: () => number = () => Infinity,
    readonly reader: Reader = everybody,
  ) {
    this.places = reader.sight.isWhole ? plainPlaces : hiddenPlaces();
  }

  get targets(): readonly WatchTarget[] {
    return [...this.wanted.values()];
  }

  /** A browser reads it, or will ask for its next brief answer in a moment. */
  get isRead(): boolean {
    return this.sink !== null || (this.isBrief && clock.now() - (this.detachedAt ?? 0) < 2 * briefRetryMs);
  }

  private eventId(seq: number): string {
    return `${this.id}:${this.places.write(seq)}`;
  }

  /** From where a browser that saw all events up to this one has to go on: older ones may still wait. */
  private resumeId(seq: number): string {
    const held = Math.max(this.heldFrom(), this.replayedTo + 1);
    return this.eventId(Math.min(seq, held - 1, this.queue.waitingFrom - 1));
  }

  /** The newest zxid would tell somebody who sees a part of the tree when others write. */
  private seenSession(session: SessionView): SessionView {
    return this.reader.sight.isWhole ? session : { ...session, zxid: '0x0' };
  }

  /**
   * Starts sending to a browser. `since` is the last event it saw, where it resumes; `lost` that it asked to resume and
   * cannot, because its stream is no longer kept.
   */
  attach(sink: StreamSink, session: SessionView, since: number | null, lost: boolean): void {
    this.detach();
    this.sink = sink;
    this.detachedAt = null;
    const resumed = since !== null;
    const brief = (this.isBrief = sink.isBrief);
    sink.write(`retry: ${brief ? briefRetryMs : retryMs}\n\n`);
    const id = this.eventId(since ?? this.ring.lastSeq);
    const hello: HelloEvent = { stream: this.id, resumed, session: this.seenSession(session), brief };
    sink.write(message('hello', hello, id));
    if (lost) sink.write(message('dropped', lostResume, null));
    if (since !== null) this.replay(since);
    this.replayedTo = this.ring.lastSeq;
    this.heartbeat = brief ? setTimeout(() => this.detach(sink), briefMs) : this.beat(sink);
    this.heartbeat.unref();
    this.drain();
  }

  private beat(sink: StreamSink): NodeJS.Timeout {
    let missed = 0;
    return setInterval(() => {
      missed = sink.ready() ? 0 : missed + 1;
      if (missed >= heartbeatsMissedMax || sink.mayRead?.() === false) this.detach(sink);
      else if (missed === 0) sink.write(': heartbeat\n\n');
    }, heartbeatMs);
  }

  private replay(since: number): void {
    const { entries, complete } = this.ring.since(since);
    if (!complete) this.sink?.write(message('dropped', lostResume, null));
    for (const entry of entries) if (this.learnsBy(entry.event) !== null) this.queueSeen(entry);
  }

  private queueSeen({ seq, event }: RingEntry): void {
    const seen = seenEvent(this.reader.sight, event);
    if (seen !== null) this.queue.push({ seq, event: seen });
  }

  /** The browser is gone; the stream waits for it to come back. A response already replaced detaches nothing. */
  detach(of?: StreamSink): void {
    const { sink } = this;
    if (sink === null || (of !== undefined && of !== sink)) return;
    this.sink = null;
    this.detachedAt = clock.now();
    if (this.heartbeat !== null) clearInterval(this.heartbeat);
    if (this.pace !== null) clearTimeout(this.pace);
    this.heartbeat = this.pace = null;
    this.queue.clear();
    sink.close();
  }

  learnsBy(event: ZnodeEvent): WatchTarget | null {
    return learnsBy(this.wanted, event);
  }

  /** Replaces what the stream watches; returns what is new and what is no longer wanted. */
  retarget(targets: readonly WatchTarget[]): { added: WatchTarget[]; removed: WatchTarget[] } {
    const before = this.wanted;
    const asked = new Map(targets.map((target) => [targetKey(target), target]));
    this.asked = [...asked.values()].map((target) => ({
      target,
      parts: seenTargets(this.reader.sight, target),
    }));
    const all = this.asked.flatMap(({ parts }) => parts);
    const after = new Map(all.map((target) => [targetKey(target), target]));
    this.wanted = after;
    this.isTheirs = all.every(({ mode, path }) => mode === 'node' || this.reader.sight.seesBelow(path));
    return {
      // What could not be counted when it was asked for (the cap) is tried again.
      added: [...after].filter(([key]) => !this.counted.has(key)).map(([, target]) => target),
      removed: [...before].filter(([key]) => !after.has(key)).map(([, target]) => target),
    };
  }

  /** Takes an event that it asked for. */
  offer(entry: RingEntry): void {
    if (this.sink === null || entry.seq <= this.replayedTo) return;
    this.queueSeen(entry);
    this.drain();
  }

  offerDropped(count: number): void {
    if (!this.isTheirs) this.offerGap();
    else if (this.sink !== null) this.queue.drop(count);
  }

  /** Only the newest state counts, so these wait at most once each. */
  offerSession(session: SessionView): void {
    this.session = this.seenSession(session);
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

  offerGap(): void {
    if (this.wanted.size === 0) return;
    this.gap = true;
    this.drain();
  }

  /** Sends what may be sent now; called again when the browser has read, and while the pace holds events back. */
  drain(): void {
    const { sink } = this;
    if (sink === null) return;
    if (!sink.ready()) {
      this.slow = true;
      return;
    }
    this.sendNews(sink);
    // Asked only where there is something to send: it reads the login.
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

  private sendNews(sink: StreamSink): void {
    if (this.session !== null) sink.write(message('session', this.session, null));
    if (this.watches !== null) sink.write(message('watches', this.watches, null));
    if (this.gap) sink.write(message('dropped', lostSession, null));
    if (this.overviewAt !== null)
      sink.write(message('overview', { at: this.overviewAt } satisfies OverviewEvent, null));
    this.session = null;
    this.watches = null;
    this.gap = false;
    this.overviewAt = null;
  }
}
