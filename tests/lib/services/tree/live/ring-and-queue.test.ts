import { describe, expect, test } from 'vitest';
import type { WatchTarget, ZnodeEvent } from '@/lib/api/live';
import { EventRing } from '@/lib/services/tree/live/event-ring';
import { eventsPerSecondMax, StreamQueue, waitingMax } from '@/lib/services/tree/live/stream-queue';
import { targetForEvent, targetKey } from '@/lib/services/tree/live/targets';

const event = (path: string, kind: ZnodeEvent['kind'] = 'dataChanged'): ZnodeEvent => ({
  kind,
  path,
  at: 0,
  zxid: null,
  stat: null,
  folded: 0,
  own: false,
});

describe('event ring', () => {
  test('returns the events after a position in order, and reports when some were overwritten', () => {
    const ring = new EventRing(3);
    expect(ring.since(0)).toEqual({ entries: [], complete: true });
    for (const path of ['/1', '/2', '/3', '/4', '/5']) ring.push(event(path));
    const paths = (seq: number) => ring.since(seq).entries.map((entry) => entry.event.path);
    expect(paths(5)).toEqual([]);
    expect(paths(3)).toEqual(['/4', '/5']);
    expect(ring.since(2)).toMatchObject({ complete: true, entries: [{ seq: 3 }, { seq: 4 }, { seq: 5 }] });
    expect(ring.since(1).complete).toBe(false);
    expect(paths(1)).toEqual(['/3', '/4', '/5']);
  });
});

describe('stream queue', () => {
  const drained = (queue: StreamQueue) => {
    const taken = [];
    for (let entry = queue.take(); entry !== null; entry = queue.take()) taken.push(entry);
    return taken;
  };

  test('merges queued events of one znode, keeping the newest and its position', () => {
    const queue = new StreamQueue(() => 0);
    queue.push({ seq: 1, event: event('/a') });
    queue.push({ seq: 2, event: event('/b') });
    queue.push({ seq: 3, event: { ...event('/a'), folded: 2 } });
    const taken = drained(queue);
    expect(taken.map((entry) => [entry.seq, entry.event.path, entry.event.folded])).toEqual([
      [2, '/b', 0],
      [3, '/a', 3],
    ]);
  });

  test('reports the lowest queued sequence number, also if events arrived out of order', () => {
    const queue = new StreamQueue(() => 0);
    expect(queue.waitingFrom).toBe(Infinity);
    for (const seq of [5, 7, 6]) queue.push({ seq, event: event(`/${seq}`) });
    expect(queue.waitingFrom).toBe(5);
    expect([queue.take()?.seq, queue.waitingFrom, queue.take()?.seq, queue.waitingFrom]).toEqual([
      5, 6, 7, 6,
    ]);
    expect([queue.take()?.seq, queue.waitingFrom]).toEqual([6, Infinity]);
  });

  test('enforces its rate limit after a burst', () => {
    let now = 0;
    const queue = new StreamQueue(() => now);
    for (let seq = 1; seq <= 400; seq += 1) queue.push({ seq, event: event(`/${seq}`) });
    const burst = drained(queue).length;
    now = 1_000;
    expect(drained(queue)).toHaveLength(eventsPerSecondMax);
    expect(burst).toBeLessThanOrEqual(eventsPerSecondMax);
    now = 60_000;
    expect(drained(queue).length).toBeLessThanOrEqual(burst);
  });

  test('drops the oldest events when full, and reports their count once', () => {
    const queue = new StreamQueue(() => 0);
    for (let seq = 1; seq <= waitingMax + 7; seq += 1) queue.push({ seq, event: event(`/${seq}`) });
    expect(queue.size).toBe(waitingMax);
    expect(queue.take()?.seq).toBe(8);
    expect(queue.takeDropped(true)).toEqual({ count: 7, reason: 'slow' });
    expect(queue.takeDropped(true)).toBeNull();
  });
});

test('a node target matches its znode and child list; a subtree matches descendants but no child lists', () => {
  const by = (targets: readonly WatchTarget[], path: string, kind?: ZnodeEvent['kind']) =>
    targetForEvent(new Map(targets.map((target) => [targetKey(target), target])), event(path, kind));
  const node = { path: '/a', mode: 'node' } as const;
  const subtree = { path: '/a', mode: 'subtree' } as const;
  const root = { path: '/', mode: 'subtree' } as const;
  expect(by([node], '/a', 'childrenChanged')).toBe(node);
  expect(by([node], '/a/b')).toBeNull();
  expect(by([subtree], '/a')).toBe(subtree);
  expect(by([subtree], '/a/b/c', 'created')).toBe(subtree);
  expect(by([subtree], '/a', 'childrenChanged')).toBeNull();
  expect(by([subtree], '/ab')).toBeNull();
  expect(by([root], '/x', 'deleted')).toBe(root);
  expect([by([root, subtree, node], '/a'), by([root, subtree, node], '/a/b')]).toEqual([node, subtree]);
});
