import { expect, test } from 'vitest';
import { compareMembers } from '@/lib/services/health/what-changed/compare';
import { figuresOf } from '@/lib/services/health/what-changed/figures';
import type { Random } from '../../../../sim/random';
import { forSeeds } from '../diagnosis/readings-model';

const stepMs = 10_000;
const count = 120;
const range = { from: 900_000, to: count * stepMs };

/** The usual level, or increase per interval, of each key. */
const levels = { znode_count: 200_000, watch_count: 900, num_alive_connections: 60, some_new_queue: 40 };
const rises = {
  cnt_updatelatency: 300,
  sum_updatelatency: 6_000,
  response_bytes: 900_000,
  stale_sessions_expired: 0,
  cnt_orders_write_per_namespace: 200,
  stale_replies: 100,
  some_new_counter: 500,
};
const keys = [...Object.keys(levels), ...Object.keys(rises), 'uptime', 'max_latency'];
const indexes = new Map(keys.map((key, index) => [key, index]));

/** Noisy members with single outliers, a tree that grows steadily, and a restart. `fault` changes one value of zk1. */
function membersOf(
  random: Random,
  fault: (key: string, value: number, at: number) => number = (_, value) => value,
) {
  return ['zk0', 'zk1', 'zk2'].map((member) => {
    const restartAt = random.int(1, 3 * count);
    let totals: Record<string, number> = {};
    const readings = Array.from({ length: count + 1 }, (_, index) => {
      const at = index * stepMs;
      const outlier = index % 9 === 4 && random.chance(0.3) ? 30 : 1;
      const noisy = (key: string, usual: number) => {
        const value =
          key === 'znode_count' ? usual + index * 100 : usual * (0.85 + random.next() * 0.3) * outlier;
        return member === 'zk1' ? fault(key, value, at) : value;
      };
      if (index === restartAt) totals = {};
      for (const [key, usual] of Object.entries(rises)) totals[key] = (totals[key] ?? 0) + noisy(key, usual);
      totals['uptime'] = (totals['uptime'] ?? (index === 0 ? 1e6 : -stepMs / 2)) + stepMs;
      const known = Object.entries(levels).map(([key, usual]) => noisy(key, usual));
      return { at, indexes, values: [...known, ...Object.values(totals), index * 50] };
    });
    return { member, sources: [readings] };
  });
}

function compare(...args: Parameters<typeof compareMembers>) {
  const steps = compareMembers(...args);
  for (let step = steps.next(); ; step = steps.next()) if (step.done === true) return step.value;
}

test('reports no change for noise, single outliers, steady growth and restarts', () => {
  forSeeds(50, (random, seed) => {
    const { changes, baseline, compared } = compare(membersOf(random), range, true);
    expect({ changes, baseline, compared }, seed).toEqual({
      changes: [],
      baseline: { from: 0, to: range.from },
      compared: 11,
    });
  });
});

test('reports the changed metric with its member, start time and previous value', () => {
  const faults = [
    ['watch_count', 'Client watches', 900, (value: number) => value * 6],
    ['znode_count', 'Znodes', 204_500, (value: number) => value + 50_000],
    ['num_alive_connections', 'Connections', 60, () => 3],
    ['sum_updatelatency', 'Write latency', 20, (value: number) => value * 20],
    ['response_bytes', 'Data sent to clients', 90_000, (value: number) => value * 9],
    ['stale_sessions_expired', 'Expired sessions', 0, () => 1],
    ['cnt_orders_write_per_namespace', 'Writes below /orders', 20, () => 0],
    ['stale_replies', undefined, 10, (value: number) => value * 8],
    ['some_new_queue', undefined, 40, (value: number) => value * 8],
  ] as const;
  forSeeds(50, (random, seed) => {
    const [key, name, usual, change] = random.pick(faults);
    const from = random.int(92, 110) * stepMs;
    const until = from + random.int(5, 30) * stepMs;
    const members = membersOf(random, (one, value, at) =>
      one === key && at >= from && at < until ? change(value) : value,
    );
    const { changes } = compare(members, range, true);
    expect(changes, seed).toMatchObject([{ key: `zk_${key}`, members: ['zk1'] }]);
    const [{ name: shown, before, at }] = changes as [(typeof changes)[0]];
    expect(shown?.en, seed).toBe(name);
    expect(Math.abs(before - usual), seed).toBeLessThanOrEqual(usual * 0.1);
    expect(at - from, seed).toBeGreaterThanOrEqual(-2 * stepMs);
    expect(at - from, seed).toBeLessThanOrEqual(2 * stepMs);
    expect(JSON.stringify(compare(members, range, false)), seed).not.toContain('orders');
  });
});

test('uses the start of the range as baseline without earlier readings, and none with too few readings', () => {
  forSeeds(1, (random) => {
    const members = membersOf(random, (key, value, at) =>
      key === 'watch_count' && at > 600_000 ? 9_000 : value,
    );
    expect(compare(members, { ...range, from: -1 }, true)).toMatchObject({
      baseline: { from: 0, to: 300_000 },
      changes: [{ key: 'zk_watch_count', after: 9_000 }],
    });
    const few = members.map(({ member, sources }) => ({ member, sources: [sources[0]!.slice(0, 3)] }));
    expect(compare(few, range, true)).toMatchObject({ baseline: null, changes: [] });
  });
});

test('maps the keys of PrometheusMetricsProvider to the same metric names', () => {
  const reported = [
    'fsynctime_sum',
    'fsynctime_count',
    'fsynctime{quantile="0.5"}',
    'znode_count',
    'response_bytes_total',
    'write_per_namespace_sum{key="a"}',
    'write_per_namespace_count{key="a"}',
  ];
  expect(figuresOf(new Set(reported)).map(({ name, per, znode }) => [name, per ?? znode])).toEqual([
    ['sum_fsynctime', 'fsynctime_count'],
    ['znode_count', undefined],
    ['response_bytes', undefined],
    ['bytesWrittenBelow', 'a'],
    ['writesBelow', 'a'],
  ]);
});
