import { QueryClient, QueryObserver } from '@tanstack/react-query';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { SessionView } from '@/lib/api/clusters';
import { ApiError } from '@/lib/api/errors';
import type { WatchTarget, ZnodeEvent } from '@/lib/api/live';
import { Coalescer } from '@/lib/queries/coalescer';
import {
  LiveClient,
  initialLiveState,
  reduceLive,
  unionOf,
  type LiveMessage,
} from '@/lib/queries/live-client';
import { coveredBy, emptyFeed, reduceFeed, type FeedState } from '@/lib/queries/live-feed';
import { repeatStalledQueries } from '@/lib/queries/stalled-connections';
import { heartbeatMs } from '@/lib/services/tree/live/stream';

const session: SessionView = {
  state: 'connected',
  sessionId: '0x1',
  member: '127.0.0.1:2181',
  timeoutMs: 30_000,
  since: 0,
  zxid: '0x5',
  fault: null,
  nextAttemptAt: null,
};

function event(path: string, at = 0): ZnodeEvent {
  return { kind: 'dataChanged', path, at, zxid: null, stat: null, folded: 0, own: false };
}

describe('the state of the stream', () => {
  test('losing the stream clears the active watches but keeps the session', () => {
    const hello = reduceLive(initialLiveState, {
      kind: 'hello',
      hello: { stream: 's1', resumed: false, session, brief: false },
    });
    const watched = reduceLive(hello, {
      kind: 'watches',
      answer: { watches: [{ path: '/a', mode: 'node', active: true, reason: null }] },
      refused: 0,
    });
    expect(watched.watches.get('node:/a')?.active).toBe(true);
    const lost = reduceLive(watched, { kind: 'lost' });
    expect(lost).toMatchObject({ connection: 'lost', stream: null, session });
    expect(lost.watches.size).toBe(0);
  });

  test('merges duplicate watches from several screens and counts those over the limit', () => {
    const many = Array.from({ length: 300 }, (_, index): WatchTarget => ({
      path: `/${index}`,
      mode: 'node',
    }));
    const { set, refused } = unionOf([[{ path: '/0', mode: 'node' }], many]);
    expect(set).toHaveLength(200);
    expect(set[0]).toEqual({ path: '/0', mode: 'node' });
    expect(refused).toBe(100);
  });
});

/** A fake EventSource that lets the test send events. */
class FakeSource extends EventTarget {
  readonly CLOSED = 2;
  readyState = 1;
  onerror: (() => void) | null = null;
  closed = false;
  constructor(readonly url: string) {
    super();
  }
  send(name: string, data: unknown, lastEventId = ''): void {
    this.dispatchEvent(new MessageEvent(name, { data: JSON.stringify(data), lastEventId }));
  }
  fail(): void {
    this.readyState = this.CLOSED;
    this.onerror?.();
  }
  close(): void {
    this.closed = true;
  }
}

function harness() {
  const sources: FakeSource[] = [];
  const puts: { stream: string; watches: readonly WatchTarget[] }[] = [];
  const messages: LiveMessage[] = [];
  const client = new LiveClient({
    eventsUrl: (lastEventId) => (lastEventId === null ? '/events' : `/events?lastEventId=${lastEventId}`),
    setWatches: async (stream, watches) => {
      puts.push({ stream, watches });
      return { watches: watches.map((watch) => ({ ...watch, active: true, reason: null })) };
    },
    open: (url) => {
      const source = new FakeSource(url);
      sources.push(source);
      return source as unknown as EventSource;
    },
  });
  client.subscribe((message) => messages.push(message));
  return { client, sources, puts, messages };
}

