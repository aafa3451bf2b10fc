import fs from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { isAsOldAs } from '@/server/runtime/process-age';
import { removeDir, tempDir } from '../../support/temp';

let folder: string;
let file: string;
beforeEach(async () => {
  folder = await tempDir('age');
  file = path.join(folder, 'server.pid');
});
afterEach(() => removeDir(folder));

function writtenBefore(seconds: number): void {
  fs.writeFileSync(file, '');
  const at = Date.now() / 1000 - seconds;
  fs.utimesSync(file, at, at);
}

const day = 86_400;
test.each([
  ['darwin', '   01:05\n', 65],
  ['darwin', '03:00:10\n', 3 * 3600 + 10],
  ['freebsd', ' 2-00:00:30\n', 2 * day + 30],
  ['win32', '172830\r\n', 2 * day + 30],
])(
  'on %s, output %j gives a process age that matches a file that old but no older one',
  (platform, answer, age) => {
    writtenBefore(age);
    expect(isAsOldAs(7, file, platform, () => answer)).toBe(true);
    writtenBefore(age + 60);
    expect(isAsOldAs(7, file, platform, () => answer)).toBe(false);
  },
);

test.each(['darwin', 'win32'])('on %s, does not guess if the age of the process is unknown', (platform) => {
  writtenBefore(day);
  expect(isAsOldAs(7, file, platform, () => null)).toBeNull();
  expect(isAsOldAs(7, file, platform, () => 'Access is denied.')).toBeNull();
});
