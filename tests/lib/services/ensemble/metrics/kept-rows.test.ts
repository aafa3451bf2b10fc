import { expect, test } from 'vitest';
import { counterNames, findingNames, gaugeNames } from '@/lib/api/measures';
import { minuteMs } from '@/lib/base/duration';
import type { Sample, SampleRow } from '@/lib/services/ensemble/metrics/fields';
import { readMetrics } from '@/lib/services/ensemble/metrics/metrics';
import { coarseMs, SampleStore } from '@/lib/services/ensemble/metrics/sample-store';
import { SharedAnswers } from '@/lib/services/ensemble/metrics/shared-answers';
import { storedFields, storedSample, storedText } from '@/lib/services/ensemble/metrics/stored-sample';
import { openDatabase } from '@/lib/services/core/databases/database';
import { metricsMigrations } from '@/lib/store/schemas/metrics-schema';

const start = Date.UTC(2026, 10, 22, 12, 0, 0);
const member = 'zk1:2181';
const cluster = { id: 'main', members: [{ host: 'zk1', port: 2181 }] };
const row = (seconds: number, sample: Sample): SampleRow => ({ at: start + seconds * 1000, member, sample });

test('merges minute rows older than two days into five-minute rows, in resumable batches', async () => {
  const db = openDatabase(':memory:', metricsMigrations.slice(0, 6));
  const day = 86_400_000;
  const add = db.prepare('INSERT INTO minutes (cluster, member, at, fields) VALUES (?, ?, ?, ?)');
  // Rows in the format of older consoles.
  for (let minute = 0; minute < 3 * 1_440; minute += 1) {
    const countedAt = start + minute * minuteMs;
    const fields = { latencyMax: minute, packetsSent: minute * 10, znodes: minute % 5, countedAt };
    add.run('main', member, countedAt, JSON.stringify(fields));
  }
  for (const statements of metricsMigrations.slice(6)) db.exec(statements);
  const now = start + 3 * day;
  const count = () => (db.prepare('SELECT COUNT(*) AS n FROM minutes').get() as { n: number }).n;
  new SampleStore(db).coarsen(now);
  expect(count()).toBe(3 * 1_440 - 20 + 4);
  const store = new SampleStore(db);
  for (let round = 0; round < 80; round += 1) store.coarsen(now);
  expect(count()).toBe(2 * 1_440 + 1_440 / 5);
  expect(store.minutes('main', start, start + coarseMs)).toEqual([
    {
      at: start,
      member,
      sample: { latencyMax: 4, packetsSent: 40, znodes: 2, countedAt: start + 4 * minuteMs },
    },
    {
      at: start + coarseMs,
      member,
      sample: { latencyMax: 9, packetsSent: 90, znodes: 2, countedAt: start + 9 * minuteMs },
    },
  ]);
  const week = await readMetrics(db, cluster, { range: '7d' }, { now, sampleEveryMs: 10_000 });
  const { latencyMax = [], sentPerSecond = [] } = week.members[0]!.series;
  expect(Math.max(...latencyMax.map(Number))).toBe(3 * 1_440 - 1);
  const known = sentPerSecond.filter((value) => value !== null);
  expect(known).toHaveLength(3 * 48);
  for (const value of known) expect(value).toBeCloseTo(10 / 60, 6);
  db.close();
});

test('drops rows with future timestamps so that new rows are shown', () => {
  const db = openDatabase(':memory:');
  const store = new SampleStore(db);
  store.add('main', [row(86_400, { znodes: 1 })]);
  store.rollUp(start + 86_400_000 + 2 * minuteMs);
  store.add('main', [row(0, { znodes: 2 })]);
  store.prune(start + minuteMs);
  store.rollUp(start + minuteMs);
  expect(store.minutes('main', 0, Infinity)).toEqual([row(0, { znodes: 2 })]);
  db.close();
});

test('a sample round-trips through its compact form without field names', () => {
  const sample = Object.fromEntries(storedFields.map((field, index) => [field, index + 0.5])) as Sample;
  expect(storedSample(storedText(sample))).toEqual(sample);
  expect(storedSample(storedText({ znodes: 1 / 3 }))).toEqual({ znodes: 0.333 });
  expect(storedText({ znodes: 5 }).length).toBeLessThan(110);
  expect([...storedFields].sort()).toEqual(
    [...gaugeNames, ...findingNames, ...counterNames, 'ownRequests', 'countedAt', 'switchedAt'].sort(),
  );
});

test('caches a chart for all browsers until there are new rows', () => {
  const answers = new SharedAnswers<number>();
  let reads = 0;
  const open = (version: string) => answers.get('main 7d', version, () => (reads += 1));
  expect(Array.from({ length: 20 }, () => open('1')).every((answer) => answer === 1)).toBe(true);
  expect([open('2'), open('2'), reads]).toEqual([2, 2, 2]);
});
