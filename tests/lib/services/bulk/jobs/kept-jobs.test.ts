import { expect, test } from 'vitest';
import { JournalForecast } from '@/lib/services/bulk/jobs/journal-forecast';
import { JobStore, type JobRecord } from '@/lib/services/bulk/jobs/job-store';
import { PlanBuilder } from '@/lib/services/bulk/jobs/plan';
import { openDatabase } from '@/lib/services/core/databases/database';
import { journalMigrations } from '@/lib/store/schemas/journal-schema';

const nowhere = { add: () => undefined, remove: () => undefined };
const { facts } = new PlanBuilder(nowhere, () => false);
const jobOf = (id: string, at: number, more: Partial<JobRecord> = {}): JobRecord => ({
  ...{ id, cluster: 'c', kind: 'deleteTree', path: '/x', state: 'planned', at, facts },
  ...{ actor: null, head: null, error: null },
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

test('a plan reports whether the history can store what it deletes', () => {
  const plan = new PlanBuilder(nowhere, () => false);
  const remove = (bytes: number) => plan.add({ cluster: 'c', op: 'delete', path: '/x', args: {} }, -bytes);
  for (let index = 0; index < 1_500; index += 1) remove(250_000);
  expect(plan.facts.undo.isTooLarge).toBe(false);
  for (let index = 0; index < 200; index += 1) remove(250_000);
  expect(plan.facts.undo).toMatchObject({ isTooLarge: true });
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
  await store.items.sweep();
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
