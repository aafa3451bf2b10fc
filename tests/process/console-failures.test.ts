import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { GET as getAlerts } from '@/app/api/clusters/[cluster]/alerts/route';
import { POST as runBackup } from '@/app/api/clusters/[cluster]/backups/[id]/route';
import { GET as getBackups } from '@/app/api/clusters/[cluster]/backups/route';
import { POST as postSilence } from '@/app/api/clusters/[cluster]/silences/route';
import { GET as getHealth } from '@/app/api/health/route';
import { GET as getMetrics } from '@/app/api/metrics/route';
import { POST as postCluster } from '@/app/api/settings/clusters/route';
import type { AlertsResponse } from '@/lib/api/alerts';
import type { BackupSchedule } from '@/lib/api/backups';
import type { HealthResponse } from '@/lib/api/health';
import { alertEntry, alertTargetOf } from '@/lib/config/alert-targets';
import { defaultHistorySettings } from '@/lib/config/history-schema';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { segmentFile } from '@/lib/data/history/segments';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { Task } from '@/lib/services/core/periodic/tasks';
import { loadFormClusters } from '@/lib/services/entry/managed-clusters/activation';
import { startBackgroundWork } from '@/lib/services/start';
import { clock as consoleClock } from '@/lib/config/clock';
import { absenceChecker } from '@/lib/services/health/alerts/absence';
import { databaseProblems } from '@/lib/services/health/alerts/stored-data-problems';
import { readKnownDatabases, recordDatabases } from '@/lib/store/files/known-databases';
import { connectDatabase } from '@/lib/store/sqlite/driver';
import { connectTo } from '../support/connect';
import { callRoute, cluster, startServices, type ServicesHost } from '../support/console-host';
import { startInProcess, type InProcessServer } from '../support/in-process';
import { asUser, loginWith } from '../support/people';
import { mountSmallDisk } from '../support/small-disk';
import { removeDir, tempDir } from '../support/temp';
import { installTestClock, type TestClock } from '../support/test-clock.ts';
import { until } from '../support/wait';
import { startWebhook, type ReceivedAlert, type Webhook } from '../support/webhook';

/** The console's failures reach its alert targets, health and metrics, and resolve. All background work runs. */

const access = loginWith([
  { name: 'admins', who: ['user:admin'], can: ['all'] },
  { name: 'readers', who: ['user:reader'], on: { clusters: ['prod'] }, can: ['read', 'members'] },
]);
let dir: string;
let clock: TestClock;
let server: InProcessServer;
let host: ServicesHost;
let pager: Webhook;
/** A target of another cluster. */
let others: Webhook;
let received: ReceivedAlert[];

beforeEach(async () => {
  dir = await tempDir('console-failures');
  clock = installTestClock();
  server = await startInProcess(path.join(dir, 'server'));
  pager = await startWebhook();
  others = await startWebhook();
  received = [];
});
afterEach(async () => {
  await host.stop();
  await Promise.all([server.close(), pager.stop(), others.stop()]);
  await removeDir(dir);
});

const stored = (...names: string[]): string => path.join(dir, 'data', 'console', ...names);
const as = (user: string) => ({ headers: asUser(user) });

async function start(more: Partial<ClusterSettings> = {}): Promise<void> {
  host = startServices(
    [{ ...cluster('prod', [server.port]), ...more }],
    path.join(dir, 'data'),
    access,
    10_000,
  );
  const entries = [{ url: pager.url }, { url: others.url, clusters: ['other'] }];
  const alerts = entries.map((entry) =>
    alertTargetOf(alertEntry.parse({ type: 'webhook', ...entry }), () => '')!,
  );
  consoleHost().settings = { ...consoleHost().settings, alerts, manage: true };
  await loadFormClusters();
  startBackgroundWork();
}

async function restart(meanwhile: () => void, more: Partial<ClusterSettings> = {}): Promise<void> {
  await host.stop({ keptAs: path.join(dir, 'kept') });
  renameSync(path.join(dir, 'kept'), path.join(dir, 'data'));
  meanwhile();
  await start(more);
}

/** Advances the clock until the condition holds. */
const passUntil = <Value>(what: string, find: () => Promise<Value | undefined> | Value | undefined) =>
  until(what, async () => (await clock.advance(10_000), find()), 60_000, 20);

