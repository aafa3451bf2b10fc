import fs from 'node:fs';
import path from 'node:path';
import { Readable } from 'node:stream';
import { describe, expect, test } from 'vitest';
import { shellLine } from '@/lib/base/shell-line';
import { commandTable } from '@/server/runtime/processes';
import { serverFilesIn } from '@/server/tools/blind-spots';
import { folderUse, usersOf } from '@/server/tools/folder-use';
import {
  asUser,
  folderScene,
  inContainer,
  run,
  tool,
  withoutProc,
  type Words,
} from '../support/folder-scene';
import { apacheCommand, apacheToolCommand, memberKinds, root, type MemberKind } from '../support/member';
import { freePort } from '../support/ports';
import { until } from '../support/wait';

/** Real servers, started in many ways, beside the commands that change their folders. */

const pidsIn = (folder: string) => usersOf(folderUse([folder])).map(({ pid }) => pid);
const server = (kind: MemberKind, config: string): Words =>
  kind === 'apache' ? apacheCommand(config) : tool('zkServer', 'start-foreground', config);
const initialize = (config: string, ...more: string[]): Words =>
  tool('zkServer-initialize.sh', `--configfile=${config}`, '--force', ...more);
const java = (main: string, ...args: string[]): Words => ['java', ...apacheToolCommand(main, args)[1]];
const inodesIn = (folder: string) =>
  fs
    .readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((name) => [name, fs.statSync(path.join(folder, name)).ino]);
const refused = (code: number, text: string) => ({ code, output: expect.stringContaining(text) });
const free = { state: 'free' };

test.each(memberKinds)(
  'no command changes the folder of a running %s server, but all change its copy',
  async (kind) => {
    const { at, config, configure, serve, write } = await folderScene();
    const { pid } = await serve(server(kind, config));
    await write();
    const log = at('data/version-2/log.1');
    fs.symlinkSync(log, at('link'));
    fs.symlinkSync(at('data/version-2/log.9'), at('dangling'));
    fs.cpSync(at('data'), at('copy'), { recursive: true });
    const second = configure('second.cfg', { clientPort: await freePort() });
    const before = inodesIn(at('data'));
    const commands: [number, Words][] = [
      [2, tool('zkData', 'repair', '--in-place', '--assume-stopped', log)],
      [2, tool('zkData', 'repair', '--in-place', at('link'))],
      [2, tool('zkData', 'repair', log)],
      [2, tool('zkData', 'chop', at('copy/version-2/log.1'), '1', '--out', at('data/version-2/log.9'))],
      [2, tool('zkData', 'repair', at('copy/version-2/log.1'), '--out', at('dangling'))],
      [2, tool('zkData', 'recover', 'build', at('copy'), '--out', at('data'))],
      [1, tool('zkTxnLogToolkit.sh', '-ry', log)],
      [1, tool('zkTxnLogToolkit.sh', '-c', '-z', '1', log)],
      [1, initialize(config, '--assume-stopped')],
      [1, tool('zkServer', 'start', second)],
      [3, tool('zkServer', 'start-foreground', second)],
    ];
    const name = `${kind === 'apache' ? 'Apache ZooKeeper' : "Zoodeck's server"} (process ${pid}), started with ${config}.`;
    const text = `${name} Stop it in the terminal or service that started it, or run: kill ${pid}\n`;
    for (const [code, words] of commands)
      expect(await run(words), words.join(' ')).toEqual(refused(code, text));
    expect(inodesIn(at('data'))).toEqual(before);
    for (const words of [
      tool('zkData', 'repair', log, '--out', at('log.1')),
      tool('zkData', 'repair', '--in-place', at('copy/version-2/log.1')),
      initialize(configure('copy.cfg', { dataDir: at('copy') })),
    ])
      expect(await run(words), words.join(' ')).toMatchObject({ code: 0 });
    expect(fs.readdirSync(at('copy/version-2'))).toEqual([]);
  },
);

