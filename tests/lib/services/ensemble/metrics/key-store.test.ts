import { expect, onTestFinished, test } from 'vitest';
import { pointsMax } from '@/lib/api/metrics';
import { dayMs, hourMs, minuteMs } from '@/lib/base/duration';
import { openDatabase } from '@/lib/services/core/databases/database';
import { KeyHistory } from '@/lib/services/ensemble/metrics/key-history';
import { keySeries, type KeyPoint } from '@/lib/services/ensemble/metrics/key-series';
import {
  keyPointsKeptMs,
  KeyStore,
  storedKeysMax,
  unviewedKeptMs,
} from '@/lib/services/ensemble/metrics/key-store';
import { readKeys } from '@/lib/services/ensemble/metrics/keys';
import { metricsMigrations } from '@/lib/store/schemas/metrics-schema';

const start = Date.UTC(2026, 10, 22, 12);
const pointOf = (at: number, value = 1): KeyPoint => ({ at, readings: [['zk1', value, 0, null]] });
const known = [pointOf(start)];

function open(migrations = metricsMigrations) {
  const db = openDatabase(':memory:', migrations);
  onTestFinished(() => db.close());
  return { db, store: new KeyStore(db) };
}

/** Returns the history of a console that sampled every 10 s in a range. The counter grows by 2 a second. */
function historyOf(from: number, to: number): KeyHistory {
  const history = new KeyHistory(() => 1_048_576);
  for (let at = from; at <= to; at += 10_000) {
    const read = () => new Map([['commit_count', String((at - start) / 500)]]);
    history.add(at, new Map([['zk1', { at, read }]]));
  }
  return history;
}

function chartOf(store: KeyStore, history: KeyHistory, now: number) {
  const view = { from: start, to: now, members: [{ name: 'zk1', series: {} }], sampleEveryMs: 10_000 };
  return readKeys({ cluster: 'main', history, store, now }, { key: 'zk_commit_count' }, view, true).key!;
}

test('a database of the release before gets the tables, and keeps its rows', () => {
  const before = metricsMigrations.findIndex((statements) => statements.includes('chartedKeys'));
  const { db, store } = open(metricsMigrations.slice(0, before));
  db.exec("INSERT INTO recoveryStates VALUES ('main', '{}')");
  // A database that fails leaves the chart to memory.
  expect(chartOf(store, historyOf(start, start), start)).toMatchObject({ isStored: false, times: [start] });
  for (const statements of metricsMigrations.slice(before)) db.exec(statements);
  expect(store.points(store.view('main', 'learners', start, known)!, start, start)).toEqual(known);
  expect(db.prepare('SELECT cluster FROM recoveryStates').all()).toMatchObject([{ cluster: 'main' }]);
});

test('the first view stores each minute in memory, and a later console continues after a gap', () => {
  const { store } = open();
  chartOf(store, historyOf(start, start + 2 * minuteMs), start + 2 * minuteMs);
  const later = start + 10 * minuteMs;
  const { since, times, members } = chartOf(store, historyOf(later, later + 10_000), later + 10_000);
  expect(since).toBe(start);
  expect(times.map((at) => (at - start) / 1_000)).toEqual([0, 60, 120, 180, 600, 610]);
  expect(members[0]).toMatchObject({
    values: [0, 120, 240, null, 1_200, 1_220],
    rates: [null, 2, 2, null, null, 2],
  });
});

test('a long range keeps peaks, gaps and the mean rate', () => {
  const minutes = Array.from({ length: 1_440 }, (_, minute) => minute).filter(
    (one) => one < 600 || one >= 660,
  );
  const seriesOf = (key: string, valueOf: (minute: number) => number) => {
    const points = minutes.map((minute) => pointOf(start + minute * minuteMs, valueOf(minute)));
    const { times, members } = keySeries(key, points, ['zk1'], {
      from: start,
      to: start + dayMs,
      gapMs: 150_000,
    });
    expect(times.length).toBeLessThanOrEqual(pointsMax);
    return { times, ...members[0]! };
  };
  const { times, values } = seriesOf('learners', (minute) => (minute === 100 ? 9 : 2));
  expect(times[values.indexOf(9)]).toBe(start + 99 * minuteMs);
  expect(values[times.indexOf(start + 630 * minuteMs)]).toBeNull();
  expect(new Set(seriesOf('commit_count', (minute) => minute * 180).rates)).toEqual(new Set([3, null]));
});

test.each([
  ['of one cluster', storedKeysMax.cluster, () => 'main'],
  ['of all clusters', storedKeysMax.all, (index: number) => `c${index}`],
])('at the limit %s, only a key that nobody viewed for a day makes room', (_, limit, clusterOf) => {
  const { db, store } = open();
  const view = (index: number, now: number) => store.view(clusterOf(index), `key${index}`, now, known);
  const ids = Array.from({ length: limit }, (_, index) => view(index, start + index)!);
  expect(view(limit, start + dayMs - 1)).toBeNull();
  expect(view(0, start + dayMs)).toBe(ids[0]);
  expect(view(limit, start + dayMs + hourMs)).not.toBeNull();
  store.add(ids[1]!, pointOf(start + minuteMs));
  expect(ids.filter((id) => store.since(id) === null)).toEqual([ids[1]]);
  expect(db.prepare('SELECT id FROM chartedKeys').all()).toHaveLength(limit);
});

test('old and future points are pruned, and so is a key that nobody views', () => {
  const { store } = open();
  const id = store.view('main', 'learners', start, known)!;
  const now = start + keyPointsKeptMs + 1;
  for (const at of [now - hourMs, now + hourMs]) store.add(id, pointOf(at));
  store.prune(now);
  expect(store.points(id, 0, now + dayMs)).toEqual([pointOf(now - hourMs)]);
  store.add(id, pointOf(start + unviewedKeptMs));
  store.prune(start + unviewedKeptMs + 1);
  expect([store.keys('main'), store.since(id)]).toEqual([[], null]);
});
