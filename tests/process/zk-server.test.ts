import { once } from 'node:events';
import fs from 'node:fs';
import { connect, createServer, type AddressInfo } from 'node:net';
import path from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { versionText } from '@/server/admin/version';
import { oldestNode } from '@/lib/launch/node-version.mjs';
import { runToEnd, startChild, type Child } from '../support/child';
import { fourLetter } from '../support/four-letter';
import { root, zooCfg } from '../support/member';
import { freePort, freePorts } from '../support/ports';
import * as certificates from '../support/quorum-certificates';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

/** Uses server/bin/zkServer as an operator who knows Apache's script would. */

const script = path.join(root, 'server/bin/zkServer');
let home: string;
let configFile: string;
let port: number;

beforeEach(async () => {
  home = await tempDir('zk-server');
  port = await freePort();
  configFile = path.join(home, 'zoo.cfg');
  fs.writeFileSync(
    configFile,
    zooCfg({ dataDir: path.join(home, 'data'), clientPort: port, clientPortAddress: '127.0.0.1' }),
  );
});

afterEach(async () => {
  await run('stop', configFile);
  await removeDir(home);
});

async function run(...args: string[]): Promise<{ code: number | string; output: string }> {
  const child = startChild(script, args, { cwd: home });
  return { code: await child.exited, output: child.output() };
}

const pidFile = (): string => path.join(home, 'data', 'zookeeper_server.pid');

test('status queries a TLS-only server over TLS, using the server’s own key', async () => {
  const keyStore = path.join(home, 'key.pem');
  const trustStore = path.join(home, 'ca.pem');
  fs.writeFileSync(keyStore, certificates.memberStore);
  fs.writeFileSync(trustStore, certificates.quorumCa);
  const lines = {
    dataDir: path.join(home, 'data'),
    secureClientPort: port,
    secureClientPortAddress: '127.0.0.1',
    'ssl.keyStore.location': keyStore,
    'ssl.trustStore.location': trustStore,
  };
  fs.writeFileSync(configFile, zooCfg(lines));
  expect((await run('start', configFile)).output).toContain('STARTED');
  expect(await run('status', configFile)).toEqual({
    code: 0,
    output: `Using config: ${configFile}\nClient port found: ${port}. Client address: 127.0.0.1. Client SSL: true.\nMode: standalone\n`,
  });
});

test('start, status, restart and stop use a pid file and print the same as Apache’s script', async () => {
  expect(await run('start', configFile)).toEqual({
    code: 0,
    output: `Using config: ${configFile}\nStarting zookeeper ... STARTED\n`,
  });
  const first = fs.readFileSync(pidFile(), 'utf8').trim();
  expect(await run('status', configFile)).toEqual({
    code: 0,
    output: `Using config: ${configFile}\nClient port found: ${port}. Client address: 127.0.0.1. Client SSL: false.\nMode: standalone\n`,
  });
  expect(await run('start', configFile)).toMatchObject({
    code: 1,
    output: expect.stringContaining(`Starting zookeeper ... already running as process ${first}.`),
  });
  expect(await run('restart', configFile)).toMatchObject({
    code: 0,
    output: expect.stringMatching(/Stopping zookeeper \.\.\. STOPPED\nStarting zookeeper \.\.\. STARTED\n$/),
  });
  expect(fs.readFileSync(pidFile(), 'utf8').trim()).not.toBe(first);
  expect(fs.readFileSync(path.join(home, 'data', 'zkServer.out'), 'utf8')).toContain(
    'Serving clients at 127.0.0.1',
  );
  expect(await run('stop', configFile)).toMatchObject({
    code: 0,
    output: expect.stringContaining('STOPPED'),
  });
  expect(fs.existsSync(pidFile())).toBe(false);
  expect(await run('status', configFile)).toMatchObject({
    code: 1,
    output: expect.stringContaining('Error contacting service. It is probably not running.'),
  });
  expect(await run('stop', configFile)).toMatchObject({
    code: 0,
    output: expect.stringContaining('no zookeeper to stop'),
  });
});

test('a background server ignores SIGHUP, and a foreground server shuts down cleanly', async () => {
  expect(await run('start', configFile)).toMatchObject({ code: 0 });
  process.kill(Number(fs.readFileSync(pidFile(), 'utf8')), 'SIGHUP');
  await until(
    'the server logs the signal',
    () => fs.readFileSync(path.join(home, 'data', 'zkServer.out'), 'utf8').includes('SIGHUP') || undefined,
  );
  expect(await run('status', configFile)).toMatchObject({ code: 0 });
  expect(await run('stop', configFile)).toMatchObject({ code: 0 });
  const foreground = startChild(script, ['start-foreground', configFile]);
  await until('it serves', () => foreground.output().includes('Serving clients') || undefined);
  process.kill(foreground.pid, 'SIGHUP');
  expect(await foreground.exited).toBe(0);
  expect(foreground.output()).toContain('Stopping on SIGHUP.');
});

