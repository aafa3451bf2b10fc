import { expect, test } from 'vitest';
import { changesQuery } from '@/lib/api/changes';
import { JournalStore } from '@/lib/services/core/journal/journal-store';
import { JobStore } from '@/lib/services/bulk/jobs/store/job-store';
import { SampleStore } from '@/lib/services/ensemble/metrics/sample-store';
import { openDatabase } from '@/lib/services/core/databases/database';
import { removeDir, tempDir } from '../../../../support/temp';
import { journalMigrations } from '@/lib/store/schemas/journal-schema';
import { metricsMigrations } from '@/lib/store/schemas/metrics-schema';
import { readTimeline } from '@/lib/services/health/timeline/timeline';

/** Databases with the schema and rows of the first release. */
const firstJournal = 3;
const firstFacts = {
  roots: 1,
  read: 1,
  ops: { create: 0, set: 0, acl: 0, delete: 1 },
  unchanged: 0,
  bytes: 1,
  ephemeralCount: 0,
  ephemerals: [],
  leftCount: 0,
  left: [],
  refusedCount: 0,
  refused: [],
  lockout: [],
  sample: [],
};

test('migrates a first-release journal with its changes, jobs and newest zxids', async () => {
  const folder = await tempDir('migrations');
  const file = `${folder}/changes.db`;
  const old = openDatabase(file, journalMigrations.slice(0, firstJournal));
  const before = JSON.stringify({
    data: 'eA==',
    dataOmitted: null,
    dataLength: 1,
    dataHash: null,
    acl: [],
    aclHash: null,
    version: 2,
    aversion: 0,
    czxid: '0x5',
    mzxid: '0x6',
    ephemeralOwner: '0x0',
  });
  const change = old.prepare(
    `INSERT INTO changes (cluster, at, path, kind, head, outcome, job, before, bytes) VALUES ('main', 1, ?, ?, ?, 'done', ?, ?, 400)`,
  );
  change.run('/single', 'set', 1, null, before);
  change.run('/tree', 'deleteTree', 1, 'j', null);
  change.run('/tree/a', 'delete', 0, 'j', before);
  old.exec(
    `INSERT INTO jobs VALUES ('j', 'main', 'deleteTree', '/tree', 'done', 1, '${JSON.stringify(firstFacts)}', NULL, 2, NULL);
     INSERT INTO jobItems VALUES ('j', 0, 'main', 'delete', '/tree/a', '{}', NULL, 1, NULL, NULL);
     INSERT INTO lineages VALUES ('main', '0x7', NULL, NULL, NULL);`,
  );
  old.close();

  const db = openDatabase(file, journalMigrations);
  const store = new JournalStore(db);
  expect(store.kept()).toMatchObject({ entries: 3, bytes: 1_200, dropped: 0 });
  expect(store.list('main', changesQuery.parse({})).changes.map(({ path }) => path)).toEqual([
    '/tree',
    '/single',
  ]);
  expect(store.get('main', 1)?.before).toMatchObject({ data: 'eA==', version: 2 });
  expect(store.jobItems('j', 99, 9).map(({ row }) => row.path)).toEqual(['/tree/a']);
  const jobs = new JobStore(db);
  expect(jobs.get('j')).toMatchObject({
    state: 'done',
    facts: { copy: null, quotas: [], undo: { kept: 'all' } },
  });
  expect(jobs.counts('j')).toMatchObject({ items: 1, done: 1, faults: 0 });
  expect(db.prepare('SELECT newest FROM lineages').get()).toMatchObject({ newest: '0x7' });
  db.close();
  await removeDir(folder);
});

test('reads old job facts, keeps unknown fields, and reports damaged ones', () => {
  const db = openDatabase(':memory:', journalMigrations);
  const insert = db.prepare(
    `INSERT INTO jobs (id, cluster, kind, path, state, at, facts) VALUES (?, 'main', 'deleteTree', '/a', 'done', 1, ?)`,
  );
  insert.run('large', JSON.stringify({ ...firstFacts, undo: { bytes: 9, isTooLarge: true }, later: 1 }));
  insert.run('wrong', JSON.stringify({ ...firstFacts, ops: null }));
  insert.run('cut', '{"roots":');
  const jobs = new JobStore(db);
  expect(jobs.get('large')!.facts).toMatchObject({ undo: { kept: 'versions' }, later: 1 });
  expect(() => jobs.get('wrong')).toThrow('The stored job wrong cannot be read: ops: ');
  expect(() => jobs.get('cut')).toThrow('The stored job cut cannot be read: it is not valid JSON.');
  db.close();
});

test('migrates sent alerts from before per-target tracking to a cluster column', () => {
  const db = openDatabase(':memory:', journalMigrations.slice(0, 12));
  db.prepare('INSERT INTO alertsTold VALUES (?)').run(JSON.stringify({ cluster: 'main', kind: 'hangs' }));
  for (const statements of journalMigrations.slice(12)) db.exec(statements);
  expect(db.prepare('SELECT cluster, target FROM alertsTold').all()).toMatchObject([
    { cluster: 'main', target: '' },
  ]);
  db.close();
});

test('reads samples from the first release together with new ones', () => {
  const db = openDatabase(':memory:', metricsMigrations.slice(0, 1));
  const insert = db.prepare('INSERT INTO samples (cluster, member, at, fields) VALUES (?, ?, ?, ?)');
  insert.run('main', 'a:2181', 1_000, JSON.stringify({ znodes: 5 }));
  for (const statements of metricsMigrations.slice(1)) db.exec(statements);
  const store = new SampleStore(db);
  store.add('main', [{ at: 2_000, member: 'a:2181', sample: { znodes: 6 } }]);
  expect(store.samples('main', 0, 9_000).map(({ sample }) => sample.znodes)).toEqual([5, 6]);
  db.close();
});

test('adds the timeline to older databases and keeps their data', async () => {
  const folder = await tempDir('migrations');
  const files = { metrics: `${folder}/metrics.db`, journal: `${folder}/changes.db` };
  const old = openDatabase(files.metrics, metricsMigrations.slice(0, 4));
  old.exec("INSERT INTO events VALUES ('main', 5, 'memberDown', 'a:2181', 'leader', NULL)");
  old.close();
  const journal = openDatabase(files.journal, journalMigrations.slice(0, 12));
  journal.exec("INSERT INTO silences VALUES ('main', 'slowDisk', 'a:2181', 9)");
  journal.close();
  const both = {
    metrics: openDatabase(files.metrics),
    journal: openDatabase(files.journal, journalMigrations),
  };
  const { entries } = readTimeline(both, 'main', { range: '1h', to: 3_600_000 }, 3_600_000);
  expect(entries).toMatchObject([{ kind: 'member', what: 'away', at: 5, lasts: true }]);
  expect(both.journal.prepare('SELECT until FROM silences').get()).toMatchObject({ until: 9 });
  both.metrics.close();
  both.journal.close();
  await removeDir(folder);
});
