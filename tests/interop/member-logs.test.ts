import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { analyseLog } from '@/lib/services/ensemble/logs/analyse';
import { startChild } from '../support/child';
import { connectTo } from '../support/connect';
import { HostClient } from '../support/host-client';
import { apacheCommand, zooCfg } from '../support/member';
import { freePorts } from '../support/ports';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

/** Causes failures on an Apache server and checks that the console recognises them in the server's log. */

async function stage(
  lines: (ports: number[]) => Record<string, string | number> = () => ({}),
  myid?: number,
) {
  const dir = await tempDir('member-logs');
  onTestFinished(() => removeDir(dir));
  const [port, ...others] = (await freePorts(5)) as [number, ...number[]];
  const dataDir = path.join(dir, 'data');
  mkdirSync(dataDir);
  if (myid !== undefined) writeFileSync(path.join(dataDir, 'myid'), String(myid));
  const config = {
    tickTime: 2000,
    initLimit: 5,
    syncLimit: 2,
    dataDir,
    clientPort: port,
    clientPortAddress: '127.0.0.1',
  };
  writeFileSync(
    path.join(dir, 'zoo.cfg'),
    zooCfg({ ...config, 'admin.enableServer': false, ...lines(others) }),
  );
  const start = (flags: readonly string[] = []) => {
    const [java, ...args] = apacheCommand(path.join(dir, 'zoo.cfg'), {
      release: 'apache 3.9',
      flags,
      printsLog: true,
    });
    const child = startChild(java, args);
    onTestFinished(async () => void (await child.kill()));
    const kinds = () => analyseLog(child.output(), Date.now()).messages.map(({ kind }) => kind);
    const shows = (kind: string) => expect.poll(kinds, { timeout: 120_000, message: kind }).toContain(kind);
    return { child, kinds, shows };
  };
  return { port, dataDir, start };
}

const servers = ([a, b, c, d]: number[]) => ({
  'server.1': `127.0.0.1:${a}:${b}`,
  'server.2': `127.0.0.1:${c}:${d}`,
});

test('recognises a wrong myid and a member that is not running', async () => {
  await (await stage(servers, 3)).start().shows('notInServerLines');
  await (await stage(servers, 1)).start().shows('peerRefuses');
});

test('recognises failures of a standalone server and its clients', async () => {
  const { port, dataDir, start } = await stage(() => ({ maxClientCnxns: 3, preAllocSize: 64 }));
  const { child, kinds, shows } = start();
  await until('it listens', () => child.output().includes('Snapshot taken') || undefined);
  const client = connectTo(port);
  await until('it serves', () => client.exists('/'));
  for (const name of ['/first', '/second', '/third']) await client.create(name, null, openAcl, 'persistent');
  await client.close();
  expect(kinds().filter((kind) => kind !== 'slowDisk')).toEqual(['standalone']);

  const dial = () => net.connect(port, '127.0.0.1').on('error', () => undefined);
  dial().end(Buffer.from([0x7f, 0, 0, 0]));
  await shows('largeRequest');
  // Apache counts a connection some time after it accepts it, so a burst can pass the limit.
  const sockets: net.Socket[] = [];
  await until('a connection is refused', () => {
    sockets.push(dial());
    return kinds().includes('connectionLimit') || undefined;
  });
  for (const socket of sockets) socket.destroy();
  await start().shows('portInUse');

  await child.kill();
  const folder = path.join(dataDir, 'version-2');
  const file = path.join(
    folder,
    readdirSync(folder).find((name) => name.startsWith('log.'))!,
  );
  writeFileSync(file, readFileSync(file, 'latin1').replace('/second', '/secont'), 'latin1');
  await start().shows('damagedData');
});

test('recognises why a server refuses a session', async () => {
  const { port, start } = await stage();
  const { child, shows } = start([
    '-Dzookeeper.sessionRequireClientSASLAuth=true',
    '-Dzookeeper.authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
    '-Dzookeeper.connection_throttle_tokens=2',
    '-Dzookeeper.connection_throttle_fill_time=1000000',
  ]);
  await until('it serves', () => child.output().includes('Using checkIntervalMs') || undefined);
  await expect(HostClient.open(port, '127.0.0.1', 99n)).rejects.toThrow('ended the connection');
  await shows('clientAhead');
  await (await HostClient.open(port, '127.0.0.1')).read('/');
  await shows('loginRequired');
  await expect(HostClient.open(port, '127.0.0.1')).rejects.toThrow('ended the connection');
  await shows('throttled');
});

test.each([
  ['hostMemory', 'ulimit -v 900000; java -Xmx2g -XX:ErrorFile=/dev/null -version'],
  ['javaOptions', 'java -XX:+NoSuchOption -version'],
  ['javaOptions', 'java -Xms2g -Xmx1g -version'],
  ['installation', 'java -cp none org.apache.zookeeper.server.quorum.QuorumPeerMain'],
  ['wrongJava', 'exec /none/bin/java'],
  ['wrongJava', 'nohup /none/bin/java'],
  ['noAccess', 'touch myid; ./myid'],
])('finds the cause %s in the output of: %s', async (cause, command) => {
  const dir = await tempDir('member-logs');
  onTestFinished(() => removeDir(dir));
  const { stdout, stderr } = spawnSync('bash', ['-c', command], {
    cwd: dir,
    encoding: 'utf8',
    env: { ...process.env, LC_ALL: 'C' },
  });
  expect(
    analyseLog(stdout + stderr, Date.now()).clues.map((clue) => clue.cause),
    stdout + stderr,
  ).toContain(cause);
});