test('a server that does not start shows why, and leaves no pid file', async () => {
  fs.appendFileSync(configFile, 'tickTime=fast\nserver.1=a:2888\n');
  const { code, output } = await run('start', configFile);
  expect(code).toBe(1);
  expect(output).toContain('Starting zookeeper ... FAILED TO START');
  expect(output).toContain('tickTime=fast: must be a whole number');
  expect(output).toContain('server.1=a:2888: "a:2888" does not have the form host:quorumPort:electionPort');
  expect(fs.existsSync(pidFile())).toBe(false);
  expect(await run('start-foreground', configFile)).toMatchObject({ code: 2 });
});

test('start fails if another server holds the client port', async () => {
  expect(await run('start', configFile)).toMatchObject({ code: 0 });
  const second = path.join(home, 'second.cfg');
  fs.writeFileSync(
    second,
    zooCfg({ dataDir: path.join(home, 'second'), clientPort: port, clientPortAddress: '127.0.0.1' }),
  );
  expect(await run('start', second)).toMatchObject({
    code: 1,
    output: expect.stringMatching(/FAILED TO START\n[^]*The client port is taken by another program/),
  });
});

const holdsPort = 'Each server on a machine needs its own ports.';

/** Writes a copy of zoo.cfg with more lines, which override the earlier ones. */
function copyWith(name: string, lines: string): string {
  fs.writeFileSync(path.join(home, name), `${fs.readFileSync(configFile, 'utf8')}${lines}\n`);
  return path.join(home, name);
}

/** The lines that make a server the only member of an ensemble. */
async function memberLines(): Promise<string> {
  const [quorum, election] = await freePorts(2);
  return `standaloneEnabled=false\nserver.1=127.0.0.1:${quorum}:${election}`;
}

async function serving(command: string, args: readonly string[]): Promise<Child> {
  const child = startChild(command, args, { cwd: home });
  onTestFinished(async () => void (await child.stop()));
  await until('it serves', async () => (await fourLetter(port, 'srvr')).includes('Mode') || undefined);
  return child;
}

test('a foreground server is listed by ps, and is the server of its own file, even if that is edited or copied', async () => {
  const { pid } = await serving(script, ['start-foreground', 'zoo.cfg']);
  expect(await runToEnd('ps', ['-ww', '-o', 'args=', '-p', String(pid)])).toContain('zookeeper');
  const other = copyWith('other.cfg', `dataDir=${home}/other`);
  const holder = `Zoodeck's server (process ${pid}), started with ${configFile}.`;
  const advice = `Stop it in the terminal or service that started it, or run: kill ${pid}\n`;
  expect(await run('start-foreground', other)).toEqual({
    code: 1,
    output: expect.stringContaining(`Port ${port} is held by ${holder} ${holdsPort}\n${advice}`),
  });
  expect(await run('status', other)).toEqual({ code: 1, output: expect.stringContaining(holder) });
  const standalone = { code: 0, output: expect.stringContaining('Mode: standalone') };
  expect(await run('status', copyWith('same.cfg', 'maxClientCnxns=5'))).toEqual(standalone);
  fs.appendFileSync(configFile, `dataDir=${home}/moved\n${await memberLines()}`);
  expect(await run('status', configFile)).toEqual(standalone);
});

test('a server with the command line of release 0.7.0 is named, reported and stopped', async () => {
  const server = await serving(process.execPath, [`${root}/dist/server/main.js`, configFile]);
  fs.writeFileSync(pidFile(), `${server.pid}\n`);
  expect((await run('start', copyWith('other.cfg', `dataDir=${home}/other`))).output).toContain(
    `zkServer stop ${configFile}\n`,
  );
  expect(await run('status', configFile)).toMatchObject({ code: 0 });
  expect(await run('stop', configFile)).toMatchObject({ code: 0 });
  expect(await server.exited).toBe(0);
});

