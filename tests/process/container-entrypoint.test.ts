import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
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
