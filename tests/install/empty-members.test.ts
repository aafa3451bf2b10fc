import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { parse } from 'yaml';
import { openAcl } from '@/lib/protocol/data';
import { loadConfig } from '@/server/config/load';
import { findVoterLists } from '@/server/quorum/voter-lists';
import { type Child, runToEnd, startChild } from '../support/child';
import { fourLetter } from '../support/four-letter';
import { renderChart } from '../support/helm';
import { environmentOf, manifestOf, parseManifests, statefulSetOf } from '../support/kubernetes';
import { root } from '../support/member';
import { otherClient } from '../support/other-client';
import { freePorts } from '../support/ports';
import { environmentOfUnit } from '../support/systemd-unit';
import { removeDir, tempDir } from '../support/temp';

/** Members as the image's entrypoint starts them with the chart's zoo.cfg. Only addresses and folders are replaced. */

const entrypoint = path.join(root, 'server/deploy/docker-entrypoint.sh');
const long = { timeout: 120_000, interval: 100 };
const running = new Map<number, Child>();
let folder: string;
let ports: number[];

beforeEach(async () => {
  folder = await tempDir('empty-members');
  ports = await freePorts(9);
});
afterEach(async () => {
  await stop(...running.keys());
  await removeDir(folder);
});

const portsOf = (id: number) => ports.slice((id - 1) * 3, id * 3) as [number, number, number];
const volumeOf = (id: number | string) => path.join(folder, `data-${id}`);

function foldersOf(id: number | string) {
  const conf = path.join(folder, `conf-${id}`);
  mkdirSync(conf, { recursive: true });
  const data = volumeOf(id);
  return {
    ZOOCFGDIR: conf,
    ZOO_CONF_DIR: conf,
    ZOO_DATA_DIR: data,
    ZOO_DATA_LOG_DIR: data,
    ZOO_LOG_DIR: data,
  };
}

/** Returns a function that starts pods of this release. */
async function install(replicas: number): Promise<(...ids: number[]) => void> {
  const name = 'zoodeck-zookeeper';
  const manifests = await renderChart(folder, {
    ensemble: { replicas, config: { 'admin.enableServer': false } },
  });
  const set = statefulSetOf(manifests, name);
  const rendered = manifestOf(manifests, 'ConfigMap', name).data!['zoo.cfg']!;
  return (...ids) => {
    for (const id of ids) {
      const folders = foldersOf(id);
      const text = rendered
        .replace('dataDir=/data', `dataDir=${volumeOf(id)}`)
        .replace('clientPort=2181\n', '')
        .replace('quorumListenOnAllIPs=true\n', '')
        .replaceAll(/^server\.(\d)=.*/gm, (_, other: string) => {
          const [client, quorum, election] = portsOf(Number(other));
          return `server.${other}=127.0.0.1:${quorum}:${election};127.0.0.1:${client}`;
        });
      writeFileSync(path.join(folders.ZOOCFGDIR, 'zoo.cfg'), text);
      // For root, the entrypoint hands a command named zkServer over to user 1000, who cannot read this checkout.
      const [program = '', ...args] = set.spec.template.spec.containers[0].args;
      const command = ['bash', path.join(root, 'server/bin', program), ...args];
      running.set(id, startChild(entrypoint, command, { env: { ...environmentOf(set, id), ...folders } }));
    }
  };
}

async function stop(...ids: number[]): Promise<void> {
  await Promise.all(ids.map((id) => running.get(id)!.kill()));
  for (const id of ids) running.delete(id);
}

const loseVolume = (id: number) => rmSync(volumeOf(id), { recursive: true });
const savedVoters = (id: number) =>
  findVoterLists(readFileSync(path.join(volumeOf(id), 'version-2/lastVoters'), 'utf8'));
const srvr = (id: number) => fourLetter(portsOf(id)[0], 'srvr').catch(String);
const logs = (id: number, sentence: string) =>
  expect.poll(() => running.get(id)!.output(), long).toContain(sentence);

async function serve(...ids: number[]): Promise<void> {
  for (const id of ids)
    await expect.poll(async () => (await srvr(id)) + running.get(id)!.output(), long).toMatch(/^Mode: /m);
}

/** Checks that the members are alive but not ready, as the probes would see them. */
async function wait(...ids: number[]): Promise<void> {
  for (const id of ids) expect(await srvr(id)).toContain('not currently serving');
}

