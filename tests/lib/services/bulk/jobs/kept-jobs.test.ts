import { expect, test } from 'vitest';
import { JournalForecast } from '@/lib/services/bulk/jobs/checks/journal-forecast';
import { JobStore, type JobRecord } from '@/lib/services/bulk/jobs/store/job-store';
import { PlanBuilder } from '@/lib/services/bulk/jobs/planning/plan';
import { openDatabase } from '@/lib/services/core/databases/database';
import { journalMigrations } from '@/lib/store/schemas/journal-schema';

const nowhere = { add: () => undefined, remove: () => undefined };
const { facts } = new PlanBuilder(nowhere, () => false);
const jobOf = (id: string, at: number, more: Partial<JobRecord> = {}): JobRecord => ({
  id,
  cluster: 'c',
  kind: 'deleteTree',
  path: '/x',
  state: 'planned',
  at,
  facts,
  actor: null,
  head: null,
  error: null,
  ...more,
});

test('keeps a finished job, however many plans and short jobs were added while it ran', () => {
  const store = new JobStore(openDatabase(':memory:', journalMigrations));
  const long = jobOf('long', 1, { head: 1, state: 'running' });
  store.put(long);
  for (let index = 0; index < 100; index += 1) {
    store.put(jobOf(`plan${index}`, 2 + index));
    store.put(jobOf(`short${index}`, 2 + index, { head: 2 + index, state: 'done' }));
  }
  store.put({ ...long, state: 'done' });
  expect(store.get('long')).toMatchObject({ state: 'done' });
  expect(store.list('c', 1_000)).toHaveLength(60);
});

test('the jobs and plans of one cluster do not displace those of another', () => {
  const db = openDatabase(':memory:', journalMigrations);
  const store = new JobStore(db);
  store.put(jobOf('ran', 1, { cluster: 'quiet', head: 1, state: 'done' }));
  store.put(jobOf('planned', 2, { cluster: 'quiet' }));
  for (let index = 0; index < 31; index += 1) {
    store.put(jobOf(`plan${index}`, 3 + index));
    store.put(jobOf(`short${index}`, 3 + index, { head: 3 + index, state: 'done' }));
  }
  expect([store.get('plan0'), store.get('short0')]).toEqual([null, null]);

  db.exec("UPDATE jobs SET items = CASE cluster WHEN 'quiet' THEN 5 ELSE 2000000 END");
  store.put(jobOf('short30', 40, { head: 33, state: 'done' }));
  expect(store.list('c', 100).map(({ id }) => id)).toEqual(['short30']);
  expect(store.list('quiet', 100).map(({ id }) => id)).toEqual(['planned', 'ran']);
});

test('jobs from a clock that was ahead do not displace new ones', () => {
  const db = openDatabase(':memory:', journalMigrations);
  const store = new JobStore(db, () => 2 ** 50);
  for (let index = 0; index < 30; index += 1) store.put(jobOf(`ahead${index}`, index));
  db.exec(`UPDATE jobs SET ended = ${2 ** 51}`);
  store.put(jobOf('new', 31));
  expect([store.get('new')?.id, store.get('ahead0')]).toEqual(['new', null]);
});

test('finds rare items in a large plan', async () => {
  const store = new JobStore(openDatabase(':memory:', journalMigrations));
  const counters = [7, 2_000, 2_001, 4_499];
  const itemOf = (seq: number) => ({ cluster: 'c', path: `/${seq}`, args: {}, seq });
  store.put(jobOf('large', 1));
  store.items.add(
    'large',
    Array.from({ length: 4_500 }, (_, seq) =>
      counters.includes(seq) ? { ...itemOf(seq), op: 'counter' } : { ...itemOf(seq), op: 'create' },
    ),
  );
  const page = async (after: number, limit: number) =>
    (await store.items.pageOf('large', 'counter', { after, limit })).map(({ seq }) => seq);
  expect([await page(-1, 10), await page(7, 2), await page(4_499, 2)]).toEqual([
    counters,
    [2_000, 2_001],
    [],
  ]);
  expect(await store.items.hasAnywhere('large', 'c', '/4499')).toBe(true);
  expect(await store.items.hasAnywhere('large', 'c', '/4500')).toBe(false);
});

test('a plan reports whether the history can store what it deletes', () => {
  const forecast = new JournalForecast();
  const remove = (count: number) =>
    Array.from({ length: count }, () =>
      forecast.add({ cluster: 'c', op: 'delete', path: '/x', args: {} }, -250_000),
    ).at(-1);
  expect(remove(1_500)).toMatchObject({ isTooLarge: false });
  expect(remove(200)).toMatchObject({ isTooLarge: true });
});

test('the larger a job, the less of each znode is kept', () => {
  const keptOf = (items: number, bytes: number) => {
    const forecast = new JournalForecast();
    let undo = null;
    for (let index = 0; index < items; index += 1)
      undo = forecast.add({ cluster: 'c', op: 'delete', path: '/x', args: {} }, -bytes);
    return undo?.kept;
  };
  expect(keptOf(100_000, 10)).toBe('all');
  expect(keptOf(100_000, 10_000)).toBe('versions');
  expect(keptOf(1_000_000, 10)).toBe('names');
  expect(keptOf(2_000_000, 10)).toBe('nothing');
});

test('sweep deletes only the items of jobs that no longer exist', async () => {
  const db = openDatabase(':memory:', journalMigrations);
  const store = new JobStore(db);
  const itemsOf = (count: number) =>
    Array.from(
      { length: count },
      (_, seq) => ({ cluster: 'c', op: 'delete', path: `/${seq}`, args: {}, seq }) as const,
    );
  store.put(jobOf('kept', 1));
  store.items.add('kept', itemsOf(3));
  store.items.add('gone', itemsOf(2_500));
  await store.sweeper.sweep();
  expect(db.prepare('SELECT job, count(*) AS items FROM jobItems GROUP BY job').all()).toEqual([
    { job: 'kept', items: 3 },
  ]);
  expect(store.counts('kept')).toMatchObject({ items: 3, done: 0, faults: 0 });
  store.items.settle('kept', [
    { seq: 0, fault: null },
    { seq: 1, fault: { code: 'NOAUTH', message: '' } },
  ]);
  // A new store reads the same counts, as after a restart of the console.
  expect(new JobStore(db).counts('kept')).toMatchObject({ items: 3, done: 1, faults: 1 });
  db.close();
});
