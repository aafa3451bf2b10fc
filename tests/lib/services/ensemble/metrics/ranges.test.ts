import { expect, onTestFinished, test } from 'vitest';
import { chartsQuery, windowOf, type ChartsQuery } from '@/lib/api/metrics';
import { dayMs, minuteMs } from '@/lib/base/duration';
import { openDatabase } from '@/lib/services/core/databases/database';
import type { Sample } from '@/lib/services/ensemble/metrics/fields';
import { readMetrics } from '@/lib/services/ensemble/metrics/metrics';
import { SampleStore } from '@/lib/services/ensemble/metrics/sample-store';

const start = Date.UTC(2026, 10, 22, 12, 0, 3);
const now = start + 2 * minuteMs;

/** Reads a cluster that has been sampled for two minutes. Each sample has one more znode than the previous one. */
async function read(query: ChartsQuery, more: Sample = {}, shared: readonly string[] = []) {
  const db = openDatabase(':memory:');
  onTestFinished(() => void db.close());
  const rows = Array.from({ length: 12 }, (_, index) => ({
    at: start + index * 10_000,
    member: 'zk1:2181',
    sample: { znodes: index, watches: 1, ...more },
  }));
  new SampleStore(db).add('main', rows);
  const cluster = { id: 'main', members: [{ host: 'zk1', port: 2181 }] };
  const reply = await readMetrics(db, cluster, query, { now, sampleEveryMs: 10_000 }, shared);
  return { ...reply, series: reply.members[0]!.series };
}

test('fitting a week to a new cluster returns every sample from the first one', async () => {
  expect((await read({ range: '7d' })).from).toBe(now - 7 * dayMs);
  expect((await read({ range: '7d', fit: 'true' })).series.znodes).toEqual([
    0,
    1,
    2,
    3,
    4,
    5,
    6,
    7,
    8,
    9,
    10,
    11,
    null,
  ]);
});

test('a range before the first sample is not fitted', async () => {
  expect((await read({ range: '5m', to: start - 1, fit: 'true' })).from).toBe(start - 1 - 5 * minuteMs);
});

test('from overrides the range, and series selects the returned series', async () => {
  const zoomed = await read({ range: '7d', from: start + 15_000, to: start + 45_000, series: 'znodes' });
  expect(zoomed.series).toEqual({ znodes: [2, 3, 4] });
  expect((await read({ range: '5m', series: '' })).series).toEqual({});
});

test('an empty, reversed or too long range and an unknown series are rejected', () => {
  for (const from of [now, now + 1, now - 30 * dayMs - 1])
    expect(() => windowOf({ range: '5m', from }, now)).toThrow('from must be before to');
  expect(chartsQuery.safeParse({ series: 'znodes,nothing' }).success).toBe(false);
});

test('a quiet member has its stored percentiles and every reported series, unless the query is sparse', async () => {
  const quiet = { updateCount: 3, updateP99: 9, readCount: 0, readP50: 0, ownRequests: 5 };
  const query = { range: '5m', fit: 'true', series: 'updateP99,readP50,connections,ephemerals' } as const;
  const { series, times } = await read(query, quiet);
  expect(series).toEqual({
    updateP99: [...Array(12).fill(9), null],
    readP50: [...Array(12).fill(0), null],
    connections: times.map(() => null),
  });
  expect((await read({ ...query, sparse: 'true' }, quiet)).series).toEqual({});
});

test('a shared address has nulls for the series of single members, unless the query is sparse', async () => {
  const { series, times } = await read({ range: '5m' }, {}, ['zk1:2181']);
  const nulls = times.map(() => null);
  expect(series).toMatchObject({ connections: nulls, receivedPerSecond: nulls, updateP99: nulls });
  expect(series.znodes).toContain(11);
  const sparse = await read({ range: '5m', sparse: 'true' }, {}, ['zk1:2181']);
  expect(Object.keys(sparse.series).sort()).toEqual(['watches', 'znodes']);
});
