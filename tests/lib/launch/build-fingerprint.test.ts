import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { fingerprintOf } from '@/lib/launch/build-fingerprint';
import { removeDir, tempDir } from '../../support/temp';

let root: string;
const at = (name: string): string => path.join(root, name);
/** By default, a minute after the files were written. */
const print = (now = Date.now() + 60_000): string => fingerprintOf(root, ['lib', 'a.json'], at('cache'), now);

beforeEach(async () => {
  root = await tempDir('fingerprint');
  mkdirSync(at('lib'));
  writeFileSync(at('lib/one.ts'), 'one');
});
afterEach(() => removeDir(root));

test('sources with the same stats are not read again', () => {
  const planted = 'f'.repeat(64);
  const first = print();
  writeFileSync(at('cache'), readFileSync(at('cache'), 'utf8').replace(first, planted));
  expect(print()).toBe(planted);
});

test('the fingerprint follows the names and contents of the sources, and not their times', () => {
  const prints = [print()];
  writeFileSync(at('lib/one.ts'), 'other');
  prints.push(print());
  writeFileSync(at('a.json'), '{}');
  prints.push(print());
  expect(new Set(prints).size).toBe(3);
  rmSync(at('a.json'));
  writeFileSync(at('lib/one.ts'), 'one');
  expect(print()).toBe(prints[0]);
});

test('the stats of a source that has just changed are not kept', () => {
  const first = print(Date.now());
  expect(existsSync(at('cache'))).toBe(false);
  expect(print()).toBe(first);
});
