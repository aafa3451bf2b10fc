import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, statSync } from 'node:fs';
import net from 'node:net';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { DialFault } from '@/lib/client/dial-fault';
import { dialerOver } from '@/lib/client/dialer';
import { logSettingsOf, logsEntry } from '@/lib/config/logs-schema';
import { Secret } from '@/lib/config/secret';
import type { SocksSettings, SshSettings } from '@/lib/config/tunnel-schema';
import { readTail } from '@/lib/services/ensemble/logs/read-tail';
import { placeholdersOf } from '@/lib/services/ensemble/restarts/command';
import { runOverSsh } from '@/lib/services/ensemble/restarts/run-command';
import { lastHop } from '@/lib/connect/tunnel/route';
import { Tunnels } from '@/lib/connect/tunnel/tunnels';
import { type Child, startChild } from '../support/child';
import { cluster, startServices } from '../support/console-host';
import { type Bastion, HiddenNetwork } from '../support/hidden-network';
import { freePort } from '../support/ports';
import { until } from '../support/wait';

/**
 * Uses Debian's sshd and microsocks. The target is the sshd inside the hidden network, which sends a banner on each
 * connection.
 */

let network: HiddenNetwork;
let bastion: Bastion;
const target = { host: 'zk1.hidden', port: 22 };
const inner = { user: 'root', host: 'inner.hidden', port: null };

beforeAll(async () => {
  network = await HiddenNetwork.start();
  bastion = await network.bastion();
});
afterAll(() => network?.stop());

function through(ssh: Partial<SshSettings> | null, socks5: SocksSettings | null = null) {
  const tunnels = new Tunnels({ members: [target], ssh: ssh && { ...bastion.ssh, ...ssh }, socks5 });
  onTestFinished(() => tunnels.close());
  const open = (to = target, withinMs = 60_000) =>
    dialerOver(tunnels.transport, { tls: null }).connect(to, { withinMs });
  const greeting = async (to = target) => {
    const stream = await open(to);
    const [chunk] = await once(stream, 'data');
    stream.destroy();
    return String(chunk).slice(0, 7);
  };
  const fault = (to = target, withinMs?: number) =>
    open(to, withinMs).then(
      () => expect.unreachable('it connected'),
      (error: DialFault) => error,
    );
  return { tunnels, open, greeting, fault };
}