describe('the client', () => {
  test('sets its watches after hello, sets them again on a new stream, and resumes by event ID', async () => {
    vi.useFakeTimers();
    const { client, sources, puts, messages } = harness();
    client.watch([{ path: '/a', mode: 'node' }]);
    client.start();
    sources[0]?.send('hello', { stream: 's1', resumed: false, session, brief: false });
    await vi.advanceTimersByTimeAsync(100);
    expect(puts).toEqual([{ stream: 's1', watches: [{ path: '/a', mode: 'node' }] }]);
    expect(messages.at(-1)).toMatchObject({ kind: 'armed', targets: [{ path: '/a' }] });

    sources[0]?.send('znode', event('/a'), '17');
    expect(messages.at(-1)).toMatchObject({ kind: 'znode', event: { path: '/a' } });

    sources[0]?.fail();
    expect(client.getState().connection).toBe('lost');
    await vi.advanceTimersByTimeAsync(2_000);
    expect(sources[1]?.url).toBe('/events?lastEventId=17');
    sources[1]?.send('hello', { stream: 's2', resumed: true, session, brief: false });
    await vi.advanceTimersByTimeAsync(100);
    expect(puts.at(-1)).toEqual({ stream: 's2', watches: [{ path: '/a', mode: 'node' }] });
    expect(messages.some((message) => message.kind === 'resync')).toBe(false);
    client.stop();
    vi.useRealTimers();
  });

  test('emits resync when a stream cannot be resumed or the server drops events', async () => {
    vi.useFakeTimers();
    const { client, sources, messages } = harness();
    client.start();
    sources[0]?.send('hello', { stream: 's1', resumed: false, session, brief: false });
    expect(messages.filter((message) => message.kind === 'resync')).toHaveLength(0);
    sources[0]?.send('dropped', { count: 3, reason: 'slow' });
    expect(messages.filter((message) => message.kind === 'resync')).toHaveLength(1);
    sources[0]?.send('hello', { stream: 's2', resumed: false, session, brief: false });
    expect(messages.filter((message) => message.kind === 'resync')).toHaveLength(2);
    client.stop();
    vi.useRealTimers();
  });

  test('sets its watches again for a new stream on the same connection, and tracks their state', async () => {
    vi.useFakeTimers();
    const { client, sources, puts } = harness();
    client.watch([{ path: '/a', mode: 'node' }]);
    client.start();
    for (const stream of ['s1', 's2']) {
      sources[0]?.send('hello', { stream, resumed: false, session, brief: false });
      await vi.advanceTimersByTimeAsync(100);
    }
    expect(puts.map((put) => put.stream)).toEqual(['s1', 's2']);
    const fallen = { path: '/a', mode: 'node', active: false, reason: 'no connection' };
    sources[0]?.send('watches', { watches: [fallen] });
    expect(client.getState().watches.get('node:/a')).toEqual(fallen);
    client.stop();
    vi.useRealTimers();
  });

  test('treats the end of a brief response as normal, but a second error as a lost connection', () => {
    const { client, sources } = harness();
    client.start();
    const [source] = sources;
    source!.readyState = 0;
    for (const resumed of [false, true]) {
      source!.send('hello', { stream: 's1', resumed, session, brief: true });
      source!.onerror?.();
      expect(client.getState().connection).toBe('open');
    }
    source!.onerror?.();
    expect(client.getState().connection).toBe('lost');
    client.stop();
  });

  test('a hidden tab closes its stream, unless it is kept awake', async () => {
    vi.useFakeTimers();
    const { client, sources } = harness();
    client.start();
    client.keepAwake(true);
    client.setVisible(false);
    const heartbeats = setInterval(() => sources[0]?.send('heartbeat', {}), heartbeatMs);
    await vi.advanceTimersByTimeAsync(600_000);
    expect(sources[0]?.closed).toBe(false);
    client.keepAwake(false);
    await vi.advanceTimersByTimeAsync(600_000);
    expect(client.getState().connection).toBe('asleep');
    clearInterval(heartbeats);
    client.keepAwake(true);
    expect(sources.map(({ closed }) => closed)).toEqual([true, false]);
    client.stop();
    vi.useRealTimers();
  });

  test('removes watches that no screen needs any more', async () => {
    vi.useFakeTimers();
    const { client, sources, puts } = harness();
    client.start();
    sources[0]?.send('hello', { stream: 's1', resumed: false, session, brief: false });
    const release = client.watch([{ path: '/a', mode: 'subtree' }]);
    await vi.advanceTimersByTimeAsync(100);
    release();
    await vi.advanceTimersByTimeAsync(100);
    expect(puts.map((put) => put.watches.length)).toEqual([1, 0]);
    client.stop();
    vi.useRealTimers();
  });
});

