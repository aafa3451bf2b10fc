import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { strToU8, unzipSync, zipSync } from 'fflate';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { copyLog } from '@/lib/launch/archive/copy-log';
import { isSafeName } from '@/lib/launch/archive/format';
import { Archive } from '@/lib/launch/archive/read';
import { restoreArchive } from '@/lib/launch/archive/restore';
import { writeArchive } from '@/lib/launch/archive/write';
import { refuseInterruptedRestore, restoreMarkOf } from '@/lib/launch/data-folder';
import { openDatabase } from '@/lib/store/sqlite/open';
import { removeDir, tempDir } from '../../support/temp';

let home: string;
let source: string;
let target: string;
let file: string;

function put(folder: string, files: Record<string, string | Buffer>): void {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), content);
  }
}
const textOf = (folder: string, name: string): string => readFileSync(path.join(folder, name), 'utf8');
const backUp = (more = {}) => writeArchive({ dataDir: source, file, force: false, ...more });

async function restore(more = {}): Promise<string | null> {
  return (await restoreArchive(() => Archive.open(file), { dataDir: target, force: false, ...more })).kept;
}

/** An archive with a correct manifest, unless `changes` alter it. */
function archiveOf(entries: Record<string, string>, changes = {}, unlisted = {}): Uint8Array {
  const files = Object.entries(entries).map(([name, text]) => ({
    name,
    bytes: text.length,
    sha256: createHash('sha256').update(text).digest('hex'),
  }));
  const manifest = {
    format: 'zoodeck-data',
    version: 1,
    at: '2026-01-31T12:00:00.000Z',
    dataDir: '/data',
    files,
    ...changes,
  };
  const all = Object.entries({ ...entries, ...unlisted, 'manifest.json': JSON.stringify(manifest) });
  return zipSync(Object.fromEntries(all.map(([name, text]) => [name, strToU8(text)])));
}

beforeEach(async () => {
  home = await tempDir('archive');
  source = path.join(home, "it's #1?");
  target = path.join(home, 'target');
  file = path.join(home, 'a.zip');
  put(source, { 'console/guide-value.json': 'saved', 'backups/one.jsonl.gz': 'backup' });
});
afterEach(() => removeDir(home));

test('an archive contains the persistent files, including commits that are only in the WAL', async () => {
  const db = openDatabase(path.join(source, 'console/access.db'), ['CREATE TABLE users (name TEXT)']);
  db.exec("INSERT INTO users VALUES ('ann'); BEGIN; INSERT INTO users VALUES ('uncommitted')");
  const temporary = [
    'console/hold.db',
    'console/uploads/a',
    'backups/b.part',
    'zk1/server.log',
    'zk1/version-2/zoodeck.lock',
  ];
  put(source, Object.fromEntries([...temporary, 'zoodeck.yaml'].map((name) => [name, 'x'])));
  put(source, { 'zk1/zoo.cfg': `dataDir=${path.join(home, 'elsewhere')}\n` });
  expect((await backUp()).leftOut).toEqual(['zoodeck.yaml']);
  db.close();
  expect(Object.keys(unzipSync(readFileSync(file)))).toEqual([
    'console/access.db',
    'console/guide-value.json',
    'zk1/zoo.cfg',
    'backups/one.jsonl.gz',
    'manifest.json',
  ]);

  expect(await restore()).toBeNull();
  expect(readdirSync(target).sort()).toEqual(['backups', 'console', 'zk1']);
  expect(statSync(path.join(target, 'console/access.db')).mode & 0o777).toBe(0o600);
  const restored = openDatabase(path.join(target, 'console/access.db'), ['']);
  expect(restored.prepare('SELECT name FROM users').all()).toEqual([{ name: 'ann' }]);
  restored.close();
});

test('a restore rewrites the paths in a member’s configuration to the new folder', async () => {
  const config = (folder: string) =>
    `dataDir=${folder}/zk1\ndynamicConfigFile=${folder}/zk1/zoo.cfg.dynamic.1\nother=/data2/zk1\n`;
  writeFileSync(file, archiveOf({ 'zk1/zoo.cfg': config('/data') }));
  await restore();
  expect(textOf(target, 'zk1/zoo.cfg')).toBe(config(target));
});

test('servers whose logs are elsewhere are reported as left out', async () => {
  put(source, { 'zk1/zoo.cfg': 'dataLogDir=/fast\n', 'zk2/myid': '2' });
  expect((await backUp()).leftOut).toEqual(['zk1', 'zk2']);
});

test('a failed backup leaves no partial file and keeps the earlier archive', async () => {
  await expect(backUp({ dataDir: target })).rejects.toThrow('has no data of a console');
  await expect(backUp({ file: path.join(target, 'a.zip') })).rejects.toThrow(`${target} does not exist`);
  await expect(backUp({ file: path.join(source, 'backups/a.zip') })).rejects.toThrow('is inside the data');
  await expect(backUp({ file: home, force: true })).rejects.toThrow('it is a folder');
  writeFileSync(file, 'earlier');
  await expect(backUp()).rejects.toThrow('already exists');
  put(source, { 'backups/a\\b': '' });
  await expect(backUp({ force: true })).rejects.toThrow('cannot hold the name');
  put(source, { 'console/changes.db': 'damaged '.repeat(100) });
  await expect(backUp({ force: true })).rejects.toThrow('changes.db cannot be copied');
  expect(readdirSync(home).sort()).toEqual(['a.zip', path.basename(source)]);
  expect(textOf(home, 'a.zip')).toBe('earlier');
});

