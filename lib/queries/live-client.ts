import type { SessionView } from '@/lib/api/clusters';
import type {
  DroppedEvent,
  HelloEvent,
  SetWatchesResponse,
  WatchMode,
  WatchTarget,
  WatchesResponse,
  ZnodeEvent,
} from '@/lib/api/live';
import { watchesPerStreamMax } from '@/lib/api/limits';
import { Listeners, Store } from '@/lib/base/store';
import { requestTimeoutMs } from './fetcher';
import { SilenceTimer } from './silence-timer';

/**
 * The browser side of the live stream: one EventSource per tab and cluster. If many tabs are open, the console ends
 * each response early and the browser reconnects, which leaves connections free for pages. The stream watches the union
 * of all components' targets, which is sent by PUT whenever it changes.
 *
 * `reduceLive` computes the state, and `LiveClient` does the I/O. A component can miss a change in three ways: the
 * stream could not be resumed, the server dropped events, or the znode changed between the read and the start of its
 * watch. The first two emit `resync`, which makes components read again. The third emits `armed`, with the Stats to
 * compare.
 *
 * A stalled connection stays open and reports no error, so a stream without heartbeats is replaced.
 */

const debounceMs = 20;
const retryFirstMs = 500;
const retryMaxMs = 15_000;
/** A hidden tab closes its stream after this time, because all tabs share a limit of six connections per host. */
const hiddenMs = 120_000;
/** The console sends a heartbeat every 15 s. `SilenceTimer` waits in two halves, each of which must be longer than that. */
const silenceMs = 40_000;

export type LiveConnection = 'connecting' | 'open' | 'lost' | 'asleep';

export interface WatchStatus {
  readonly path: string;
  readonly mode: WatchMode;
  readonly active: boolean;
  /** Why the watch is inactive. Null if it is active or the reason is not known yet. */
  readonly reason: string | null;
}

export interface LiveState {
  readonly connection: LiveConnection;
  readonly stream: string | null;
  readonly session: SessionView | null;
  /** By `watchKey`. */
  readonly watches: ReadonlyMap<string, WatchStatus>;
  /** The number of targets that were not set because of the limit. */
  readonly refused: number;
}

export const initialLiveState: LiveState = {
  connection: 'connecting',
  stream: null,
  session: null,
  watches: new Map(),
  refused: 0,
};

export type LiveAction =
  | { readonly kind: 'connecting' }
  | { readonly kind: 'hello'; readonly hello: HelloEvent }
  | { readonly kind: 'session'; readonly session: SessionView }
  | { readonly kind: 'lost' }
  | { readonly kind: 'asleep' }
  | { readonly kind: 'watches'; readonly answer: WatchesResponse; readonly refused: number };

export function reduceLive(state: LiveState, step: LiveAction): LiveState {
  switch (step.kind) {
    case 'connecting':
      return { ...state, connection: state.connection === 'open' ? 'lost' : state.connection, stream: null };
    case 'hello':
      return {
        ...state,
        connection: 'open',
        stream: step.hello.stream,
        session: step.hello.session,
        // A stream that was not resumed starts without watches.
        watches: step.hello.resumed ? state.watches : new Map(),
      };
    case 'session':
      return { ...state, session: step.session };
    case 'lost':
    case 'asleep':
      return { ...state, connection: step.kind, stream: null, watches: new Map() };
    case 'watches':
      return {
        ...state,
        refused: step.refused,
        watches: new Map(step.answer.watches.map((watch) => [watchKey(watch), watch])),
      };
  }
}

export function watchKey(target: WatchTarget): string {
  return `${target.mode}:${target.path}`;
}

/** Returns the distinct targets in request order, up to the limit. Early ones, like the selected znode, take priority. */
export function unionOf(requested: Iterable<readonly WatchTarget[]>): {
  set: WatchTarget[];
  refused: number;
} {
  const union = new Map<string, WatchTarget>();
  for (const targets of requested) for (const target of targets) union.set(watchKey(target), target);
  const all = [...union.values()];
  return { set: all.slice(0, watchesPerStreamMax), refused: Math.max(0, all.length - watchesPerStreamMax) };
}