test('status reports a server that Apache’s script started, but not for another file', async () => {
  fs.appendFileSync(configFile, 'admin.enableServer=false\n');
  const { pid } = await serving('/usr/share/zookeeper/bin/zkServer.sh', ['start-foreground', configFile]);
  expect(await run('status', configFile)).toEqual({
    code: 0,
    output: expect.stringContaining('Mode: standalone'),
  });
  expect(await run('status', copyWith('other.cfg', `dataDir=${home}/other`))).toEqual({
    code: 1,
    output: expect.stringContaining(`Apache ZooKeeper (process ${pid}), started with ${configFile}.`),
  });
});

test('behind a forwarded port, as of a container, no process is named, and status compares the mode', async () => {
  expect(await run('start', configFile)).toMatchObject({ code: 0 });
  const forwarded = await freePort();
  const forwarder = createServer({ allowHalfOpen: true }, (socket) => {
    socket.pipe(connect(port, '127.0.0.1')).pipe(socket);
  });
  await once(forwarder.listen(forwarded, '127.0.0.1'), 'listening');
  onTestFinished(() => void forwarder.close());
  const outside = `dataDir=${home}/outside\nclientPort=${forwarded}`;
  expect((await run('start', copyWith('a.cfg', outside))).output).toMatch(/taken by another program.*\n$/);
  expect(await run('status', 'a.cfg')).toEqual({
    code: 0,
    output: expect.stringContaining('Mode: standalone'),
  });
  expect(await run('status', copyWith('b.cfg', `${outside}\n${await memberLines()}`))).toEqual({
    code: 1,
    output: expect.stringContaining(
      'it is a standalone server, but this file describes a member of an ensemble.',
    ),
  });
});

test('servers at different addresses may use the same port', async () => {
  const other = copyWith('other.cfg', `dataDir=${home}/other\nclientPortAddress=127.0.0.2`);
  try {
    for (const file of [configFile, other]) expect(await run('start', file)).toMatchObject({ code: 0 });
    for (const file of [configFile, other]) expect(await run('status', file)).toMatchObject({ code: 0 });
    const third = copyWith('third.cfg', `dataDir=${home}/third\nclientPortAddress=127.0.0.2`);
    expect((await run('start', third)).output).toContain(`started with ${other}.`);
  } finally {
    await run('stop', other);
  }
});

test('a taken AdminServer port names its holder, and start shows the warning of a member that runs without it', async () => {
  const [admin, second] = await freePorts(2);
  fs.appendFileSync(
    configFile,
    `admin.enableServer=true\nadmin.serverAddress=127.0.0.1\nadmin.serverPort=${admin}\n`,
  );
  expect(await run('start', configFile)).toMatchObject({ code: 0 });
  const other = copyWith('other.cfg', `dataDir=${home}/other\nclientPort=${second}`);
  expect((await run('start', other)).output).toContain(`Port ${admin} is held by Zoodeck's server`);
  fs.writeFileSync(path.join(home, 'other/myid'), '1');
  fs.appendFileSync(other, await memberLines());
  const started = await run('start', other);
  await run('stop', other);
  expect(started).toEqual({ code: 0, output: expect.stringMatching(/^WARN .* AdminServer cannot listen/m) });
});

test('files that share ZOOPIDFILE are pointed out', async () => {
  fs.writeFileSync(path.join(home, 'zookeeper-env.sh'), `ZOOPIDFILE=${home}/shared.pid`);
  expect(await run('start', configFile)).toMatchObject({ code: 0 });
  const other = copyWith('other.cfg', `dataDir=${home}/other\nclientPort=${await freePort()}`);
  const note = expect.stringContaining(
    `another file, ${configFile}. Both use ZOOPIDFILE=${home}/shared.pid.`,
  );
  expect(await run('start', other)).toEqual({ code: 1, output: note });
  expect(await run('status', other)).toEqual({ code: 1, output: note });
  expect(await run('stop', other)).toEqual({ code: 0, output: note });
  expect(fs.existsSync(`${home}/shared.pid`) && (await run('status', configFile)).code).toBe(0);
});

test.each([
  ['no.such.host.invalid', 2, 'clientPortAddress names a host that is not found'],
  // An address reserved for documentation (RFC 5737), which no machine has.
  ['192.0.2.1', 1, 'clientPortAddress is not an address of this machine'],
])('cannot listen for clients at %s: exits with %i, like Apache’s server', async (host, code, sentence) => {
  fs.appendFileSync(configFile, `clientPortAddress=${host}\n`);
  const started = await run('start-foreground', configFile);
  expect(started).toEqual({ code, output: expect.stringContaining(sentence) });
});

