import fs from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import {
  moveFile,
  moveFileNow,
  replaceFile,
  syncFileNow,
  syncFolder,
  syncFolderNow,
} from '@/lib/store/files/durable-file';
import { removeDir, tempDir } from '../../../support/temp';

/** Simulates the errors that other operating systems return for the same calls, as libuv maps them. */
const answer = (code: string) => Object.assign(new Error(`${code}: not here`), { code });

let folder: string;
beforeEach(async () => {
  folder = await tempDir('durable');
});
afterEach(async () => {
  vi.restoreAllMocks();
  await removeDir(folder);
});

function syncLater(): Promise<Error | null> {
  return new Promise((resolve) => syncFolder(folder, resolve));
}

test('syncs a folder where the system supports it', async () => {
  expect(await syncLater()).toBeNull();
});

test('syncs a file on Windows, which rejects fsync on a read-only handle', () => {
  const file = path.join(folder, 'log.1');
  fs.writeFileSync(file, 'x');
  const sync = fs.fsyncSync;
  const synced = vi.spyOn(fs, 'fsyncSync').mockImplementation((fd) => {
    try {
      fs.writeSync(fd, '');
    } catch {
      throw answer('EPERM');
    }
    sync(fd);
  });
  syncFileNow(file, 'win32');
  expect(synced).toHaveBeenCalledOnce();
  expect(() => syncFileNow(file, 'linux')).toThrow('EPERM');
});

describe('a folder that the system cannot sync', () => {
  test.each(['EPERM', 'EINVAL'])('is skipped (%s), also when a file is replaced', async (code) => {
    const sync = fs.fsyncSync;
    vi.spyOn(fs, 'fsyncSync').mockImplementation((fd) => {
      if (fs.fstatSync(fd).isDirectory()) throw answer(code);
      sync(fd);
    });
    vi.spyOn(fs, 'fsync').mockImplementation((_, done) => done(answer(code)));
    syncFolderNow(folder);
    expect(await syncLater()).toBeNull();
    const file = path.join(folder, 'acceptedEpoch');
    replaceFile(file, '1');
    replaceFile(file, '2');
    expect(fs.readFileSync(file, 'utf8')).toBe('2');
    expect(fs.readdirSync(folder)).toEqual(['acceptedEpoch']);
  });

  test('does not hide a disk failure (EIO)', async () => {
    vi.spyOn(fs, 'fsyncSync').mockImplementation(() => {
      throw answer('EIO');
    });
    vi.spyOn(fs, 'fsync').mockImplementation((_, done) => done(answer('EIO')));
    expect(() => syncFolderNow(folder)).toThrow('EIO');
    expect(await syncLater()).toMatchObject({ code: 'EIO' });
  });
});

describe('a rename over a file that is open for reading', () => {
  test('is retried on Windows', async () => {
    const names = ['first', 'second', 'one'].map((name) => path.join(folder, name)) as [
      string,
      string,
      string,
    ];
    for (const name of names) fs.writeFileSync(name, path.basename(name));
    const refuse = () => {
      throw answer('EPERM');
    };
    const now = vi.spyOn(fs, 'renameSync').mockImplementationOnce(refuse).mockImplementationOnce(refuse);
    const later = vi.spyOn(fs.promises, 'rename').mockRejectedValueOnce(answer('EBUSY'));
    moveFileNow(names[0], names[2], 'win32');
    expect(now).toHaveBeenCalledTimes(3);
    expect(fs.readFileSync(names[2], 'utf8')).toBe('first');
    await moveFile(names[1], names[2], 'win32');
    expect(later).toHaveBeenCalledTimes(2);
    expect(fs.readFileSync(names[2], 'utf8')).toBe('second');
  });

  test('fails at once on other systems, and on Windows for any other error', async () => {
    const from = path.join(folder, 'gone');
    const to = path.join(folder, 'one');
    vi.spyOn(fs, 'renameSync').mockImplementationOnce(() => {
      throw answer('EPERM');
    });
    expect(() => moveFileNow(from, to, 'linux')).toThrow('EPERM');
    expect(() => moveFileNow(from, to, 'win32')).toThrow('ENOENT');
    await expect(moveFile(from, to, 'win32')).rejects.toThrow('ENOENT');
  });
});