const notice = (status: string, kind: string): Promise<ReceivedAlert> =>
  passUntil(`${kind} is ${status}`, () => {
    received.push(...pager.take());
    return received.find((one) => one.status === status && one.kind === kind);
  });

/** The load of the machine that runs the tests can raise this problem at any time. */
const isNotOverload = ({ kind }: { readonly kind: string }): boolean => kind !== 'consoleOverloaded';

async function health(): Promise<HealthResponse> {
  const { status, body } = await callRoute(getHealth, 'GET', '');
  expect(status).toBe(200);
  return { ...body, problems: body.problems.filter(isNotOverload) };
}
const taskOf = async (wanted: string) => (await health()).tasks.find(({ name }) => name === wanted);
const kindsFor = async (user: string): Promise<string[]> =>
  ((await callRoute(getAlerts, 'GET', 'prod', as(user))).body as AlertsResponse).problems
    .filter(isNotOverload)
    .map(({ kind }) => kind);
async function metrics(): Promise<string> {
  const request = new Request('http://127.0.0.1:3000/api/metrics', as('admin'));
  return (await getMetrics(request, { params: Promise.resolve({}) })).text();
}

const hourly = (folder: string): Partial<ClusterSettings> => ({
  backups: [{ name: 'hourly', paths: ['/'], when: '0 * * * *', timeZone: 'UTC', folder, keep: 2 }],
});

test('an incomplete backup alerts and degrades the health, until a complete one is made', async () => {
  const client = connectTo(server.port);
  onTestFinished(() => client.close());
  await client.create('/closed', null, [{ scheme: 'ip', id: '192.0.2.1', perms: 31 }], 'persistent');
  await start(hourly(dir));
  expect(await notice('firing', 'backupFailing')).toMatchObject({
    text: expect.stringContaining('The backup hourly is incomplete.'),
  });
  expect(await health()).toMatchObject({ status: 'degraded', problems: [{ kind: 'backupFailing' }] });
  await client.delete('/closed', -1);
  const [{ id }] = (await callRoute(getBackups, 'GET', 'prod', as('admin'))).body.schedules as [
    BackupSchedule,
  ];
  await callRoute(runBackup, 'POST', 'prod', { ...as('admin'), params: { id }, body: {} });
  await notice('resolved', 'backupFailing');
  expect(await taskOf('backups')).toMatchObject({ state: 'ok' });
});

test('a failed backup alerts the targets of its cluster, is hidden without the permission, and resolves', async () => {
  const folder = path.join(dir, 'mount');
  await start(hourly(folder));
  expect(await notice('firing', 'backupFailing')).toMatchObject({
    cluster: 'prod',
    target: 'hourly',
    text: expect.stringContaining(`The backup hourly failed. The folder ${folder} does not exist`),
  });
  expect(await health()).toMatchObject({
    status: 'degraded',
    ready: true,
    problems: [{ kind: 'backupFailing' }],
  });
  expect(await metrics()).toContain('zoodeck_task_failing{task="backups"} 1');
  expect([await kindsFor('admin'), await kindsFor('reader')]).toEqual([['backupFailing'], []]);
  const body = { kind: 'backupFailing', member: 'hourly', until: clock.now() + 1 } as const;
  expect((await callRoute(postSilence, 'POST', 'prod', { ...as('reader'), body })).status).toBe(404);
  mkdirSync(folder);
  await notice('resolved', 'backupFailing');
  expect(await taskOf('backups')).toMatchObject({ state: 'ok', lastSuccessAt: expect.any(Number) });
  expect(others.take()).toEqual([]);
});

test('a full disk is one problem, however many tasks it stops', async () => {
  const disk = mountSmallDisk(path.join(dir, 'data'), 64);
  try {
    await start();
    await passUntil('the tasks run', async () => (await taskOf('alerts'))?.lastSuccessAt ?? undefined);
    disk.fill();
    await notice('firing', 'consoleDiskFull');
    // Another program takes the room of the released reserve.
    disk.fill();
    // A task with another error becomes a problem after three failures and one minute.
    // The console's own tasks pause, or fail only if they have something to store, so this one always writes.
    const writing = new Task('writing');
    for (let minute = 0; minute < 10; minute += 1) {
      await writing.run(() => writeFileSync(stored('large'), Buffer.alloc(64 << 20)));
      await clock.advance(60_000);
    }
    expect(await metrics()).toContain('zoodeck_task_failures_total{task="writing"} 10');
    await clock.advance(60_000);
    expect((await health()).problems).toMatchObject([{ kind: 'consoleDiskFull' }]);
    expect(await kindsFor('admin')).toEqual(['consoleDiskFull']);
    rmSync(stored('large'), { force: true });
    disk.free();
    await notice('resolved', 'consoleDiskFull');
    expect(new Set(received.filter(isNotOverload).map(({ kind }) => kind))).toEqual(
      new Set(['consoleDiskFull']),
    );
  } finally {
    execFileSync('umount', ['--lazy', path.join(dir, 'data')]);
  }
});

