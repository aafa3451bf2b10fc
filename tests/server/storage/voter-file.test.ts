import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { systemDisk } from '@/server/storage/disk';
import { SmallFiles } from '@/server/storage/small-files';
import { VoterFile } from '@/server/storage/voter-file';
import { newSaves } from '../../support/saves';
import { removeDir, tempDir } from '../../support/temp';

let folder: string;
beforeEach(async () => {
  folder = await tempDir('voter-file');
});
afterEach(() => removeDir(folder));

const saves = newSaves();
const open = () => VoterFile.open(new SmallFiles(systemDisk, folder, saves));

test('the voters survive a restart, in a format that later releases must read', async () => {
  expect((await open()).record).toBeNull();
  const record = { epoch: 7, lists: [[1], [1, 2, 3]] };
  (await open()).save(record);
  await saves.idle();
  expect(readFileSync(path.join(folder, 'lastVoters'), 'utf8')).toBe('epoch=7\n# voters=1 1,2,3\n');
  expect((await open()).record).toEqual(record);
});

test.each(['', 'epoch=7\n', 'epoch=x\n# voters=1\n'])(
  'the damaged file %j stops the member',
  async (text) => {
    writeFileSync(path.join(folder, 'lastVoters'), text);
    await expect(open()).rejects.toThrow('lastVoters is damaged');
  },
);
