import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { systemDisk, type Disk } from '@/server/storage/disk';
import { writeSnapshot } from '@/server/storage/snapshot-writer';
import { Storage } from '@/server/storage/storage';
import { dataFiles, storageSettings, temporaryFolder } from './folders';
import { appendTxn, MemoryState } from './memory-state';

/** The order of the storage's work while one of its calls waits for the disk. */

function gate() {
  let open = (): void => {};
  let reach = (): void => {};
  const opened = new Promise<void>((resolve) => (open = resolve));
  const reached = new Promise<void>((resolve) => (reach = resolve));
  const pass = (): Promise<void> => {
    reach();
    return opened;
  };
  return { open, reached, pass };
}

async function opened(changes: Partial<Disk> = {}, snapCount = 100_000) {
  const dataDir = temporaryFolder();
  const folder = path.join(dataDir, 'version-2');
  fs.mkdirSync(folder);
  const events = {
    warn: expect.unreachable,
    onSnapshotFailure: () => expect.unreachable(),
    onCommit() {},
    onSlowCommit() {},
    onSnapshot() {},
  };
  const settings = storageSettings(dataDir, { fsyncWarningThresholdMs: Infinity, snapCount });
  const folders = { snapDir: folder, logDir: folder };
  const storage = new Storage(settings, events, folders, [], Math.random, { ...systemDisk, ...changes });
  const state = new MemoryState();
  await storage.recover(state);
  const write = (zxid: bigint): Promise<void> => {
    appendTxn(storage.log, zxid);
    state.lastZxid = zxid;
    return new Promise((resolve) => storage.log.whenSynced(resolve));
  };
  return { storage, write, files: () => dataFiles(dataDir) };
}

test('neither a transaction nor a snapshot reaches the disk before an earlier save', async () => {
  const save = gate();
  const closing = gate();
  closing.open();
  const { storage, write, files } = await opened({
    async open(file, mode) {
      const open = await systemDisk.open(file, mode);
      const isAwaited = file.endsWith('1.unfinished');
      return isAwaited ? { ...open, close: () => open.close().then(closing.pass) } : open;
    },
  });
  storage.saves.add(save.pass);
  const work = Promise.all([write(1n), storage.beginSnapshot()]);
  await closing.reached;
  await storage.sizes.refresh();
  expect(files()).toEqual(['.snapshot.1.unfinished', 'snapshot.0']);
  save.open();
  await work;
  expect(files()).toEqual(['log.1', 'snapshot.0', 'snapshot.1']);
  await storage.close();
});

test('nothing is logged after a save has failed, and the storage still closes', async () => {
  const { storage, files } = await opened();
  const failure = new Promise((resolve) => (storage.log.onFailure = resolve));
  storage.saves.add(() => Promise.reject(new Error('no space')));
  appendTxn(storage.log, 1n);
  expect(await failure).toEqual(new Error('no space'));
  await storage.close();
  expect(files()).toEqual(['snapshot.0']);
});

test('a purge removes one file at a time beside the log, and pauses for a truncation', async () => {
  const removal = gate();
  const removed: string[] = [];
  const { storage, write, files } = await opened({
    async remove(file) {
      removed.push(path.basename(file));
      await removal.pass();
      await systemDisk.remove(file);
    },
  });
  for (const zxid of [1n, 2n, 3n, 4n, 5n]) await write(zxid).then(() => storage.beginSnapshot());
  void storage.purger.run();
  await removal.reached;
  await write(6n);
  const truncated = storage.truncate(5n, false);
  await storage.sizes.refresh();
  expect(removed).toEqual(['log.1']);
  removal.open();
  await truncated;
  await storage.purger.run();
  expect(removed).toEqual(['log.1', 'log.6', 'log.2', 'snapshot.0', 'snapshot.1', 'snapshot.2']);
  expect(files()).toEqual(['log.3', 'log.4', 'log.5', 'snapshot.3', 'snapshot.4', 'snapshot.5']);
  await storage.close();
});

test('a snapshot that the last write made due does not outlive a truncation', async () => {
  const { storage, write, files } = await opened({}, 2);
  await Promise.all([write(1n), write(2n), write(3n)]);
  expect(await storage.truncate(1n, true)).toBe(1n);
  await storage.close();
  expect(files()).toEqual(['log.1', 'snapshot.0']);
});

test('the log files provide a range only if they have both ends on disk, within the limits', async () => {
  const { storage, write } = await opened();
  for (const zxid of [3n, 4n, 5n, 7n, 8n]) await write(zxid).then(() => storage.log.roll());
  const read = async (after: bigint, upTo: bigint, limits = {}) => {
    const request = { after, upTo, bytesMax: 1 << 20, txnBytesMax: 1 << 20, isCancelled: () => false };
    const txns = await storage.readLog({ ...request, ...limits });
    return txns && [...txns].map(({ zxid }) => zxid);
  };
  expect(await read(3n, 7n)).toEqual([4n, 5n, 7n]);
  const refused = [read(2n, 7n), read(6n, 8n), read(3n, 6n), read(3n, 9n)];
  for (const limits of [{ bytesMax: 60 }, { txnBytesMax: 20 }, { isCancelled: () => true }])
    refused.push(read(3n, 7n, limits));
  expect(await Promise.all(refused)).toEqual(refused.map(() => null));
  await storage.close();
});

test.each([
  ['is synced as it grows', false, 4],
  ['from a leader is synced once', true, 1],
])('a snapshot %s', async (_what, isUrgent, expected) => {
  let syncs = 0;
  const disk: Disk = {
    ...systemDisk,
    open: async (file, mode) => ({
      ...(await systemDisk.open(file, mode)),
      sync: (done) => done(((syncs += 1), null)),
    }),
  };
  let left = 3;
  const cursor = {
    zxid: 1n,
    sessions: [],
    acls: [],
    digest: () => null,
    writeNodes(writer: { raw(bytes: Buffer): void }) {
      writer.raw(Buffer.alloc(1 << 20));
      return (left -= 1) > 0;
    },
  };
  await writeSnapshot(cursor, {
    disk,
    snapDir: temporaryFolder(),
    compression: 'none',
    hasDigest: false,
    isUrgent,
  });
  expect(syncs).toBe(expected);
});
