import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { propertyPairs } from '@/lib/base/properties';
import { isQuorumKey, parseQuorumConfig } from '@/server/quorum/quorum-config';
import { runToEnd } from '../support/child';
import { root } from '../support/member';
import { removeDir, tempDir } from '../support/temp';

// Checks the files that the image's entrypoint writes for a member. Scripts and compose files made for the official
// image rely on them.
let folder: string;
beforeEach(async () => {
  folder = await tempDir('entrypoint');
  mkdirSync(path.join(folder, 'conf'));
});
afterEach(() => removeDir(folder));

const inFolder = (name: string) => path.join(folder, name);
const config = () => readFileSync(inFolder('conf/zoo.cfg'), 'utf8').replaceAll(folder, '');

/** Runs the entrypoint with a no-op command and returns its output. */
const enter = (variables: Record<string, string> = {}) =>
  runToEnd(path.join(root, 'server/deploy/docker-entrypoint.sh'), ['true'], {
    env: {
      ZOO_CONF_DIR: inFolder('conf'),
      ZOO_DATA_DIR: inFolder('data'),
      ZOO_DATA_LOG_DIR: inFolder('datalog'),
      ZOO_LOG_DIR: inFolder('logs'),
      ...variables,
    },
  });

const defaults = `dataDir=/data
dataLogDir=/datalog
tickTime=2000
initLimit=5
syncLimit=2
autopurge.snapRetainCount=3
autopurge.purgeInterval=0
maxClientCnxns=60
standaloneEnabled=true
admin.enableServer=true
`;

test('without variables, zoo.cfg matches that of the official image', async () => {
  await enter();
  expect(config()).toBe(`${defaults}server.1=localhost:2888:3888;2181\n`);
  expect(readFileSync(inFolder('data/myid'), 'utf8')).toBe('1\n');
});

test('each variable sets its line, and lists are split at spaces and newlines', async () => {
  await enter({
    ZOO_MY_ID: '2',
    ZOO_TICK_TIME: '1000',
    ZOO_4LW_COMMANDS_WHITELIST: '*',
    ZOO_CFG_EXTRA: 'quorumListenOnAllIPs=true\n  snapCount=5000',
    ZOO_SERVERS: 'server.1=zk1:2888:3888 server.2=0.0.0.0:2888:3888',
  });
  const settings = defaults.replace('tickTime=2000', 'tickTime=1000');
  const extra = '4lw.commands.whitelist=*\nquorumListenOnAllIPs=true\nsnapCount=5000\n';
  // This list uses the format from before ZooKeeper 3.5, which has no client port.
  const servers = 'server.1=zk1:2888:3888\nserver.2=0.0.0.0:2888:3888\nclientPort=2181\n';
  expect(config()).toBe(settings + extra + servers);
  expect(readFileSync(inFolder('data/myid'), 'utf8')).toBe('2\n');
});

test('changed variables rewrite zoo.cfg but keep a server list that the ensemble reconfigured', async () => {
  await enter({ ZOO_CFG_EXTRA: 'peerType=observer ssl.clientAuth=a:b' });
  const own = inFolder('conf/zoo.cfg');
  const changed = 'dynamicConfigFile=/conf/zoo.cfg.dynamic.100000003\n';
  const before = readFileSync(own, 'utf8').replace('peerType=observer\n', '').replace('a:b', 'a\\:b');
  writeFileSync(own, before.replace(/^server.*\n/m, changed));
  expect(await enter({ ZOO_TICK_TIME: '3000' })).toContain('Writing');
  expect(config()).toBe(defaults.replace('tickTime=2000', 'tickTime=3000') + changed);
});

test('does not overwrite a manually edited zoo.cfg or an existing myid', async () => {
  await enter();
  const own = inFolder('conf/zoo.cfg');
  writeFileSync(own, readFileSync(own, 'utf8').replace('tickTime=2000', 'tickTime=2500'));
  expect(await enter({ ZOO_MY_ID: '3', ZOO_TICK_TIME: '3000' })).toContain('ZOO_MY_ID=3 is ignored');
  expect(config()).toContain(defaults.replace('tickTime=2000', 'tickTime=2500'));
  expect(readFileSync(inFolder('data/myid'), 'utf8')).toBe('1\n');
});

const meant = 'server.1=a:2888:3888 server.2=b:2888:3888 server.3=c:2888:3888';
const withPorts = meant.replaceAll('3888', '3888;2181');
const correction = (value: string) => `spaces separate the members: ${value}\n`;

