import fs from 'node:fs';
import path from 'node:path';
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { RotatingFile, type RotatingFileOptions } from '@/server/runtime/rotating-file';
import { removeDir, tempDir } from '@/tests/support/temp';
import { until } from '@/tests/support/wait';

let home: string;
let file: string;
let events: string[];
beforeEach(async () => {
  home = await tempDir('rotating');
  file = path.join(home, 'audit.log');
  events = [];
});
afterEach(() => removeDir(home));

function open(options: Partial<RotatingFileOptions> = {}): RotatingFile {
  return RotatingFile.open({
    path: file,
    fileBytesMax: 100,
    backups: 2,
    waitingBytesMax: 10_000,
    retryMs: 10,
    lostLine: (lines) => `lost ${lines}\n`,
    onFailure: () => void events.push('failure'),
    onRecovery: (lost) => void events.push(`recovery, lost ${lost}`),
    ...options,
  });
}

/** The contents of the files, oldest first. */
function parts(): string[] {
  const number = (name: string): number => Number(/\d+$/.exec(name)?.[0] ?? 0);
  const names = fs.readdirSync(home).sort((a, b) => number(b) - number(a));
  return names.map((name) => fs.readFileSync(path.join(home, name), 'utf8'));
}

test('writes whole lines in order, within the file size limit, and appends across restarts', async () => {
  const lines = fc.array(fc.string({ unit: 'grapheme', maxLength: 60 }), { maxLength: 25 });
  await fc.assert(
    fc.property(fc.array(lines, { maxLength: 4 }), async (runs) => {
      const folder = fs.mkdtempSync(path.join(home, 'run-'));
      const before = file;
      file = path.join(folder, 'log');
      for (const run of runs) {
        const log = open({ backups: 200 });
        for (const line of run) log.write(`${line.replaceAll('\n', ' ')}\n`);
        await log.close();
      }
      const names = fs
        .readdirSync(folder)
        .sort((a, b) => Number(b.split('.')[1] ?? 0) - Number(a.split('.')[1] ?? 0));
      const texts = names.map((name) => fs.readFileSync(path.join(folder, name), 'utf8'));
      file = before;
      expect(texts.join('')).toBe(
        runs
          .flat()
          .map((line) => `${line.replaceAll('\n', ' ')}\n`)
          .join(''),
      );
      for (const text of texts) {
        const isOneLine = text.indexOf('\n') === text.length - 1;
        expect(Buffer.byteLength(text) <= 100 || isOneLine).toBe(true);
      }
    }),
    { numRuns: 25 },
  );
  expect(events).toEqual([]);
});

test('keeps only the configured number of backups', async () => {
  const log = open();
  for (let number = 0; number < 20; number += 1) log.write(`${String(number).padStart(49, '.')}\n`);
  await log.close();
  expect(fs.readdirSync(home).sort()).toEqual(['audit.log', 'audit.log.1', 'audit.log.2']);
  expect(parts().join('').match(/\d+/g)).toEqual(['14', '15', '16', '17', '18', '19']);
});

test('makes no blocking call after it is opened', async () => {
  const log = open();
  const calls = (['existsSync', 'openSync', 'closeSync', 'writeSync', 'renameSync', 'rmSync'] as const).map(
    (name) => vi.spyOn(fs, name),
  );
  onTestFinished(() => calls.forEach((call) => call.mockRestore()));
  for (let number = 0; number < 20; number += 1) log.write(`${'a'.repeat(49)}\n`);
  await log.close();
  expect(calls.flatMap((call): unknown[] => call.mock.calls)).toEqual([]);
});

test('buffers lines during a write failure, counts the dropped ones, and reports both once', async () => {
  const log = open({ backups: 1, waitingBytesMax: 300 });
  // A folder at the backup's path makes the rotation fail.
  fs.mkdirSync(`${file}.1`);
  log.write(`${'a'.repeat(99)}\n`);
  await until('the first is written', () => fs.statSync(file).size === 100 || undefined);
  log.write(`${'b'.repeat(49)}\n`);
  await until('it fails', () => events.length > 0 || undefined);
  for (let count = 0; count < 9; count += 1) log.write(`${String(count).padStart(49, 'c')}\n`);
  fs.rmdirSync(`${file}.1`);
  await until('it is written again', () => events.length > 1 || undefined);
  log.write('after\n');
  await log.close();
  expect(events).toEqual(['failure', 'recovery, lost 4']);
  // Six lines of 50 bytes fit in the buffer. The older ones were rotated out with an earlier file.
  expect(parts().join('')).toMatch(/c3\n.*c4\nlost 4\nafter\n$/s);
});
