import { ChildProcess } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import { portErrorOf } from '@/lib/launch/ports';
import { serverCommand, ServerProcess } from '@/lib/launch/server-process';
import { zooCfg } from '@/lib/launch/zoo-cfg';
import { type Child, runToEnd, startChild } from '../support/child';
import { consoleEnv } from '../support/console-env';
import { root } from '../support/member';
import { freePorts } from '../support/ports';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

/**
 * Stopping `npm start`: whichever of its processes gets a signal, the console and the server shut down cleanly. All
 * cases use the same ports and data folder, so each start proves that the previous shutdown released both.
 */

let home: string;
let data: string;
let ports: [console: number, server: number];
let running: Processes | null = null;
beforeAll(async () => {
  await runToEnd(process.execPath, [path.join(root, 'lib/launch/build.ts')], { timeoutMs: 290_000 });
  home = await tempDir('signals');
  data = path.join(home, 'data');
  ports = (await freePorts(2)) as [number, number];
});
afterEach(async () => {
  // Processes left by a failed case would make all later cases fail.
  for (const pid of running === null ? [] : [running.launcher, running.server]) {
    if (!isGone(pid)) process.kill(pid, 'SIGKILL');
  }
  running = null;
  await rm(path.join(data, 'server', 'server.log'), { force: true });
});
afterAll(() => removeDir(home));

interface Processes {
  /** The first process. Its output includes that of all the others. */
  readonly child: Child;
  readonly npm: number;
  readonly shell: number;
  readonly launcher: number;
  readonly server: number;
}

const read = (...names: string[]) => readFile(path.join(data, ...names), 'utf8');

async function start(command: string, ...before: string[]): Promise<Processes> {
  const [port, serverPort] = ports.map(String) as [string, string];
  const args = [...before, '--single', '--port', port, '--server-port', serverPort, '--data', data];
  // The tests may run under nohup themselves, which `_` would reveal.
  const env = { ...consoleEnv, _: undefined };
  const child = startChild(command, args, { cwd: root, env });
  await until('the console serves', () => {
    if (!child.running()) throw new Error(child.output());
    return child.output().includes('Press Ctrl-C to stop.') || undefined;
  });
  const launcher = Number(await read('console', 'holder.txt'));
  const shell = await parentOf(launcher);
  const npm = await parentOf(shell);
  const server = Number(await read('server', 'data', 'zookeeper_server.pid'));
  running = { child, npm, shell, launcher, server };
  return running;
}

async function parentOf(pid: number): Promise<number> {
  return Number(/^PPid:\s+(\d+)/m.exec(await readFile(`/proc/${pid}/status`, 'utf8'))?.[1]);
}

const npmStart = () => start('npm', 'start', '--');
const isGone = (pid: number) => !existsSync(`/proc/${pid}`);

const lockFile = () => path.join(data, 'server', 'data', 'version-2', 'zoodeck.lock');

/** Ports and folders are released, the server has closed its log, and the next start has nothing to repair or wait for. */
async function stopsInOrder({ child, launcher, server }: Processes): Promise<void> {
  await child.exited;
  await until('all have ended', () => [launcher, server].every(isGone) || undefined);
  for (const port of ports) expect(await portErrorOf('127.0.0.1', port)).toBeNull();
  expect(existsSync(lockFile())).toBe(false);
  expect((await read('server', 'server.log')).match(/Stopping on/g)).toHaveLength(1);
}

describe.each(['SIGTERM', 'SIGHUP', 'SIGKILL'] as const)('on %s, everything shuts down cleanly', (signal) => {
  test.each(['npm', 'shell', 'launcher'] as const)('sent to the %s', async (name) => {
    const processes = await npmStart();
    process.kill(processes[name], signal);
    await stopsInOrder(processes);
  });
});

// Ctrl-C, `killall` and service managers reach all of them. A shell that gets SIGINT alone waits for its command to end.
test.each(['SIGINT', 'SIGTERM'] as const)(
  '%s sent twice to every process shuts everything down cleanly',
  async (signal) => {
    const processes = await npmStart();
    const { npm, shell, launcher, server } = processes;
    // Some processes exit before their second signal.
    for (const pid of [npm, shell, launcher, server, server, launcher])
      if (!isGone(pid)) process.kill(pid, signal);
    await stopsInOrder(processes);
  },
);

test.each(['SIGTERM', 'SIGKILL'] as const)('%s to npx stops the command that it runs', async (signal) => {
  const processes = await start('npx', 'zoodeck');
  process.kill(processes.npm, signal);
  await stopsInOrder(processes);
});

test('a console under nohup keeps running without its terminal and npm until it is stopped', async () => {
  const processes = await start('bash', '-c', 'nohup "$0" "$@"', 'npm', 'start', '--');
  const { child, npm, shell, launcher } = processes;
  for (const pid of [npm, shell, launcher]) process.kill(pid, 'SIGHUP');
  await until('it says so', () => child.output().includes('continues under nohup') || undefined);
  await until('npm has ended', () => [npm, shell].every(isGone) || undefined);
  expect((await fetch(`http://127.0.0.1:${ports[0]}/api/health`)).status).toBe(200);
  process.kill(launcher, 'SIGTERM');
  await stopsInOrder(processes);
});

test.each([
  ['A background job whose shell has ended', 'npm start -- "$@" &'],
  ['A console started with setsid', 'setsid --fork npm start -- "$@"'],
])('%s serves, and stops when its npm does', async (_, script) => {
  const processes = await start('bash', '-c', script, 'bash');
  process.kill(processes.npm, 'SIGTERM');
  await stopsInOrder(processes);
});

test('on Windows, where a signal would kill it, a bundled server shuts down cleanly over IPC', async () => {
  const folder = path.join(data, 'server');
  const configFile = path.join(folder, 'zoo.cfg');
  const address = { host: '127.0.0.1', port: ports[1], dataDir: path.join(folder, 'data') };
  await mkdir(folder, { recursive: true });
  await writeFile(configFile, zooCfg(null, address));
  const server = new ServerProcess({
    name: 'The server',
    ...address,
    folder,
    logFile: path.join(folder, 'server.log'),
    command: serverCommand(root, configFile),
    printLine: () => undefined,
    platform: 'win32',
  });
  expect(await server.firstStart()).toEqual({ mode: 'standalone' });
  const signal = vi.spyOn(ChildProcess.prototype, 'kill');
  await server.stop();
  expect(signal).not.toHaveBeenCalled();
  expect(existsSync(lockFile())).toBe(false);
  expect(await read('server', 'server.log')).toContain('Stopping on SIGTERM.');
});