async function listening(answer: (socket: net.Socket) => void) {
  const port = await freePort();
  const server = net.createServer((socket) => answer(socket.on('error', () => {}).resume()));
  await once(server.listen(port, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return { user: 'root', host: '127.0.0.1', port };
}

test('all connections share one SSH connection through two hops, and leave no channel open', async () => {
  const own = await network.bastion();
  const { greeting, tunnels } = through({ jump: [...own.ssh.jump, inner] });
  const hosts = ['zk1.hidden', 'zk2.hidden', 'zk3.hidden'];
  expect(await Promise.all(hosts.map((host) => greeting({ host, port: 22 })))).toEqual(
    hosts.map(() => 'SSH-2.0'),
  );
  expect(own.connections()).toBe(1);
  await expect
    .poll(() => tunnels.view())
    .toEqual({ hops: [`root@127.0.0.1:${own.port}`, 'root@inner.hidden:22'], channels: 0 });
});

test('reaches the members through ProxyJump in an SSH configuration', async () => {
  const config = network.file(
    'config',
    `Host zk*.hidden\n ProxyJump second\nHost second\n HostName inner.hidden\n ProxyJump gate
     Host gate\n HostName 127.0.0.1\n Port ${bastion.port}
     Host *\n User root\n IdentityFile ${network.file('user')}\n UserKnownHostsFile ${network.file('known_hosts')}`,
  );
  const { greeting } = through({ jump: [], keyFile: null, knownHosts: null, agent: false, config });
  expect(await greeting()).toBe('SSH-2.0');
});

test('a lost connection closes its channels, and the next channel reconnects', async () => {
  const own = await network.bastion();
  const { open, greeting } = through(own.ssh);
  const stream = (await open()).resume();
  own.cut();
  await expect.poll(() => stream.destroyed).toBe(true);
  expect(await greeting()).toBe('SSH-2.0');
  expect(own.connections()).toBe(2);
});

test('a command on a member’s host returns its output and exit code, and an endless one can be aborted', async () => {
  const hop = await lastHop(bastion.ssh, { ...target, user: 'root' });
  const host = { hop, way: through({}).tunnels.transport, passphrase: undefined };
  const ending = new AbortController();
  let output = '';
  const running = { signal: ending.signal, print: (text: string) => void (output += text) };
  expect(await runOverSsh('read password || echo no input >&2; exit 3', host, running)).toBe(3);
  await expect.poll(() => output).toContain('no input');
  const endless = runOverSsh('yes', host, { ...running, print: () => ending.abort(new Error('late')) });
  await expect(endless).rejects.toThrow('late');
});

test('reads the tail of a log on a member’s host, with its modification time', async () => {
  const settings = { ...cluster('hidden', []), members: [target], ssh: bastion.ssh };
  const host = startServices([settings]);
  onTestFinished(() => host.stop());
  const file = network.file("zk1's log", 'first\nlast');
  const read = (entry: object) => {
    const logs = logSettingsOf(logsEntry.parse({ over: 'ssh', user: 'root', ...entry }), '/');
    return readTail(settings, logs, target, placeholdersOf(target, null));
  };
  const modifiedAt = 1000 * Math.floor(statSync(file).mtimeMs / 1000);
  expect(await read({ file: file.replace("zk1's", "{name}'s") })).toEqual({
    text: 'first\nlast',
    modifiedAt,
    fault: null,
  });
  expect((await read({ run: ['echo', '{host}; id'] })).text).toBe('zk1.hidden; id\n');
  expect((await read({ file: '/no/such.log' })).fault!.en).toContain('/no/such.log');
});

describe('host keys', () => {
  test('rejects an unknown key and suggests a known_hosts line that works without a restart', async () => {
    const knownHosts = network.file('new_hosts');
    const { fault, greeting } = through({ knownHosts });
    const { message } = await fault();
    const line = `[127.0.0.1]:${bastion.port} ${network.publicKey('host')}`;
    expect(message).toContain(`add this line to ${knownHosts}: ${line}`);
    expect(message).toContain(
      String(execFileSync('ssh-keygen', ['-lf', network.file('host.pub')])).split(' ')[1],
    );
    network.file('new_hosts', line);
    expect(await until('it connects', greeting)).toBe('SSH-2.0');
  });

  test('rejects a changed key with a warning and the location of the old line', async () => {
    const lines = [
      '# ours',
      `[127.0.0.1]:* ${network.publicKey('host')}`,
      `inner.hidden ${network.publicKey('user')}`,
    ];
    const knownHosts = network.file('old_hosts', lines.join('\n'));
    const { message } = await through({ knownHosts, jump: [...bastion.ssh.jump, inner] }).fault();
    expect(message).toMatch(/^The jump host root@inner.hidden:22 has a changed host key .*Warning/);
    expect(message).toContain(`${knownHosts}:3`);
  });

  test('accepts a hashed known_hosts line with a different key type', async () => {
    const knownHosts = network.file(
      'hashed',
      `[127.0.0.1]:${bastion.port} ${network.publicKey('second-host')}\n`,
    );
    execFileSync('ssh-keygen', ['-H', '-f', knownHosts], { stdio: 'ignore' });
    expect(await through({ knownHosts }).greeting()).toBe('SSH-2.0');
  });

  test('rejects a revoked key even if another line lists it', async () => {
    const key = network.publicKey('host');
    const knownHosts = network.file('revoked', `* ${key}\n@revoked * ${key}\n`);
    expect((await through({ knownHosts }).fault()).message).toContain(`${knownHosts}:2 revokes`);
  });
});

describe('logins', () => {
  test('names the rejected key, and concurrent connections share one login attempt', async () => {
    const own = await network.bastion();
    const keyFile = network.key('stranger');
    const { fault } = through({ ...own.ssh, keyFile });
    for (const { message } of await Promise.all([fault(), fault(), fault()]))
      expect(message).toContain(`:${own.port} refuses the key for root (offered: ${keyFile})`);
    expect(own.connections()).toBe(1);
  });

  test('an encrypted key needs its passphrase', async () => {
    const keyFile = network.file('locked');
    expect((await through({ keyFile }).fault()).message).toMatch(/needs a key.*no passphrase given/);
    expect(await through({ keyFile, passphrase: new Secret('open sesame') }).greeting()).toBe('SSH-2.0');
  });

  test('reads UTF-16 key and known_hosts files saved on Windows', async () => {
    const saved = (name: string) => {
      const text = readFileSync(network.file(name), 'utf8').replaceAll('\n', ' \r\n');
      return network.file(`${name}.txt`, Buffer.from(`\ufeff${text}`, 'utf16le'));
    };
    expect(await through({ keyFile: saved('user'), knownHosts: saved('known_hosts') }).greeting()).toBe(
      'SSH-2.0',
    );
  });

  test('logs in with an SSH agent, and reports a missing agent', async () => {
    const settings = { keyFile: network.file('none'), agent: network.file('agent') };
    expect((await through(settings).fault()).message).toMatch(/offered: agent .*Failed to connect to agent/);
    const agent = startChild('ssh-agent', ['-D', '-a', settings.agent]);
    onTestFinished(async () => void (await agent.stop()));
    await expect.poll(() => existsSync(settings.agent) && agent.output()).toContain('Agent pid');
    execFileSync('ssh-add', ['-q', network.file('user')], {
      env: { ...process.env, SSH_AUTH_SOCK: settings.agent },
    });
    expect(await through(settings).greeting()).toBe('SSH-2.0');
  });
});

describe('each failure names its hop', () => {
  test('the first or the second jump host is down', async () => {
    const port = await freePort();
    const first = await through({ jump: [{ user: 'ops', host: '127.0.0.1', port }] }).fault();
    expect(first.message).toContain(`The jump host ops@127.0.0.1:${port} refuses connections`);
    const second = await through({ jump: [...bastion.ssh.jump, { ...inner, port: 23 }] }).fault();
    expect(second.message).toContain('The jump host root@inner.hidden:23 refuses connections');
  });

  test('the jump host hangs before the login, or speaks another protocol', async () => {
    const silent = await listening(() => {});
    expect((await through({ jump: [silent] }).fault(target, 300)).message).toContain(
      `:${silent.port} does not answer`,
    );
    const web = await listening((socket) => socket.end('HTTP/1.1 400 Bad Request\r\n\r\n'));
    expect((await through({ jump: [web] }).fault()).message).toContain(`:${web.port} ended the connection`);
  });

  test('the jump host hangs after the login', async () => {
    const own = await network.bastion();
    const { greeting, fault } = through({ jump: [...own.ssh.jump, inner] });
    await greeting();
    own.freeze();
    expect((await fault(target, 1_000)).message).toContain(`127.0.0.1:${own.port} does not answer`);
  });

  test('the jump host forbids forwarding', async () => {
    const own = await network.bastion('AllowTcpForwarding no');
    expect((await through(own.ssh).fault()).message).toContain(
      `:${own.port} forbids forwarding to zk1.hidden:22`,
    );
  });

  test('a member that is down is not reported as a jump host failure', async () => {
    expect(await through({}).fault({ ...target, port: 23 })).toMatchObject({
      step: 'connection',
      code: 'ECONNREFUSED',
    });
  });
});

describe('SOCKS5', () => {
  let server: Child;
  let socks: SocksSettings;
  beforeAll(async () => {
    const port = await freePort();
    server = startChild('microsocks', ['-i', '127.0.0.1', '-p', String(port), '-u', 'ops', '-P', 'right']);
    socks = { proxy: { host: '127.0.0.1', port }, login: { username: 'ops', password: new Secret('right') } };
    await until('the proxy listens', () => once(net.connect(socks.proxy).end(), 'connect'));
  });
  afterAll(() => server?.stop());

  test('reaches a host and a jump host through a proxy', async () => {
    expect(await through(null, socks).greeting({ host: '127.0.0.1', port: bastion.port })).toBe('SSH-2.0');
    expect(await through({}, socks).greeting()).toBe('SSH-2.0');
  });

  test('distinguishes proxy failures from member failures', async () => {
    const nobody = { host: '127.0.0.1', port: await freePort() };
    const fault = (change: Partial<SocksSettings>, withinMs?: number) =>
      through(null, { ...socks, ...change }).fault(nobody, withinMs);
    expect(await fault({})).toMatchObject({ step: 'connection', code: 'ECONNREFUSED' });
    expect((await fault({ login: null })).message).toMatch(/^The SOCKS5 proxy .* refuses the login/);
    expect((await fault({ login: { username: 'ops', password: new Secret('wrong') } })).code).toBe(
      'proxyLogin',
    );
    expect((await fault({ proxy: nobody })).message).toMatch(/^The SOCKS5 proxy .* refuses connections/);
    expect((await fault({ proxy: await listening(() => {}) }, 300)).code).toBe('silent');
  });
});