describe('a silent stream', () => {
  const hello = { stream: 's1', resumed: false, session, brief: false };
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  function opened(brief = false) {
    const parts = harness();
    parts.client.watch([{ path: '/a', mode: 'node' }]);
    parts.client.start();
    parts.sources[0]!.send('hello', { ...hello, brief }, 's1:7');
    return parts;
  }

  test('is lost after 40 s, resumed at once, and its znodes are compared again', async () => {
    const { client, sources, messages } = opened();
    await vi.advanceTimersByTimeAsync(39_999);
    expect(client.getState().connection).toBe('open');
    await vi.advanceTimersByTimeAsync(1);
    expect(client.getState().connection).toBe('lost');
    expect(sources.map(({ url, closed }) => [url, closed])).toEqual([
      ['/events', true],
      ['/events?lastEventId=s1:7', false],
    ]);
    messages.length = 0;
    sources[1]!.send('hello', { ...hello, resumed: true });
    await vi.advanceTimersByTimeAsync(100);
    expect(client.getState().connection).toBe('open');
    expect(messages.map(({ kind }) => kind)).toEqual(['session', 'watched', 'recovered', 'arming', 'armed']);
  });

  test('is replaced every 20 s while new connections are silent too, also the first one', async () => {
    const { client, sources } = harness();
    client.start();
    await vi.advanceTimersByTimeAsync(60_000);
    expect(client.getState().connection).toBe('lost');
    expect(sources.map(({ closed }) => closed)).toEqual([true, true, true, false]);
    client.stop();
    expect(vi.getTimerCount()).toBe(0);
  });

  test('is noticed between two brief responses', async () => {
    const { client, sources } = opened(true);
    sources[0]!.readyState = 0;
    sources[0]!.onerror?.();
    await vi.advanceTimersByTimeAsync(40_000);
    expect([client.getState().connection, sources.length]).toEqual(['lost', 2]);
  });

  test('is followed by new requests for the queries that hang or timed out, and for no others', async () => {
    const client = new QueryClient();
    const firstAnswers = {
      hangs: () => new Promise<string>(() => undefined),
      timedOut: () => Promise.reject(new ApiError('TIMEOUT', 'No answer.')),
      missing: () => Promise.reject(new ApiError('NO_NODE', 'No such znode.')),
      answered: () => Promise.resolve('first'),
    };
    const observers = Object.entries(firstAnswers).map(([name, first]) => {
      const queryFn = vi.fn(() => Promise.resolve('second')).mockImplementationOnce(first);
      return new QueryObserver(client, { queryKey: [name], queryFn, retry: false });
    });
    for (const observer of observers) observer.subscribe(() => undefined);
    await vi.advanceTimersByTimeAsync(0);
    await repeatStalledQueries(client);
    const answers = Object.keys(firstAnswers).map((name) => client.getQueryData([name]));
    expect(answers).toEqual(['second', 'second', undefined, 'first']);
  });

  test('is not suspected on a quiet cluster', async () => {
    const { client, sources } = opened();
    setInterval(() => sources[0]!.send('heartbeat', {}), heartbeatMs);
    await vi.advanceTimersByTimeAsync(3_600_000);
    expect([client.getState().connection, sources.length]).toEqual(['open', 1]);
  });

  test('is not suspected if a timer fires an hour late, and a heartbeat follows in time', async () => {
    const { client, sources } = opened();
    await vi.advanceTimersByTimeAsync(100);
    vi.setSystemTime(Date.now() + 3_600_000);
    await vi.advanceTimersToNextTimerAsync();
    await vi.advanceTimersByTimeAsync(heartbeatMs);
    sources[0]!.send('heartbeat', {});
    await vi.advanceTimersByTimeAsync(heartbeatMs);
    expect([client.getState().connection, sources.length]).toEqual(['open', 1]);
  });
});

describe('the feed', () => {
  const fill = (count: number, rowsMax: number): FeedState => {
    let feed = emptyFeed;
    for (let index = 0; index < count; index += 1) {
      feed = reduceFeed(feed, { kind: 'event', event: event(`/n${index}`, index) }, rowsMax);
    }
    return feed;
  };

  test('keeps a limited number of rows, newest first, and counts the evicted ones', () => {
    const feed = fill(25, 10);
    expect(feed.rows).toHaveLength(10);
    expect(feed.evicted).toBe(15);
    expect(feed.rows[0]).toMatchObject({ event: { path: '/n24' } });
  });

  test('a subtree watch covers descendants but not siblings with the same prefix', () => {
    const targets: WatchTarget[] = [{ path: '/a', mode: 'subtree' }];
    expect(coveredBy(targets, '/a/b/c')).toBe(true);
    expect(coveredBy(targets, '/ab')).toBe(false);
    expect(coveredBy([{ path: '/a', mode: 'node' }], '/a/b')).toBe(false);
    expect(coveredBy([{ path: '/', mode: 'subtree' }], '/x')).toBe(true);
  });
});

test('coalesces requests during a run into one later run, after a delay based on its duration', async () => {
  vi.useFakeTimers();
  const coalescer = new Coalescer(2, () => Date.now());
  let runs = 0;
  const work = async (): Promise<void> => {
    runs += 1;
    await new Promise((done) => setTimeout(done, 100));
  };
  for (let index = 0; index < 50; index += 1) coalescer.request('k', work);
  expect(runs).toBe(1);
  await vi.advanceTimersByTimeAsync(250);
  expect(runs).toBe(1);
  await vi.advanceTimersByTimeAsync(100);
  expect(runs).toBe(2);
  await vi.advanceTimersByTimeAsync(2_000);
  expect(runs).toBe(2);
  vi.useRealTimers();
});
