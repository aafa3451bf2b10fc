import fs from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { protectDataFolder, windowsWarnings, withPrivateFiles } from '@/lib/launch/private-data';
import { removeDir, tempDir } from '../../support/temp';

let home: string;
const at = (name: string): string => path.join(home, name);
beforeEach(async () => void (home = await tempDir('private-data')));
afterEach(async () => {
  vi.unstubAllEnvs();
  await removeDir(home);
});

const backup = '2026-01-31T023000Z_prod_all_1f2e3d4c.jsonl.gz';
const ownFiles = [
  'console/changes.db',
  'console/recorder/main/history.db',
  'server/zoo.cfg',
  'server/data/version-2/log.1',
  'zk1/version-2/snapshot.0',
  `backups/${backup}`,
  'before-restore-2026-01-31T023000Z-abcdef/console/access.db',
];

/** Creates files that everyone can read. */
function fill(folder: string, names: readonly string[]): void {
  const before = process.umask(0o022);
  for (const name of names) {
    fs.mkdirSync(path.dirname(at(`${folder}/${name}`)), { recursive: true });
    fs.writeFileSync(at(`${folder}/${name}`), '');
  }
  process.umask(before);
}

const modeOf = (name: string): number => fs.statSync(at(name)).mode & 0o7777;
const openIn = (folder: string): string[] =>
  ['.', ...fs.readdirSync(at(folder), { recursive: true, encoding: 'utf8' })]
    .filter((name) => (modeOf(`${folder}/${name}`) & 0o077) !== 0)
    .sort();

test('an existing data folder becomes private, and its owner keeps all permissions', () => {
  fill('data', ownFiles);
  fs.chmodSync(at('data/zk1'), 0o2775);
  expect([protectDataFolder(at('data')), openIn('data')]).toEqual([[], []]);
  expect(['data', 'data/zk1', 'data/console/changes.db'].map(modeOf)).toEqual([0o700, 0o2700, 0o600]);
});

test('other people’s files, and the folders that hold them, keep their modes', () => {
  fill('data', [...ownFiles, 'notes.txt', 'backups/photos.tar', 'zk2/README']);
  protectDataFolder(at('data'));
  expect(openIn('data')).toEqual(['.', 'backups', 'backups/photos.tar', 'notes.txt', 'zk2', 'zk2/README']);
});

test.each([
  ['a home folder', () => vi.stubEnv('HOME', at('data'))],
  ['a folder like /tmp', () => fs.chmodSync(at('data'), 0o1777)],
])('%s keeps its mode although it has nothing else', (_, prepare) => {
  fill('data', ownFiles);
  prepare();
  protectDataFolder(at('data'));
  expect(openIn('data')).toEqual(['.']);
});

test('a link is followed to a moved folder of Zoodeck, and to nothing else', () => {
  fill('disk', ['moved/changes.db', 'shared/other.tar', 'certificate.pem']);
  fs.mkdirSync(at('data'));
  fs.symlinkSync(at('disk/moved'), at('data/console'));
  fs.symlinkSync(at('disk/shared'), at('data/backups'));
  fs.symlinkSync(at('disk/certificate.pem'), at('disk/moved/link'));
  fs.symlinkSync(at('missing'), at('data/before-restore-gone'));
  fs.symlinkSync(at('data'), at('link'));
  expect([protectDataFolder(at('link')), modeOf('data')]).toEqual([[], 0o700]);
  expect(openIn('disk')).toEqual(['.', 'certificate.pem', 'moved/link', 'shared', 'shared/other.tar']);
});

test('a large folder is closed without a walk through all of it', () => {
  fill(
    'data',
    Array.from({ length: 5_100 }, (_, index) => `console/${index}`),
  );
  protectDataFolder(at('data'));
  expect([modeOf('data/console'), openIn('data').length]).toEqual([0o700, 100]);
});

test.runIf(process.getuid?.() === 0)('a volume of another user starts, and what stays open is named', () => {
  fill('data', ['console/changes.db', 'zk1/zoo.cfg']);
  fs.chmodSync(home, 0o755);
  for (const name of ['data/console', 'data/console/changes.db']) fs.chownSync(at(name), 4321, 4321);
  process.seteuid!(4321);
  let warnings: string[];
  try {
    warnings = protectDataFolder(at('data'));
  } finally {
    process.seteuid!(0);
  }
  expect(warnings).toEqual([expect.stringMatching(/zk1, because its mode cannot be changed \(EPERM\)/)]);
  expect(openIn('data')).toEqual(['.', 'zk1', 'zk1/zoo.cfg']);
});

test('only the files of the given work are private', () => {
  fs.writeFileSync(at('before'), '');
  withPrivateFiles(() => fs.writeFileSync(at('private'), ''));
  fs.writeFileSync(at('after'), '');
  expect([modeOf('private'), modeOf('after')]).toEqual([0o600, modeOf('before')]);
});

test.each([
  [String.raw`c:\users\LI\AppData\Local\Zoodeck`, 0],
  [String.raw`C:\Users\li\..data`, 0],
  [String.raw`C:\Users\lin\data`, 1],
  [String.raw`C:\Users`, 1],
  [String.raw`D:\zoodeck`, 1],
  [String.raw`\\server\share\zoodeck`, 1],
])('on Windows, %s gets %i warnings', (folder, count) => {
  expect(windowsWarnings(folder, { USERPROFILE: String.raw`C:\Users\li` })).toHaveLength(count);
});
