import { afterEach, expect, test } from 'vitest';
import { reapplySettings, setConfiguredSettings } from '@/lib/config/live-settings';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { lineageOf } from '@/lib/services/core/clusters/lineage';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { ensembleRegistry, forgetEnsemble, unusedEnsembles } from '@/lib/services/core/databases/ensembles';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { isOwnSession, noteOwnSession } from '@/lib/services/core/databases/own-sessions';
import { checkDisk } from '@/lib/services/core/disk/disk-state';
import { identityQuestions } from '@/lib/services/core/identity/questions';
import { submit } from '@/lib/services/core/identity/recognize';
import { recorderFolder } from '@/lib/services/core/journal/recorded-history';
import { storeClients, storedClients } from '@/lib/services/health/clients/seen-store';
import { clientOf, noteClients } from '@/lib/services/history/recorder/session-clients';
import { applyBudget } from '@/lib/services/health/storage/budget';
import { recorderFolderKeys } from '@/lib/services/health/storage/recorder-folders';
import { clusterStorage } from '@/lib/services/health/storage/storage-report';
import { rulesWith } from '@/tests/support/people';
import { JournalStore } from '@/lib/services/core/journal/journal-store';
import { journalMigrations } from '@/lib/store/schemas/journal-schema';
import { metricsMigrations } from '@/lib/store/schemas/metrics-schema';
import { identitiesMigration } from '@/lib/store/schemas/ensembles-schema';
import type { Db } from '@/lib/store/sqlite/driver';
import { openDatabase } from '@/lib/store/sqlite/open';
import { cluster, startServices, type ServicesHost } from '@/tests/support/console-host';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';

/** Stored rows stay with their ensemble when ids and addresses change. No member is needed for that. */

let host: ServicesHost;
afterEach(() => host.stop());

const configure = (...clusters: ClusterSettings[]) =>
  setConfiguredSettings({ ...consoleHost().settings, clusters });

async function restart(
  clusters: ClusterSettings[],
  between: (dataDir: string) => void = () => undefined,
): Promise<void> {
  const keptAs = `${host.dataDir}-next`;
  await host.stop({ keptAs });
  between(keptAs);
  host = startServices(clusters, keptAs);
}

const lose =
  (...databases: string[]) =>
  (dataDir: string): void => {
    for (const name of databases)
      for (const end of ['', '-wal', '-shm'])
        rmSync(path.join(dataDir, 'console', `${name}.db${end}`), { force: true });
  };

async function answerSame(id: string): Promise<void> {
  const answer = { id, identity: identityQuestions(id)[0]!.ensemble, isSame: true };
  await reapplySettings((next) => submit({ answer }, next));
}

const actor = { address: null, name: null, reason: null };

/** Writes to a large table, a small one and the other database, as if a session had been open. */
function use(id: string, text: string): void {
  new JournalStore(journalDatabase()).add({
    cluster: id,
    at: 1,
    path: `/${text}`,
    kind: 'set',
    actor,
    before: null,
    after: null,
  });
  journalDatabase().prepare('INSERT INTO notes (cluster, at, text) VALUES (?, 1, ?)').run(id, text);
  metricsDatabase().prepare('INSERT INTO events (cluster, at, kind) VALUES (?, 1, ?)').run(id, text);
  lineageOf(id).observe(5n);
  lineageOf(id).keep();
}

function stored(id: string): string[] {
  const texts = (db: Db, sql: string) => db.prepare(sql).raw().all(id).flat() as string[];
  const { changes } = new JournalStore(journalDatabase()).list(id, { limit: 10, below: '1' });
  return [
    ...changes.map(({ path: changed }) => changed.slice(1)),
    ...texts(journalDatabase(), 'SELECT text FROM notes WHERE cluster = ?'),
    ...texts(metricsDatabase(), 'SELECT kind FROM events WHERE cluster = ?'),
  ];
}

function meet(id: string, session: string, address: string): void {
  storeClients(id, [
    { session, at: 1, address: null, registration: { name: { en: address, zh: '' }, path: '/', root: '/' } },
  ]);
  noteClients(id, [{ session, address, user: null }]);
}

const met = (id: string, session: string) => [
  storedClients(id)(session)?.registration?.name.en,
  clientOf(id, session)?.address,
];

const all = (text: string): string[] => [text, text, text];
const rowsWritten = (db: Db): number => (db.prepare('SELECT total_changes() AS n').get() as { n: number }).n;

