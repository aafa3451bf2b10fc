import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import { hostname } from 'node:os';
import path from 'node:path';
import { generateX25519Identity } from 'age-encryption';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import * as route from '@/app/api/settings/archive/route';
import * as takeover from '@/app/api/settings/archive/takeover/route';
import { archiveName } from '@/lib/archive/series';
import { archiveStoreOf } from '@/lib/archive/store';
import { consoleHost } from '@/lib/config/host';
import { setConfiguredSettings } from '@/lib/config/live-settings';
import { resolveConfig } from '@/lib/config/resolve';
import { Secret } from '@/lib/config/secret';
import { restoreEmptyFolder } from '@/lib/launch/archive/empty-folder';
import { restoreMarkOf } from '@/lib/launch/data-folder';
import { configInputs } from '@/lib/launch/read-config';
import { archiver, startArchives } from '@/lib/services/bulk/archive/archiver';
import { succession } from '@/lib/services/bulk/archive/succession';
import { accounts } from '@/lib/services/core/access/accounts';
import { recordAuditEvent } from '@/lib/services/core/audit/note';
import { consoleProblems } from '@/lib/services/health/alerts/console-problems';
import { sentenceOf } from '@/lib/services/health/alerts/sentences';
import { archiveMetricsText } from '@/lib/services/health/self-monitoring/archive-metrics';
import { connectDatabase } from '@/lib/store/sqlite/driver';
import { startChild } from '../support/child';
import { zoodeck } from '../support/console-api';
import { callRoute, startServices, type ServicesHost } from '../support/console-host';
import { root } from '../support/member';
import { startRelay } from '../support/relay';
import { s3Keys, startSeaweedFs } from '../support/seaweedfs';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

/** Scheduled archives, and the restore at start. tests/e2e/takeover.test.ts has a whole console. */

let home: string;
let folder: string;
let key: string;
let host: ServicesHost | null = null;
let logged: string[];
const at = (...names: string[]): string => path.join(home, ...names);

beforeEach(async () => {
  [home, key, logged] = [await tempDir('archives'), await generateX25519Identity(), []];
  folder = at('mnt/zoodeck');
  fs.mkdirSync(folder, { recursive: true });
  configure();
});
afterEach(async () => {
  await stop();
  await removeDir(home);
});

function configure(archive: object = {}, keys = [key], more: object = {}): void {
  fs.writeFileSync(at('keys'), keys.join('\n'));
  const entry = { folder: 'mnt', key: { secretFile: 'keys' }, when: 'manually', ...archive };
  fs.writeFileSync(at('zoodeck.yaml'), JSON.stringify({ archive: entry, ...more }));
}

const s3Env = { ID: s3Keys.admin.accessKeyId, SECRET: s3Keys.admin.secretAccessKey, WRONG: 'wrong' };
const inputsOf = (data: string) => configInputs({ config: 'zoodeck.yaml', data }, s3Env as never, home);
const log = (fields: object): void => void logged.push((fields as { event: string }).event);
const restore = (data: string) =>
  restoreEmptyFolder(inputsOf(data), { info: () => {}, warn: log, error: log });

function reload(): Promise<unknown> {
  const { settings } = consoleHost();
  const { archive, backupDestinations } = resolveConfig(inputsOf(settings.dataDir)).settings;
  return setConfiguredSettings({ ...settings, archive, backupDestinations });
}

/** Starts the services on a data folder, as the launcher does. */
async function start(data: string): Promise<void> {
  await stop();
  await restore(data);
  fs.mkdirSync(at(data, 'console'), { recursive: true });
  host = startServices([], at(data));
  await reload();
}

async function stop(): Promise<void> {
  if (host === null) return;
  const { dataDir } = host;
  await host.stop({ keptAs: `${dataDir}.kept` });
  fs.renameSync(`${dataDir}.kept`, dataDir);
  host = null;
}

