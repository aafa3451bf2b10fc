import { rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { toFolderError } from '@/lib/data/backup/folder';
import { diskFailureCode } from '@/lib/store/sqlite/disk-failure';
import { diskError } from '@/server/storage/errors';
import { mountSmallDisk } from '../support/small-disk';
import { removeDir, tempDir } from '../support/temp';

function errorOf(work: () => void): unknown {
  try {
    work();
    return null;
  } catch (error) {
    return error;
  }
}

test('a removal that a read-only disk refuses is recognized as that', async () => {
  const folder = await tempDir('removal');
  const disk = mountSmallDisk(folder, 1);
  onTestFinished(async () => {
    disk.unmount();
    await removeDir(folder);
  });
  const file = path.join(folder, 'No space left on device');
  writeFileSync(file, '');
  disk.remount('ro');
  const error = errorOf(() => rmSync(file));
  expect(diskFailureCode(error)).toBe('EROFS');
  expect(diskError('Deleting', file, error).message).toContain('mounted read-only');
  expect(String(toFolderError(error, folder))).toContain('mounted read-only');
  expect(diskFailureCode(errorOf(() => rmSync(`${file}.missing`)))).toBeNull();
});
