import fs from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { DynamicConfigStore } from '@/server/config/dynamic-config';
import { loadConfig } from '@/server/config/load';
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

const at = (name: string): string => path.join(home, name);
const write = (name: string, text: string): void => fs.writeFileSync(at(name), text);
const read = (name: string): string => fs.readFileSync(at(name), 'utf8');
const three = `${servers}server.3=h3:1:2\n`;
const limits = 'initLimit=10\nsyncLimit=5\n';
const grouped = parseQuorumText(
  'server.1=h1:1:2:participant;127.0.0.1:2181\nserver.2=h2:1:2\nserver.3=h3:1:2\ngroup.1=1:2:3\nversion=100000000',
);

test('a commit writes the same files as Apache 3.8.0, and they load to the same members', async () => {
  const saves = newSaves();
  write('myid', '1');
  const text = `# ours\ndataDir=${home}\n${limits}clientPort=2181\nclientPortAddress=127.0.0.1\npeerType=participant\n${three}`;
  write('zoo.cfg', text);
  new DynamicConfigStore(at('zoo.cfg'), 1, null, saves).commit(grouped);
  await saves.idle();
  expect(read('zoo.cfg.dynamic.100000000')).toBe(
    'group.1=1:2:3\nserver.1=h1:1:2:participant;127.0.0.1:2181\nserver.2=h2:1:2:participant\nserver.3=h3:1:2:participant\nweight.1=1\nweight.2=1\nweight.3=1',
  );
  expect(read('zoo.cfg')).toBe(
    `dataDir=${home}\n${limits}dynamicConfigFile=${at('zoo.cfg.dynamic.100000000')}\n`,
  );
  expect(read('zoo.cfg.bak')).toBe(text);
  const { ensemble } = loadConfig([at('zoo.cfg')], {}).config;
  expect(ensemble?.initial.toText()).toBe(grouped.toText());
  expect(fs.readdirSync(home).sort()).toEqual([
    'myid',
    'zoo.cfg',
    'zoo.cfg.bak',
    'zoo.cfg.dynamic.100000000',
  ]);
});

test('keeps clientPort if the server’s line lacks it, and backs up only the static config', async () => {
  const saves = newSaves();
  write('zoo.cfg', `dataDir=${home}\nclientPort=2181\n${three}`);
  const store = new DynamicConfigStore(at('zoo.cfg'), 2, null, saves);
  store.commit(grouped);
  await saves.idle();
  const backup = read('zoo.cfg.bak');
  store.commit(grouped.withVersion(0x100000001n));
  await saves.idle();
  expect(read('zoo.cfg')).toBe(
    `dataDir=${home}\nclientPort=2181\ndynamicConfigFile=${at('zoo.cfg.dynamic.100000001')}\n`,
  );
  expect(read('zoo.cfg.bak')).toBe(backup);
});

test('removes secureClientPort if the server’s own line has it', async () => {
  const saves = newSaves();
  write('zoo.cfg', `dataDir=${home}\nclientPort=2181\nsecureClientPort=2281\n${three}`);
  const secure = parseQuorumText('server.1=h1:1:2;;h1:2281\nserver.2=h2:1:2\nversion=2');
  new DynamicConfigStore(at('zoo.cfg'), 1, null, saves).commit(secure);
  await saves.idle();
  expect(read('zoo.cfg')).toBe(
    `dataDir=${home}\nclientPort=2181\ndynamicConfigFile=${at('zoo.cfg.dynamic.2')}\n`,
  );
});

test('keeps a proposed config on disk until the same or a newer version is committed', async () => {
  const saves = newSaves();
  write('zoo.cfg', `dataDir=${home}\n${three}`);
  const store = new DynamicConfigStore(at('zoo.cfg'), 1, null, saves);
  store.setNext(grouped.withVersion(0x200000000n));
  await saves.idle();
  expect(read('zoo.cfg.dynamic.next')).toMatch(
    /^group\.1=1:2:3\nserver\.1=.*\nversion=200000000\nweight\.1=1\n/s,
  );
  store.commit(grouped);
  await saves.idle();
  expect(store.next?.version).toBe(0x200000000n);
  store.commit(grouped.withVersion(0x200000000n));
  await saves.idle();
  expect(store.next).toBeNull();
  expect(fs.existsSync(at('zoo.cfg.dynamic.next'))).toBe(false);
});

test('without a file everything stays in memory', async () => {
  const saves = newSaves();
  const store = new DynamicConfigStore(null, 1, null, saves);
  store.setNext(grouped);
  expect(store.next).toBe(grouped);
  store.commit(grouped);
  await saves.idle();
  expect(store.next).toBeNull();
});

test('a zoo.cfg whose lines were appended twice starts again after a reconfig', async () => {
  const lines = `dataDir=${home}\nclientPort=2181\n${limits}${three}`;
  write('myid', '1');
  write('zoo.cfg', lines + lines);
  const saves = newSaves();
  new DynamicConfigStore(file, 1, null, saves).commit(grouped);
  await saves.idle();
  expect(read('zoo.cfg')).toBe(`dataDir=${home}\n${limits}dynamicConfigFile=${file}.dynamic.100000000\n`);
  expect(loadConfig([file], {}).config.ensemble?.initial.toText()).toBe(grouped.toText());
});