test('a different ensemble under the same ID starts empty, and the original gets its rows back', async () => {
  host = startServices([cluster('main', [1])]);
  use('main', 'first');
  await restart([cluster('main', [2])]);
  expect(stored('main')).toEqual([]);
  use('main', 'second');
  await configure(cluster('main', [1]));
  expect(stored('main')).toEqual(all('first'));
  await restart([cluster('main', [3, 2])]);
  expect(stored('main')).toEqual(all('second'));
});

test('an ensemble keeps its rows under a new id, and two that swap their ids swap their rows', async () => {
  host = startServices([cluster('x', [1]), cluster('y', [2])]);
  use('x', 'first');
  use('y', 'second');
  await configure(cluster('x', [2]), cluster('y', [1]));
  expect([stored('x'), stored('y')]).toEqual([all('second'), all('first')]);
  await restart([cluster('z', [2]), cluster('x', [1])]);
  expect([stored('z'), stored('x')]).toEqual([all('second'), all('first')]);
});

test('clients stay with their ensembles, and those of a temporary record are added', async () => {
  host = startServices([cluster('x', [1]), cluster('y', [2])]);
  use('x', 'first');
  meet('x', '0x1', 'first');
  noteOwnSession('x', 7n);
  await configure(cluster('x', [2]), cluster('y', [1]));
  expect([met('x', '0x1'), met('y', '0x1')]).toEqual([
    [undefined, undefined],
    ['first', 'first'],
  ]);
  expect([isOwnSession('x', 7n), isOwnSession('y', 7n)]).toEqual([false, true]);
  await configure(cluster('y', [3]));
  meet('y', '0x2', 'second');
  noteOwnSession('y', 8n);
  await answerSame('y');
  expect([isOwnSession('y', 7n), isOwnSession('y', 8n)]).toEqual([true, true]);
  expect([met('y', '0x1'), met('y', '0x2')]).toEqual([
    ['first', 'first'],
    ['second', 'second'],
  ]);
});

test('a different chroot has rows of its own, and so have two IDs with the same members', async () => {
  host = startServices([cluster('read', [1]), cluster('write', [1])]);
  use('read', 'first');
  use('write', 'second');
  await configure(cluster('write', [1]), cluster('read', [1], { chroot: '/app' }));
  expect([stored('read'), stored('write')]).toEqual([[], all('second')]);
});

test('correcting an address that never answered keeps the rows', async () => {
  host = startServices([cluster('main', [1])]);
  journalDatabase().exec("INSERT INTO notes (cluster, at, text) VALUES ('main', 1, 'typed')");
  await configure(cluster('main', [2]));
  expect(stored('main')).toEqual(['typed']);
  expect(ensembleRegistry().ensembles.map(({ doubts }) => doubts)).toEqual([[]]);
});

test('the number of rows that another address or id writes does not depend on the journal or the clients', async () => {
  host = startServices([cluster('main', [1])]);
  use('main', 'first');
  const change = {
    cluster: 'main',
    at: 1,
    path: '/a',
    kind: 'set',
    actor,
    before: null,
    after: null,
  } as const;
  new JournalStore(journalDatabase()).addAll(Array.from({ length: 500 }, () => change));
  for (let session = 0; session < 20; session += 1) meet('main', `0x${session}`, 'first');
  const written = async (...clusters: ClusterSettings[]): Promise<number> => {
    const before = rowsWritten(journalDatabase());
    await configure(...clusters);
    return rowsWritten(journalDatabase()) - before;
  };
  expect(await written(cluster('main', [1]))).toBe(0);
  expect(await written(cluster('main', [1, 2]))).toBe(1);
  expect(await written(cluster('other', [2]))).toBeLessThan(10);
  expect(await written(cluster('other', [3]))).toBeLessThan(10);
});

