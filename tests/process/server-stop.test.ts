import fs from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { isRunning } from '@/server/runtime/proc-files';
import { lockFolder } from '@/server/storage/lock';
import { folderUse, usersOf } from '@/server/tools/folder-use';
import { asUser, folderScene, run, tool, withoutProc } from '../support/folder-scene';
import { apacheCommand } from '../support/member';
import { freePort } from '../support/ports';
import { until } from '../support/wait';

/** `zkServer stop` ends the server of its dataDir and no other process, whatever the pid file says. */

const zkServer = (...words: string[]) => tool('zkServer', ...words);
const says = (code: number, text: string) => ({ code, output: expect.stringContaining(text) });

async function scene() {
  const made = await folderScene();
  const pids = () => usersOf(folderUse([made.at('data')])).map(({ pid }) => pid!);
  onTestFinished(() => pids().forEach((pid) => process.kill(pid, 'SIGKILL')));
  return {
    ...made,
    pids,
    pidFile: made.at('data/zookeeper_server.pid'),
    lock: made.at('data/version-2/zoodeck.lock'),
  };
}

test('of several starts at once, one succeeds, and the pid file names its server', async () => {
  const { config, pids, pidFile, isServing } = await scene();
  for (let round = 0; round < 3; round += 1) {
    const starts = await Promise.all([1, 2, 3].map(() => run(zkServer('start', config))));
    expect(starts.map(({ code }) => code).toSorted()).toEqual([0, 1, 1]);
    expect(pids()).toEqual([Number(fs.readFileSync(pidFile, 'utf8'))]);
    expect(await run(zkServer('stop', config))).toEqual(says(0, 'STOPPED'));
    expect([await isServing(), fs.existsSync(pidFile)]).toEqual([false, false]);
  }
});

test('an interrupted start leaves no server that stop cannot find', async () => {
  const { config, pids, begin, isServing } = await scene();
  const start = begin(zkServer('start', config));
  const pid = await until('the server’s process exists', () => pids()[0]);
  await start.stop();
  expect(await run(zkServer('stop', config))).toMatchObject({ code: 0 });
  expect([isRunning(pid), await isServing()]).toEqual([false, false]);
});

test('stops a foreground server, also without its lock, and not the process in the pid file', async () => {
  const { config, pidFile, lock, serve, begin } = await scene();
  const bystander = begin(['sleep', '600']);
  for (const hasLock of [true, false]) {
    const server = await serve(zkServer('start-foreground', config));
    fs.writeFileSync(pidFile, `${bystander.pid}\n`);
    if (!hasLock) fs.rmSync(lock);
    expect(await run(zkServer('stop', config))).toEqual(says(0, 'STOPPED'));
    expect(await server.exited).toBe(0);
  }
  expect(bystander.running()).toBe(true);
});

test('a copy of a live folder, with its lock and pid file, has its own server', async () => {
  const { at, config, configure, pids, isServing } = await scene();
  await run(zkServer('start', config));
  const original = pids();
  const copy = configure('copy.cfg', { dataDir: at('copy'), clientPort: await freePort() });
  for (const [command, text] of [
    ['stop', 'no zookeeper to stop'],
    ['start', 'STARTED'],
  ] as const) {
    fs.cpSync(at('data'), at('copy'), { recursive: true });
    expect(await run(zkServer(command, copy))).toEqual(says(0, text));
  }
  expect(await run(zkServer('stop', copy))).toEqual(says(0, 'STOPPED'));
  const sameLogs = configure('logs.cfg', { dataDir: at('copy'), dataLogDir: at('data') });
  expect(await run(zkServer('stop', sameLogs))).toEqual(says(0, 'no zookeeper to stop'));
  expect([pids(), await isServing()]).toEqual([original, true]);
});

