import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { makeZxid } from '@/lib/protocol/zxid';
import type { Database } from '@/server/processors/database';
import type { Recovered } from '@/server/storage/recovery';
import { writeSnapshot } from '@/server/storage/snapshot-writer';
import type { Storage } from '@/server/storage/storage';
import { emptyDatabase } from '@/server/tools/data/empty-database';
import { Stage, type TestClient } from '../processors/stage';
import { dataFiles, openStorage, storageSettings, temporaryFolder } from './folders';

/**
 * Logs that skip zxids, written from the transactions of a real pipeline, including digests. An Apache member's log
 * looks like this after a snapshot from the leader, and after the leader skipped a zxid.
 */

interface Scene {
  readonly stage: Stage;
  readonly client: TestClient;
  /** Makes the next transaction skip `count` zxids. */
  skip(count: number): void;
}

function scene(options: ConstructorParameters<typeof Stage>[0] = {}): Scene {
  const stage = new Stage(options);
  const client = stage.session();
  return {
    stage,
    client,
    skip: (count) => stage.prep.start(stage.database.lastApplied + BigInt(count)),
  };
}

const zxidOf = (payload: Buffer): bigint => payload.readBigInt64BE(12);

/** A folder with snapshot.0 and one log of these transactions. */
async function folderOf(entries: readonly Buffer[]): Promise<string> {
  const dataDir = temporaryFolder();
  const { storage } = openStorage(storageSettings(dataDir));
  await storage.recover(emptyDatabase());
  append(storage, entries);
  await storage.close();
  return dataDir;
}

function append({ log }: Storage, entries: readonly Buffer[]): void {
  for (const payload of entries) {
    log.begin().raw(payload);
    log.end(zxidOf(payload));
  }
}

interface Started extends Recovered {
  readonly database: Database;
  readonly warnings: readonly string[];
}

async function start(dataDir: string, changes: Parameters<typeof storageSettings>[1] = {}): Promise<Started> {
  const { storage, warnings } = openStorage(storageSettings(dataDir, changes));
  const database = emptyDatabase();
  try {
    return { ...(await storage.recover(database)), database, warnings };
  } finally {
    await storage.close();
  }
}

const asMember = { ensemble: {} };
const createMany = ({ stage, client }: Scene, name: string, count: number): void => {
  for (let index = 0; index < count; index += 1) client.create(`/${name}${index}`);
  stage.log.sync();
};

test('uses the digests to recognize a zxid that the leader skipped as harmless', async () => {
  const made = scene();
  createMany(made, 'a', 5);
  made.skip(3);
  createMany(made, 'b', 5);
  const { stage } = made;
  const { zxid, database, warnings } = await start(await folderOf(stage.log.entries));
  expect(zxid).toBe(stage.database.lastApplied);
  expect(database.tree.digest.value).toBe(stage.database.tree.digest.value);
  expect(warnings).toEqual([
    expect.stringMatching(
      /log\.1 continues with 0xa at offset \d+, but the transaction before it is 0x6\. No transaction is missing/,
    ),
  ]);
});

test('a gap inside one log stops a standalone server, with the file and offset in the error', async () => {
  const made = scene();
  createMany(made, 'a', 10);
  const entries = made.stage.log.entries.filter((payload) => zxidOf(payload) < 4n || zxidOf(payload) > 7n);
  const dataDir = await folderOf(entries);
  const offset = 16 + entries.slice(0, 3).reduce((sum, { length }) => sum + 12 + length + 1, 0);
  const before = dataFiles(dataDir);
  await expect(start(dataDir)).rejects.toThrow(
    `Transactions are missing: ${dataDir}/version-2/log.1 continues with 0x8 at offset ${offset}, but the transaction before it is 0x3. No readable snapshot contains them`,
  );
  expect(dataFiles(dataDir)).toEqual(before);
});

test('a member with a gap in its log starts without data and leaves its files unchanged', async () => {
  const made = scene();
  createMany(made, 'a', 10);
  const dataDir = await folderOf(made.stage.log.entries.filter((payload) => zxidOf(payload) !== 5n));
  const before = dataFiles(dataDir);
  const { zxid, database, warnings } = await start(dataDir, asMember);
  expect(zxid).toBe(-1n);
  expect(database.tree.nodes.find('/a0')).toBe(-1);
  expect(warnings[0]).toMatch(
    /Transactions are missing: .* has no vote until a leader has sent it the whole tree/,
  );
  expect(dataFiles(dataDir)).toEqual(before);
});

test('overlapping logs stop a standalone server, and a member starts without data', async () => {
  const made = scene();
  createMany(made, 'a', 15);
  const { entries } = made.stage.log;
  const dataDir = await folderOf(entries.slice(0, 10));
  const later = await folderOf(entries.slice(6));
  const name = `log.${zxidOf(entries[6]!).toString(16)}`;
  fs.copyFileSync(path.join(later, 'version-2', name), path.join(dataDir, 'version-2', name));
  await expect(start(dataDir)).rejects.toThrow(`${name} is out of order`);
  const { zxid, warnings } = await start(dataDir, asMember);
  expect(zxid).toBe(-1n);
  expect(warnings[0]).toMatch(/is out of order: .* has no vote until a leader has sent it the whole tree/);
});

test('starts from the snapshot that covers a zxid jump, and fails if that snapshot is damaged', async () => {
  const made = scene();
  const dataDir = temporaryFolder();
  const snapDir = path.join(dataDir, 'version-2');
  createMany(made, 'a', 3);
  const { length } = made.stage.log.entries;
  made.stage.prep.start(0x10n);
  createMany(made, 'b', 3);
  const { storage } = openStorage(storageSettings(dataDir));
  await storage.recover(emptyDatabase());
  append(storage, made.stage.log.entries.slice(0, length));
  const covering = await writeSnapshot(made.stage.database.beginSnapshot(), {
    snapDir,
    compression: 'none',
    hasDigest: true,
  });
  createMany(made, 'c', 3);
  append(storage, made.stage.log.entries.slice(length + 3));
  await storage.close();

  const { zxid, snapshotZxid, database, warnings } = await start(dataDir);
  expect({ zxid, snapshotZxid, warnings }).toEqual({ zxid: 0x16n, snapshotZxid: 0x13n, warnings: [] });
  expect(database.tree.digest.value).toBe(made.stage.database.tree.digest.value);
  fs.truncateSync(covering, 100);
  await expect(start(dataDir)).rejects.toThrow(/log\.1 continues with 0x14 at offset \d+, .* is 0x4\./);
});

test('without digests, one missing zxid counts as skipped and several as lost transactions', async () => {
  const made = scene({ digestEnabled: false });
  createMany(made, 'a', 3);
  made.skip(1);
  createMany(made, 'b', 3);
  const { zxid } = await start(await folderOf(made.stage.log.entries));
  expect(zxid).toBe(made.stage.database.lastApplied);
  made.skip(2);
  createMany(made, 'c', 3);
  await expect(start(await folderOf(made.stage.log.entries))).rejects.toThrow('Transactions are missing');
});

test('an epoch change is not a gap', async () => {
  const made = scene();
  createMany(made, 'a', 3);
  made.stage.prep.start(makeZxid(7n, 0n));
  createMany(made, 'b', 3);
  expect(await start(await folderOf(made.stage.log.entries))).toMatchObject({
    zxid: makeZxid(7n, 3n),
    warnings: [],
  });
});
