import fs from 'node:fs';
import path from 'node:path';
import { expect, test, vi } from 'vitest';
import { fileHeaderBytes } from '@/lib/protocol/txn';
import { zxidNone } from '@/lib/protocol/zxid';
import { systemDisk } from '@/server/storage/disk';
import { readLoggedTxns } from '@/server/storage/logged-txns';
import { truncateAfter } from '@/server/storage/truncation';
import { dataFiles, openStorage, storageSettings, temporaryFolder } from './folders';
import { appendTxn, MemoryState } from './memory-state';
import { longTest } from '../../support/wait';

interface Restarted {
  readonly zxid: bigint;
  readonly zxids: bigint[];
  readonly warnings: string[];
}

/** Opens the folder as a new process would, recovers, and closes again. */
async function restart(
  dataDir: string,
  changes: Parameters<typeof storageSettings>[1] = {},
): Promise<Restarted> {
  const { storage, warnings } = openStorage(storageSettings(dataDir, changes));
  const state = new MemoryState();
  try {
    const { zxid } = await storage.recover(state);
    return { zxid, zxids: state.replayed.map((payload) => payload.readBigInt64BE(12)), warnings };
  } finally {
    await storage.close();
  }
}

/** A folder with `count` transactions in log.1. `changes` overrides the storage settings. */
async function written(count: number, changes: Parameters<typeof storageSettings>[1] = {}): Promise<string> {
  const dataDir = temporaryFolder();
  const { storage } = openStorage(storageSettings(dataDir, changes));
  await storage.recover(new MemoryState());
  for (let zxid = 1n; zxid <= BigInt(count); zxid += 1n) appendTxn(storage.log, zxid);
  await storage.close();
  return dataDir;
}

const logOf = (dataDir: string, hex = '1'): string => path.join(dataDir, 'version-2', `log.${hex}`);

/** Offsets at which the entries of a log begin, and the end of the last. */
function entryOffsets(bytes: Buffer): number[] {
  const offsets = [fileHeaderBytes];
  for (let at = fileHeaderBytes; bytes.readInt32BE(at + 8) > 0;) {
    at += 12 + bytes.readInt32BE(at + 8) + 1;
    offsets.push(at);
  }
  return offsets;
}

const range = (from: number, to: number): bigint[] =>
  Array.from({ length: Math.max(0, to - from + 1) }, (_value, index) => BigInt(from + index));

test('an empty folder gets snapshot.0, which is needed to read its logs later', async () => {
  const dataDir = temporaryFolder();
  expect(await restart(dataDir)).toMatchObject({ zxid: 0n, zxids: [] });
  expect(dataFiles(dataDir)).toEqual(['snapshot.0']);
});

test('a restart replays every transaction and continues in a new log file', async () => {
  const dataDir = await written(20);
  expect(await restart(dataDir)).toEqual({ zxid: 20n, zxids: range(1, 20), warnings: [] });
  const { storage } = openStorage(storageSettings(dataDir));
  await storage.recover(new MemoryState());
  appendTxn(storage.log, 21n);
  await storage.close();
  expect(dataFiles(dataDir)).toEqual(['log.1', 'log.15', 'snapshot.0']);
  expect((await restart(dataDir)).zxids).toEqual(range(1, 21));
});

// The next two tests wait for the disk hundreds of times.
test(
  'recovers the complete transactions from every prefix of a log, then writes and restarts',
  longTest,
  async () => {
    const source = await written(2);
    const bytes = fs.readFileSync(logOf(source));
    const offsets = entryOffsets(bytes);
    const end = offsets.at(-1)!;
    for (const padded of [false, true]) {
      for (let length = 0; length <= end; length += 1) {
        const whole = offsets.filter((offset) => offset <= length).length - 1;
        const dataDir = temporaryFolder();
        fs.cpSync(path.join(source, 'version-2'), path.join(dataDir, 'version-2'), { recursive: true });
        const prefix = bytes.subarray(0, length);
        fs.writeFileSync(logOf(dataDir), padded ? Buffer.concat([prefix, Buffer.alloc(5000)]) : prefix);
        const entries = Math.max(whole, 0);
        const { storage, warnings } = openStorage(storageSettings(dataDir, { forceSync: false }));
        const state = new MemoryState();
        const { zxid } = await storage.recover(state);
        expect(zxid, `${length} bytes`).toBe(BigInt(entries));
        expect(warnings.length).toBe(
          length > fileHeaderBytes && !offsets.includes(length) && hasBytes(bytes, offsets, length) ? 1 : 0,
        );
        appendTxn(storage.log, zxid + 1n);
        await storage.close();
        expect((await restart(dataDir)).zxids).toEqual(range(1, entries + 1));
        fs.rmSync(dataDir, { recursive: true });
      }
    }
  },
);

