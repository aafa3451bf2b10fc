import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { SessionView } from '@/lib/api/clusters';
import type { WatchTarget, ZnodeEvent } from '@/lib/api/live';
import { Audience } from '@/lib/services/tree/live/audience';
import { EventRing } from '@/lib/services/tree/live/event-ring';
import { LiveStream } from '@/lib/services/tree/live/stream';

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
const subtree = (path: string): WatchTarget => ({ path, mode: 'subtree' });
const node = (path: string): WatchTarget => ({ path, mode: 'node' });

/** Streams as the hub holds them, each with the messages that it was sent. */
class Scene {
  readonly ring = new EventRing(10_000);
  readonly audience = new Audience();
  offers = 0;

  publish(path: string): void {
    const event: ZnodeEvent = {
      kind: 'dataChanged',
      path,
      at: 0,
      zxid: null,
      stat: null,
      folded: 0,
      own: false,
    };
    this.audience.publish(this.ring.push(event));
  }

  browser(...targets: WatchTarget[]) {
    const stream: LiveStream = new LiveStream('s', this.ring, () => this.audience.waitingFrom(targets));
    const offer = stream.offer.bind(stream);
    stream.offer = (entry) => {
      this.offers += 1;
      offer(entry);
    };
    this.audience.join(stream, stream.retarget(targets).added);
    return { stream, ...this.attach(stream, null) };
  }

  attach(stream: LiveStream, since: number | null) {
    const sent: string[] = [];
    const write = (text: string) => void sent.push(text);
    stream.attach(
      { isBrief: false, ready: () => true, write, close: () => undefined },
      session,
      since,
      false,
    );
    /** The resume position and path of each event. */
    const events = () =>
      sent.flatMap((text) => {
        const match = /^event: znode\nid: s:(\d+)\ndata: .*"path":"([^"]*)"/.exec(text);
        return match === null ? [] : [{ from: Number(match[1]), path: match[2]! }];
      });
    return { sent, events };
  }
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('delivers an event once to each subscriber, and does no work for the others', () => {
  const scene = new Scene();
  for (let index = 0; index < 500; index += 1)
    scene.browser(node(`/other/n${index}`), subtree(`/far/${index}`));
  const both = scene.browser(subtree('/'), subtree('/a'), node('/a/b'));
  const above = scene.browser(subtree('/a'));
  scene.publish('/a/b');
  expect([both.events(), above.events()]).toEqual([[{ from: 1, path: '/a/b' }], [{ from: 1, path: '/a/b' }]]);
  expect(scene.offers).toBe(2);
});

test('throttles a burst in a subtree once for all browsers, and delivers the last event to each', () => {
  const scene = new Scene();
  const browsers = Array.from({ length: 100 }, () => scene.browser(subtree('/burst')));
  for (let change = 0; change < 10_000; change += 1) scene.publish(`/burst/n${change % 5_000}`);
  expect(scene.offers).toBeLessThanOrEqual(50 * browsers.length);
  scene.publish('/burst/last');
  vi.advanceTimersByTime(60_000);
  expect(scene.offers).toBeLessThan(1_100 * browsers.length);
  for (const { events, sent } of browsers) {
    expect(events().at(-1)).toEqual({ from: 10_001, path: '/burst/last' });
    expect(sent.some((text) => /event: dropped\n.*"count":\d{4,}/.test(text))).toBe(true);
  }
});

test('a reconnecting browser gets its queued events, even after newer events of other znodes', () => {
  const scene = new Scene();
  const first = scene.browser(subtree('/busy'), node('/open'));
  for (let index = 1; index <= 60; index += 1) scene.publish(`/busy/n${index}`);
  vi.advanceTimersByTime(1_000);
  for (let index = 61; index <= 200; index += 1) scene.publish(`/busy/n${index}`);
  scene.publish('/open');
  vi.advanceTimersByTime(200);
  const seen = first.events();
  expect(seen.some(({ path }) => path === '/open')).toBe(true);
  first.stream.detach();
  const second = scene.attach(first.stream, seen.at(-1)!.from);
  vi.advanceTimersByTime(60_000);
  const paths = new Set([...seen, ...second.events()].map(({ path }) => path));
  expect(paths.size).toBe(201);
});

test('does not delay events when the clock is set back', () => {
  const scene = new Scene();
  const { events } = scene.browser(subtree('/a'));
  scene.publish('/a/1');
  vi.setSystemTime(Date.now() - 3_600_000);
  scene.publish('/a/2');
  expect(events().map(({ path }) => path)).toEqual(['/a/1', '/a/2']);
});

test('offers no events to a stream that has unsubscribed', () => {
  const scene = new Scene();
  const { stream } = scene.browser(subtree('/a'), node('/b'));
  scene.audience.leave(stream, stream.targets);
  scene.publish('/a/x');
  scene.publish('/b');
  expect(scene.offers).toBe(0);
});