test('a recorder that keeps failing is a problem, and so is a file that it sets aside', async () => {
  mkdirSync(stored('recorder'), { recursive: true });
  writeFileSync(stored('recorder', 'prod'), 'not a folder');
  await start({ history: { ...defaultHistorySettings, recorder: true } });
  expect((await notice('firing', 'recorderStopped')).text).toMatch(/^The recorder keeps exiting\. .*ENOTDIR/);
  expect(await taskOf('recorder')).toMatchObject({ state: 'failing', lastSuccessAt: null });
  rmSync(stored('recorder', 'prod'));
  const file = segmentFile(stored('recorder', 'prod', 'changes'), 1);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, 'not a database'.repeat(500));
  await passUntil('the file is set aside', async () => {
    const { problems } = (await callRoute(getAlerts, 'GET', 'prod', as('admin'))).body as AlertsResponse;
    return problems.find(({ words }) => words?.['how'] === 'setAside');
  });
  await notice('firing', 'historyDamaged');
  await notice('resolved', 'recorderStopped');
  rmSync(`${file}.damaged`);
  await notice('resolved', 'historyDamaged');
});

test('a recorder that is not in sync has not recovered, unless it is turned off', async () => {
  const alert = {
    cluster: 'prod',
    kind: 'recorderStopped',
    member: null,
    tone: 'warn',
    since: 0,
    text: '',
  } as const;
  const gap = () => absenceChecker(consoleHost().settings.clusters[0]!, [])(alert)?.en;
  mkdirSync(stored('recorder'), { recursive: true });
  writeFileSync(stored('recorder', 'prod'), 'not a folder');
  await start({ history: { ...defaultHistorySettings, recorder: true } });
  expect(await passUntil('the recorder starts', gap)).toBe('the recorder is not in sync yet');
  await restart(() => undefined);
  await clock.advance(10_000);
  expect(gap()).toBeUndefined();
});

test('a lost clusters.key is reported before and after a restart, and putting it back ends that', async () => {
  await start();
  const auth = [{ scheme: 'digest', secret: 'user:password' }];
  const body = { id: 'orders', connect: `127.0.0.1:${server.port}/orders`, auth };
  expect((await callRoute(postCluster, 'POST', '', { ...as('admin'), body })).body).toMatchObject({
    id: 'orders',
  });
  const key = readFileSync(stored('clusters.key'));
  rmSync(stored('clusters.key'));
  expect(await notice('firing', 'clusterFileLost')).toMatchObject({ cluster: '', target: 'clusters.key' });
  await restart(() => writeFileSync(stored('clusters.key'), Buffer.alloc(32).toString('base64')));
  expect((await notice('firing', 'clustersDisabled')).text).toContain(
    'does not monitor orders: clusters.key',
  );
  expect(await metrics()).toContain('zoodeck_cluster_disabled{cluster="orders",reason="secretsLost"} 1');
  expect([await kindsFor('admin'), await kindsFor('reader')]).toEqual([['clustersDisabled'], []]);
  writeFileSync(stored('clusters.key'), key);
  await notice('resolved', 'clustersDisabled');
  expect(consoleHost().settings.clusters.map(({ id }) => id)).toEqual(['prod', 'orders']);
  expect(JSON.stringify(others.take())).not.toContain('orders');
  writeFileSync(stored('clusters.json'), '{"version');
  received = [];
  expect(await notice('firing', 'clusterFileLost')).toMatchObject({ target: 'clusters.json' });
});