/** Saves an archive with a file that has this text. Returns why that failed, or null. */
async function save(text: string | Buffer = ''): Promise<string | null> {
  fs.writeFileSync(path.join(host!.dataDir, 'console/note'), text);
  expect((await callRoute(route.POST, 'POST', '')).body).toMatchObject({ isSaving: true });
  await until('the archive ends', () => !archiver().status().isSaving || undefined);
  return archiver().status().failure?.message ?? null;
}

const noteIn = (data: string): string => fs.readFileSync(at(data, 'console/note'), 'latin1');
const names = (): string[] =>
  fs
    .readdirSync(folder)
    .filter((name) => !name.startsWith('generation_'))
    .sort();
const sequences = (): number[] => names().map((name) => parseInt(name));
const kinds = (): string[] => consoleProblems().map(({ kind }) => kind);

function change(name: string, edit: (bytes: Buffer) => Buffer): void {
  fs.writeFileSync(path.join(folder, name), edit(fs.readFileSync(path.join(folder, name))));
}
const flip = (index: number) => (bytes: Buffer) => bytes.fill(bytes.at(index)! ^ 1, index, index + 1);

async function expectNoStart(message: string | RegExp): Promise<void> {
  await expect(restore('new')).rejects.toThrow(message);
  expect(fs.existsSync(at('new'))).toBe(false);
}

test('the first archive is saved by itself, is encrypted, and restores without its login sessions', async () => {
  await start('old');
  expect(logged).toEqual(['noArchive']);
  const login = accounts().logins.begin({
    name: 'ann',
    groups: [],
    way: 'password',
    facts: {},
    address: null,
  });
  recordAuditEvent({ act: 'login' });
  startArchives();
  const { name, bytes } = await until('an archive', () => archiver().status().last ?? undefined);
  expect([names(), fs.statSync(path.join(folder, name)).size]).toEqual([[name], bytes]);
  expect(fs.readFileSync(path.join(folder, name), 'latin1')).not.toContain('access.db');
  expect(archiveMetricsText()).toContain(`zoodeck_archive_last_success_bytes ${bytes}\n`);
  expect(fs.existsSync(at('old/console/archive-staging'))).toBe(false);

  fs.mkdirSync(at('new/lost+found'), { recursive: true });
  fs.mkdirSync(at('new/backups'));
  fs.writeFileSync(at('new/backups/on-another-disk.jsonl.gz'), '');
  await start('new');
  startArchives();
  expect(fs.readdirSync(at('new')).sort()).toEqual(['backups', 'console', 'lost+found']);
  expect(fs.readdirSync(at('new/backups'))).toHaveLength(1);
  expect(accounts().logins.find(login)).toBeNull();
  expect(consoleProblems().map((one) => sentenceOf(one))).toEqual([
    expect.stringMatching(/restored from its archive of \d{4}-.* UTC/),
  ]);
  await start('new');
  startArchives();
  expect(logged).toEqual(['noArchive', 'archiveRestored']);
  expect(accounts().audit.check()).toMatchObject({ lines: 2, fault: null });
  expect(accounts().audit.between(1, 2, {})).toMatchObject([
    { who: 'console', act: 'archiveRestore', details: { archive: name, ageSeconds: expect.any(Number) } },
  ]);
});

test('damaged archives and those of a newer release are skipped, and do not count for retention', async () => {
  await start('old');
  for (const text of ['1', '2', '3', '4', '5']) await save(text);
  const newer = connectDatabase(at('old/console/changes.db'));
  newer.exec('PRAGMA user_version = 9999');
  newer.close();
  await save('6');
  const [first, ...unusable] = names();
  change(unusable[0]!, (bytes) => bytes.subarray(0, -1));
  change(unusable[1]!, flip(40));
  change(unusable[2]!, flip(1_000));
  change(unusable[3]!, () => Buffer.alloc(0));

  change(first!, flip(1_000));
  await expectNoStart('No archive can be used (6 found). A newer Zoodeck wrote the archive');
  change(first!, flip(1_000));
  logged = [];
  configure({ keep: 2 });
  await start('new');
  expect([noteIn('new'), logged]).toEqual([
    '1',
    [...unusable.map(() => 'archiveSkipped'), 'archiveRestored'],
  ]);
  expect(archiver().status().restored).toMatchObject({ name: first, skipped: unusable.toReversed() });
  await save();
  expect(sequences()).toEqual([1, 2, 3, 4, 5, 6, 7]);
  await save();
  expect(sequences()).toEqual([7, 8]);
});