/** Whether a prefix of `length` bytes holds a non-zero byte of its cut entry: the first bytes of a checksum are zeros. */
function hasBytes(bytes: Buffer, offsets: readonly number[], length: number): boolean {
  const start = offsets.filter((offset) => offset <= length).at(-1)!;
  return bytes.subarray(start, length).some((byte) => byte !== 0);
}

test('detects a flipped bit anywhere in an acknowledged entry', longTest, async () => {
  const source = await written(3);
  const bytes = fs.readFileSync(logOf(source));
  const offsets = entryOffsets(bytes);
  const dataDir = temporaryFolder();
  for (let at = fileHeaderBytes; at < offsets.at(-1)!; at += 1) {
    for (const bit of [0, 7]) {
      const flipped = Buffer.from(bytes);
      flipped[at] = flipped[at]! ^ (1 << bit);
      fs.rmSync(dataDir, { recursive: true });
      fs.cpSync(path.join(source, 'version-2'), path.join(dataDir, 'version-2'), { recursive: true });
      fs.writeFileSync(logOf(dataDir), flipped);
      const entry = offsets.filter((offset) => offset <= at).at(-1)!;
      await expect(restart(dataDir), `byte ${at} bit ${bit}`).rejects.toThrow(
        `${logOf(dataDir)} is damaged: the entry at offset ${entry} cannot be read`,
      );
    }
  }
});

test('rejects an entry with a damaged length without allocating that much memory', async () => {
  const dataDir = await written(3);
  const bytes = fs.readFileSync(logOf(dataDir));
  const second = entryOffsets(bytes)[1]!;
  bytes.writeInt32BE(0x7fff_ffff, second + 8);
  fs.writeFileSync(logOf(dataDir), bytes);
  const taken = [vi.spyOn(Buffer, 'allocUnsafe'), vi.spyOn(Buffer, 'alloc')];
  await expect(restart(dataDir)).rejects.toThrow(`the entry at offset ${second} cannot be read`);
  const largest = Math.max(...taken.flatMap((spy) => spy.mock.calls.map(([size]) => size)));
  for (const spy of taken) spy.mockRestore();
  expect(largest).toBeLessThan(16 << 20);
});

test('fails to start if data follows a run of zeros, and reports the offset', async () => {
  const dataDir = await written(5);
  const bytes = fs.readFileSync(logOf(dataDir));
  const [, , third, fourth] = entryOffsets(bytes);
  fs.writeFileSync(logOf(dataDir), bytes.fill(0, third, fourth));
  await expect(restart(dataDir)).rejects.toThrow(
    new RegExp(
      `the entry at offset ${third} cannot be read \\(it is incomplete, yet more bytes follow at offset \\d+\\)`,
    ),
  );
});

test('truncates a torn newest batch with one warning, but fails on a torn sector in an older file', async () => {
  const dataDir = temporaryFolder();
  const { storage } = openStorage(storageSettings(dataDir));
  await storage.recover(new MemoryState());
  for (let zxid = 1n; zxid <= 4n; zxid += 1n) appendTxn(storage.log, zxid, '/a', Buffer.alloc(2_000, 7));
  await storage.close();
  const whole = fs.readFileSync(logOf(dataDir));
  const third = entryOffsets(whole)[2]!;
  const sector = Math.ceil(third / 512) * 512 + 512;
  const torn = Buffer.from(whole).fill(0, sector, sector + 512);
  fs.writeFileSync(logOf(dataDir), torn);

  const { zxids, warnings } = await restart(dataDir);
  expect(zxids).toEqual(range(1, 2));
  expect(warnings).toEqual([expect.stringContaining(`cut off at offset ${third} and never acknowledged`)]);
  expect(await restart(dataDir)).toMatchObject({ zxids: range(1, 2), warnings: [] });
  const kept = fs.readFileSync(path.join(dataDir, 'version-2', `torn.log.1.${third}`));
  expect(kept).toEqual(torn.subarray(third, entryOffsets(whole)[4]));

  const next = openStorage(storageSettings(dataDir)).storage;
  await next.recover(new MemoryState());
  appendTxn(next.log, 3n);
  await next.close();
  fs.writeFileSync(logOf(dataDir), torn);
  await expect(restart(dataDir)).rejects.toThrow(`the entry at offset ${third} cannot be read`);
});