test('retries a busy election port electionPortBindRetry times, then exits with 14 like Apache’s server', async () => {
  const election = createServer();
  await new Promise<void>((resolve) => election.listen(0, '127.0.0.1', resolve));
  const { port: taken } = election.address() as AddressInfo;
  const [quorum, second, third] = await freePorts(3);
  fs.mkdirSync(path.join(home, 'data'));
  fs.writeFileSync(path.join(home, 'data', 'myid'), '1\n');
  fs.appendFileSync(
    configFile,
    [
      'initLimit=10',
      'syncLimit=5',
      'electionPortBindRetry=2',
      `server.1=127.0.0.1:${quorum}:${taken}`,
      `server.2=127.0.0.1:${second}:${third}`,
      '',
    ].join('\n'),
  );
  try {
    const { code, output } = await run('start-foreground', configFile);
    expect(output).toContain(
      `127.0.0.1:${taken} could not be bound in 2 tries, as many as electionPortBindRetry allows`,
    );
    expect(code).toBe(14);
  } finally {
    election.close();
  }
});

test('does not mistake another program that reused the pid for the server', async () => {
  fs.mkdirSync(path.join(home, 'data'));
  fs.writeFileSync(pidFile(), `${process.pid}\n`);
  expect(await run('stop', configFile)).toMatchObject({
    code: 0,
    output: expect.stringContaining('no zookeeper to stop'),
  });
  fs.writeFileSync(pidFile(), `${process.pid}\n`);
  expect(await run('start', configFile)).toMatchObject({ code: 0 });
});

test('zoo.cfg is found in --config, and print-cmd shows the command that runs the server', async () => {
  const { code, output } = await run('--config', home, 'print-cmd');
  expect(code).toBe(0);
  expect(output).toBe(
    `Using config: ${configFile}\n"${process.execPath}" "--max-semi-space-size=32" "${root}/dist/server/main.js" "-Dproc_zookeeper" "${configFile}" > "${home}/data/zkServer.out" 2>&1 < /dev/null\n`,
  );
});

test('commands look up a bare file name in the configuration folder', async () => {
  fs.mkdirSync(path.join(home, 'conf'));
  const moved = path.join(home, 'conf', 'other.cfg');
  fs.renameSync(configFile, moved);
  expect(await run('--config', path.join(home, 'conf'), 'print-cmd', 'other.cfg')).toMatchObject({
    code: 0,
    output: expect.stringContaining(`Using config: ${moved}\n`),
  });
  expect(await run('--config', home, 'print-cmd', 'conf/other.cfg')).toMatchObject({ code: 0 });
  fs.appendFileSync(moved, 'tickTime=fast\n');
  expect(await run('--config', path.join(home, 'conf'), 'start-foreground', 'other.cfg')).toMatchObject({
    code: 2,
    output: expect.stringContaining('tickTime=fast'),
  });
  expect(await run('--config')).toMatchObject({ code: 2, output: expect.stringMatching(/^Usage: zkServer/) });
  fs.renameSync(moved, configFile);
});

test('reads java.env, zookeeper-env.sh and ZOOCFG like Apache’s script', async () => {
  const conf = path.join(home, 'conf');
  fs.mkdirSync(conf);
  fs.renameSync(configFile, path.join(conf, 'other.cfg'));
  fs.writeFileSync(path.join(conf, 'zookeeper-env.sh'), `ZOO_LOG_DIR='${home}/logs'\nZOOCFG=other.cfg\n`);
  fs.writeFileSync(
    path.join(conf, 'java.env'),
    'SERVER_JVMFLAGS="-Dzookeeper.4lw.commands.whitelist=conf -Dzookeeper.maxCnxns=5"\n' +
      'export JVMFLAGS="-Xmx1g -Dzookeeper.maxCnxns=6 -Dzookeeper.4lw.commands.whitelist=isro"\n',
  );
  expect(await run('start')).toMatchObject({
    code: 0,
    output: expect.stringContaining(`Using config: ${conf}/other.cfg\n`),
  });
  expect(fs.readdirSync(path.join(home, 'logs'))).toEqual(['zkServer.out']);
  expect(await fourLetter(port, 'isro')).toBe('rw');
  expect(await run('--config', conf, 'stop')).toMatchObject({
    code: 0,
    output: expect.stringContaining('STOPPED'),
  });
  fs.appendFileSync(path.join(conf, 'java.env'), 'exit 9\n');
  for (const named of [[path.join(conf, 'other.cfg')], ['conf/other.cfg'], ['other.cfg'], []])
    expect(await run('status', ...named)).toMatchObject({ code: 9 });
  expect(await run('--config', conf, 'status')).toMatchObject({ code: 9 });
  fs.renameSync(path.join(conf, 'other.cfg'), configFile);
});

