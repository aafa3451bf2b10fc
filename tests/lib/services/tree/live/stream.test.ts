import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { SessionView } from '@/lib/api/clusters';
import type { ZnodeEvent } from '@/lib/api/live';
import { EventRing } from '@/lib/services/tree/live/event-ring';
import { HeldStreams } from '@/lib/services/tree/live/held-streams';
import { heartbeatMs, LiveStream, type StreamSink } from '@/lib/services/tree/live/stream';

const session: SessionView = {
  state: 'connected',
  sessionId: '0x1',
  member: null,
  timeoutMs: null,
  since: 0,
  zxid: '0x0',
  fault: null,
  nextAttemptAt: null,
};

function sinkOf(ready: () => boolean, isBrief = false) {
  const sent: string[] = [];
  let closed = false;
  const sink: StreamSink = {
    isBrief,
    ready,
    write: (text) => void sent.push(text),
    close: () => {
      closed = true;
    },
  };
  return { sink, sent, isClosed: () => closed };
}

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

test('disconnects a browser that stops reading after a minute, and sends it nothing meanwhile', () => {
  let ready = true;
  const { sink, sent, isClosed } = sinkOf(() => ready);
  const stream = new LiveStream('s', new EventRing(10));
  stream.attach(sink, session, null, false);
  vi.advanceTimersByTime(heartbeatMs * 10);
  expect(stream.hasReader).toBe(true);
  expect(sent.filter((text) => text.startsWith('event: heartbeat'))).toHaveLength(10);
  ready = false;
  const before = sent.length;
  vi.advanceTimersByTime(heartbeatMs * 3);
  expect(stream.hasReader).toBe(true);
  vi.advanceTimersByTime(heartbeatMs);
  expect([stream.hasReader, isClosed(), sent.length]).toEqual([false, true, before]);
});

test('a heartbeat is an event without an id', () => {
  const { sink, sent } = sinkOf(() => true);
  new LiveStream('s', new EventRing(10)).attach(sink, session, null, false);
  sent.length = 0;
  vi.advanceTimersByTime(heartbeatMs);
  expect(sent).toEqual(['event: heartbeat\ndata: {}\n\n']);
});

test('retries a watch that could not be counted when it is requested again', () => {
  const stream = new LiveStream('s', new EventRing(10));
  const a = { path: '/a', mode: 'node' } as const;
  const b = { path: '/b', mode: 'node' } as const;
  expect(stream.retarget([a, b]).added).toEqual([a, b]);
  stream.counted.set('node /a', a);
  expect(stream.retarget([a, b])).toEqual({ added: [b], removed: [] });
  expect(stream.retarget([a])).toEqual({ added: [], removed: [b] });
});

test('a brief response closes after the available events, and the next one resumes from there', () => {
  const ring = new EventRing(10);
  const stream = new LiveStream('s', ring);
  const event = (path: string): ZnodeEvent => ({
    kind: 'created',
    path,
    at: 0,
    zxid: null,
    stat: null,
    folded: 0,
    own: false,
  });
  const first = sinkOf(() => true, true);
  stream.attach(first.sink, session, null, false);
  expect(first.sent.join('')).toContain('"brief":true');
  expect([first.isClosed(), stream.hasReader]).toEqual([true, true]);
  stream.retarget([{ path: '/a', mode: 'node' }]);
  const seen = ring.lastSeq;
  stream.offer(ring.push(event('/a')));
  stream.offerOverview(7);
  const second = sinkOf(() => true, true);
  stream.attach(second.sink, session, seen, false);
  expect(second.sent.join('')).toMatch(/event: overview[^]*event: znode\nid: s:1\ndata: .*"path":"\/a"/);
  expect(second.isClosed()).toBe(true);
  vi.advanceTimersByTime(10_000);
  expect(stream.hasReader).toBe(false);
});

test('limits a browser to three connections, but not a client without a browser cookie', () => {
  const held = new HeldStreams();
  const one = 'theme=dark; zoodeck_browser=one';
  const other = 'zoodeck_browser=other';
  const releases = [held.hold(one), held.hold(one), held.hold(one)];
  expect([held.hold(one), held.hold(other) === null, held.hold(null) === null]).toEqual([null, false, false]);
  releases[0]!();
  releases[0]!();
  expect([held.hold(one) === null, held.hold(one)]).toEqual([false, null]);
});