describe('Apache’s server is found', () => {
  test('before its first write, by relative paths and links, also with ps and lsof', async () => {
    const { at, configure, serve, write } = await folderScene();
    fs.mkdirSync(at('real'));
    fs.symlinkSync('real', at('link'));
    configure('zookeeper.properties', { dataDir: 'link', dataLogDir: './logs' });
    const apache = await serve(apacheCommand('zookeeper.properties'));
    for (const name of ['real', 'link/version-2', 'logs', 'logs/version-2'])
      expect(pidsIn(at(name)), name).toEqual([apache.pid]);
    expect(usersOf(folderUse([at('logs')], commandTable()))).toMatchObject([{ pid: apache.pid }]);
    expect(folderUse([at('data'), at('.')])).toEqual(free);
    await write();
    expect(usersOf(folderUse([at('logs')], commandTable()))).toMatchObject([{ sign: 'open log' }]);
    await apache.kill();
    expect(folderUse([at('real'), at('logs')])).toEqual(free);
  });

  test('with a port and a folder as its arguments', async () => {
    const { at, port, serve } = await folderScene();
    const [, ...words] = java('org.apache.zookeeper.server.ZooKeeperServerMain', `${port}`, 'data', '2000');
    const { pid } = await serve(['java', '-Dzookeeper.admin.enableServer=false', ...words]);
    expect(pidsIn(at('data'))).toEqual([pid]);
    expect(usersOf(folderUse([at('data')], commandTable()))).toMatchObject([{ pid }]);
  });

  test('after its zoo.cfg was edited or deleted', async () => {
    const { at, config, configure, serve, write } = await folderScene();
    const { pid } = await serve(apacheCommand(config));
    configure('zoo.cfg', { maxClientCnxns: 5 });
    expect(pidsIn(at('data'))).toEqual([pid]);
    configure('zoo.cfg', { dataDir: at('next') });
    expect(folderUse([at('data')])).toMatchObject({ state: 'unknown', doubt: { about: pid } });
    fs.cpSync(at('data'), at('stopped'), { recursive: true });
    fs.writeFileSync(at('stopped/version-2/log.1'), '');
    expect(folderUse([at('stopped')])).toEqual(free);
    await write();
    fs.cpSync(at('data'), at('next'), { recursive: true });
    expect([pidsIn(at('data')), folderUse([at('next')])]).toEqual([[pid], free]);
    fs.rmSync(config);
    expect([pidsIn(at('data')), folderUse([at('next')])]).toEqual([[pid], free]);
  });

  test.each(['-a', '-r'])(
    'before a write, after its zoo.cfg was changed to a copy by cp %s',
    async (flag) => {
      const { at, config, configure, serve, write } = await folderScene();
      const first = await serve(apacheCommand(config));
      await write();
      await first.kill();
      const { pid } = await serve(apacheCommand(config));
      await until('the snapshot is older than a copy will be', () => {
        const times = serverFilesIn(at('data/version-2')).map(({ mtimeMs }) => mtimeMs);
        return Math.max(...times) < Date.now() - 100 || undefined;
      });
      await run(['cp', flag, at('data'), at('next')]);
      configure('zoo.cfg', { dataDir: at('next') });
      expect(folderUse([at('data')])).toMatchObject({ state: 'unknown', doubt: { about: pid } });
      const old = configure('old.cfg', { dataDir: at('data') });
      expect(await run(tool('zkServer', 'stop', old))).toEqual(
        refused(1, `(process ${pid}) may have written`),
      );
    },
  );

  test('by `zkServer stop` in another working folder, if its dataDir is relative', async () => {
    const { at, config, configure, serve } = await folderScene();
    configure('zoo.cfg', { dataDir: 'relative' });
    const { pid } = await serve(apacheCommand(config));
    const elsewhere = [
      'env',
      '-C',
      fs.mkdtempSync(at('other')),
      ...tool('zkServer', 'stop', config),
    ] as const;
    expect(await run([...elsewhere])).toEqual(refused(1, `Apache ZooKeeper (process ${pid})`));
  });

  test('inside another program, whereas a reader of the log is no server', async () => {
    const { at, config, serve, write } = await folderScene();
    const main = 'org.apache.zookeeper.server.ZooKeeperServerMain';
    fs.writeFileSync(at('App.java'), `void main() { ${main}.main(new String[] {"${config}"}); }`);
    const app = await serve(java(at('App.java')));
    await write();
    expect(await run(initialize(config))).toEqual(refused(1, `process ${app.pid} writes to its log.`));
    await app.kill();
    await using _ = await fs.promises.open(at('data/version-2/log.1'));
    expect(folderUse([at('data')])).toEqual(free);
  });

  test('as another user, and a doubt concerns only folders with that user’s files', async () => {
    const { at, config, configure, serve, write } = await folderScene();
    const apache = await serve(asUser(4001, apacheCommand(config)));
    await write();
    expect(await run(asUser(4002, initialize(config)))).toEqual(
      refused(1, `Apache ZooKeeper (process ${apache.pid})`),
    );
    await apache.kill();
    await serve(asUser(4001, apacheCommand('zoo.cfg')));
    expect(await run(asUser(4002, initialize(config)))).toEqual(refused(1, 'add --assume-stopped'));
    await run(asUser(4002, ['cp', '-r', at('data'), at('own')]));
    const own = configure('own.cfg', { dataDir: at('own') });
    expect(await run(asUser(4002, initialize(own)))).toMatchObject({ code: 0 });
  });
});