test('loads java.env as bash (also with BOM and CRLF), and fails only if a setting would be lost', async () => {
  const javaEnv = path.join(home, 'java.env');
  const printed = async (text: string) => {
    fs.writeFileSync(javaEnv, text);
    const child = startChild('sh', [script, 'print-cmd'], { cwd: home, env: { ZOOCFGDIR: home } });
    return { code: await child.exited, output: child.output() };
  };
  fs.writeFileSync(path.join(home, 'more.env'), 'JVMFLAGS+=" -Xmx4g"\n');
  const lines = [
    'false',
    '[[ -n $NOBODY ]] && JVMFLAGS+=" -Xmx9g"',
    `source "${home}/more.env"`,
    'SERVER_NODE_FLAGS=--title=x',
  ];
  const flags = expect.stringContaining('"--max-semi-space-size=32" "--max-old-space-size=4096" "--title=x"');
  expect(await printed(lines.join('\n'))).toEqual({ code: 0, output: flags });
  expect(await printed(`\ufeff${lines.join('\r\n')}\r\n`)).toEqual({ code: 0, output: flags });
  for (const [text, reason] of [
    ['JVMFLAGS="-Dx=1', ''],
    ['\nJVMFLAG S=1', ': line 2: JVMFLAG S=1'],
    ['source ./gone.env', ': line 1: ./gone.env cannot be read'],
    ['JVMFLAGS="-Dsecret=$(cat gone)"', ': line 1: JVMFLAGS="-Dsecret=$(cat gone)"'],
  ])
    expect(await printed(text!)).toEqual({
      code: 1,
      output: expect.stringContaining(`${javaEnv} failed to load${reason}. Nothing is started`),
    });
});

test('with ZOO_DATADIR_AUTOCREATE_DISABLE, does not start if the data folders are missing', async () => {
  const child = startChild(script, ['start-foreground', configFile], {
    cwd: home,
    env: { ZOO_DATADIR_AUTOCREATE_DISABLE: '1' },
  });
  expect(await child.exited).toBe(3);
  expect(child.output()).toContain('does not exist and zookeeper.datadir.autocreate is false');
});

test('every script reports an outdated Node.js version in one line', async () => {
  const bin = path.join(home, 'bin');
  fs.mkdirSync(bin);
  const runWith = async (name: string, version: string) => {
    fs.writeFileSync(path.join(bin, 'node'), `#!/bin/sh\necho ${version}\n`, { mode: 0o755 });
    const env = { PATH: `${bin}:${process.env.PATH}` };
    const child = startChild(path.join(root, 'server/bin', name), ['version'], { cwd: home, env });
    return { code: await child.exited, output: child.output() };
  };
  for (const name of ['zkServer', 'zkCli', 'zkRolling']) {
    for (const version of ['v9.0.0', 'v16.20.2', 'v20.20.2', `v${oldestNode - 1}.9.0`])
      expect(await runWith(name, version)).toEqual({
        code: 1,
        output: `${name}: Node.js ${oldestNode} or later is needed; this is ${version}.\n`,
      });
    for (const version of [`v${oldestNode}.0.0`, 'v30.0.0', 'v100.1.0'])
      expect(await runWith(name, version)).toMatchObject({ code: 0 });
  }
});

test('prints the version, and the usage for an unknown command', async () => {
  const { output } = await run('version');
  // The date after the comma is the build date, which differs between the bundle and this source.
  expect(output).toContain(`ZooKeeper server of Zoodeck, version: ${versionText.split(',')[0]}, built on `);
  expect(await run('begin')).toMatchObject({ code: 2, output: expect.stringContaining('Usage: zkServer') });
});

test('works through a symbolic link, and names the build command if there is no build', async () => {
  const link = path.join(home, 'zk');
  fs.symlinkSync(script, link);
  const linked = startChild(link, ['version']);
  expect(await linked.exited).toBe(0);
  const bare = path.join(home, 'server', 'bin');
  fs.mkdirSync(bare, { recursive: true });
  for (const name of ['zkServer', 'zkCli']) {
    fs.copyFileSync(path.join(root, 'server/bin', name), path.join(bare, name));
    const child = startChild(path.join(bare, name), ['start']);
    expect(await child.exited).toBe(1);
    expect(child.output()).toMatch(
      new RegExp(`^${name}: the .* is not built; run npm run build first\\.\\n$`),
    );
  }
});
