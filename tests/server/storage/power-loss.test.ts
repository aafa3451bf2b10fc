import fs from 'node:fs';
import path from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { openStorage, storageSettings, temporaryFolder } from './folders';
import { appendTxn, MemoryState } from './memory-state';
import { longTest } from '../../support/wait';

/**
 * Power fails during a log write: any subset of its 512-byte sectors may be on disk. Every acknowledged transaction
 * must be recovered, optionally followed by more transactions in order, and the server must be able to keep writing.
 */

const sectorBytes = 512;

/** Numbers from 0 up to 1, the same in every run (mulberry32). */
function randomFrom(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

const below = (random: () => number, limit: number): number => Math.floor(random() * limit);

/** Writes a random subset of the sectors. */
function writeSome(
  fd: number,
  bytes: Buffer,
  from: number,
  length: number,
  position: number,
  random: () => number,
): void {
  for (let at = 0; at < length;) {
    const size = Math.min(sectorBytes - ((position + at) % sectorBytes), length - at);
    if (random() < 0.5) fs.writeSync(fd, bytes, from + at, size, position + at);
    at += size;
  }
}

type WriteCall = (
  fd: number,
  bytes: Buffer,
  offset: number,
  length: number,
  position: number,
  done: (error: Error | null, written: number) => void,
) => void;

/** Lets `count` writes complete. The next one writes only some sectors, and neither it nor any later write returns. */
function cutPowerAfter(count: number, random: () => number): Promise<void> {
  const write = fs.write as unknown as WriteCall;
  let left = count;
  return new Promise((resolve) => {
    vi.spyOn(fs, 'write').mockImplementation(((fd, bytes, offset, length, position, done) => {
      if (left-- > 0) return write(fd, bytes, offset, length, position, done);
      if (left === -1) writeSome(fd, bytes, offset, length, position, random);
      resolve();
    }) as WriteCall as unknown as typeof fs.write);
  });
}

afterEach(() => {
  vi.restoreAllMocks();
});

/** Appends batches until the power fails. Returns the last acknowledged and the last sealed transaction. */
async function writeUntilDark(
  dataDir: string,
  from: bigint,
  random: () => number,
): Promise<{ acknowledged: bigint; sealed: bigint }> {
  const { storage } = openStorage(storageSettings(dataDir, { preAllocSizeBytes: 8 << 20 }));
  const state = new MemoryState();
  await storage.recover(state);
  let acknowledged = from;
  let sealed = from;
  storage.log.onSynced = (count) => {
    acknowledged += BigInt(count);
    state.lastZxid = acknowledged;
  };
  let isDark = false;
  void cutPowerAfter(below(random, 8), random).then(() => (isDark = true));
  while (!isDark) {
    for (let left = 1 + below(random, 12); left > 0; left -= 1) {
      sealed += 1n;
      const size = random() < 0.5 ? below(random, 60) : below(random, 6_000);
      appendTxn(storage.log, sealed, '/a', Buffer.alloc(size, Number(sealed % 255n) + 1));
    }
    if (random() < 0.1) storage.log.roll();
    await new Promise((resolve) => setTimeout(resolve, random() < 0.5 ? 0 : 2));
  }
  vi.restoreAllMocks();
  return { acknowledged, sealed };
}

/** The folder as the next boot finds it, without the dead process's lock. */
function afterTheBoot(dataDir: string): string {
  const next = temporaryFolder();
  fs.cpSync(dataDir, next, { recursive: true });
  fs.rmSync(path.join(next, 'version-2', 'zoodeck.lock'));
  return next;
}

test(
  'recovers every acknowledged write and keeps writing, whichever sectors survive a power loss',
  longTest,
  async () => {
    for (let seed = 1; seed <= 25; seed += 1) {
      const random = randomFrom(seed);
      let dataDir = temporaryFolder();
      let last = 0n;
      for (let boot = 0; boot < 3; boot += 1) {
        const { acknowledged, sealed } = await writeUntilDark(dataDir, last, random);
        dataDir = afterTheBoot(dataDir);
        const { storage } = openStorage(storageSettings(dataDir));
        const state = new MemoryState();
        const { zxid } = await storage.recover(state);
        await storage.close();
        const where = `seed ${seed}, boot ${boot}`;
        expect(zxid, where).toBeGreaterThanOrEqual(acknowledged);
        expect(zxid, where).toBeLessThanOrEqual(sealed);
        const zxids = state.replayed.map((payload) => payload.readBigInt64BE(12));
        expect(zxids, where).toEqual(
          Array.from({ length: Number(zxid) }, (_value, index) => BigInt(index + 1)),
        );
        last = zxid;
      }
    }
  },
);

test.each([1, 4, 5, 6, 7, 8, 11, 12, 13])(
  'starts if the lost sector held only the first %i bytes of a batch',
  async (count) => {
    const dataDir = temporaryFolder();
    const first = openStorage(storageSettings(dataDir)).storage;
    await first.recover(new MemoryState());
    const start = sectorBytes - count;
    // The file header plus the first entry's header and marker take 29 bytes.
    for (const [zxid, length] of [
      [1n, start - 29],
      [2n, 100],
    ] as const) {
      const payload = Buffer.alloc(length, 7);
      payload.writeBigInt64BE(zxid, 12);
      first.log.begin().raw(payload);
      first.log.end(zxid);
    }
    await first.close();
    const log = path.join(dataDir, 'version-2', 'log.1');
    fs.writeFileSync(log, fs.readFileSync(log).fill(0, start, sectorBytes));
    const { storage } = openStorage(storageSettings(dataDir));
    const { zxid } = await storage.recover(Object.assign(new MemoryState(), { replay: () => {} }));
    await storage.close();
    // The first four bytes of an entry are zeros anyway.
    expect(zxid).toBe(count <= 4 ? 2n : 1n);
  },
);