test.each([
  ['a:2888:3888,b:2888:3888,c:2888:3888', meant],
  ['a:2888:3888, b:2888:3888, c:2888:3888', meant],
  ['a:2888:3888;b:2888:3888;c:2888:3888', meant],
  ['a:2888:3888 b:2888:3888 c:2888:3888\r\n', meant],
  ['a:2888:3888;2181,b:2888:3888;2181,c:2888:3888;2181', withPorts],
  ['a:2888:3888::7,b:2888:3888:observer::5', 'server.7=a:2888:3888 server.5=b:2888:3888:observer'],
  ['0.0.0.0:2888:3888', 'server.1=0.0.0.0:2888:3888'],
  ['[::1]:2888:3888,[::2]:2888:3888', 'server.1=[::1]:2888:3888 server.2=[::2]:2888:3888'],
  ['a,b,c', meant],
  ['a b c', meant],
  ['a;b;c', meant],
  ['a:2181,b:2181,c:2181', withPorts],
  ['a:2181;b:2181;c:2181', withPorts],
  ['["a:2888:3888", "b:2888:3888", "c:2888:3888"]', meant],
  [`[${meant}]`, meant],
  ['server.1=a server.2=b server.3=c', meant],
  [withPorts.replaceAll(' ', ','), withPorts],
  [withPorts.replaceAll(' ', ', '), withPorts],
  [withPorts.replaceAll(' ', ';'), withPorts],
  [withPorts.replaceAll(' ', '\\ '), withPorts],
  [withPorts.replaceAll(';', '; '), withPorts],
  [`"${withPorts}"`, withPorts],
  [`'${withPorts}'`, withPorts],
  [`“${withPorts}”`, withPorts],
  [`ZOO_SERVERS=${meant}`, meant],
  [`\ufeff${meant}`, meant],
  [meant.replaceAll('=', ' = '), meant],
  [meant.replaceAll('=', '＝'), meant],
  [withPorts.replaceAll(':', '：').replaceAll(';', '；').replaceAll(' ', '，'), withPorts],
  [meant.replaceAll(' ', '\u3000'), meant],
  [meant.replaceAll(' ', ' \u00a0'), meant],
  [meant.replaceAll('server.', 'Server.'), meant],
  [meant.replaceAll('server.', 'server'), meant],
  [meant.replaceAll('server.', 'SERVER_'), meant],
  [meant.replaceAll('server.', ''), meant],
  [meant.replace('server.3', 'sever.3'), meant],
  ['server.1=a:2888:3888 b:2888:3888 c:2888:3888', meant],
  [`${meant.replaceAll(' ', ',')} clientPort=2182`, `${meant} clientPort=2182`],
])('refuses ZOO_SERVERS=%j with its correction, and writes nothing', async (servers, corrected) => {
  await expect(enter({ ZOO_SERVERS: servers })).rejects.toThrow(correction(corrected));
  expect(['conf/zoo.cfg', 'data/myid'].filter((name) => existsSync(inFolder(name)))).toEqual([]);
  await enter({ ZOO_SERVERS: corrected });
});

test.each([
  'localhost:2181,localhost:2182',
  '${SERVERS}',
  'a:2888:3888::1,b:2888:3888::1',
  'hosts=a,b,c',
  `${meant} c`,
  'server.1=a:2888:3888,2181',
])('refuses ZOO_SERVERS=%s with an example, because its meaning is not certain', (servers) =>
  expect(enter({ ZOO_SERVERS: servers })).rejects.toThrow('with spaces, as in: server.1='),
);

test.each([
  `${meant} ${meant}`,
  `${withPorts.replaceAll(' ', '\r\n')}\r\n`,
  `# the members, in two zones\n${meant.replaceAll(' ', '\n')}\n#server.4=d:2888:3888`,
  `- ${meant.replaceAll(' ', '\n- ')}`,
  meant.replaceAll(' ', ' \\\n'),
  meant.replaceAll(' ', '\\n'),
  meant.replaceAll('=', ':'),
  `${meant.replaceAll(' ', '; ')};`,
  meant.replaceAll(':', '\\:'),
  `${meant} clientPort=2182 standaloneEnabled=false 4lw.commands.whitelist=* group.1=1:2:3 weight.1=2`,
  'server.1=[::1]:2888:3888:participant;[::]:2181;2281 server.2=b:1:2;;2281 server.3=zk_3.a-b:1:2:OBSERVER;',
])('ZOO_SERVERS=%j makes an ensemble of three', async (servers) => {
  await enter({ ZOO_SERVERS: servers, ZOO_CFG_EXTRA: 'snapCount=5000 snapCount=5000' });
  const members = propertyPairs(config()).filter(([key]) => isQuorumKey(key));
  expect([...parseQuorumConfig(members).servers.keys()]).toEqual([1, 2, 3]);
});

test('a list that an earlier start copied into zoo.cfg is refused until it is corrected', async () => {
  const list = 'a:2888:3888,b:2888:3888,c:2888:3888';
  const own = inFolder('conf/zoo.cfg');
  await enter({ ZOO_SERVERS: 'server.1=x:1:2' });
  for (const file of [own, inFolder('conf/.zoo-servers')])
    writeFileSync(file, readFileSync(file, 'utf8').replace('server.1=x:1:2', list));
  const generated = readFileSync(own, 'utf8');
  await expect(enter({ ZOO_SERVERS: list })).rejects.toThrow(correction(meant));

  writeFileSync(own, generated.replace('tickTime=2000', 'tickTime=2500'));
  for (const servers of [list, meant])
    await expect(enter({ ZOO_SERVERS: servers })).rejects.toThrow('Correct it there too');

  writeFileSync(own, generated);
  await enter({ ZOO_SERVERS: meant });
  expect(config()).toBe(`${defaults}${meant.replaceAll(' ', '\n')}\nclientPort=2181\n`);
});

test('a mounted zoo.cfg wins over a list that is not understood', async () => {
  writeFileSync(inFolder('conf/zoo.cfg'), defaults);
  await enter({ ZOO_SERVERS: 'a,b,c' });
  expect(config()).toBe(defaults);
});

test('a changed setting keeps a list without client ports', async () => {
  await enter({ ZOO_SERVERS: meant });
  await enter({ ZOO_SERVERS: meant, ZOO_TICK_TIME: '3000' });
  expect(config()).toContain(`${meant.replaceAll(' ', '\n')}\nclientPort=2181\n`);
});
