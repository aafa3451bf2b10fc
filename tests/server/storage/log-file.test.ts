import { expect, test } from 'vitest';
import { systemDisk, whenDone, type Disk, type DiskFile } from '@/server/storage/disk';
import { LogFile } from '@/server/storage/log-file';

/** A log file that only counts the zeros that are written ahead of its entries. */
async function countingLog(): Promise<(batches: number, bytes: number) => Promise<number>> {
  let zeroBytes = 0;
  const file = (isForZeros: boolean): DiskFile => ({
    size: () => Promise.resolve(0),
    read: () => Promise.resolve(0),
    write(bytes, _position, done) {
      if (isForZeros) zeroBytes += bytes.length;
      queueMicrotask(() => done(null, bytes.length));
    },
    resize: () => Promise.resolve(),
    sync: (done) => queueMicrotask(() => done(null)),
    close: () => Promise.resolve(),
  });
  const disk: Disk = { ...systemDisk, open: (_path, mode) => Promise.resolve(file(mode === 'update')) };
  const log = await LogFile.create(disk, 'log.1', true, 256 << 20);
  return async (batches, bytes) => {
    const batch = Buffer.alloc(bytes, 1);
    zeroBytes = 0;
    for (let count = 0; count < batches; count += 1) await whenDone((done) => log.append(batch, done));
    return zeroBytes;
  };
}

test('writes zeros ahead of small batches, and none while batches stay large', async () => {
  const zerosDuring = await countingLog();
  expect(await zerosDuring(100, 1024)).toBeGreaterThan(0);
  await zerosDuring(20, 512 << 10);
  expect(await zerosDuring(50, 512 << 10)).toBe(0);
  expect(await zerosDuring(30, 1024)).toBeGreaterThan(0);
});

test('keeps writing zeros after one huge batch', async () => {
  const zerosDuring = await countingLog();
  await zerosDuring(100, 1024);
  expect(await zerosDuring(1, 8 << 20)).toBeGreaterThan(0);
});