test('the lock of release 1.0.0 stops its own server, but not from a copy of the folder', async () => {
  const { at, config, configure, isServing } = await scene();
  await run(zkServer('start', config));
  const lock = at('data/version-2/zoodeck.lock');
  const { pid, startTime, system, token } = JSON.parse(fs.readFileSync(lock, 'utf8'));
  fs.writeFileSync(lock, JSON.stringify({ pid, startTime, system, token }));
  fs.cpSync(at('data'), at('copy'), { recursive: true });
  const copy = configure('copy.cfg', { dataDir: at('copy') });
  expect(await run(zkServer('stop', copy))).toEqual(says(1, `its lock names process ${pid}`));
  expect(await isServing()).toBe(true);
  expect(await run(zkServer('stop', config))).toEqual(says(0, 'STOPPED'));
});

test('a restart refuses a zoo.cfg that can be read only once, before it stops the server', async () => {
  const { config, isServing } = await scene();
  await run(zkServer('start', config));
  for (const file of ['<(cat "$0")', '- < "$0"'])
    expect(
      await run(['bash', '-c', `"$@" ${file}`, config, ...zkServer('restart', config).slice(0, -1)]),
    ).toEqual(says(2, 'needs its zoo.cfg as a plain file'));
  expect(await isServing()).toBe(true);
  await run(zkServer('stop', config));
});

test('fails if the file’s dataDir has changed, and names the server that still runs', async () => {
  const { at, config, configure, serve, isServing } = await scene();
  const { pid } = await serve(zkServer('start-foreground', config));
  configure('zoo.cfg', { dataDir: at('next') });
  expect(await run(zkServer('restart', config))).toEqual(says(1, `or run: kill ${pid}\n`));
  expect(await isServing()).toBe(true);
});

test('fails for the server of another user, for Apache’s, and for a command that holds the lock', async () => {
  const { at, config, serve } = await scene();
  const ours = await serve(zkServer('start-foreground', config));
  expect(await run(asUser(4002, zkServer('stop', config)))).toEqual(
    says(1, `may not stop Zoodeck's server (process ${ours.pid})`),
  );
  await ours.stop();
  const hidden = await serve(zkServer('start-foreground', 'zoo.cfg'));
  fs.chmodSync(at('data'), 0o750);
  expect(await run(asUser(4002, zkServer('stop', config)))).toEqual(says(1, 'this user may not read'));
  await hidden.stop();
  const apache = await serve(apacheCommand(config));
  expect(await run(zkServer('stop', config))).toEqual(says(1, `Apache ZooKeeper (process ${apache.pid})`));
  expect(await apache.kill()).toBe('SIGKILL');
  const lock = lockFolder(at('data/version-2'), () => {}, 'command');
  const stopped = await run(zkServer('stop', config)).finally(() => lock.release());
  expect(stopped).toEqual(says(1, `a command that changes it (process ${process.pid})`));
});

test('without /proc and ps, stops its own server, and never a process that has reused the pid', async () => {
  const { config, pidFile, lock, begin, isServing } = await scene();
  const blind = (command: string) => run(withoutProc(zkServer(command, config)));
  expect(await blind('start')).toEqual(says(0, 'STARTED'));
  expect(await blind('start')).toEqual(says(1, 'already running'));
  const owner = JSON.parse(fs.readFileSync(lock, 'utf8')) as object;
  expect(await blind('stop')).toEqual(says(0, 'STOPPED'));
  expect(await isServing()).toBe(false);

  const bystander = begin(['sleep', '600']);
  fs.writeFileSync(pidFile, `${bystander.pid}\n`);
  expect(await blind('stop')).toEqual(says(1, 'It is unknown whether a server uses'));
  fs.writeFileSync(lock, JSON.stringify({ ...owner, pid: bystander.pid }));
  expect(await blind('stop')).toEqual(says(1, `names process ${bystander.pid}, which cannot be identified`));
  expect(await blind('restart')).toEqual(says(0, 'STARTED'));
  expect(await run(zkServer('stop', config))).toEqual(says(0, 'STOPPED'));
  expect(bystander.running()).toBe(true);
});