test('a key is rotated by a reload, and a missing key stops the start although an older archive opens', async () => {
  await start('old');
  await save('first key');
  const next = await generateX25519Identity();
  configure({}, [next, key]);
  fs.writeFileSync(at('old/console/note'), 'second key');
  await reload();
  expect(archiver().status().nextAt).not.toBeNull();
  await save('second key');
  const uses = () =>
    archiver()
      .status()
      .keys!.map(({ position, archives }) => [position, archives]);
  expect(uses()).toEqual([
    [1, names().length - 1],
    [2, 1],
  ]);
  configure({}, [next]);
  await reload();
  expect(uses()[1]).toEqual([null, 1]);
  configure({}, [next, key]);
  const [older, newest] = [names()[0]!, names().at(-1)!].map((name) => path.join(folder, name));
  zoodeck(['restore', older!, '--data', at('manual'), '--config', at('zoodeck.yaml')]);
  expect(noteIn('manual')).toBe('first key');

  configure();
  await expectNoStart('was encrypted with another key');
  const manually = (...more: string[]) => zoodeck(['restore', newest!, '--data', at('new'), ...more]);
  expect(() => manually()).toThrow('is encrypted. Name the file with its key');
  expect(() => manually('--key', at('keys'))).toThrow('was encrypted with another key');
  configure({}, [next]);
  await restore('new');
  expect(noteIn('new')).toBe('second key');
});

test('a folder that is not mounted is a problem, and no first installation', async () => {
  await start('old');
  fs.renameSync(folder, at('unmounted'));
  await expectNoStart('does not exist; create it, or mount its disk');
  expect(await save()).toContain('mount its disk');
  expect([kinds(), archiveMetricsText()]).toEqual([['archiveFailing'], expect.stringContaining('failing 1')]);
  fs.renameSync(at('unmounted'), folder);
  expect([await save(), kinds()]).toEqual([null, []]);
});

test('commands do not keep an empty folder from being restored, and a first user is no reason to ignore archives', async () => {
  const addToken = (data: string) => zoodeck(['token', 'add', 'ci', '--can', 'read', '--data', at(data)]);
  addToken('old');
  await start('old');
  expect(logged).toEqual(['noArchive']);
  await save('saved');

  zoodeck(['user', 'list', '--data', at('new')]);
  zoodeck(['audit', 'verify', '--data', at('new')]);
  await restore('new');
  expect(noteIn('new')).toBe('saved');

  addToken('early');
  await expect(restore('early')).rejects.toThrow(`delete ${at('early/console')} and start again`);
  fs.renameSync(folder, at('unmounted'));
  await expect(restore('early')).rejects.toThrow('cannot be checked for archives');
});

test('a failure of the writer leaves no file, and names its cause', async () => {
  await start('old');
  fs.writeFileSync(at('old/console/metrics.db'), 'This is not a database, although it is long enough.');
  expect(await save()).toMatch(/metrics\.db cannot be copied/);
  const mistyped = key.slice(0, -1) + (key.endsWith('Q') ? 'P' : 'Q');
  configure({}, [mistyped]);
  await reload();
  expect([await save(), names()]).toEqual([
    expect.stringMatching(/^An archive key has a wrong checksum/),
    [],
  ]);
});

test('a console that started empty, or lost a database, pushes out no good archive', async () => {
  configure({ keep: 1 });
  await start('old');
  await save();
  await save('good');
  configure({ keep: 1, restore: false });
  await start('empty');
  expect(await save()).toContain('has archives of another console');
  expect(sequences()).toEqual([2]);

  await stop();
  for (const end of ['', '-wal', '-shm']) fs.rmSync(at(`old/console/access.db${end}`), { force: true });
  await start('old');
  await save();
  await save();
  expect([sequences(), archiver().status().pinned]).toEqual([[2, 4], [names()[0]]]);

  configure();
  fs.writeFileSync(path.join(folder, archiveName(9, 0, '00000000', new Secret(key))), 'x');
  await expectNoStart('It has archives of several consoles');
});

