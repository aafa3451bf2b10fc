import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { existsSync, linkSync, mkdirSync, readdirSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import * as byCluster from '@/app/api/settings/storage/clusters/route';
import * as deletions from '@/app/api/settings/storage/deletions/route';
import * as storage from '@/app/api/settings/storage/route';
import type { ClusterStorageResponse, StorageResponse } from '@/lib/api/storage';
import { dayMs, hourMs } from '@/lib/base/duration';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { segmentFile } from '@/lib/data/history/segments';
import { jobs } from '@/lib/services/bulk/jobs/lifecycle/registry';
import { accounts } from '@/lib/services/core/access/accounts';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { checkDisk } from '@/lib/services/core/disk/disk-state';
import { journal, journalSize } from '@/lib/services/core/journal/journal';
import { recorderFolder } from '@/lib/services/core/journal/recorded-history';
import { lacksSamplesAfter } from '@/lib/services/ensemble/metrics/oldest-samples';
import { applyBudget } from '@/lib/services/health/storage/budget';
import { volumeOf } from '@/lib/store/files/reserve';
import { journalMigrations } from '@/lib/store/schemas/journal-schema';
import type { Db } from '@/lib/store/sqlite/driver';
import { openDatabase } from '@/lib/store/sqlite/open';
import { Random } from '../sim/random';
import { callRoute, cluster, startServices, type ServicesHost } from '../support/console-host';
import { mountSmallDisk, type SmallDisk } from '../support/small-disk';
import { removeDir, tempDir } from '../support/temp';

/** The volume has 64 MiB, so the default budget is about 44 MiB, and the disk is short below 6.4 MiB. */

const mib = 2 ** 20;
const kept = cluster('kept', [1]);
const gone = cluster('gone', [2]);
let folder: string;
let disk: SmallDisk;
let host: ServicesHost | null;
let logged: Record<string, unknown>[];

const dataDir = (): string => path.join(folder, 'data');

async function start(clusters: readonly ClusterSettings[]): Promise<void> {
  const moved = path.join(folder, 'moved');
  await host?.stop({ keptAs: moved });
  if (host !== null) execFileSync('mv', [moved, dataDir()]);
  host = startServices(clusters, dataDir());
  logged = [];
  consoleHost().log.warn = (fields: object) => void logged.push({ ...fields });
  metricsDatabase();
  journalDatabase();
}

function setBudget(megabytes: number): void {
  consoleHost().settings = { ...consoleHost().settings, diskBudgetBytes: megabytes * mib };
}

const loggedTotal = (field: string): number =>
  logged.reduce((sum, line) => sum + (line['event'] === 'budgetDeleted' ? Number(line[field] ?? 0) : 0), 0);

function setBackups(megabytes: number): void {
  mkdirSync(path.join(dataDir(), 'backups'), { recursive: true });
  writeFileSync(path.join(dataDir(), 'backups', 'all'), Buffer.alloc(megabytes * mib, 1));
}

beforeEach(async () => {
  folder = await tempDir('disk-budget');
  disk = mountSmallDisk(folder, 64);
  host = null;
});
afterEach(async () => {
  await host?.stop();
  execFileSync('umount', ['--lazy', folder]);
  await removeDir(folder);
});

const count = (db: Db, rows: string): number =>
  (db.prepare(`SELECT count(*) AS rows FROM ${rows}`).get() as { rows: number }).rows;
const report = async (): Promise<StorageResponse> => (await callRoute(storage.GET, 'GET', '', {})).body;
const clusters = async () =>
  ((await callRoute(byCluster.GET, 'GET', '', {})).body as ClusterStorageResponse).clusters;
const remove = (key: string, confirm = key) =>
  callRoute(deletions.POST, 'POST', '', { body: { key, confirm } });
const checkpoint = (db: Db): void => void db.prepare('PRAGMA wal_checkpoint(TRUNCATE)').all();

/** Each entry takes about a tenth of a MiB. */
function addEntries(id: string, entries: number, job: string | null = null): void {
  const image = () => ({ data: randomBytes(100_000).toString('base64') }) as never;
  const entry = {
    cluster: id,
    at: Date.now(),
    path: '/a',
    kind: 'set',
    job,
    after: null,
    outcome: 'done',
  } as const;
  const actor = { name: null, address: null, reason: null };
  for (let index = 0; index < entries; index += 1) journal().add({ ...entry, actor, before: image() });
  checkpoint(journalDatabase());
}

function addJob(id: string, state: string, entries: number): void {
  jobs();
  journalDatabase()
    .prepare(
      `INSERT INTO jobs (id, cluster, kind, path, state, at, facts, head) VALUES (?, 'kept', 'deleteTree', '/a', ?, ?, '{}', 1)`,
    )
    .run(id, state, Date.now());
  addEntries('kept', entries, id);
}

/** A day of samples and minutes. */
function addSamples(id: string, rowBytes: number): void {
  const db = metricsDatabase();
  db.prepare('INSERT INTO sources (cluster, first) VALUES (?, 0)').run(id);
  for (const [table, everyMs] of [
    ['samples', 10_000],
    ['minutes', 60_000],
  ] as const)
    for (const member of ['a', 'b', 'c']) {
      db.exec(`WITH RECURSIVE n (period) AS (SELECT ${Math.floor((Date.now() - dayMs) / everyMs)} UNION ALL SELECT period + 1 FROM n LIMIT ${dayMs / everyMs})
        INSERT INTO ${table} SELECT period, (SELECT id FROM sources WHERE cluster = '${id}'), period * ${everyMs}, '${member}', hex(randomblob(${rowBytes / 2})) FROM n`);
      checkpoint(db);
    }
}

/** Files of one MiB, oldest first. */
function addRecording(of: ClusterSettings, agesInDays: readonly number[]): string {
  const changes = path.join(recorderFolder(of), 'changes');
  mkdirSync(changes, { recursive: true });
  agesInDays.forEach((days, index) => {
    writeFileSync(segmentFile(changes, index), Buffer.alloc(mib, 1));
    const at = new Date(Date.now() - days * dayMs);
    utimesSync(segmentFile(changes, index), at, at);
  });
  return changes;
}

test('deletes nothing within the budget, even if other programs fill the rest of the disk', async () => {
  await start([kept]);
  addEntries('kept', 200);
  const changes = addRecording(kept, [400, 3, 2, 1]);
  disk.fill();
  await applyBudget();
  expect([count(journalDatabase(), 'changes'), readdirSync(changes).length]).toEqual([200, 4]);
  expect((await report()).kinds.filter(({ isLimitedByBudget }) => isLimitedByBudget)).toEqual([]);
});

test.each([
  ['a budget is set', ['a', 'b']],
  ['the disk is short', ['a']],
  ['the disk is full', ['a', 'b', 'c']],
])('earlier history beyond the default budget stays until %s', async (event, oldest) => {
  openDatabase(path.join(dataDir(), 'console', 'changes.db'), journalMigrations).close();
  await start([kept]);
  setBackups(24);
  const ids = [...'abcdefg'];
  for (const id of ids) addJob(id, 'done', 40);
  const lost = (): string[] =>
    ids.filter((id) => count(journalDatabase(), `changes WHERE job = '${id}'`) < 40);
  await applyBudget();
  await applyBudget();
  const { budget, kinds } = await report();
  expect(budget.usedBytes).toBeGreaterThan(budget.bytes!);
  expect([lost(), kinds.filter(({ isLimitedByBudget }) => isLimitedByBudget)]).toEqual([[], []]);
  expect(logged).toMatchObject([{ event: 'budgetExceeded' }]);
  if (event === 'a budget is set') setBudget(22);
  else if (event === 'the disk is short') setBackups(32);
  else {
    disk.fill();
    checkDisk();
  }
  await applyBudget();
  expect(lost()).toEqual(oldest);
  // The file cannot shrink, which must not cost more history in each round.
  await applyBudget();
  expect(logged.slice(1)).toMatchObject([
    { event: 'budgetDeleted', kind: 'history', jobs: oldest, changes: 40 * oldest.length },
  ]);
});

test.each([1, 2, 3])(
  'growing data is deleted only on a short disk, never fills it, and all of it is logged (seed %i)',
  async (seed) => {
    const random = new Random(seed);
    await start([kept]);
    setBackups(random.int(10, 30));
    const changes = addRecording(kept, []);
    const added = { changes: 0, files: 0 };
    for (let step = 0; step < 40; step += 1) {
      const entries = random.int(0, 15);
      addEntries('kept', entries);
      added.changes += entries;
      if (random.chance(0.7)) writeFileSync(segmentFile(changes, added.files++), Buffer.alloc(mib, 1));
      const { freeBytes } = volumeOf(folder)!;
      const before = loggedTotal('changes') + loggedTotal('files');
      expect(freeBytes).toBeGreaterThan(mib);
      await applyBudget();
      if (freeBytes >= 6.4 * mib) expect(loggedTotal('changes') + loggedTotal('files')).toBe(before);
      expect({
        changes: count(journalDatabase(), 'changes') + loggedTotal('changes'),
        files: readdirSync(changes).length + loggedTotal('files'),
      }).toEqual(added);
    }
    expect(loggedTotal('changes') + loggedTotal('files')).toBeGreaterThan(0);
  },
);

test('the files of an archive that is being saved do not count against the budget', async () => {
  await start([kept]);
  const changes = addRecording(kept, Array<number>(25).fill(1));
  await applyBudget();
  const before = (await report()).budget;
  const staging = path.join(dataDir(), 'console', 'archive-staging', 'copy-1');
  mkdirSync(staging, { recursive: true });
  for (const name of readdirSync(changes)) linkSync(path.join(changes, name), path.join(staging, name));
  writeFileSync(path.join(staging, 'changes.db'), Buffer.alloc(25 * mib, 1));
  await applyBudget();
  const { budget } = await report();
  expect(budget.bytes! / mib).toBeCloseTo(before.bytes! / mib, 0);
  expect(budget.usedBytes / mib).toBeCloseTo(before.usedBytes / mib, 0);
  expect(readdirSync(changes)).toHaveLength(25);
});

test.each(['new', 'earlier'])(
  'history beyond the budget loses its oldest entries, and a file of the %s release stops growing',
  async (release) => {
    const file = path.join(dataDir(), 'console', 'changes.db');
    if (release === 'earlier') openDatabase(file, journalMigrations).close();
    await start([kept]);
    setBudget(44);
    await accounts().users.add('ann', 'a long password', []);
    addJob('running', 'running', 20);
    addJob('old', 'done', 20);
    addEntries('kept', 400);
    addJob('last', 'done', 20);
    const sizes: number[] = [];
    for (let round = 0; round < 5; round += 1) {
      addEntries('kept', 40);
      await applyBudget();
      checkpoint(journalDatabase());
      sizes.push(statSync(file).size);
    }
    expect(Math.max(...sizes)).toBeLessThan(sizes[0]! + 3 * mib);
    const db = journalDatabase();
    expect(['running', 'old', 'last'].map((job) => count(db, `changes WHERE job = '${job}'`))).toEqual([
      20, 0, 20,
    ]);
    expect(journalSize()).toMatchObject({ entries: count(db, 'changes'), isLimitedByBudget: true });
    expect(count(db, 'changes')).toBeGreaterThan(350);
    expect(accounts().users.list()).toHaveLength(1);
  },
);

test('clients that fill the history lose their oldest names, and newer undo data stays', async () => {
  await start([kept]);
  setBudget(44);
  const db = journalDatabase();
  const addClients = (clients: number, at: number): void => {
    db.exec(`WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers LIMIT ${clients})
      INSERT INTO seenClients (cluster, session, at, path) SELECT 'kept', '${at} ' || n, ${at}, hex(randomblob(400)) FROM numbers`);
    checkpoint(db);
  };
  for (let days = 10; days > 0; days -= 1) addClients(4_000, Date.now() - days * dayMs - hourMs);
  addEntries('kept', 20);
  await applyBudget();
  const olderThan = (days: number): number =>
    count(db, `seenClients WHERE at < ${Date.now() - days * dayMs}`);
  expect(olderThan(10)).toBeLessThan(4_000);
  expect([olderThan(1) - olderThan(6), count(db, 'changes')]).toEqual([20_000, 20]);
});

test('metrics and a recording make room for each other, and raw samples go before the minutes', async () => {
  await start([kept]);
  setBudget(44);
  addSamples('kept', 700);
  const samples = count(metricsDatabase(), 'samples');
  const changes = addRecording(kept, Array<number>(30).fill(1));
  const minutes = count(metricsDatabase(), 'minutes');
  await applyBudget();
  const { budget, kinds } = await report();
  expect(budget.usedBytes).toBeLessThan(budget.bytes!);
  expect(budget.usedBytes).toBeGreaterThan(0.85 * budget.bytes!);
  expect(kinds.filter(({ isLimitedByBudget }) => isLimitedByBudget).map(({ kind }) => kind)).toEqual([
    'metrics',
    'recorders',
  ]);
  expect([0, 29].map((index) => existsSync(segmentFile(changes, index)))).toEqual([false, true]);
  expect(count(metricsDatabase(), 'minutes')).toBe(minutes);
  expect(loggedTotal('samples')).toBe(samples - count(metricsDatabase(), 'samples'));
  expect([23, 1].map((hours) => lacksSamplesAfter(metricsDatabase(), Date.now() - hours * hourMs))).toEqual([
    true,
    false,
  ]);
});

test('the recording of a removed cluster ages out by the retention that it had', async () => {
  const brief = { ...gone, history: { ...gone.history, days: 5 } };
  const old = cluster('old', [3]);
  await start([kept, brief, old]);
  const folders = [
    addRecording(kept, [90, 80]),
    addRecording(brief, [7, 6, 4, 1]),
    addRecording(old, [40, 31]),
  ];
  await applyBudget();
  await start([kept]);
  await applyBudget();
  expect(folders.map((one) => existsSync(path.dirname(one)) && readdirSync(one).length)).toEqual([
    2,
    2,
    false,
  ]);
});

test.each([null, { days: 30, notBefore: 1 }])(
  'the recording of a cluster that was removed before 0.6.0 stays (stored retention: %j)',
  async (guessed) => {
    await start([kept, gone]);
    const changes = addRecording(gone, [400, 300]);
    const file = path.join(changes, '..', 'retention.json');
    if (guessed !== null) writeFileSync(file, JSON.stringify(guessed));
    await start([kept]);
    await applyBudget();
    expect([readdirSync(changes).length, existsSync(file)]).toEqual([2, guessed !== null]);
  },
);

/** Puts a row into each table with a column `cluster`, also into tables that are added later. */
function fillTables(db: Db, id: string): string[] {
  const tables = db.prepare(
    `SELECT t.name FROM sqlite_schema t, pragma_table_info(t.name) c WHERE t.type = 'table' AND c.name = 'cluster'`,
  );
  const names = tables.raw().all().flat() as string[];
  for (const name of names.filter((one) => count(db, `${one} WHERE cluster = '${id}'`) === 0)) {
    const columns = db
      .prepare(`SELECT name, type FROM pragma_table_info(?) WHERE "notnull" OR name = 'cluster'`)
      .all(name) as { name: string; type: string }[];
    const values = columns.map(({ type }) => (type === 'INTEGER' ? 1 : `'${id}'`));
    db.exec(
      `INSERT INTO ${name} (${columns.map((one) => `"${one.name}"`).join()}) VALUES (${values.join()})`,
    );
  }
  return names;
}

test('the data of a removed cluster is listed, and can be deleted even on a full disk', async () => {
  await start([kept, gone]);
  const recordings = [kept, gone].map((one) => addRecording(one, [2, 1]));
  for (const { id } of [kept, gone]) addSamples(id, 100);
  addEntries('gone', 50);
  addEntries('kept', 10);
  await start([kept]);
  const tables = [metricsDatabase(), journalDatabase()].flatMap((db) => {
    fillTables(db, 'kept');
    return fillTables(db, 'gone').map((name) => [db, name] as const);
  });
  const rowsOf = (id: string) =>
    Object.fromEntries(tables.map(([db, name]) => [name, count(db, `${name} WHERE cluster = '${id}'`)]));
  const before = rowsOf('kept');
  const samples = count(metricsDatabase(), 'samples');
  const listed = (await clusters()).find(({ key }) => key === 'gone')!;
  expect(listed).toMatchObject({ state: 'removed', members: ['127.0.0.1:2'], recorder: 2 * mib });
  expect(listed.history / mib).toBeCloseTo(5, 0);
  expect([
    (await remove('kept')).status,
    (await remove('gone', 'yes')).status,
    (await remove('none')).status,
  ]).toEqual([400, 400, 404]);
  disk.fill();
  expect((await remove('gone')).status).toBe(200);
  expect(Object.entries(rowsOf('gone')).filter(([, rows]) => rows > 0)).toEqual([]);
  expect([rowsOf('kept'), count(metricsDatabase(), 'samples')]).toEqual([before, samples / 2]);
  expect(recordings.map(existsSync)).toEqual([true, false]);
  expect((await clusters()).map(({ key }) => key)).toEqual(['kept']);
  expect((await report()).volume!.freeBytes).toBeGreaterThan(6 * mib);
  const lines = accounts().audit.between(0, 100, { act: 'deleteStoredData', result: 'done' });
  expect(lines).toMatchObject([{ details: { key: 'gone' } }]);
});