test('the rows of an earlier release return to their ensembles, also from a parked key', async () => {
  const dataDir = mkdtempSync(path.join(os.tmpdir(), 'zoodeck-services-'));
  const [journal, metrics] = Object.entries({ changes: journalMigrations, metrics: metricsMigrations }).map(
    ([name, list]) =>
      openDatabase(
        path.join(dataDir, 'console', `${name}.db`),
        list.slice(0, list.indexOf(identitiesMigration)),
      ),
  ) as [Db, Db];
  const note = (db: Db, key: string, port: number) =>
    db.prepare("INSERT INTO ensembles VALUES (?, ?, '')").run(key, JSON.stringify([`127.0.0.1:${port}`]));
  for (const [key, port, text] of [
    ['main#1', 1, 'first'],
    ['main', 2, 'second'],
  ] as const) {
    note(journal, key, port);
    journal
      .prepare(
        "INSERT INTO changes (cluster, at, path, kind, head, outcome, bytes) VALUES (?, 1, ?, 'set', 1, 'done', 1)",
      )
      .run(key, `/${text}`);
    journal.prepare('INSERT INTO notes (cluster, at, text) VALUES (?, 1, ?)').run(key, text);
  }
  // This database missed the last change of the address.
  for (const [key, port, text] of [
    ['main', 1, 'first'],
    ['main#1', 2, 'second'],
  ] as const) {
    note(metrics, key, port);
    metrics.prepare('INSERT INTO events (cluster, at, kind) VALUES (?, 1, ?)').run(key, text);
  }
  for (const db of [journal, metrics]) db.close();
  host = startServices([cluster('main', [2])], dataDir);
  expect(stored('main')).toEqual(all('second'));
  await restart([cluster('main', [1]), cluster('other', [2])]);
  expect([stored('main'), stored('other')]).toEqual([all('first'), all('second')]);
});

test('metrics stay with their ensembles when the journal is lost', async () => {
  host = startServices([cluster('main', [1])]);
  use('main', 'first');
  await restart([cluster('main', [2])], lose('changes'));
  expect(stored('main')).toEqual([]);
  use('main', 'second');
  await configure(cluster('main', [1]));
  expect(stored('main')).toEqual(['first']);
});

test('a removed cluster is listed as unused, unless another one may be the same', async () => {
  host = startServices([cluster('main', [1]), cluster('old', [2])]);
  use('main', 'first');
  await configure(cluster('main', [3]));
  expect(unusedEnsembles().map(({ key }) => key)).toEqual(['old']);
  forgetEnsemble('old');
  await restart([cluster('main', [3])]);
  journalDatabase();
  expect(ensembleRegistry().ensembles.map(({ key }) => key)).toEqual(['main', 'main#1']);
});

const maskingShop = rulesWith([{ name: 'all', who: ['*'], can: ['all'] }], {
  masked: [{ clusters: ['shop'], paths: ['/secret'] }],
});

test('the former ids that rules name survive a damaged journal', async () => {
  const swapped = [cluster('shop', [2]), cluster('moved', [1])];
  host = startServices([cluster('shop', [1])], undefined, maskingShop);
  use('shop', 'first');
  await configure(...swapped);
  const keptAs = `${host.dataDir}-next`;
  await host.stop({ keptAs });
  for (const end of ['-wal', '-shm'])
    rmSync(path.join(keptAs, 'console', `changes.db${end}`), { force: true });
  writeFileSync(path.join(keptAs, 'console', 'changes.db'), 'damaged'.repeat(1000));
  host = startServices(swapped, keptAs, maskingShop);
  journalDatabase();
  expect(ensembleRegistry().ensembles.find(({ key }) => key === 'moved')?.names).toEqual(['shop', 'moved']);
});

const setWritable = (isWritable: boolean): void => {
  for (const db of [journalDatabase(), metricsDatabase()]) db.exec(`PRAGMA query_only = ${!isWritable}`);
};

test('rows that cannot move belong to no cluster, and follow their ensemble when they can', async () => {
  host = startServices([cluster('shop', [1]), cluster('other', [3])]);
  use('shop', 'first');
  use('other', 'third');
  const folder = recorderFolder({ id: 'shop' });
  setWritable(false);
  await configure(cluster('shop', [2]), cluster('moved', [1]), cluster('other', [3]));
  expect([stored('shop'), stored('moved'), stored('other')]).toEqual([[], ['first'], all('third')]);
  expect(journalDatabase().prepare('SELECT cluster FROM notes').all()).toEqual([{ cluster: 'other' }]);
  expect(recorderFolder({ id: 'shop' })).not.toBe(folder);
  expect(lineageOf('shop').newestZxid).toBe(0n);
  const paused = lineageOf('moved');
  expect(() => paused.requireSame(1, 'The change')).toThrow('has moved to this id');
  setWritable(true);
  expect(() => use('shop', 'second')).toThrow('readonly');
  checkDisk();
  await reapplySettings();
  paused.observe(2n);
  paused.keep();
  expect(stored('moved')).toEqual(all('first'));
  expect([lineageOf('moved').newestZxid, recorderFolder({ id: 'moved' })]).toEqual([5n, folder]);
  lineageOf('moved').requireSame(1, 'The change');
});

