import fs from 'node:fs';
import path from 'node:path';
import { unzipSync } from 'fflate';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { Archive } from '@/lib/launch/archive/read';
import { restoreArchive } from '@/lib/launch/archive/restore';
import { writeArchive } from '@/lib/launch/archive/write';
import { restoreMarkOf } from '@/lib/launch/data-folder';
import { recordRelease } from '@/lib/launch/last-release';
import { refuseNewerData } from '@/lib/launch/newer-data';
import { journalMigrations } from '@/lib/store/schemas/journal-schema';
import { connectDatabase, type Db } from '@/lib/store/sqlite/driver';
import { storedVersionOf } from '@/lib/store/sqlite/stored-version';
import { fixtureFolder } from '../../releases/fixture';
import { checksumsOf } from '../../support/checksums';
import { removeDir, tempDir } from '../../support/temp';

const journal = 'console/changes.db';
const known = journalMigrations.length;
let home: string;
let dataDir: string;

beforeEach(async () => {
  home = await tempDir('newer-data');
  dataDir = path.join(home, 'data');
});
afterEach(() => removeDir(home));

function at(name: string): string {
  const file = path.join(dataDir, name);
  fs.mkdirSync(path.dirname(file), { recursive: true });
  return file;
}

function create(file: string, version: number): Db {
  const db = connectDatabase(file);
  db.exec(`PRAGMA journal_mode = WAL; CREATE TABLE rows (value); PRAGMA user_version = ${version}`);
  return db;
}

function putNewer(name: string): void {
  if (name.endsWith('.db')) create(at(name), 999).close();
  else fs.writeFileSync(at(name), '{"version":999}');
}

/** Leaves the files of a process that was killed after `sql`, whose changes are only in the write-ahead log. */
function killAfter(sql: string): void {
  const live = path.join(home, 'live.db');
  const db = create(live, known);
  db.exec(`PRAGMA wal_checkpoint(TRUNCATE); ${sql}`);
  for (const suffix of ['', '-wal', '-shm']) fs.copyFileSync(live + suffix, at(journal) + suffix);
  db.close();
}

function edit(file: string, change: (bytes: Buffer) => Buffer): void {
  fs.writeFileSync(file, change(fs.readFileSync(file)));
}

/** Returns the refusal or null, and checks that the folder is unchanged. */
function refusal(): string | null {
  const before = checksumsOf(home);
  try {
    refuseNewerData(dataDir, '1.2.3', 'zoodeck');
    return null;
  } catch (error) {
    return (error as Error).message;
  } finally {
    expect(checksumsOf(home)).toEqual(before);
  }
}

test('names both releases, both schema versions and how to go back', () => {
  create(at(journal), known + 1).close();
  recordRelease(dataDir, '1.10.0');
  expect(refusal()?.split('\n')).toEqual([
    `Zoodeck 1.2.3 cannot start, because Zoodeck 1.10.0 wrote the data folder ${dataDir}. Nothing was changed.`,
    `  console/changes.db has schema version ${known + 1}, and 1.2.3 reads up to ${known}.`,
    'To keep all data, install 1.10.0 again.',
    'To go back to 1.2.3, restore a backup from before the upgrade. Changes since that backup are then lost:',
    `  zoodeck restore FILE --force --data "${dataDir}"`,
    'For a scheduled archive, add --key FILE. A copy of the data folder from before the upgrade works too.',
  ]);
});

test.each(['1.2.3\n', '1.2.2\n', '', '9.9.9 \u001b[2J', undefined])(
  'names no newer release if the record is %j',
  (text) => {
    putNewer(journal);
    if (text !== undefined) fs.writeFileSync(at('console/release.txt'), text);
    expect(refusal()).toMatch(/because a newer release wrote .*install the newer release again/s);
  },
);

test('starts after a later release that changed no schema', () => {
  create(at(journal), known).close();
  recordRelease(dataDir, '1.10.0');
  expect(refusal()).toBeNull();
});

test.each([
  'console/metrics.db',
  'console/access.db',
  'console/clusters.json',
  'console/recorder/a/changes/changes-0000000000000000.db',
  'console/recorder/a/known.db',
  'console/recorder/a/watched/changes/changes-0000000000000000.db',
  'console/recorder/a/watched/known.db',
])('refuses a newer %s, also in an archive', async (name) => {
  putNewer(name);
  expect(refusal()).toContain(`${name} has schema version 999`);
  const file = path.join(home, 'backup.zip');
  await writeArchive({ dataDir, file, force: false });
  await expect(
    restoreArchive(() => Archive.open(file), { dataDir: path.join(home, 'other'), force: false }),
  ).rejects.toThrow(`A newer Zoodeck wrote the archive: ${name}`);
});

