import fs from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { DynamicConfigStore } from '@/server/config/dynamic-config';
import { parseQuorumText } from '@/server/quorum/quorum-config';
import { newSaves } from '../../support/saves';
import { removeDir, tempDir } from '../../support/temp';

const servers = 'server.1=h1:1:2\nserver.2=h2:1:2\n';
const config = parseQuorumText(`${servers}version=1`);
let home: string;
let file: string;

beforeEach(async () => {
  home = await tempDir('dynamic-config');
  file = path.join(home, 'zoo.cfg');
  fs.writeFileSync(file, `dataDir=${home}\n${servers}`);
});
afterEach(() => removeDir(home));

test.skipIf(process.platform === 'win32').each([0o600, 0o400, 0o664])(
  'zoo.cfg, its backup and the dynamic files keep the mode %d',
  async (mode) => {
    const saves = newSaves();
    fs.chmodSync(file, mode);
    fs.writeFileSync(`${file}.tmp`, 'left by a crash');
    const store = new DynamicConfigStore(file, 1, null, saves);
    store.commit(config);
    store.setNext(config.withVersion(2n));
    await saves.idle();
    const modes = fs.readdirSync(home).map((name) => fs.statSync(path.join(home, name)).mode & 0o777);
    expect(modes).toEqual([mode, mode, mode, mode]);
  },
);

test('files that cannot be written are reported, and the config applies anyway', async () => {
  const saves = newSaves();
  // A folder at the target path blocks root too, unlike a read-only folder.
  for (const name of ['next', '1']) fs.mkdirSync(`${file}.dynamic.${name}/taken`, { recursive: true });
  const reports: string[] = [];
  const store = new DynamicConfigStore(file, 1, null, saves, (sentence) => reports.push(sentence));
  store.setNext(config);
  expect(store.next).toBe(config);
  store.commit(config);
  await saves.idle();
  expect(store.next).toBeNull();
  expect(reports[0]).toContain(`cannot be saved beside ${file}`);
  expect(fs.readFileSync(file, 'utf8')).toContain(servers);
  expect(fs.readdirSync(home).filter((name) => name.endsWith('.tmp'))).toEqual([]);
});