test('replays transactions that an Apache follower logged twice only once, and truncates both copies', async () => {
  const dataDir = await written(20);
  const bytes = fs.readFileSync(logOf(dataDir));
  const offsets = entryOffsets(bytes);
  const from = offsets[0]!;
  const behind = offsets.at(-1)!;
  const fifth = offsets[5]!;
  const tenth = offsets[10]!;
  // 1 to 10, again 1 to 10, then 11 to 20.
  const twice = [bytes.subarray(0, tenth), bytes.subarray(from, tenth), bytes.subarray(tenth, behind)];
  fs.writeFileSync(logOf(dataDir), Buffer.concat(twice));
  const reported = await restart(dataDir);
  expect(reported).toMatchObject({ zxid: 20n, zxids: range(1, 20) });
  expect(reported.warnings).toEqual([expect.stringContaining('log.1 holds 10 transactions twice')]);
  const folders = { snapDir: path.join(dataDir, 'version-2'), logDir: path.join(dataDir, 'version-2') };
  const request = { after: 3n, upTo: 20n, bytesMax: 1 << 20, txnBytesMax: 1 << 20, isCancelled: () => false };
  const logged = await readLoggedTxns(systemDisk, folders.logDir, request);
  expect([...logged!].map(({ zxid }) => zxid)).toEqual(range(4, 20));
  await truncateAfter(folders, 12n, systemDisk);
  expect((await restart(dataDir)).zxids).toEqual(range(1, 12));
  await truncateAfter(folders, 5n, systemDisk);
  expect(fs.statSync(logOf(dataDir)).size).toBe(fifth);
  expect(await restart(dataDir)).toEqual({ zxid: 5n, zxids: range(1, 5), warnings: [] });
});

test('truncating to a zxid that only a later snapshot had falls back to the last logged one', async () => {
  const dataDir = await written(4);
  const { storage } = openStorage(storageSettings(dataDir));
  const state = new MemoryState();
  await storage.recover(state);
  const snapshot = (zxid: number): string => path.join(dataDir, 'version-2', `snapshot.${zxid}`);
  fs.copyFileSync(snapshot(0), snapshot(9));
  state.replayed.length = 0;
  expect(await storage.truncate(7n, false)).toBe(4n);
  expect(state.replayed).toHaveLength(4);
  await storage.close();
  expect(await restart(dataDir)).toMatchObject({ zxid: 4n, warnings: [] });
});

test('ignores a torn tail in an older file, as the restart after the crash did', async () => {
  const dataDir = await written(4);
  const bytes = fs.readFileSync(logOf(dataDir));
  const lastOffset = entryOffsets(bytes).at(-2)!;
  fs.writeFileSync(logOf(dataDir), bytes.fill(0, lastOffset + 20));
  const { storage } = openStorage(storageSettings(dataDir));
  await storage.recover(new MemoryState());
  appendTxn(storage.log, 4n);
  await storage.close();
  expect((await restart(dataDir)).zxids).toEqual(range(1, 4));
});

test('ignores a log file that was created but never written, whatever its length', async () => {
  for (const contents of [Buffer.alloc(0), Buffer.from('5a4b4c4700', 'hex'), Buffer.alloc(40)]) {
    const dataDir = await written(3);
    fs.writeFileSync(logOf(dataDir, '4'), contents);
    expect((await restart(dataDir)).zxids).toEqual(range(1, 3));
    const { storage } = openStorage(storageSettings(dataDir));
    await storage.recover(new MemoryState());
    appendTxn(storage.log, 4n);
    await storage.close();
    expect((await restart(dataDir)).zxids).toEqual(range(1, 4));
  }
});

test('rejects a file that is named like a log but is not one', async () => {
  const dataDir = await written(3);
  fs.writeFileSync(logOf(dataDir, '4'), 'this is no log at all');
  await expect(restart(dataDir)).rejects.toThrow(
    /log\.4 is not a transaction log: it does not begin with "ZKLG"/,
  );
});