/** Resolves when the console knows whether it is current. */
async function boot(data: string): Promise<void> {
  await start(data);
  startArchives();
  await succession()
    .check()
    .catch(() => undefined);
}

const refusal = async (): Promise<unknown> => (await callRoute(route.POST, 'POST', '')).body.error?.code;

test('a replaced console stays read-only without the location, and keeps the other’s last archive when it takes over', async () => {
  configure({ keep: 1 });
  await start('old');
  await save('old');
  await start('new');
  await save('new');
  const stored = names();
  await boot('old');
  expect([await refusal(), kinds(), archiver().status().nextAt]).toEqual([
    'READ_ONLY_CONSOLE',
    ['consoleReplaced'],
    null,
  ]);
  expect(sentenceOf(consoleProblems()[0]!)).toContain(`the console on ${hostname()}:0 has taken over`);
  fs.renameSync(folder, at('unmounted'));
  await boot('old');
  expect((await callRoute(takeover.POST, 'POST', '')).body.error.message).toContain('mount its disk');
  fs.renameSync(at('unmounted'), folder);
  await succession().check();
  expect([await refusal(), names()]).toEqual(['READ_ONLY_CONSOLE', stored]);

  expect((await callRoute(takeover.POST, 'POST', '')).body).toMatchObject({
    generation: 2,
    replacedBy: null,
    pinned: stored,
  });
  await save('old again');
  expect([names(), kinds()]).toEqual([[...stored, expect.stringContaining('_g2.')], []]);
  await boot('new');
  expect(kinds()).toEqual(['consoleReplaced']);
  await restore('third');
  expect(noteIn('third')).toBe('old again');
});

test('a copy of the console’s disk writes no archive with its older data', async () => {
  await start('old');
  await save();
  await stop();
  fs.cpSync(at('old'), at('copy'), { recursive: true });
  await start('old');
  await save();
  await boot('copy');
  expect([await refusal(), kinds(), sequences()]).toEqual(['READ_ONLY_CONSOLE', ['archiveShared'], [1, 2]]);
});

test('a restore by hand takes over, and a rehearsal leaves the location alone', async () => {
  await start('old');
  for (const text of ['1', '2']) await save(text);
  const stored = names();
  await start('rehearsal');
  await setConfiguredSettings({ ...consoleHost().settings, isRehearsal: true });
  startArchives();
  expect([await refusal(), (await callRoute(takeover.POST, 'POST', '')).status]).toEqual([
    'READ_ONLY_CONSOLE',
    403,
  ]);
  await stop();
  expect([noteIn('rehearsal'), fs.readdirSync(folder).sort()]).toEqual(['2', stored]);

  fs.copyFileSync(path.join(folder, stored[0]!), at('renamed.age'));
  const byHand = (data: string) =>
    zoodeck(['restore', at('renamed.age'), '--data', at(data), '--key', at('keys')]);
  byHand('tried');
  await start('tried');
  await setConfiguredSettings({ ...consoleHost().settings, isRehearsal: true });
  startArchives();
  await boot('tried');
  expect([await refusal(), fs.readdirSync(folder).sort()]).toEqual(['READ_ONLY_CONSOLE', stored]);

  configure({ keep: 1 });
  byHand('manual');
  await boot('manual');
  expect(archiver().status()).toMatchObject({ generation: 1, replacedBy: null, pinned: [stored[1]] });
  await save();
  byHand('again');
  await boot('again');
  await save();
  expect(names()).toEqual([stored[1], expect.stringContaining('_g1.'), expect.stringContaining('_g2.')]);
});