export type LiveMessage =
  | { readonly kind: 'znode'; readonly event: ZnodeEvent }
  | { readonly kind: 'dropped'; readonly event: DroppedEvent }
  | { readonly kind: 'overview' }
  /** The user's saved watches may have a new change or a new state. */
  | { readonly kind: 'watched' }
  | { readonly kind: 'session'; readonly session: SessionView }
  /** Changes may have been missed, so everything on screen must be read again. */
  | { readonly kind: 'resync' }
  /** A silent stream has been replaced. Other requests of that time may be stalled too. */
  | { readonly kind: 'recovered' }
  /** Watches are about to be requested. */
  | { readonly kind: 'arming' }
  /** These watches just became active. Data that was read earlier may be stale. `stats` were read after that. */
  | {
      readonly kind: 'armed';
      readonly targets: readonly WatchTarget[];
      readonly stats?: SetWatchesResponse['stats'];
    };

export interface LiveTransport {
  /** Returns the URL of a stream, which `lastEventId` resumes. */
  readonly eventsUrl: (lastEventId: string | null) => string;
  readonly setWatches: (
    stream: string,
    watches: readonly WatchTarget[],
    statsOf: readonly string[],
  ) => Promise<SetWatchesResponse>;
  readonly open: (url: string) => EventSource;
  /** Called before a silent stream is replaced. */
  readonly onSilence?: () => void;
}

export class LiveClient {
  private readonly state = new Store(initialLiveState);
  private source: EventSource | null = null;
  private lastEventId: string | null = null;
  private hadHello = false;
  private wasSilent = false;
  /** The console will end the response shortly, and the browser will reconnect by itself. */
  private isBrief = false;
  private retryMs = retryFirstMs;
  private retryTimer: ReturnType<typeof setTimeout> | undefined;
  private debounceTimer: ReturnType<typeof setTimeout> | undefined;
  private sleepTimer: ReturnType<typeof setTimeout> | undefined;
  private readonly silence = new SilenceTimer(() => this.replaceSilentStream());
  private putting = false;
  private isHidden = false;
  private isKeptAwake = false;
  private readonly requested = new Map<symbol, readonly WatchTarget[]>();
  private readonly listeners = new Listeners<LiveMessage>();

  constructor(private readonly transport: LiveTransport) {}

  readonly getState = this.state.get;
  readonly onState = this.state.subscribe;
  readonly subscribe = this.listeners.subscribe;

  /** Requests watches until the returned function is called. Each call is independent of the others. */
  watch(targets: readonly WatchTarget[]): () => void {
    const subscriber = Symbol('watch');
    this.requested.set(subscriber, targets);
    this.scheduleWatchUpdate();
    return () => {
      this.requested.delete(subscriber);
      this.scheduleWatchUpdate();
    };
  }

  start(): void {
    if (this.source !== null) return;
    const source = this.transport.open(this.transport.eventsUrl(this.lastEventId));
    this.source = source;
    this.silence.restart(requestTimeoutMs);
    const on = (name: string, handle: (data: never) => void): void => {
      source.addEventListener(name, (message: MessageEvent<string>) => {
        this.silence.restart(silenceMs);
        if (message.lastEventId !== '') this.lastEventId = message.lastEventId;
        handle(JSON.parse(message.data) as never);
      });
    };
    on('hello', (hello: HelloEvent) => this.hello(hello));
    on('session', (session: SessionView) => {
      this.step({ kind: 'session', session });
      this.listeners.notify({ kind: 'session', session });
    });
    on('znode', (event: ZnodeEvent) => this.listeners.notify({ kind: 'znode', event }));
    on('dropped', (event: DroppedEvent) => {
      this.listeners.notify({ kind: 'dropped', event });
      this.listeners.notify({ kind: 'resync' });
    });
    on('watches', (answer: WatchesResponse) => {
      const { refused } = this.getState();
      this.step({ kind: 'watches', answer, refused });
    });
    on('overview', () => this.listeners.notify({ kind: 'overview' }));
    on('watched', () => this.listeners.notify({ kind: 'watched' }));
    on('heartbeat', () => undefined);
    source.onerror = () => this.onError(source);
  }

  stop(): void {
    clearTimeout(this.retryTimer);
    clearTimeout(this.debounceTimer);
    clearTimeout(this.sleepTimer);
    this.close();
  }

