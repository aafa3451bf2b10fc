import { expect, test } from 'vitest';
import { stages, stageSize } from '@/lib/services/bulk/jobs/items/item';
import { JobStore } from '@/lib/services/bulk/jobs/store/job-store';
import { journalMigrations } from '@/lib/store/schemas/journal-schema';
import { openDatabase } from '@/lib/services/core/databases/database';

test('finds the next and the failed items through an index, without scanning the job', () => {
  const db = openDatabase(':memory:', journalMigrations);
  const store = new JobStore(db).items;
  const item = { cluster: 'c', op: 'delete', args: {} } as const;
  store.add(
    'job',
    [0, 1, 2].map((seq) => ({ ...item, path: `/n${seq}`, seq })),
  );
  store.settle('job', [
    { seq: 0, fault: null },
    { seq: 1, fault: { code: 'NOAUTH', message: 'refused' } },
  ]);
  const asked: string[] = [];
  const prepare = db.prepare.bind(db);
  db.prepare = (sql: string) => {
    asked.push(sql);
    return prepare(sql);
  };
  expect(store.next('job', 10, 1_000).map(({ path }) => path)).toEqual(['/n2']);
  expect(store.faults('job', 10)).toEqual([
    { op: 'delete', path: '/n1', code: 'NOAUTH', message: 'refused' },
  ]);
  const plans = asked.map(
    (sql) => prepare(`EXPLAIN QUERY PLAN ${sql}`).all('job', 10) as { detail: string }[],
  );
  expect(plans).toHaveLength(3);
  for (const steps of plans) {
    const [step, ...more] = steps.filter(({ detail }) => !detail.includes('(subquery-1)'));
    expect(step?.detail).toContain('jobItemsByState (job=? AND state=?');
    expect(more).toEqual([]);
  }
  db.close();
});

test('limits the next items by size, but always returns at least one', () => {
  const db = openDatabase(':memory:', journalMigrations);
  const store = new JobStore(db).items;
  const sizes = [300, 10, 20, 30, null, 40];
  store.add(
    'job',
    sizes.map((size, seq) => ({
      cluster: 'c',
      op: 'create',
      path: `/n${seq}`,
      args: {},
      seq,
      data: size === null ? null : Buffer.alloc(size),
    })),
  );
  const next = (limit: number, bytes: number): number[] => {
    const items = store.next('job', limit, bytes);
    store.settle(
      'job',
      items.map(({ seq }) => ({ seq, fault: null })),
    );
    return items.map(({ seq }) => seq);
  };
  expect([next(10, 60), next(10, 60), next(1, 60), next(10, 60), next(10, 60)]).toEqual([
    [0],
    [1, 2, 3, 4],
    [5],
    [],
    [],
  ]);
  db.close();
});

test('pages items by operation, also in a plan with a single stage', async () => {
  const db = openDatabase(':memory:', journalMigrations);
  const store = new JobStore(db).items;
  const item = (op: 'create' | 'set' | 'delete', seq: number) => ({
    cluster: 'c',
    op,
    path: `/${op}${seq % stageSize}`,
    args: {},
    seq,
  });
  const deletes = stages.delete * stageSize;
  store.add('move', [
    item('create', 0),
    item('create', 1),
    item('delete', deletes + 7),
    item('delete', deletes + 8),
  ]);
  store.add('undo', [item('delete', 0), item('create', 1), item('delete', 2), item('set', 3)]);
  const pages = async (job: string, op: 'create' | 'set' | 'delete'): Promise<string[][]> => {
    const first = await store.pageOf(job, op, { limit: 1 });
    const rest = first[0] === undefined ? [] : await store.pageOf(job, op, { limit: 9, after: first[0].seq });
    return [first, rest].map((rows) => rows.map(({ path }) => path));
  };
  expect(await pages('move', 'create')).toEqual([['/create0'], ['/create1']]);
  expect(await pages('move', 'delete')).toEqual([['/delete7'], ['/delete8']]);
  expect(await pages('move', 'set')).toEqual([[], []]);
  expect(await pages('undo', 'delete')).toEqual([['/delete0'], ['/delete2']]);
  expect(await pages('undo', 'set')).toEqual([['/set3'], []]);
  db.close();
});
