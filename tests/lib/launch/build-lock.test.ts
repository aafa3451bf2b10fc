import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { alone } from '@/lib/launch/build-lock';
import { startChild } from '../../support/child';
import { removeDir, tempDir } from '../../support/temp';
import { until } from '../../support/wait';

let folder: string;
beforeEach(async () => {
  folder = await tempDir('build');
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
});

test('waits for the build of another process, until that one is killed', async () => {
  const program = `import { alone } from './lib/launch/build-lock.ts';
    await alone(process.argv[1], () => new Promise(() => setInterval(() => console.log('building'), 50)));`;
  const other = startChild(process.execPath, ['--input-type=module', '--eval', program, folder]);
  onTestFinished(async () => void (await other.stop()));
  await until('the other process builds', () => other.output().includes('building') || undefined);
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const work = vi.fn(() => Promise.resolve('built'));
  const building = alone(folder, work);
  expect(write.mock.calls).toEqual([['Another start is building here; waiting for it.\n']]);
  write.mockRestore();
  expect(work).not.toHaveBeenCalled();
  process.kill(other.pid, 'SIGKILL');
  expect(await building).toBe('built');
});

test('a failed build releases the lock', async () => {
  await expect(alone(folder, () => Promise.reject(new Error('broken')))).rejects.toThrow('broken');
  expect(await alone(folder, () => Promise.resolve('built'))).toBe('built');
});
