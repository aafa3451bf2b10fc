import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { alone } from '@/lib/launch/build-lock';
import { removeDir, tempDir } from '../../support/temp';

let folder: string;
let lock: string;
beforeEach(async () => {
  folder = await tempDir('build');
  lock = path.join(folder, 'build.lock');
});
afterEach(() => removeDir(folder));

test('two builds of one folder happen one after the other', async () => {
  const steps: string[] = [];
  const build = (name: string) =>
    alone(folder, async () => {
      steps.push(`${name} begins`);
      await new Promise((resolve) => setImmediate(resolve));
      steps.push(`${name} ends`);
    });
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  await Promise.all([build('one'), build('other')]);
  expect(write.mock.calls).toEqual([[expect.stringContaining('is building here')]]);
  write.mockRestore();
  expect(steps).toEqual(['one begins', 'one ends', 'other begins', 'other ends']);
  expect(existsSync(lock)).toBe(false);
});

test('ignores the lock of an interrupted build, even if its PID was reused', async () => {
  const mine = await alone(folder, () => Promise.resolve(readFileSync(lock, 'utf8')));
  expect(mine).toMatch(new RegExp(`^${process.pid} ${process.platform === 'linux' ? '\\d+' : ''}$`));
  for (const left of [`${process.pid} 1`, `${process.ppid} 1`, String(process.pid), '4194305 1']) {
    writeFileSync(lock, left);
    expect(await alone(folder, () => Promise.resolve('built'))).toBe('built');
  }
});
