import { cpSync, mkdirSync, renameSync } from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { observerId } from '@/lib/services/history/recorder/observer-id';
import { removeDir, tempDir } from '../../../../support/temp';

test('the id survives restarts, and differs for a copy and for another folder at the same path', async () => {
  const home = await tempDir('observer-id');
  onTestFinished(() => removeDir(home));
  const data = path.join(home, 'data');
  const moved = path.join(home, 'moved');
  mkdirSync(path.join(data, 'console'), { recursive: true });
  const first = observerId(data, 'prod');
  expect(first).toBeGreaterThanOrEqual(1e9);
  expect(observerId(data, 'prod')).toBe(first);
  expect(observerId(data, 'test')).not.toBe(first);

  renameSync(data, moved);
  cpSync(moved, data, { recursive: true, preserveTimestamps: true });
  expect(observerId(data, 'prod')).not.toBe(first);

  renameSync(data, path.join(home, 'copy'));
  mkdirSync(path.join(data, 'console'), { recursive: true });
  expect(observerId(data, 'prod')).not.toBe(first);
});