test('a recorder folder whose row could not be written belongs to its cluster', async () => {
  host = startServices([cluster('main', [1])]);
  use('main', 'first');
  recorderFolder({ id: 'main' });
  await configure(cluster('main', [2]));
  setWritable(false);
  const folder = recorderFolder({ id: 'main' });
  setWritable(true);
  mkdirSync(folder, { recursive: true });
  expect(recorderFolderKeys().get(folder)).toBe('main');
});

function record(id: string, text: string): void {
  mkdirSync(recorderFolder({ id }), { recursive: true });
  writeFileSync(path.join(recorderFolder({ id }), 'state'), text);
}

const recorded = (id: string): string => readFileSync(path.join(recorderFolder({ id }), 'state'), 'utf8');

test.each([[['changes']], [['changes', 'metrics']]])(
  'recordings stay with swapped, renamed and removed ensembles after the loss of %j',
  async (databases) => {
    const ids = ['x', 'y', 'old', 'gone'];
    host = startServices(ids.map((id, index) => cluster(id, [index + 1])));
    for (const id of ids) {
      use(id, id);
      record(id, `first ${id}`);
    }
    const clusters = [cluster('x', [2]), cluster('y', [1]), cluster('new', [3]), cluster('gone', [5])];
    await configure(...clusters);
    await applyBudget();
    await restart(clusters, lose(...databases));
    expect([...recorderFolderKeys().values()]).toEqual([expect.stringMatching(/^gone#/), 'new', 'y', 'x']);
    expect(['x', 'y', 'new'].map(recorded)).toEqual(['first y', 'first x', 'first old']);
    expect(() => recorded('gone')).toThrow('ENOENT');
    await configure(cluster('back', [4]));
    expect(recorded('back')).toBe('first gone');
  },
);

test('a recording that was set aside returns after the loss of the journal, if the ensemble is the same', async () => {
  host = startServices([cluster('main', [1])]);
  use('main', 'first');
  record('main', 'first');
  await applyBudget();
  await restart([cluster('main', [2])], lose('changes'));
  record('main', 'second');
  await answerSame('main');
  expect(recorded('main')).toBe('first');
});

test('the budget leaves alone what is not the folder of a recorder', async () => {
  host = startServices([cluster('main', [1])]);
  const parent = path.dirname(recorderFolder({ id: 'main' }));
  for (const name of ['lost+found', 'main.bak']) mkdirSync(path.join(parent, name), { recursive: true });
  writeFileSync(path.join(parent, 'notes'), 'text');
  await applyBudget();
  expect(readdirSync(parent, { recursive: true }).sort()).toEqual(['lost+found', 'main.bak', 'notes']);
});

test.each([false, true])(
  'a mistaken address leaves a storage row only if it has a recording: %s',
  async (hasRecording) => {
    host = startServices([cluster('main', [1])]);
    use('main', 'first');
    recorderFolder({ id: 'main' });
    await configure(cluster('main', [2]));
    recorderFolder({ id: 'main' });
    if (hasRecording) record('main', 'recorded');
    await configure(cluster('main', [1]));
    const rows = (await clusterStorage()).clusters.map(({ label, state }) => `${label} ${state}`);
    expect(rows).toEqual(hasRecording ? ['main active', 'main removed'] : ['main active']);
  },
);

test('one question names the active entry of another ensemble, and its answer holds for all entries', async () => {
  const chroots = ['side', 'deep'].map((id) => cluster(id, [1], { chroot: `/${id}` }));
  host = startServices([...chroots, cluster('shop', [1])], undefined, maskingShop);
  journalDatabase();
  await configure(cluster('shop', [1]), cluster('copy', [2]));
  const registry = ensembleRegistry();
  const doubts = registry.ensembles.flatMap(({ chroot, identity }) => (chroot === '' ? [] : identity));
  registry.adopt({
    ensembles: registry.ensembles.map((one) => (one.key === 'copy' ? { ...one, doubts } : one)),
    merges: [],
  });
  expect(identityQuestions()).toMatchObject([
    { cluster: 'copy', id: 'shop', isInUse: true, sharesRules: true },
  ]);
  registry.findings = { answer: { id: 'copy', identity: identityQuestions()[0]!.ensemble, isSame: false } };
  await reapplySettings();
  expect(identityQuestions()).toEqual([]);
});
