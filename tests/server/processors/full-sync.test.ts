import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { JuteReader } from '@/lib/jute/reader';
import { JuteWriter } from '@/lib/jute/writer';
import type { Database } from '@/server/processors/database';
import { listSnapshots } from '@/server/storage/blocking';
import { LogWriter } from '@/server/storage/log-writer';
import { writeSnapshot } from '@/server/storage/snapshot-writer';
import { emptyDatabase, snapshotDatabase } from '@/server/tools/data/empty-database';
import { verify } from '@/server/tools/data/verify';
import { MemberFolder } from '../source/histories';
import { Stage } from './stage';

function newFolder(): string {
  const folder = mkdtempSync(path.join(tmpdir(), 'full-sync-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

/** A learner's tree that is ahead by the three `entries`. Deletes leave no trace in it, because the root is sent first. */
function receive(writes: 'values' | 'deletes') {
  const stage = new Stage();
  const client = stage.session();
  const names = ['/a', '/b', '/c'];
  for (const name of [...names, '/kept']) client.create(name);
  stage.log.sync();
  const cursor = stage.database.beginSnapshot();
  const writer = new JuteWriter();
  const logged = stage.log.entries.length;
  cursor.writeNodes(writer, 1);
  for (const name of names)
    if (writes === 'values') client.setData(name, 'later', -1);
    else client.delete(name, -1);
  stage.log.sync();
  cursor.writeNodes(writer, 100);
  const database = emptyDatabase();
  const sink = database.beginRestore();
  for (const { aclId, acl } of cursor.acls) sink.acl(aclId, acl);
  for (const reader = new JuteReader(writer.copy()); reader.remaining > 0;)
    sink.node(reader.ustring()!, reader);
  sink.finish(cursor.zxid);
  return { database, entries: stage.log.entries.slice(logged) };
}

/** Earlier releases stored a digest even if the tree was fuzzy. */
async function store(database: Database, snapDir: string, isEarlierRelease = false): Promise<void> {
  const cursor = database.beginSnapshot();
  if (isEarlierRelease) cursor.digest = () => ({ zxid: cursor.zxid, treeDigest: database.tree.digest.value });
  await writeSnapshot(cursor, { snapDir, compression: 'none', hasDigest: true });
}

async function errorsOf(folder: string, entries: readonly Buffer[]): Promise<string[]> {
  const log = new LogWriter({
    logDir: folder,
    forceSync: false,
    preAllocBytes: 0,
    fileBytesMax: -1,
    onCommit() {},
  });
  for (const entry of entries) {
    log.begin().raw(entry);
    log.end(entry.readBigInt64BE(12));
  }
  await log.close();
  const errors: string[] = [];
  await verify({ dataDir: folder, snapDir: folder, logDir: folder }, false, ({ level, message }) => {
    if (level === 'error') errors.push(message);
  });
  return errors;
}

function mismatchesOf(database: Database): bigint[] {
  const zxids: bigint[] = [];
  database.onDigestMismatch = (zxid) => zxids.push(zxid);
  return zxids;
}

describe.each(['values', 'deletes'] as const)('a snapshot that is ahead by %s', (writes) => {
  test.each([false, true])(
    'causes no mismatch after any restart (earlier release: %s)',
    async (isEarlier) => {
      const { database: received, entries } = receive(writes);
      const folder = newFolder();
      await store(received, folder, isEarlier);
      for (let logged = 0; logged <= entries.length; logged += 1) {
        const database = await snapshotDatabase(listSnapshots(folder)[0]!);
        const mismatches = mismatchesOf(database);
        for (const entry of entries.slice(0, logged)) database.replay(entry);
        database.recovered();
        for (const entry of entries.slice(logged)) database.replay(entry);
        database.markExact();
        expect([mismatches, database.drift(), database.needsSnapshot]).toEqual([[], 0n, true]);
      }
      expect(await errorsOf(folder, entries)).toEqual([]);
    },
  );

  test('passes verify if the log ends inside the sync', async () => {
    const { database, entries } = receive(writes);
    const folder = newFolder();
    await store(database, folder);
    expect(await errorsOf(folder, entries.slice(0, 1))).toEqual([]);
  });

  test('shows its damage when the sync ends, and in verify', async () => {
    const { database, entries } = receive(writes);
    const folder = newFolder();
    const mismatches = mismatchesOf(database);
    const slot = database.tree.nodes.find('/kept');
    database.tree.nodes.setData(slot, Buffer.from('damaged'));
    database.tree.recountCrc(slot);
    await store(database, folder);
    for (const entry of entries) database.replay(entry);
    expect([mismatches, database.needsSnapshot]).toEqual([[], false]);
    database.markExact();
    expect([mismatches.at(-1), database.needsSnapshot]).toEqual([database.lastApplied, true]);
    await store(database, folder);
    expect(database.needsSnapshot).toBe(false);
    expect(await errorsOf(folder, entries)).toEqual([expect.stringContaining('does not match')]);
  });
});

test('verify accepts a snapshot that replaces the end of an epoch', async () => {
  const member = new MemberFolder(newFolder());
  await member.write(10).snapshot();
  await member.write(5).rollLog().write(20).snapshot();
  rmSync(member.steps.at(-1)!.log);
  member.newEpoch().write(5);
  expect(await errorsOf(member.folder, [])).toEqual([]);
});
