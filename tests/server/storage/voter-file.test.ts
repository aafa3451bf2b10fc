import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { systemDisk } from '@/server/storage/disk';
import { VoterFile } from '@/server/storage/voter-file';
import { removeDir, tempDir } from '../../support/temp';

let folder: string;
beforeEach(async () => {
  folder = await tempDir('voter-file');
});
afterEach(() => removeDir(folder));

const open = (): VoterFile => new VoterFile(systemDisk, folder, () => {});

test('the voters survive a restart, in a format that later releases must read', () => {
  expect(open().record).toBeNull();
  const record = { epoch: 7, lists: [[1], [1, 2, 3]] };
  open().save(record);
  expect(readFileSync(path.join(folder, 'lastVoters'), 'utf8')).toBe('epoch=7\n# voters=1 1,2,3\n');
  expect(open().record).toEqual(record);
});

test.each(['', 'epoch=7\n', 'epoch=x\n# voters=1\n'])('the damaged file %j stops the member', (text) => {
  writeFileSync(path.join(folder, 'lastVoters'), text);
  expect(open).toThrow('lastVoters is damaged');
});
