import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { openAccounts } from '@/lib/access/accounts/database';
import { Logins } from '@/lib/access/accounts/logins';
import { Tokens } from '@/lib/access/accounts/tokens';
import { Users } from '@/lib/access/accounts/users';
import { diskFailureCode, isDiskFailure, tryWrite } from '@/lib/store/sqlite/disk-failure';
import { connectDatabase, type Db } from '@/lib/store/sqlite/driver';
import { openDatabase } from '@/lib/store/sqlite/open';
import { accessOf, openOrWait } from '@/lib/store/sqlite/open-or-wait';
import { mountSmallDisk, type SmallDisk } from '../support/small-disk';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

let folder: string;
let disk: SmallDisk;
let file: string;
let opened: Db[];

beforeEach(async () => {
  folder = await tempDir('full-databases');
  disk = mountSmallDisk(folder, 8);
  file = path.join(folder, 'a b?.db');
  opened = [];
});
afterEach(async () => {
  for (const db of opened) db.close();
  execFileSync('umount', [folder]);
  await removeDir(folder);
});

const first = 'CREATE TABLE small (value); CREATE TABLE large (value)';
const valuesOf = (db: Db, table: string): unknown[] =>
  db.prepare(`SELECT value FROM ${table}`).raw().all().flat();

function open(migrations: readonly string[]): Db {
  opened.push(openOrWait(file, { migrations, largeTables: ['large'] }));
  return opened.at(-1)!;
}

/** After a crash, the rows are only in the log. */
function writeEarlier(ending: 'stop' | 'crash' | 'copy'): void {
  const sql = `PRAGMA journal_mode = WAL; ${first}; PRAGMA user_version = 1; INSERT INTO small VALUES (1); INSERT INTO large VALUES (2)`;
  const end = ending === 'stop' ? 'db.close()' : 'process.reallyExit(0)';
  const program = `const db = new (require('node:sqlite').DatabaseSync)(process.argv[1]); db.exec(process.argv[2]); ${end}`;
  execFileSync(process.execPath, ['-e', program, file, sql]);
  if (ending === 'copy') rmSync(`${file}-shm`);
}

const faults = {
  'no space': { begin: () => disk.fill(), end: () => disk.free() },
  'no inodes': { begin: () => disk.fillInodes(), end: () => disk.free() },
  'a read-only volume': { begin: () => disk.remount('ro'), end: () => disk.remount('rw') },
};

describe.each(Object.entries(faults))('with %s', (name, { begin, end }) => {
  // After a crash, the files that a connection needs exist already.
  const endings =
    name === 'a read-only volume' ? (['stop', 'crash', 'copy'] as const) : (['stop', 'copy'] as const);

  test.each(endings)(
    'a database opens with its rows after a %s, and becomes writable later',
    async (ending) => {
      writeEarlier(ending);
      begin();
      const db = open([first]);
      const insert = db.prepare('INSERT INTO small VALUES (3)');
      expect([accessOf(db), valuesOf(db, 'small'), valuesOf(db, 'large')]).toEqual(['readOnly', [1], [2]]);
      expect(tryWrite(() => insert.run())).toBe(false);
      end();
      await until('it is writable', () => accessOf(db) === 'writable' || undefined);
      insert.run();
      expect(valuesOf(open([first]), 'small')).toEqual([1, 3]);
      expect(db.prepare('PRAGMA integrity_check').raw().all()).toEqual([['ok']]);
    },
  );

  test.each(endings)(
    'a pending migration is applied to a copy after a %s, and to the file later',
    async (ending) => {
      writeEarlier(ending);
      begin();
      const db = open([first, 'UPDATE small SET value = value + 10']);
      expect([accessOf(db), valuesOf(db, 'small'), valuesOf(db, 'large')]).toEqual(['partial', [11], []]);
      expect(tryWrite(() => db.exec('DELETE FROM small'))).toBe(false);
      end();
      await until('it is writable', () => accessOf(db) === 'writable' || undefined);
      expect([valuesOf(db, 'small'), valuesOf(db, 'large')]).toEqual([[11], [2]]);
    },
  );
});