  /** Reconnects immediately, for example after a new login. */
  readonly retry = (): void => {
    if (this.getState().connection !== 'lost') return;
    clearTimeout(this.retryTimer);
    this.start();
  };

  setVisible(shown: boolean): void {
    this.isHidden = !shown;
    this.planSleep();
  }

  /** Keeps the stream open while the tab is hidden, so that the user's watches still notify. */
  keepAwake(isKept: boolean): void {
    if (isKept === this.isKeptAwake) return;
    this.isKeptAwake = isKept;
    this.planSleep();
  }

  private planSleep(): void {
    clearTimeout(this.sleepTimer);
    if (!this.isHidden || this.isKeptAwake) {
      if (this.getState().connection === 'asleep') this.start();
      return;
    }
    this.sleepTimer = setTimeout(() => {
      this.stop();
      this.step({ kind: 'asleep' });
    }, hiddenMs);
  }

  private hello(hello: HelloEvent): void {
    this.retryMs = retryFirstMs;
    this.isBrief = hello.brief;
    this.step({ kind: 'hello', hello });
    this.listeners.notify({ kind: 'session', session: hello.session });
    if (this.hadHello && !hello.resumed) this.listeners.notify({ kind: 'resync' });
    // A `watched` event may have been missed while the tab had no stream, so the saved watches are refetched.
    this.listeners.notify({ kind: 'watched' });
    if (this.wasSilent) this.listeners.notify({ kind: 'recovered' });
    this.wasSilent = false;
    this.hadHello = true;
    this.scheduleWatchUpdate();
  }

  /** The browser reconnects an interrupted stream by itself. It gives up on a rejected one, so we retry with backoff. */
  private onError(source: EventSource): void {
    if (source !== this.source) return;
    if (source.readyState !== source.CLOSED) {
      if (!this.isBrief) this.step({ kind: 'connecting' });
      this.isBrief = false;
      return;
    }
    this.close();
    clearTimeout(this.retryTimer);
    this.retryTimer = setTimeout(() => this.start(), this.retryMs * (0.75 + Math.random() / 2));
    this.retryMs = Math.min(retryMaxMs, this.retryMs * 2);
  }

  private scheduleWatchUpdate(): void {
    clearTimeout(this.debounceTimer);
    this.debounceTimer = setTimeout(() => void this.putWatches(), debounceMs);
  }

  private async putWatches(): Promise<void> {
    const stream = this.getState().stream;
    if (stream === null || this.putting) return;
    const { set, refused } = unionOf(this.requested.values());
    if (sameTargets(set, this.getState().watches)) return;
    this.putting = true;
    try {
      const before = this.getState().watches;
      const isNew = (target: WatchTarget): boolean => before.get(watchKey(target))?.active !== true;
      this.listeners.notify({ kind: 'arming' });
      const answer = await this.transport.setWatches(
        stream,
        set,
        set.filter(isNew).map(({ path }) => path),
      );
      if (this.getState().stream !== stream) return;
      this.step({ kind: 'watches', answer, refused });
      const targets = answer.watches.filter((watch) => watch.active && isNew(watch));
      if (targets.length > 0) this.listeners.notify({ kind: 'armed', targets, stats: answer.stats });
    } catch {
      // The server may have lost the stream. A new stream requests the same watches again.
      if (this.getState().stream === stream) this.reopen();
    } finally {
      this.putting = false;
      if (!sameTargets(unionOf(this.requested.values()).set, this.getState().watches))
        this.scheduleWatchUpdate();
    }
  }

  private close(): void {
    this.silence.stop();
    this.source?.close();
    this.source = null;
    this.step({ kind: 'lost' });
  }

  private replaceSilentStream(): void {
    this.close();
    this.wasSilent = true;
    this.transport.onSilence?.();
    this.start();
  }

  private reopen(): void {
    this.close();
    clearTimeout(this.retryTimer);
    this.retryTimer = setTimeout(() => this.start(), this.retryMs);
    this.retryMs = Math.min(retryMaxMs, this.retryMs * 2);
  }

  private step(step: LiveAction): void {
    this.state.set(reduceLive(this.getState(), step));
  }
}

function sameTargets(set: readonly WatchTarget[], watches: ReadonlyMap<string, WatchStatus>): boolean {
  return set.length === watches.size && set.every((target) => watches.has(watchKey(target)));
}