test.each(memberKinds)(
  'the host sees the %s server of a container, at the container’s own path',
  async (kind) => {
    const { at, configure, serve } = await folderScene();
    for (const name of ['volume', 'data']) fs.mkdirSync(at(name));
    const mount = `mount --bind volume data && "$@"`;
    await serve(inContainer(['sh', '-c', mount, 'sh', ...server(kind, at('zoo.cfg'))]));
    expect(await run(initialize(configure('host.cfg', { dataDir: at('volume') })))).toEqual(
      refused(1, 'is in use'),
    );
    expect(folderUse([at('data')])).toEqual(free);
  },
);

test('a container that cannot see the host’s server needs a confirmation, but its own server starts', async () => {
  const { at, config, serve, write } = await folderScene();
  const apache = await serve(apacheCommand(config));
  await write();
  const repair = tool('zkData', 'repair', '--in-place', at('data/version-2/log.1'));
  const answered = (answer: string) =>
    run(['script', '-qec', shellLine(inContainer(repair)), '/dev/null'], { input: Readable.from([answer]) });
  const before = inodesIn(at('data'));
  for (const blind of [inContainer, withoutProc])
    expect(await run(blind(repair))).toEqual(
      refused(2, 'Make sure that none does, and then add --assume-stopped.'),
    );
  expect(await answered('\n')).toEqual(refused(2, 'Nothing was changed.'));
  expect(inodesIn(at('data'))).toEqual(before);
  await apache.kill();
  expect(await answered('y\n')).toEqual(refused(0, 'Is it stopped? [y/N]'));

  const first = await serve(inContainer(server('zoodeck', config)));
  const forced = inContainer(initialize(config, '--assume-stopped'));
  expect(await run(forced)).toEqual(refused(1, 'outside of this container'));
  await first.kill();
  const second = await serve(inContainer(server('zoodeck', config)));
  expect(second.output()).toContain('of another container; the lock is taken over');
  await second.kill();
  expect(folderUse([at('data')])).toEqual(free);
  expect(await run(forced)).toMatchObject({ code: 0 });
});

test('zoodeck restore does not move the folder of a bundled member that Apache’s server has taken over', async () => {
  const { at, configure, serve } = await folderScene();
  const zoodeck = (...words: string[]) =>
    run(['node', `${root}/lib/launch/start.mjs`, ...words, '--data', at('console')]);
  const apache = await serve(apacheCommand(configure('zoo.cfg', { dataDir: at('console/zk1') })));
  await zoodeck('token', 'add', 'deploy');
  expect(await zoodeck('backup', at('all.zip'))).toMatchObject({ code: 0 });
  expect(await zoodeck('restore', at('all.zip'), '--force')).toEqual(refused(1, `(process ${apache.pid})`));
  await apache.kill();
  expect(await zoodeck('restore', at('all.zip'), '--force')).toMatchObject({ code: 0 });
});

test.each(memberKinds)(
  'a purge beside a %s server does not count a snapshot that is being written',
  async (kind) => {
    const { at, configure, serve, write, port } = await folderScene();
    const config = configure('zoo.cfg', { snapCount: 4 });
    const first = await serve(server(kind, config));
    const snapshots = () =>
      fs.readdirSync(at('data/version-2')).filter((name) => /^snapshot\.\w+$/.test(name));
    let writes = 0;
    for (; snapshots().length < 7; writes += 1) await write();
    const whole = fs.readFileSync(at('data/version-2/snapshot.0'));
    fs.writeFileSync(at('data/version-2/snapshot.ffff'), whole.subarray(0, whole.length / 2));
    const purged = await run(tool('zkCleanup.sh', at('data'), '-n', '3'));
    expect(purged).toEqual(
      refused(0, 'snapshot.ffff is not readable, and the server may still be writing it'),
    );
    expect(snapshots()).toContain('snapshot.ffff');
    expect(snapshots()).not.toContain('snapshot.0');
    await write();
    await first.kill();
    await serve(server(kind, config));
    const { output } = await run(tool('zkCli', '-server', `127.0.0.1:${port}`, 'ls', '/'));
    expect(output.match(/n\d{10}/g)).toHaveLength(writes + 1);
  },
);