test('a transaction fails with the full disk, not with its rollback', () => {
  const db = openDatabase(file, [first]);
  opened.push(db);
  disk.fill();
  const write = db.transaction(() => db.exec('INSERT INTO large VALUES (randomblob(100000))'));
  expect(write).toThrow('database or disk is full');
  disk.free();
  write();
  expect(valuesOf(db, 'large')).toHaveLength(1);
});

function diskFailureOf(write: () => unknown): string | null {
  try {
    write();
    return null;
  } catch (error) {
    return diskFailureCode(error);
  }
}

test('shared memory that has no room counts as a failure of the disk', () => {
  writeEarlier('stop');
  disk.fill();
  using db = connectDatabase(file);
  expect(diskFailureOf(() => valuesOf(db, 'small'))).toBe('SQLITE_IOERR_SHMSIZE');
});

test('a write beyond a limit counts as a failure of the disk, like one beyond a quota', () => {
  using db = openDatabase(file, [first]);
  const limitFiles = (bytes: string): unknown =>
    execFileSync('prlimit', [`--pid=${process.pid}`, `--fsize=${bytes}:`]);
  limitFiles('1000000');
  const code = diskFailureOf(() => db.exec('INSERT INTO large VALUES (zeroblob(2000000))'));
  limitFiles('unlimited');
  expect(code).toBe('SQLITE_IOERR_WRITE');
});

describe('accounts on a full disk', () => {
  const login = { name: 'ann', groups: ['ops'], way: 'password', facts: {}, address: null } as const;
  const hourMs = 3_600_000;
  let db: Db;
  beforeEach(async () => {
    opened.push((db = openAccounts(folder)));
    await new Users(db).add('ann', 'first password', ['ops']);
  });

  test.each(['password', 'ldap', 'oidc'] as const)('a login by %s works, and is stored later', (way) => {
    const logins = new Logins(db);
    disk.fill();
    const id = logins.begin({ ...login, way, idToken: 'token' });
    expect([logins.find(id)?.way, logins.idToken(id), logins.latestOf('ann')?.way]).toEqual([
      way,
      'token',
      way,
    ]);
    expect(new Logins(db).find(id)).toBeNull();
    disk.free();
    logins.storePending();
    expect([new Logins(db).find(id)?.way, new Logins(db).idToken(id)]).toEqual([way, 'token']);
  });

  test('a login that is in use does not expire', () => {
    const logins = new Logins(db);
    const id = logins.begin(login, 0);
    disk.fill();
    expect([10, 20, 33].map((hours) => logins.find(id, hours * hourMs)?.name)).toEqual([
      'ann',
      'ann',
      undefined,
    ]);
  });

  test('a logout holds at once, and is stored later', () => {
    const logins = new Logins(db);
    const id = logins.begin(login);
    disk.fill();
    logins.end(id);
    expect([logins.find(id), logins.isEndUnstored(id)]).toEqual([null, true]);
    disk.free();
    logins.storePending();
    expect(new Logins(db).find(id)).toBeNull();
  });

  test('a new password is refused, and later ends a login that is only in memory', async () => {
    const logins = new Logins(db);
    const users = new Users(db);
    disk.fill();
    const id = logins.begin(login);
    await expect(users.update('ann', { password: 'second password' })).rejects.toSatisfy(isDiskFailure);
    expect(logins.find(id)).not.toBeNull();
    disk.free();
    await users.update('ann', { password: 'second password' });
    expect(logins.find(id)).toBeNull();
    logins.storePending();
    expect(logins.find(id)).toBeNull();
  });

  test('a token works, and loses a group with its owner', () => {
    const tokens = new Tokens(db);
    const text = tokens.add({ name: 't', owner: 'bob', groups: ['ops'], limits: null, ends: null })!;
    disk.fill();
    tokens.syncGroups('bob', 'proxy', []);
    expect(tokens.find(text, '127.0.0.1')?.groups).toEqual([]);
    disk.free();
    tokens.storePending();
    expect(new Tokens(db).find(text, null)?.groups).toEqual([]);
  });
});
