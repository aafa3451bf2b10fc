import fs from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { loadConfig } from '@/server/config/load';
import { defaultConfig, findNamedConfig, type Invocation } from '@/server/tools/default-config';
import { removeDir, tempDir } from '../../support/temp';

let home: string;
beforeEach(async () => void (home = await tempDir('default-config')));
afterEach(() => removeDir(home));

const at = (name: string): string => path.join(home, name);
const file = (): string => at('zoodeck-server/zoo.cfg');

const invocationWith = ({ env, ...rest }: Partial<Invocation> = {}): Invocation => ({
  command: 'start',
  searched: [at('server'), at('cwd')],
  scriptPid: '7',
  hasTerminal: false,
  env: { XDG_DATA_HOME: home, ...env },
  ...rest,
});
const invoke = (invocation?: Partial<Invocation>) => defaultConfig(invocationWith(invocation));

function touch(name: string): void {
  fs.mkdirSync(path.dirname(at(name)), { recursive: true });
  fs.writeFileSync(at(name), '');
}

test('the default loads without warnings from a folder with any name, and keeps the AdminServer on loopback', () => {
  const folder = at('Zoë 数据 a\\b');
  const written = invoke({ env: { XDG_DATA_HOME: folder } }).file;
  expect(loadConfig([written], {})).toMatchObject({
    warnings: [],
    config: { dataDir: `${folder}/zoodeck-server/data`, ensemble: null, adminServer: null, prometheus: [] },
  });
  fs.appendFileSync(written, 'admin.enableServer=true\n');
  expect(loadConfig([written], {}).config.adminServer?.address.host).toBe('127.0.0.1');
});

test('an edited default stays, and is found from its own folders', () => {
  expect(invoke()).toEqual({ file: file(), isNew: true });
  fs.writeFileSync(file(), 'edited');
  touch('zoodeck-server/data/version-2/log.1');
  for (const folder of ['cwd', 'zoodeck-server', 'zoodeck-server/data'])
    expect(invoke({ searched: [at(folder)] })).toEqual({ file: file(), isNew: false });
  expect(fs.readFileSync(file(), 'utf8')).toBe('edited');
});

test.each([
  ['a Kubernetes pod', { env: { KUBERNETES_SERVICE_HOST: 'set' }, hasTerminal: true }],
  ['a systemd service', { env: { INVOCATION_ID: 'a' } }],
  ['a systemd service', { env: { SYSTEMD_EXEC_PID: '7' }, hasTerminal: true }],
  ['AUTOCREATE_DISABLE', { env: { ZOO_DATADIR_AUTOCREATE_DISABLE: '1' } }],
])('the default is neither written nor used with %s', (reason, invocation) => {
  expect(() => invoke(invocation)).toThrow(reason);
  expect(fs.readdirSync(home)).toEqual([]);
  invoke();
  expect(() => invoke(invocation)).toThrow(reason);
});

test('a terminal that inherited the variables of systemd is not a service', () => {
  const env = { INVOCATION_ID: 'a', JOURNAL_STREAM: '8:1', SYSTEMD_EXEC_PID: '3' };
  expect(invoke({ env, hasTerminal: true }).isNew).toBe(true);
});

test.each([
  'cwd/zoo.cfg',
  'cwd/myid',
  'cwd/data/version-2/log.1',
  'server/conf/java.env',
  'volume/myid',
  'zoodeck-server/data/version-2/log.1',
])('no default is written beside %s', (name) => {
  touch(name);
  expect(() => invoke({ env: { ZOO_DATA_DIR: at('volume') } })).toThrow(`because ${at(name.split('/')[0]!)}`);
  expect(fs.existsSync(file())).toBe(false);
});

test('a broken link to a zoo.cfg is an accident', () => {
  fs.mkdirSync(at('cwd/conf'), { recursive: true });
  fs.symlinkSync(at('gone'), at('cwd/conf/zoo.cfg'));
  expect(() => invoke()).toThrow('another configuration');
});

test('only a start writes the default, and reports if it cannot', () => {
  for (const command of ['stop', 'status', 'restart', 'print-cmd'])
    expect(() => invoke({ command })).toThrow('"zkServer start" writes one');
  touch('zoodeck-server');
  expect(() => invoke()).toThrow(`${file()} cannot be written`);
});

test('the default has the limits that Apache’s members need, and allows all words on loopback only', () => {
  const written = invoke().file;
  expect(fs.readFileSync(written, 'utf8')).toContain('\ninitLimit=10\nsyncLimit=5\n');
  expect(loadConfig([written], {}).config).toMatchObject({
    fourLetterWords: 'all',
    clientPortAddress: '127.0.0.1',
  });
});

test('only the bare name of a copy beside the default is used, and other matches are suggested', () => {
  invoke();
  touch('zoodeck-server/zk1.cfg');
  touch('server/conf/zk2.cfg');
  const find = (named: string, invocation?: Partial<Invocation>) =>
    findNamedConfig(named, invocationWith(invocation));
  const copy = at('zoodeck-server/zk1.cfg');
  expect(find('zk1.cfg')).toBe(copy);
  expect(find('zk3.cfg')).toBeNull();
  expect(() => find('conf/zk1.cfg')).toThrow(`zkServer start ${copy}`);
  expect(() => find('zk1.cfg', { env: { INVOCATION_ID: 'a' } })).toThrow(`If you mean ${copy}`);
  expect(() => find('zoo.cfg', { command: 'stop' })).toThrow(`zkServer stop ${file()}`);
  expect(() => find('conf/zk2.cfg')).toThrow(`If you mean ${at('server/conf/zk2.cfg')}`);
});
