import path from 'node:path';
import { expect, test } from 'vitest';
import { systemDisk, whenDone, withFile, writeWhole } from '@/server/storage/disk';
import { DiskWatch } from '@/server/storage/watched-disk';
import { temporaryFolder } from './folders';

test('reports a call after 3 s and then every 10 s, until it returns', async () => {
  let nowMs = 0;
  const watch = new DiskWatch({ ...systemDisk, nowMs: () => nowMs });
  const file = path.join(temporaryFolder(), 'log.1');
  const checkFor = (seconds: number): unknown[] =>
    Array.from({ length: seconds }, () => {
      const due = watch.check();
      nowMs += 1_000;
      return due;
    }).flat();
  await withFile(watch.disk, file, 'create', async (open) => {
    // The write cannot return before this function waits.
    const written = whenDone((done) => writeWhole(open, Buffer.from('entry'), 0, done));
    expect(checkFor(25)).toEqual(
      [3_000, 13_000, 23_000].map((waitedMs) => ({ doing: 'Writing', path: file, waitedMs })),
    );
    await written;
  });
  await expect(watch.disk.list(file)).rejects.toThrow('ENOTDIR');
  expect(checkFor(25)).toEqual([]);
});
