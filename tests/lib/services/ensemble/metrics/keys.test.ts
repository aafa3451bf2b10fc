import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { pointsMax } from '@/lib/api/metrics';
import { hourMs, minuteMs } from '@/lib/base/duration';
import {
  reportedKeys,
  withDefaultNames,
  withoutAliases,
} from '@/lib/services/core/command-output/monitor-keys';
import { openDatabase } from '@/lib/services/core/databases/database';
import { KeyHistory } from '@/lib/services/ensemble/metrics/key-history';
import { kindOfKey } from '@/lib/services/ensemble/metrics/key-kinds';
import { keySeries } from '@/lib/services/ensemble/metrics/key-series';
import { KeyStore } from '@/lib/services/ensemble/metrics/key-store';
import { readKeys } from '@/lib/services/ensemble/metrics/keys';
import { counterNames } from '@/server/metrics/registry';

const start = Date.UTC(2026, 10, 22, 12);
const plenty = 100 * 1_048_576;
const gapMs = 2.5 * minuteMs;
const apache = reportedKeys(
  readFileSync('tests/lib/services/core/command-output/apache-3.8.0/standalone-mntr.txt', 'utf8'),
);

/** Adds a round with one member, which is down if there are no values. */
function add(history: KeyHistory, at: number, values?: Readonly<Record<string, number | string>>): void {
  const read = () => new Map(Object.entries(values ?? {}).map(([key, value]) => [key, String(value)]));
  history.add(at, new Map(values === undefined ? [] : [['zk1', { at, read }]]));
}

function seriesOf(history: KeyHistory, key: string) {
  const { times, members } = keySeries(key, history.points(key), ['zk1'], { from: 0, to: Infinity, gapMs });
  return { times, ...members[0]! };
}

describe('keys', () => {
  test('every number that Apache reports has a type', () => {
    const history = new KeyHistory(() => plenty);
    add(history, start, Object.fromEntries(apache));
    expect(history.keys().length).toBeGreaterThan(400);
    expect(history.keys()).not.toContain('version');
    expect(history.keys().filter((key) => kindOfKey(key) === 'unknown')).toEqual([]);
    expect(counterNames.filter((key) => kindOfKey(key) !== 'counter')).toEqual([]);
  });

  test.each([
    ['znode_count', 'gauge'],
    ['max_latency', 'gauge'],
    ['readlatency{quantile="0.99"}', 'gauge'],
    ['sum_x_quota_count_usage_per_namespace', 'gauge'],
    ['max_x_quota_exceeded_error_per_namespace', 'counter'],
    ['cnt_fsynctime', 'counter'],
    ['fsynctime_sum', 'counter'],
    ['something_new_count', 'unknown'],
  ])('%s has the type %s', (key, kind) => {
    expect(kindOfKey(key)).toBe(kind);
  });

  test('ignores a truncated line and alias names that the console derived', () => {
    expect([...reportedKeys('zk_a\t12\nzk_b\t3').keys()]).toEqual(['a']);
    const numbers = new Map([...apache].filter(([key]) => key !== 'version'));
    expect(withoutAliases(withDefaultNames(numbers))).toEqual(numbers);
  });
});

describe('the history', () => {
  test('a rate is the increase per second, and a gap across a restart, a reset or an outage', async () => {
    const step = fc.record({
      increase: fc.nat(1_000),
      event: fc.constantFrom('none', 'none', 'restart', 'reset', 'down'),
    });
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
        const history = new KeyHistory(() => plenty);
        let count = 0;
        let uptime = hourMs;
        let wasUp = false;
        const expected = steps.map(({ increase, event }, index) => {
          const before = count;
          count = event === 'reset' ? 0 : count + increase;
          uptime = event === 'restart' ? 1_000 : uptime + 10_000;
          add(
            history,
            start + index * 10_000,
            event === 'down' ? undefined : { commit_count: count, uptime },
          );
          const isKnown = wasUp && event !== 'down' && event !== 'restart' && count >= before;
          wasUp = event !== 'down';
          return isKnown ? (count - before) / 10 : null;
        });
        expect(seriesOf(history, 'commit_count').rates).toEqual(expected);
      }),
    );
  });

  test('a gauge has no rate, and a pause in sampling is a gap', () => {
    const history = new KeyHistory(() => plenty);
    for (const minute of [0, 1, 9]) add(history, start + minute * minuteMs, { learners: minute });
    expect(seriesOf(history, 'learners')).toMatchObject({
      values: [0, 1, null, 9],
      rates: [null, null, null, null],
    });
  });

  test('keeps six hours at one point per minute, and every round while a chart is open', () => {
    const history = new KeyHistory(() => plenty);
    const end = start + 8 * hourMs;
    for (let at = start; at <= end; at += 10_000) {
      if (at === end - minuteMs) history.noteView(at);
      add(history, at, { learners: 2 });
    }
    const { times } = seriesOf(history, 'learners');
    expect(history.since('learners')).toBe(end - 6 * hourMs + minuteMs);
    expect(times.slice(-9).map((at) => (end - at) / 1_000)).toEqual([180, 120, 60, 50, 40, 30, 20, 10, 0]);
  });

  test('a chart that stays open never has too many points', () => {
    const history = new KeyHistory(() => plenty);
    for (let at = start; at < start + 7 * hourMs; at += 10_000) {
      history.noteView(at);
      add(history, at, { learners: 2 });
    }
    expect(history.points('learners').length).toBeLessThanOrEqual(pointsMax);
  });

  test('an endless stream of per-znode keys shortens the history but displaces no other key', () => {
    const history = new KeyHistory(() => 2 * 1_048_576);
    for (let round = 0; round < 8; round += 1) {
      const named = Array.from({ length: 3_000 }, (_, index) => `cnt_n${round}-${index}_read_per_namespace`);
      add(history, start + round * minuteMs, {
        ...Object.fromEntries(named.map((key) => [key, 1])),
        learners: 2,
      });
    }
    expect(history.keys()).toHaveLength(2_000);
    const { times, values } = seriesOf(history, 'learners');
    expect(times.length).toBeLessThan(6);
    expect(new Set(values)).toEqual(new Set([2]));
    expect(history.since('learners')).toBe(times[0]);
  });

  test('drops rounds with future timestamps after the clock is set back', () => {
    const history = new KeyHistory(() => plenty);
    for (const at of [start, start + hourMs, start + 10_000]) add(history, at, { learners: 2 });
    expect(seriesOf(history, 'learners').times).toEqual([start, start + 10_000]);
  });
});

test('a caller with partial permissions gets the same response for per-znode and missing keys', () => {
  const key = 'zk_sum_services_write_per_namespace';
  const view = {
    from: start,
    to: start + minuteMs,
    members: [{ name: 'zk1', series: {} }],
    sampleEveryMs: 10_000,
  };
  const store = new KeyStore(openDatabase(':memory:'));
  const read = (values: readonly [string, string][], readsAll: boolean, cluster = 'main') => {
    const history = new KeyHistory(() => plenty);
    add(history, start, Object.fromEntries(values));
    return readKeys({ cluster, history, store, now: start }, { key, keys: 'true' }, view, readsAll);
  };
  expect(read([...apache], true).key).toMatchObject({
    since: start,
    isStored: true,
    members: [{ values: [4237] }],
  });
  const withoutZnodes = [...apache].filter(([name]) => !name.endsWith('_per_namespace'));
  expect(read([...apache], false)).toEqual(read(withoutZnodes, true, 'other'));
  expect(store.keys('other')).toEqual([]);
});