async function withClient<Result>(
  id: number,
  work: (client: ReturnType<typeof otherClient>) => Promise<Result>,
) {
  const client = otherClient(portsOf(id)[0], 40_000);
  try {
    return await work(client);
  } finally {
    client.close();
  }
}
const write = (id: number) => withClient(id, (client) => client.create('/kept', null, openAcl, 'persistent'));
const hasData = (id: number) =>
  withClient(id, async (client) => (await client.exists('/kept')).value !== null);

test('a new ensemble starts by itself, one lost volume is refilled, and two lost volumes elect no leader', async () => {
  const start = await install(3);
  start(1, 2);
  for (const id of [1, 2]) await logs(id, 'Waiting for server 3.');
  await wait(1, 2);
  start(3);
  await serve(1, 2, 3);
  await write(3);

  await stop(1);
  loseVolume(1);
  start(1);
  await serve(1, 2, 3);
  expect(await hasData(1)).toBe(true);

  await stop(1, 2, 3);
  for (const id of [2, 3]) loseVolume(id);
  start(2, 3);
  for (const id of [2, 3]) await logs(id, 'Waiting for server 1.');
  await wait(2, 3);
  start(1);
  for (const id of [2, 3]) await logs(id, 'there is no data on servers 2, 3. Keep the volume of server 1.');
  await wait(1, 2, 3);

  await stop(1, 2, 3);
  const rebuilt = path.join(folder, 'rebuilt');
  await runToEnd(path.join(root, 'server/bin/zkData'), [
    'recover',
    'build',
    volumeOf(1),
    '--out',
    rebuilt,
    '--members',
    '3',
  ]);
  for (const id of [1, 2, 3]) {
    loseVolume(id);
    await runToEnd('mv', [path.join(rebuilt, String(id)), volumeOf(id)]);
  }
  start(2, 3);
  await serve(2, 3);
  expect(await hasData(3)).toBe(true);
});

test('one replica starts, and grows to two and to three members with its data', async () => {
  (await install(1))(1);
  await serve(1);
  await write(1);
  await stop(1);
  (await install(2))(1, 2);
  await serve(1, 2);
  // Kubernetes adds the pod first. It restarts the others only after the new one is ready.
  (await install(3))(3);
  await serve(3);
  expect([await hasData(2), await hasData(3)]).toEqual([true, true]);
});

test('old volumes of removed members elect no leader, and a member refuses to go on without the others', async () => {
  const three = await install(3);
  three(1, 2, 3);
  await serve(1, 2, 3);
  await stop(1, 2, 3);
  const one = await install(1);
  one(1);
  await expect.poll(() => srvr(1), long).toContain('only on servers 2, 3. Go back to 3 members');
  await stop(1);
  (await install(2))(1, 2);
  await serve(1, 2);
  // A member serves while it saves the new list. If it is killed before that ends, it still requires the earlier one.
  await expect.poll(() => savedVoters(1), long).toEqual([[1, 2]]);
  await stop(1, 2);
  one(1);
  await serve(1);
  await write(1);
  await stop(1);

  three(2, 3);
  await logs(3, 'acknowledged writes may be only on server 1. Start the missing members');
  await wait(2, 3);
  three(1);
  await serve(1, 2, 3);
  expect(await hasData(3)).toBe(true);
  expect(await fourLetter(portsOf(3)[0], 'ruok')).toBe('imok');
});

test('the manifests, the compose file and the systemd unit protect their members too, and a plain container does not', async () => {
  const read = (file: string) => readFileSync(path.join(root, 'server/deploy', file), 'utf8');
  const servers = { ZOO_SERVERS: [1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888;2181`).join(' ') };
  const variables: Record<string, Record<string, string>> = {
    manifests: environmentOf(
      statefulSetOf(parseManifests(read('kubernetes/zookeeper.yaml')), 'zookeeper'),
      1,
    ),
    compose: parse(read('compose.yaml'), { merge: true }).services.zk1.environment,
    systemd: { ...servers, ...environmentOfUnit('zoodeck-server') },
    plain: servers,
  };
  for (const [name, own] of Object.entries(variables)) {
    const env = { ...own, ...foldersOf(name) };
    await runToEnd(entrypoint, ['true'], { env });
    const isProtected = name !== 'plain';
    expect(loadConfig([path.join(env.ZOOCFGDIR, 'zoo.cfg')], env), name).toMatchObject({
      config: { dbAutocreate: !isProtected, dbInitializeWhenAllEmpty: isProtected },
      warnings: [],
    });
  }
});