test('follows a link to another disk, and lists only the first files', () => {
  for (let index = 0; index < 7; index += 1) putNewer(`../disk/changes/changes-${index}.db`);
  fs.symlinkSync(path.join(home, 'disk'), at('console/recorder/a'));
  expect(refusal()).toMatch(/changed\.\n(.* has schema .*\n){5} {2}In all, 7 files are newer/);
});

test('finds a migration that only the write-ahead log has', () => {
  killAfter('PRAGMA user_version = 999; INSERT INTO rows VALUES (1)');
  expect(fs.readFileSync(at(journal)).readInt32BE(60)).toBe(known);
  expect(refusal()).toContain('has schema version 999');
});

test('finds it in a copy of the folder that lacks the shared memory', () => {
  killAfter('PRAGMA user_version = 999');
  fs.rmSync(`${at(journal)}-shm`);
  expect(refusal()).toContain('has schema version 999');
});

test('leaves the log of a running console alone, although it has no commit yet', () => {
  using db = create(at(journal), known);
  db.exec(
    'PRAGMA wal_checkpoint(TRUNCATE); PRAGMA cache_size = 1; BEGIN; INSERT INTO rows VALUES (zeroblob(200000))',
  );
  expect(fs.statSync(`${at(journal)}-wal`).size).toBeGreaterThan(0);
  expect(refusal()).toBeNull();
});

test.each<[string, (log: Buffer) => Buffer]>([
  ['lacks its commit', (log) => log.subarray(0, -1)],
  ['is damaged', (log) => log.fill(7, 500, 501)],
  ['has a damaged header', (log) => log.fill(7, 12, 13)],
  ['is empty', (log) => log.subarray(0, 0)],
])('like SQLite, ignores a migration whose log %s', (_name, change) => {
  killAfter('BEGIN; PRAGMA user_version = 999; INSERT INTO rows VALUES (1); COMMIT');
  edit(`${at(journal)}-wal`, change);
  expect(refusal()).toBeNull();
  using db = connectDatabase(at(journal));
  expect(db.prepare('PRAGMA user_version').all()).toEqual([{ user_version: known }]);
});

test.each<[string, () => unknown]>([
  ['a missing folder', () => undefined],
  ['an empty folder', () => fs.mkdirSync(dataDir)],
  ['a file in place of the folder', () => fs.writeFileSync(dataDir, '')],
  ['an empty database', () => fs.writeFileSync(at(journal), '')],
  ['a file that is not a database', () => fs.writeFileSync(at(journal), 'x'.repeat(8_192))],
  ['a folder in place of a database', () => fs.mkdirSync(at(journal))],
  ['a damaged clusters.json', () => fs.writeFileSync(at('console/clusters.json'), '{"version":9')],
  ['a file that only a newer release has', () => putNewer('console/future.db')],
  ['newer data that a restore has moved aside', () => putNewer(`before-restore-1/${journal}`)],
  [
    'a damaged header',
    () => {
      create(at(journal), known).close();
      edit(at(journal), (bytes) => bytes.fill(7, 40, 100));
    },
  ],
  [
    'an interrupted restore',
    () => {
      putNewer(journal);
      fs.writeFileSync(restoreMarkOf(dataDir), '');
    },
  ],
  [
    'a locked database',
    () => {
      const db = create(at(journal), known);
      onTestFinished(() => db.close());
      db.exec('PRAGMA locking_mode = EXCLUSIVE; BEGIN EXCLUSIVE');
    },
  ],
])('does not take %s for a reason to refuse', (_name, prepare) => {
  prepare();
  expect(refusal()).toBeNull();
});

test.each(fs.readdirSync(fixtureFolder).filter((name) => name.endsWith('.zip')))(
  'accepts the data of the release in %s',
  (zip) => {
    const files = unzipSync(fs.readFileSync(path.join(fixtureFolder, zip)), {
      filter: ({ name }) => /^console\/.*[^/]$/.test(name),
    });
    for (const [name, bytes] of Object.entries(files)) fs.writeFileSync(at(name), bytes);
    expect(storedVersionOf(at(journal))).toBeGreaterThan(0);
    expect(refusal()).toBeNull();
  },
);
