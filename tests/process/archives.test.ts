import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { generateX25519Identity } from 'age-encryption';
import { expect, onTestFinished, test } from 'vitest';
import { archiveName } from '@/lib/archive/series';
import { archiveStoreOf } from '@/lib/archive/store';
import { consoleHost } from '@/lib/config/host';
import { Secret } from '@/lib/config/secret';
import { restoreMarkOf } from '@/lib/launch/data-folder';
import { archiver, startArchives } from '@/lib/services/bulk/archive/archiver';
import { accounts } from '@/lib/services/core/access/accounts';
import { recordAuditEvent } from '@/lib/services/core/audit/note';
import { consoleAbsenceChecker } from '@/lib/services/health/alerts/absence';
import { consoleProblems } from '@/lib/services/health/alerts/console-problems';
import { sentenceOf } from '@/lib/services/health/alerts/sentences';
import { archiveMetricsText } from '@/lib/services/health/self-monitoring/archive-metrics';
import { connectDatabase } from '@/lib/store/sqlite/driver';
import { startChild } from '../support/child';
import { zoodeck } from '../support/console-api';
import { root } from '../support/member';
import { startRelay } from '../support/relay';
import { startSeaweedFs } from '../support/seaweedfs';
import { until } from '../support/wait';
import {
  at,
  change,
  configure,
  expectNoStart,
  flip,
  folder,
  key,
  kinds,
  logged,
  names,
  noteIn,
  reload,
  restore,
  s3Env,
  save,
  sequences,
  start,
  stop,
  archiveScene,
} from './archive-scene';

/** Scheduled archives, and the restore at start. tests/e2e/takeover.test.ts has a whole console. */

archiveScene();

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
  await stop();
  const [first, ...unusable] = names();
  change(unusable[0]!, (bytes) => bytes.subarray(0, -1));
  change(unusable[1]!, flip(40));
  change(unusable[2]!, flip(1_000));
  change(unusable[3]!, () => Buffer.alloc(0));

  change(first!, flip(1_000));
  await expectNoStart('No archive can be used (6 found). A newer Zoodeck wrote the archive');
  change(first!, flip(1_000));
  logged.length = 0;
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

  await stop();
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

test('after a restart, a failed archive is unchecked until the location can be read', async () => {
  const alert = {
    cluster: '',
    kind: 'archiveFailing',
    member: null,
    tone: 'warn',
    since: 0,
    text: '',
  } as const;
  const gap = () => consoleAbsenceChecker([])(alert)?.en;
  await start('old');
  expect([await save(), gap()]).toEqual([null, undefined]);
  fs.renameSync(folder, at('unmounted'));
  expect(await save()).toContain('mount its disk');
  await start('old');
  expect(gap()).toBe('the console has no current reading');
  startArchives();
  await expect.poll(gap).toBe('the console cannot read the archive location');
  fs.renameSync(at('unmounted'), folder);
  expect([await save(), gap()]).toEqual([null, undefined]);
});

test('commands do not keep an empty folder from being restored, and a first user is no reason to ignore archives', async () => {
  const addToken = (data: string) => zoodeck(['token', 'add', 'ci', '--can', 'read', '--data', at(data)]);
  addToken('old');
  await start('old');
  expect(logged).toEqual(['noArchive']);
  await save('saved');
  await stop();

  zoodeck(['user', 'list', '--data', at('new')]);
  expect(() => zoodeck(['audit', 'verify', '--data', at('new')])).toThrow('has no audit log');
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
    { Key: expect.stringContaining('archives/zoodeck/presence_') },
  ]);

  const store = archiveStoreOf(consoleHost().settings.archive!);
  for (const text of ['first', 'second']) await store.create('once.json', text);
  expect(await s3.bucket.getObject('archives/zoodeck/once.json')).toBe('first');
  await store.replace('once.json', 'third');
  expect(await s3.bucket.getObject('archives/zoodeck/once.json')).toBe('third');
  expect(Math.abs(await store.ageOf('once.json'))).toBeLessThan(600_000);
  await stop();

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