test('rejects logs without a snapshot unless snapshot.trust.empty is set', async () => {
  const dataDir = await written(3);
  fs.rmSync(path.join(dataDir, 'version-2', 'snapshot.0'));
  await expect(restart(dataDir)).rejects.toThrow(/holds no snapshot, but .*log\.1 holds transactions/);
  expect((await restart(dataDir, { snapshotTrustEmpty: true })).zxids).toEqual(range(1, 3));
});

test('without db.autocreate, an empty folder needs an initialize file, which is then removed', async () => {
  const dataDir = temporaryFolder();
  const changes = { dbAutocreate: false };
  await expect(restart(dataDir, changes)).rejects.toThrow(
    `holds no data and zookeeper.db.autocreate is false: restore the data, or create the file ${dataDir}/initialize`,
  );
  fs.writeFileSync(path.join(dataDir, 'initialize'), '');
  expect(await restart(dataDir, changes)).toMatchObject({ zxid: 0n });
  expect(fs.existsSync(path.join(dataDir, 'initialize'))).toBe(false);
  fs.writeFileSync(path.join(dataDir, 'initialize'), '');
  expect(await restart(dataDir, changes)).toMatchObject({ zxid: 0n });
  expect(fs.existsSync(path.join(dataDir, 'initialize'))).toBe(false);
});

test('an empty member without db.autocreate starts at zxid -1 and writes no snapshot', async () => {
  const dataDir = temporaryFolder();
  const changes = { dbAutocreate: false, ensemble: {} };
  for (let start = 0; start < 2; start += 1)
    expect(await restart(dataDir, changes)).toMatchObject({ zxid: -1n });
  expect(
    fs.readdirSync(path.join(dataDir, 'version-2')).filter((name) => name.startsWith('snapshot')),
  ).toEqual([]);
});

test('fails instead of skipping missing transactions between a snapshot and the next log', async () => {
  const dataDir = await written(3);
  fs.renameSync(logOf(dataDir), logOf(dataDir, '3'));
  await expect(restart(dataDir)).rejects.toThrow(
    /transaction 0x1 is the first in the file but does not match its name/,
  );
  const gap = await written(3);
  const { storage } = openStorage(storageSettings(gap));
  await storage.recover(new MemoryState());
  appendTxn(storage.log, 10n);
  await storage.close();
  await expect(restart(gap)).rejects.toThrow(
    /log\.a continues with 0xa at offset 16, but the transaction before it is 0x3/,
  );
});

test('falls back from a damaged newest snapshot to an older one and replays more of the log', async () => {
  const dataDir = temporaryFolder();
  const { storage, snapshots } = openStorage(storageSettings(dataDir));
  const state = new MemoryState();
  await storage.recover(state);
  for (let zxid = 1n; zxid <= 9n; zxid += 1n) {
    appendTxn(storage.log, zxid);
    state.lastZxid = zxid;
    if (zxid % 4n === 0n) await storage.beginSnapshot();
  }
  await storage.close();
  expect(snapshots).toEqual(['snapshot.0', 'snapshot.4', 'snapshot.8']);
  const before = await restart(dataDir);
  const newest = path.join(dataDir, 'version-2', snapshots.at(-1)!);
  fs.truncateSync(newest, fs.statSync(newest).size - 60);
  const after = await restart(dataDir);
  expect(after.zxid).toBe(before.zxid);
  expect(after.warnings[0]).toMatch(/is damaged: .*; trying an older one\./);
  for (const name of snapshots) fs.truncateSync(path.join(dataDir, 'version-2', name), 30);
  await expect(restart(dataDir)).rejects.toThrow(/None of the \d+ snapshots in .* can be read/);
});

test('a member without usable data keeps its files if a snapshot transfer breaks off', async () => {
  const dataDir = await written(3);
  const { storage } = openStorage(storageSettings(dataDir));
  const state = new MemoryState();
  await storage.recover(state);
  const files = dataFiles(dataDir);
  expect(await storage.truncate(zxidNone, true)).toBe(zxidNone);
  await storage.close();
  expect([state.lastZxid, dataFiles(dataDir)]).toEqual([zxidNone, files]);
});