/** Overwrites the first page of each table and of its indexes. Another process does it, because this one must keep SQLite's locks. */
function damageTables(file: string, tables: readonly string[]): void {
  const db = connectDatabase(file);
  db.exec('PRAGMA wal_checkpoint(TRUNCATE)');
  const pages = db.prepare('SELECT tbl_name, rootpage FROM sqlite_master WHERE rootpage > 0').raw().all() as [
    string,
    number,
  ][];
  db.close();
  for (const [, page] of pages.filter(([name]) => tables.includes(name))) {
    const script = `fs.writeSync(fs.openSync(process.argv[1], 'r+'), Buffer.alloc(4096, 7), 0, 4096, ${(page - 1) * 4096})`;
    execFileSync(process.execPath, ['-e', script, file]);
  }
}

test('a database that cannot be opened is reported, and so is one that is damaged or removed while in use', async () => {
  mkdirSync(stored(), { recursive: true });
  writeFileSync(stored('metrics.db'), 'not a database'.repeat(500));
  await start();
  expect(await notice('firing', 'databaseDamaged')).toMatchObject({ target: 'metrics.db', tone: 'warn' });
  await restart(() => rmSync(stored('metrics.db')));
  await notice('resolved', 'databaseDamaged');
  received = [];
  damageTables(stored('changes.db'), ['jobItems']);
  expect((await notice('firing', 'databaseDamaged')).text).toContain('changes.db is damaged');
  received = [];
  rmSync(stored('metrics.db'));
  expect((await notice('firing', 'databaseDamaged')).text).toContain('metrics.db was removed');
});

test('a database that was lost while the console was stopped is reported for a day', async () => {
  // The launcher does this before each start.
  const record = (): void => recordDatabases(path.join(dir, 'data'), consoleClock.now());
  await start();
  await until(
    'the record of the databases',
    () => readKnownDatabases(host.dataDir).present.includes('changes.db') || undefined,
  );
  await restart(record);
  expect(databaseProblems()).toEqual([]);
  const loseHistory = (foundAt: number): void => {
    record();
    for (const end of ['', '-wal', '-shm']) rmSync(stored(`changes.db${end}`), { force: true });
    recordDatabases(path.join(dir, 'data'), foundAt);
  };
  await restart(() => loseHistory(consoleClock.now()));
  expect((await notice('firing', 'databaseDamaged')).text).toContain('changes.db was lost');
  await restart(record);
  expect(databaseProblems()).toMatchObject([{ target: 'changes.db', tone: 'danger' }]);
  await restart(() => loseHistory(consoleClock.now() - 25 * 3_600_000));
  expect(databaseProblems()).toEqual([]);
});

test('alerts, health and metrics work while the tables that they read are damaged', async () => {
  await start(hourly(dir));
  await passUntil('the first backup', async () => (await taskOf('backups'))?.lastSuccessAt ?? undefined);
  const tables = ['alertsTold', 'silences', 'backupRuns', 'backupSchedules', 'comparisons', 'checks'];
  await restart(() => damageTables(stored('changes.db'), tables), hourly(dir));
  expect(await notice('firing', 'databaseDamaged')).toMatchObject({ target: 'changes.db', tone: 'danger' });
  expect(await health()).toMatchObject({ status: 'degraded', databases: { changes: true } });
  expect(await metrics()).toContain('kind="databaseDamaged"');
});

test('stored checks, schedules and comparisons that cannot be read are problems of their cluster', async () => {
  await start();
  journalDatabase().exec(`
    INSERT INTO checks (cluster, id, settings) VALUES ('prod', 'c1', '{');
    INSERT INTO backupSchedules (cluster, name, settings, changed) VALUES ('prod', 'old', '{}', 0);
    INSERT INTO comparisons (cluster, id, settings, changed) VALUES ('prod', 'c2', '[]', 0)`);
  await restart(() => undefined, hourly(dir));
  await passUntil('three alerts', () =>
    received.push(...pager.take().filter(isNotOverload)) >= 3 ? true : undefined,
  );
  expect(received.map(({ cluster: id, text }) => `${id}: ${text.split('. ')[0]}`).sort()).toEqual([
    'prod: The background task backupScheduling keeps failing: the stored backup schedule cannot be read',
    'prod: The background task checks keeps failing: the stored check c1 cannot be read',
    'prod: The background task comparisonScheduling keeps failing: the stored comparison c2 cannot be read',
  ]);
  await passUntil(
    'the other schedule has run',
    async () => (await taskOf('backups'))?.lastSuccessAt ?? undefined,
  );
  journalDatabase().exec('DELETE FROM backupSchedules');
  expect(await notice('resolved', 'clusterTaskFailing')).toMatchObject({ target: 'backupScheduling' });
});