test('a restore replaces existing data only with force, and keeps a copy of it', async () => {
  await backUp();
  const present = {
    'console/guide-value.json': 'present',
    'console/changes.db-wal': 'log',
    'backups/two.jsonl.gz': 'two',
  };
  put(target, { ...present, 'zoodeck.yaml': 'config', 'zk1/myid': '1' });
  await expect(restore()).rejects.toThrow('already has data (console/guide-value.json)');
  await expect(restore({ force: true, signal: AbortSignal.abort() })).rejects.toThrow('aborted');
  expect(textOf(target, 'console/guide-value.json')).toBe('present');
  const kept = (await restore({ force: true }))!;
  for (const [name, text] of Object.entries(present)) expect(textOf(kept, name)).toBe(text);
  expect(existsSync(path.join(target, 'console/changes.db-wal'))).toBe(false);
  const names = ['console/guide-value.json', 'zoodeck.yaml', 'zk1/myid'];
  expect(names.map((name) => textOf(target, name))).toEqual(['saved', 'config', '1']);
});

test('a console does not start after an interrupted restore, until another one succeeds', async () => {
  await backUp();
  put(target, { [path.basename(restoreMarkOf(target))]: '', '.restoring/console/guide-value.json': 'half' });
  expect(() => refuseInterruptedRestore(target, 'zoodeck')).toThrow(
    'Run "zoodeck restore FILE --force" again',
  );
  await restore({ force: true });
  expect(() => refuseInterruptedRestore(target, 'zoodeck')).not.toThrow();
  expect(textOf(target, 'console/guide-value.json')).toBe('saved');
});

const good = { 'console/a': 'a', 'console/b': 'b' };
const listed = (more: object) => ({ files: [{ name: 'console/a', bytes: 1, sha256: '0', ...more }] });

test.each<[string, Uint8Array, string]>([
  ['an empty file', new Uint8Array(0), 'is truncated, or is not an archive'],
  ['a truncated archive', archiveOf(good).slice(0, -30), 'is truncated, or is not an archive'],
  ['an unrelated zip', zipSync({ a: strToU8('a') }), 'is not an archive of "zoodeck backup"'],
  [
    'a manifest of another format',
    archiveOf(good, { format: 'other' }),
    'is not an archive of "zoodeck backup"',
  ],
  ['a newer format', archiveOf(good, { version: 2 }), 'format version 2, and this Zoodeck reads up to 1'],
  ['a wrong checksum', archiveOf({ 'console/a': 'a' }, listed({})), 'the checksum of console/a is wrong'],
  ['a wrong size', archiveOf({ 'console/a': 'a' }, listed({ bytes: 2 })), 'has 1 bytes instead of 2'],
  ['a missing entry', archiveOf({}, listed({})), 'console/a is missing'],
  ['an unlisted entry', archiveOf(good, {}, { 'console/c': 'c' }), 'does not list "console/c"'],
  [
    'an unsafe name',
    archiveOf({ ...good, 'console/../../out': 'x' }),
    'unsafe entry name "console/../../out"',
  ],
  ['an invalid database', archiveOf({ 'console/changes.db': 'x' }), 'is not a SQLite database'],
])('rejects %s and leaves no files behind', async (_, bytes, message) => {
  writeFileSync(file, bytes);
  await expect(restore()).rejects.toThrow(message);
  expect(readdirSync(home).sort()).toEqual(['a.zip', path.basename(source)]);
});

test('an archive with a corrupted byte is either rejected or restored correctly', async () => {
  await backUp();
  const whole = readFileSync(file);
  let refused = 0;
  for (let at = 0; at < whole.length; at += 23) {
    writeFileSync(
      file,
      whole.map((byte, index) => (index === at ? byte ^ 0x10 : byte)),
    );
    const dataDir = path.join(home, String(at));
    const error = await restore({ dataDir }).catch((thrown: unknown) => thrown);
    if (error === null) {
      expect([textOf(dataDir, 'console/guide-value.json'), textOf(dataDir, 'backups/one.jsonl.gz')]).toEqual([
        'saved',
        'backup',
      ]);
      continue;
    }
    expect([error, existsSync(dataDir)]).toEqual([expect.objectContaining({ name: 'StartupError' }), false]);
    refused += 1;
  }
  expect(refused).toBeGreaterThan(0);
});

test.each(['changes.db', 'metrics.db', 'access.db', 'recorder/c/changes/changes-0000000000000000.db'])(
  'rejects an archive with a newer schema of %s',
  async (name) => {
    openDatabase(path.join(source, 'console', name), Array<string>(500).fill('SELECT 1')).close();
    await backUp();
    await expect(restore()).rejects.toThrow(`console/${name} has schema version 500`);
    expect(existsSync(target)).toBe(false);
  },
);

test("only names inside Zoodeck's own folders are safe", () => {
  const unsafe = [
    '/etc/a',
    '../a',
    'a',
    'console',
    'console/',
    'console//a',
    'console/./a',
    'console/..\\a',
    'console/a\0',
    'console/hold.db',
  ];
  expect(unsafe.filter((name) => isSafeName(name, 'linux'))).toEqual([]);
  expect([...unsafe, 'console/a:b', 'console/.. '].filter((name) => isSafeName(name, 'win32'))).toEqual([]);
  expect(isSafeName('console/recorder/prod/version-2/log.1', 'win32')).toBe(true);
});

test('the copy of a log has all entries, and drops the preallocated zeros', () => {
  const entries = Buffer.concat([Buffer.alloc(5_000, 1), Buffer.alloc(9_000), Buffer.alloc(5, 2)]);
  const log = Buffer.concat([entries, Buffer.alloc(1_000_000)]);
  put(home, { log });
  copyLog(path.join(home, 'log'), path.join(home, 'copy'));
  expect(readFileSync(path.join(home, 'copy')).equals(log.subarray(0, 5 * 4_096))).toBe(true);
});