test('an empty folder in place of the archives allows no deletion, until somebody saves an archive there', async () => {
  await start('old');
  await save();
  fs.renameSync(folder, at('unmounted'));
  fs.mkdirSync(folder);
  await expect(succession().requireCurrent()).rejects.toThrow("has none of this console's archives");
  expect(archiver().status().keys).toMatchObject([{ archives: 1 }]);
  expect([await save(), await succession().requireCurrent()]).toMatchObject([null, [{ sequence: 2 }]]);
});

test('a removal is archived at once without a schedule, and any change of tokens at an orderly stop', async () => {
  const token = (...args: string[]) => zoodeck(['token', ...args, '--data', at('old')]);
  for (const name of ['first', 'second']) token('add', name, '--can', 'read');
  await start('old');
  await save();
  token('remove', 'first');
  await until(
    'the removal is archived',
    () => archiver().status().last!.name.startsWith('00000002') || undefined,
  );
  await start('old');
  startArchives();
  await stop();
  expect(sequences()).toEqual([1, 2]);

  await start('old');
  startArchives();
  token('remove', 'second');
  token('add', 'third', '--can', 'read');
  await start('new');
  expect(
    accounts()
      .tokens.list()
      .map(({ name }) => name),
  ).toEqual(['third']);
});

test('in a bucket, a large archive survives a kill during its restore, and no error starts an empty console', async () => {
  const s3 = await startSeaweedFs();
  let onDownload: (() => void) | null = null;
  const relay = await startRelay(s3.port, (socket, open) => {
    const target = open();
    let received = 0;
    socket.pipe(target);
    target.on('data', (chunk) => {
      if (onDownload !== null && (received += chunk.length) > 9_000_000) onDownload();
      else socket.write(chunk);
    });
  });
  onTestFinished(async () => void (await Promise.all([relay.stop(), s3.stop()])));
  const inBucket = (entry: object = {}): void => {
    const keys = { accessKeyId: { secretEnv: 'ID' }, secretAccessKey: { secretEnv: 'SECRET' } };
    const offsite = {
      name: 'offsite',
      endpoint: `http://127.0.0.1:${relay.port}`,
      bucket: 'backups',
      ...keys,
    };
    configure({ folder: undefined, destination: 'offsite', keep: 1 }, [key], {
      backupDestinations: [{ ...offsite, ...entry }],
    });
  };
  inBucket();
  await start('old');
  const large = randomBytes(18_000_000);
  expect([await save(), await save(large)]).toEqual([null, null]);
  expect(await s3.bucket.listObjects('/', 'archives/')).toMatchObject([
    { Key: `archives/zoodeck/${archiver().status().last!.name}` },
  ]);

  const store = archiveStoreOf(consoleHost().settings.archive!);
  for (const text of ['first', 'second']) await store.create('once.json', text);
  expect(await s3.bucket.getObject('archives/zoodeck/once.json')).toBe('first');

  inBucket({ bucket: 'mistyped' });
  await expectNoStart('the bucket mistyped does not exist');
  inBucket({ secretAccessKey: { secretEnv: 'WRONG' } });
  await expectNoStart('the server rejected the signature');

  inBucket();
  const args = ['lib/launch/start.mjs', '--config', at('zoodeck.yaml'), '--data', at('killed')];
  const launcher = startChild(process.execPath, args, { cwd: root, env: s3Env });
  await new Promise<void>((resolve) => (onDownload = resolve));
  await launcher.kill();
  onDownload = null;
  expect(fs.existsSync(at('killed/.restoring'))).toBe(true);
  await restore('killed');
  expect([fs.readdirSync(at('killed')), noteIn('killed') === large.toString('latin1')]).toEqual([
    ['console'],
    true,
  ]);
  // A kill between two renames leaves the mark, and some of the files.
  fs.writeFileSync(restoreMarkOf(at('killed')), '');
  fs.rmSync(at('killed/console/note'));
  await restore('killed');
  expect([fs.existsSync(restoreMarkOf(at('killed'))), noteIn('killed').length]).toEqual([
    false,
    large.length,
  ]);

  await relay.stop();
  await expectNoStart('is unreachable');
});
