import { expect, test } from 'vitest';
import { upToDateLagMsMax, LeaderLag } from '@/server/recorder/lag';

/**
 * Whether the recorder stays connected or disconnects, over a simulated link. Each step is 100 ms, and the recorder
 * ticks once a second.
 */

interface Link {
  /** Bytes per second. */
  readonly writes: number;
  readonly carries: (second: number) => number;
  /** The recorder's process does not run. */
  readonly isStalled?: (second: number) => boolean;
}

function follow({ writes, carries, isStalled = () => false }: Link, seconds: number) {
  const lag = new LeaderLag(0);
  lag.synced();
  const answersAt: number[] = [];
  let queued = 0;
  let delivered = 0;
  let longestQueueSeconds = 0;
  let longestUnnoticedSeconds = 0;
  for (let nowMs = 100; nowMs <= seconds * 1000; nowMs += 100) {
    queued += writes / 10;
    longestQueueSeconds = Math.max(longestQueueSeconds, (queued - delivered) / writes);
    if (isStalled(nowMs / 1000)) continue;
    const bytes = Math.min(queued - delivered, carries(nowMs / 1000) / 10);
    delivered += bytes;
    if (bytes > 0) lag.onData(bytes, nowMs);
    for (; answersAt.length > 0 && answersAt[0]! <= delivered && bytes > 0; answersAt.shift()) lag.answered();
    if (lag.behindMs(nowMs) <= upToDateLagMsMax)
      longestUnnoticedSeconds = Math.max(longestUnnoticedSeconds, (queued - delivered) / writes);
    if (nowMs % 1000 !== 0) continue;
    if (lag.dropReason !== null) return { hasLeft: true, longestQueueSeconds, longestUnnoticedSeconds };
    if (lag.takeProbe(nowMs)) answersAt.push(queued);
  }
  return { hasLeft: false, longestQueueSeconds, longestUnnoticedSeconds };
}

const writes = 1_000_000;

test.each([0.01, 0.2, 0.5, 0.9])('disconnects from a link that carries only %s of the writes', (share) => {
  const result = follow({ writes, carries: () => writes * share }, 600);
  expect(result.hasLeft).toBe(true);
  expect(result.longestQueueSeconds).toBeLessThanOrEqual(12);
  expect(result.longestUnnoticedSeconds).toBeLessThanOrEqual(4);
});

test.each<[string, Omit<Link, 'writes'>]>([
  ['a link that just keeps up', { carries: () => writes }],
  ['a link that is slow for 5 s', { carries: (second) => (second % 60 < 5 ? writes / 10 : writes * 2) }],
  ['a silence of 20 s', { carries: (second) => (second > 10 && second < 30 ? 0 : writes * 20) }],
  [
    'its own stall of 20 s',
    { carries: () => writes * 20, isStalled: (second) => second > 10 && second < 30 },
  ],
])('stays connected despite %s', (_name, link) => {
  expect(follow({ writes, ...link }, 600).hasLeft).toBe(false);
});

test('a silent leader gets one probe, and the recorder does not count as up to date', () => {
  const lag = new LeaderLag(0);
  lag.synced();
  expect([1000, 2000, 3000].map((nowMs) => lag.takeProbe(nowMs))).toEqual([true, false, false]);
  expect(lag.behindMs(6000)).toBe(5000);
});

test.each([
  { name: 'slow, with large writes', speed: 300e3, perSecond: 75, proposalBytes: 20_000, leftAt: 24 },
  {
    name: 'slow, with writes of unknown size',
    speed: 300e3,
    perSecond: 75,
    proposalBytes: null,
    leftAt: 106,
  },
  { name: 'slow, with small writes', speed: 300e3, perSecond: 75, proposalBytes: 200, leftAt: null },
  { name: 'slow, without reports', speed: 300e3, perSecond: null, proposalBytes: null, leftAt: 121 },
  { name: 'fast, with large writes', speed: 20e6, perSecond: 75, proposalBytes: 20_000, leftAt: null },
])(
  'decides whether to abort a ten-minute sync that is $name',
  ({ speed, perSecond, proposalBytes, leftAt }) => {
    const lag = new LeaderLag(0);
    const seconds = Array.from({ length: 600 }, (_, index) => index + 1);
    const found = seconds.find((second) => {
      lag.onData(speed, second * 1000);
      if (perSecond !== null) lag.observe({ zxid: (7n << 32n) + BigInt(second * perSecond), proposalBytes });
      return lag.dropReason !== null;
    });
    expect(found ?? null).toBe(leftAt);
  },
);

test('a new epoch does not count as billions of writes', () => {
  const lag = new LeaderLag(0);
  for (let second = 1; second <= 30; second += 1) {
    lag.onData(1000, second * 1000);
    lag.observe({ zxid: BigInt(second) << 32n, proposalBytes: 100 });
  }
  expect(lag.dropReason).toBeNull();
});
