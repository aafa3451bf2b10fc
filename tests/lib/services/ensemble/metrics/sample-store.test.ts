import { statSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { dayMs, minuteMs } from '@/lib/base/duration';
import { openDatabase } from '@/lib/services/core/databases/database';
import { flushWrites } from '@/lib/services/core/databases/write-batch';
import { mergeMinutes, type Sample, type SampleRow } from '@/lib/services/ensemble/metrics/fields';
import { SampleStore } from '@/lib/services/ensemble/metrics/sample-store';
import { storedFields, storedText } from '@/lib/services/ensemble/metrics/stored-sample';
import { metricsMigrations } from '@/lib/store/schemas/metrics-schema';
import { removeDir, tempDir } from '../../../../support/temp';

const start = Date.UTC(2026, 10, 22, 12);
const clusters = ['a', 'b', '7'];
const time = fc.integer({ min: 0, max: 4 * minuteMs }).map((ms) => start + ms);
const entries = fc.uniqueArray(
  fc.record({
    cluster: fc.constantFrom(...clusters),
    member: fc.constantFrom('zk1:2181', 'zk2:2181'),
    at: time,
    znodes: fc.nat(1_000).map((count) => count * 720_720),
    state: fc.constantFrom('migrated', 'stored', 'queued'),
  }),
  { selector: ({ at }) => at, maxLength: 16, size: 'max' },
);

test('migrated, stored and queued samples are read as one list, before and after rolling up', async () => {
  await fc.assert(
    fc.property(entries, time, time, (all, from, to) => {
      const rowOf = ({ at, member, znodes }: (typeof all)[number]): SampleRow => ({
        at,
        member,
        sample: { znodes },
      });
      const db = openDatabase(':memory:', metricsMigrations.slice(0, 6));
      const insert = db.prepare('INSERT INTO samples (cluster, member, at, fields) VALUES (?, ?, ?, ?)');
      for (const { cluster, member, at, znodes } of all.filter(({ state }) => state === 'migrated'))
        insert.run(cluster, member, at, storedText({ znodes }));
      for (const statements of metricsMigrations.slice(6)) db.exec(statements);
      const store = new SampleStore(db);
      for (const one of all)
        if (one.state !== 'migrated')
          store[one.state === 'stored' ? 'add' : 'addLater'](one.cluster, [rowOf(one)]);
      const rowsOf = (id: string) =>
        all
          .filter(({ cluster }) => cluster === id)
          .sort((left, right) => left.at - right.at)
          .map(rowOf);
      for (const flush of [() => undefined, () => flushWrites(db)]) {
        flush();
        for (const id of clusters) {
          expect(store.samples(id, from, to)).toEqual(rowsOf(id).filter(({ at }) => at >= from && at <= to));
          expect(store.oldest(id)).toBe(rowsOf(id)[0]?.at ?? null);
        }
      }
      store.rollUp(to);
      for (const id of clusters)
        expect(new Set(store.minutes(id, 0, Infinity))).toEqual(new Set(mergeMinutes(rowsOf(id))));
      db.close();
    }),
    { seed: 46, numRuns: 40 },
  );
});

test('queued samples are stored within seconds', async () => {
  vi.useFakeTimers({ now: start });
  onTestFinished(() => void vi.useRealTimers());
  const db = openDatabase(':memory:');
  new SampleStore(db).addLater('a', [{ at: start, member: 'zk1:2181', sample: { znodes: 1 } }]);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(db.prepare('SELECT COUNT(*) AS n FROM samples').get()).toMatchObject({ n: 1 });
  db.close();
});

test('a fleet writes less than 25 bytes per value, also when old samples expire', async () => {
  const folder = await tempDir('sample-bytes');
  onTestFinished(() => removeDir(folder));
  const db = openDatabase(`${folder}/metrics.db`);
  const store = new SampleStore(db);
  // Most fields are small numbers, and some are counters.
  const sample: Sample = Object.fromEntries(
    storedFields.map((field, index) => [field, index % 3 === 0 ? 1_234_567_890 : 12]),
  );
  Object.assign(sample, { readProbeMs: 0.2, syncProbeMs: 0.4, writeProbeMs: 2.5, networkMs: 0.3 });
  Object.assign(sample, { ownConnections: 2, ownRequests: 1_234_567 });
  const fleet = 100;
  const rounds = 18;
  const run = (from: number): void => {
    // A console prunes every minute, which also allows new samples to replace expired ones.
    store.prune(from - 10_000);
    for (let at = from; at < from + rounds * 10_000; at += 10_000) {
      for (let index = 0; index < fleet; index += 1)
        store.addLater(
          `c${index}`,
          [1, 2, 3].map((member) => ({ at, member: `zk${member}.c${index}:2181`, sample })),
        );
      flushWrites(db);
      if (at % minuteMs !== 50_000) continue;
      store.prune(at);
      store.rollUp(at + 10_000);
    }
  };
  run(start);
  db.exec('PRAGMA wal_autocheckpoint = 0; PRAGMA wal_checkpoint(TRUNCATE)');
  const sizeBefore = statSync(`${folder}/metrics.db`).size;
  run(start + dayMs);
  const logged = statSync(`${folder}/metrics.db-wal`).size;
  db.exec('PRAGMA wal_checkpoint(TRUNCATE)');
  // A checkpoint writes each page of the file at most once.
  const written = logged + Math.max(sizeBefore, statSync(`${folder}/metrics.db`).size);
  expect(written / (fleet * 3 * rounds * storedFields.length)).toBeLessThan(25);
  db.close();
});
