import { mkdir, writeFile } from 'node:fs/promises';
import net from 'node:net';
import path from 'node:path';
import { createServer } from 'node:tls';
import ssh2 from 'ssh2';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import type { ConnectionTestResponse } from '@/lib/api/managed-clusters';
import { memberName } from '@/lib/base/connection-string';
import { openAcl, permissions } from '@/lib/protocol/data';
import { digestId } from '@/lib/services/core/acls/digest';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { mismatchesOf } from '@/lib/services/entry/managed-clusters/mismatches';
import { otherMembersOf, unlistedServersOf } from '@/lib/services/entry/managed-clusters/other-members';
import { connectTo } from '../../../../support/connect';
import { startInProcess, type InProcessServer } from '../../../../support/in-process';
import { serverJaasText } from '../../../../support/jaas';
import { freePort } from '../../../../support/ports';
import { removeDir, tempDir } from '../../../../support/temp';
import * as pem from '../../../../support/tls-certificates';
import { codeOf, form, inUse, listen, resolveNames, startConsole } from './scene';

let dir: string;
let server: InProcessServer;
let connect: string;
let secure: string;
beforeAll(async () => {
  dir = await tempDir('connection-test');
  const at = (name: string): string => path.join(dir, name);
  await writeFile(at('ca.pem'), pem.caPem);
  await writeFile(at('key.pem'), pem.memberKey + pem.memberPem);
  await writeFile(at('jaas.conf'), serverJaasText({ bob: 'right' }));
  const secureClientPort = await freePort();
  const settings = {
    secureClientPort,
    secureClientPortAddress: '127.0.0.1',
    forceSync: 'no',
    '4lw.commands.whitelist': 'mntr',
    'ssl.keyStore.location': at('key.pem'),
    'ssl.trustStore.location': at('ca.pem'),
  };
  server = await startInProcess(at('data'), settings, { 'java.security.auth.login.config': at('jaas.conf') });
  connect = `127.0.0.1:${server.port}`;
  secure = `127.0.0.1:${secureClientPort}`;
  const client = connectTo(server.port, {
    credentials: [{ scheme: 'digest', auth: Buffer.from('app:right') }],
  });
  const world = (perms: number) => ({ scheme: 'world', id: 'anyone', perms });
  const own = { scheme: 'digest', id: digestId('app', 'right'), perms: permissions.ALL };
  for (const [znode, acl] of [
    ...['/open', '/private', '/shared'].map((parent) => [parent, [world(permissions.ALL)]] as const),
    ['/private/a', [own]],
    ['/shared/a', [own, world(permissions.READ)]],
  ] as const)
    await client.create(znode, null, acl, 'persistent');
  await client.close();
});
afterAll(async () => {
  await server?.close();
  await removeDir(dir);
});

type FormBody = Parameters<typeof form.test>[0];
const run = async (body: FormBody): Promise<ConnectionTestResponse> => (await form.test(body)).body;

/** Describes the first failed or warning step of the first member. Ignores `conf`, which this server always rejects. */
async function finding(body: FormBody): Promise<string> {
  const { members } = await run(body);
  const { step, status, message } = members[0]!.steps.find((one) =>
    ['failed', 'warning'].includes(one.status),
  )!;
  return step === 'conf' ? 'fine' : `${step} ${status}: ${message!.en}`;
}

test('each member is tested step by step, with the line of zoo.cfg that would fix it', async () => {
  await startConsole();
  const closedPort = await freePort();
  const foreign = await listen((socket) => socket.resume().end('hello, this is a mail server\r\n'));
  resolveNames({ 'zk.test': '127.0.0.1' });
  const result = await run({
    connect: `zk.test:${server.port},typo.test,127.0.0.1:${closedPort},${foreign.address}`,
  });
  expect(result.members.map(({ steps }) => steps.map(({ status }) => status).join(' '))).toEqual([
    'ok ok ok skipped ok warning',
    'failed skipped skipped skipped skipped skipped',
    'ok failed skipped skipped skipped skipped',
    'ok ok failed skipped skipped skipped',
  ]);
  const [good, , closed] = result.members;
  expect(good).toMatchObject({
    ok: true,
    role: 'standalone',
    version: expect.stringMatching(/^3\.\d+\.\d+$/),
  });
  expect(good!.steps.map(({ step }) => step)).toEqual(['dns', 'tcp', 'session', 'login', 'mntr', 'conf']);
  expect(good!.steps[5]!.fix).toMatch(/^4lw\.commands\.whitelist=.*conf/);
  expect(closed!.steps[1]!.fix).toBe(`clientPort=${closedPort}`);
  expect(result).toMatchObject({ ok: false, otherMembers: [], suggestedConnect: null });
});

test('a closed root is only a warning, because the credentials may be meant for a subtree', async () => {
  await startConsole();
  const client = connectTo(server.port);
  await client.setACL('/', [{ ...openAcl[0]!, perms: permissions.ADMIN }], -1);
  onTestFinished(async () => {
    await client.setACL('/', openAcl, -1);
    await client.close();
  });
  expect(await finding({ connect, auth: [{ scheme: 'digest', secret: 'app:right' }] })).toMatch(
    /^login warning: .*no access to \/\. If they are meant for a subtree/,
  );
});

test('the login step reports only what the ACLs can verify', async () => {
  await startConsole();
  const digest = (chroot: string, password: string) =>
    finding({ connect: connect + chroot, auth: [{ scheme: 'digest', secret: `app:${password}` }] });
  for (const chroot of ['', '/private', '/shared', '/private/a'])
    expect(await digest(chroot, 'right')).toBe('fine');
  expect(await digest('/open', 'right')).toMatch(/^login warning: .*could not be verified/);
  expect(await digest('/private', 'wrong')).toMatch(/^login warning: .*1 of 2 checked/);
  expect(await digest('/shared', 'wrong')).toMatch(/^login failed: .*another password/);
  expect(await digest('/private/a', 'wrong')).toMatch(/^login failed: .*no access to \/private\/a/);
  expect(await digest('/absent', 'right')).toMatch(/^session warning: The chroot \/absent/);
  expect(await finding({ connect: `${connect}/private/a` })).toMatch(
    /^login warning: .*requires credentials/,
  );
  expect(await finding({ connect, auth: [{ scheme: 'other', secret: 'a' }] })).toMatch(
    /^login failed: .*scheme/,
  );
  expect(await finding({ connect, sasl: { username: 'bob', secret: 'right' } })).toBe('fine');
  expect(await finding({ connect, sasl: { username: 'bob', secret: 'wrong' } })).toMatch(
    /^login failed: .*SASL/,
  );
});

test('with a path, the login step reports whether the credentials open that znode', async () => {
  await startConsole();
  const login = async (path: string, ...secrets: string[]) => {
    const auth = secrets.map((secret) => ({ scheme: 'digest', secret }));
    const { body } = await form.test({ connect, auth, adminServer: false }, { path });
    const { status, message } = body.members[0]!.steps.find(({ step }) => step === 'login')!;
    return `${status}: ${message!.en}`;
  };
  expect(await login('/private/a', 'app:right')).toBe('ok: These credentials can read /private/a.');
  expect(await login('/private/a', 'app:wrong', 'app:right')).toMatch(/^ok/);
  expect(await login('/private/a', 'other:right')).toMatch(/^failed: .*no access to \/private\/a/);
  expect(await login('/deleted', 'app:wrong')).toMatch(/^failed: .*another password/);
  expect(codeOf(await form.test({ connect }, { path: 'private' }))).toBe('BAD_PATH');
});

test('the TLS step reports the cause of a failure', async () => {
  await startConsole();
  const tls = { ca: pem.caPem, cert: pem.clientPem, key: pem.clientKey };
  expect(await finding({ connect: secure, tls })).toBe('fine');
  expect(await finding({ connect: secure, tls: { ...tls, ca: pem.otherCaPem } })).toMatch(
    /^tls failed: .*not trusted/,
  );
  expect(await finding({ connect: secure, tls: { ...tls, servername: 'a.test' } })).toMatch(
    /^tls failed: .*another name/,
  );
  expect(await finding({ connect: secure, tls: { ca: pem.caPem } })).toMatch(/failed: .*client certificate/);
  expect(await finding({ connect: secure })).toMatch(/^session failed: .*expects? TLS/);
  expect(await finding({ connect, tls })).toMatch(/^tls failed: .*secureClientPort/);
  await form.add({ id: 'a', connect: secure, tls: { ...tls, servername: 'a.test' } });
  const fault = () => clusterSession(inUse('a')!).use().status.fault;
  await expect
    .poll(fault, { timeout: 60_000 })
    .toMatch(/a\.test is not among the altnames of its certificate$/);
});

test('a member that wants a client certificate in TLS 1.2, as Apache’s does, is not called a port without TLS', async () => {
  await startConsole();
  const identity = { key: pem.memberKey, cert: pem.memberPem, ca: pem.caPem };
  const member = createServer({ ...identity, requestCert: true, maxVersion: 'TLSv1.2' });
  const { port } = await listen((socket) => member.emit('connection', socket));
  expect(await finding({ connect: `127.0.0.1:${port}`, tls: { ca: pem.caPem } })).toMatch(
    /^tls failed: .*requires a client certificate/,
  );
});

test('a jump host needs a trusted host key, and gets only the pasted key or password', async () => {
  const { generateKeyPairSync, parseKey } = ssh2.utils;
  const host = generateKeyPairSync('ecdsa', { bits: 256 });
  const other = generateKeyPairSync('ecdsa', { bits: 256 });
  const user = generateKeyPairSync('ecdsa', {
    bits: 256,
    passphrase: 'phrase',
    cipher: 'aes256-ctr',
    rounds: 1,
  });
  const userKey = (parseKey(user.public) as ssh2.ParsedKey).getPublicSSH();
  const offered = new Set<string>();
  const sshd = new ssh2.Server({ hostKeys: [host.private] }, (client) => {
    client
      .on('error', () => {})
      .on('authentication', (login) => {
        offered.add(login.method);
        const isKnown = login.method === 'publickey' && login.key.data.equals(userKey);
        if (isKnown || (login.method === 'password' && login.password === 'right')) login.accept();
        else login.reject(['password', 'publickey']);
      });
    client.on('tcpip', (accept) => {
      const channel = accept();
      const member = net.connect(server.port, '127.0.0.1').on('error', () => {});
      channel
        .on('error', () => {})
        .pipe(member)
        .pipe(channel);
    });
  });
  const jumpHost = await listen((socket) => sshd.injectSocket(socket));
  await mkdir(path.join(dir, '.ssh'));
  await writeFile(path.join(dir, '.ssh/id_ecdsa'), other.private);
  await writeFile(path.join(dir, '.ssh/known_hosts'), `* ${host.public}`);
  vi.stubEnv('HOME', dir);
  onTestFinished(() => void vi.unstubAllEnvs());
  await startConsole();
  const body = (ssh: object) => ({
    id: 'far',
    connect: 'zk.test',
    ssh: { jump: `ops@${jumpHost.address}`, ...ssh },
  });
  const { hostKey } = await run(body({ secret: 'right' }));
  expect(hostKey).toEqual({ key: host.public.trim(), fingerprint: expect.stringMatching(/^SHA256:/) });
  expect(await finding(body({ secret: 'right', hostKey: other.public }))).toMatch(
    /^ssh failed: .*another host key/,
  );
  expect([...offered]).toEqual([]);
  expect(codeOf(await form.add(body({ secret: 'right' })))).toBe('BAD_REQUEST');
  const trusted = { hostKey: `# comment\n[127.0.0.1]:22 ${hostKey!.key}\n` };
  expect(codeOf(await form.test(body(trusted)))).toBe('SECRET_REQUIRED');
  expect(await finding(body({ ...trusted, secret: 'wrong' }))).toMatch(
    /^ssh failed: .*refuses the key or password/,
  );
  expect(await finding(body({ ...trusted, secret: 'right' }))).toBe('fine');
  expect([...offered]).toEqual(['none', 'password', 'keyboard-interactive']);
  expect(codeOf(await form.add(body({ ...trusted, key: user.private, secret: 'wrong' })))).toBe(
    'BAD_REQUEST',
  );
  expect(codeOf(await form.add(body({ ...trusted, key: user.private, secret: 'phrase' })))).toBe('OK');
  expect(await finding(body(trusted))).toBe('fine');
  expect((await clusterSession(inUse('far')!).use().exists('/open')).value).not.toBeNull();
});

test('only a few connection tests run at once', async () => {
  await startConsole();
  const replies = await Promise.all(Array.from({ length: 5 }, () => form.test({ connect })));
  expect(replies.map(codeOf).sort()).toEqual(['OK', 'OK', 'OK', 'OK', 'TOO_MANY']);
});

test.each([
  ['client addresses', 'a:2888:3888;0.0.0.0:2181', 'b:2888:3888:observer;0.0.0.0:2182', 'a', 'b:2182'],
  ['no client ports', 'a:2888:3888', 'b:2888:3888', 'a', 'b:2181'],
  ['another name for the tested member', 'a:2888:3888;2181', 'b:2888:3888;2181', 'alias', 'b:2181'],
  ['members on one host', 'localhost:1:2;localhost:2181', 'localhost:3:4;localhost:2182', 'far', 'far:2182'],
  ['different loopback addresses', '127.0.0.1:1:2', '127.0.0.2:1:2', '127.0.0.1', '127.0.0.2:2181'],
  ['one host under another name', 'a:1:2', 'a:3:4', 'alias', ''],
  ['no way to distinguish them', 'a:1:2', 'a:3:4', 'a', ''],
])('the other members are found in a configuration with %s', (_, first, second, host, expected) => {
  const member = { host, port: 2181 };
  const config = { text: `server.1=${first}\nserver.2=${second}\nversion=0`, serverId: '1' };
  const { found, count } = otherMembersOf({ members: [member], tls: null }, [{ member, config }]);
  expect([found.map(memberName).join(), count]).toEqual([expected, 1]);
  for (const { isPortGuessed } of found) expect(isPortGuessed).toBe(!second.includes(';'));
});

test.each([
  ['one host', 'server.1=a:2888:3888\nserver.2=a:2889:3889', 'alias', 'alias:2182'],
  ['containers', 'server.1=0.0.0.0:1:2;2181\nserver.3=zoo3:1:2;2181', 'localhost', 'localhost:2183'],
  ['several hosts', 'server.1=a:2888:3888\nserver.2=b:2888:3888', 'a', ''],
  ['listed client ports', 'server.1=127.0.0.1:1:2;2181\nserver.2=127.0.0.1:3:4;9000', '127.0.0.1', ''],
  ['a quorum port there', 'server.1=a:2182:3888\nserver.2=a:2889:3889', 'a', ''],
  ['an election port there', 'server.1=a:2888:3888\nserver.2=a:2889:2182', 'a', ''],
  ['distant ids', 'server.1=a:2888:3888\nserver.20=a:2889:3889', 'a', ''],
])('a neighbouring port is guessed only where it is likely and harmless: %s', (_, text, host, expected) => {
  const tested = { member: { host, port: 2181 }, config: { text, serverId: '1' } };
  const { servers } = unlistedServersOf(false, [tested])!;
  expect(servers.map(({ neighbour }) => (neighbour === null ? '' : memberName(neighbour)))).toEqual([
    expected,
  ]);
});

test('a standalone server under two names gets a warning', async () => {
  await startConsole();
  resolveNames({ 'zk.test': '127.0.0.1' });
  expect((await run({ connect })).warnings).toEqual([]);
  const { warnings } = await run({ connect: `${connect},zk.test:${server.port}` });
  expect(warnings).toEqual([
    { en: expect.stringContaining('run standalone'), zh: expect.stringContaining('单机') },
  ]);
});

test.each([
  ['one ensemble', 'leader 1 a', 'follower 2 a', /^$/],
  ['two ensembles with the same id', 'follower 1 a', 'follower 1 b', /no address in common/],
  ['two ensembles', 'leader 1 a', 'follower 2 b', /no address in common/],
  ['a follower and a standalone server', 'follower 1 a', 'standalone 1', /^m1 runs standalone/],
  ['one member under two names', 'leader 1 a', 'leader 1 a', /^m0, m1 report the same id 1/],
  ['two leaders without a configuration', 'leader 1', 'leader 2', /are the leader/],
])(
  'the connection test checks that the addresses belong to one ensemble: %s',
  (_, first, second, expected) => {
    const tested = [first, second].map((words, index) => {
      const [role, serverId, name] = words.split(' ') as [string, string, string?];
      const text = name === undefined ? '' : `server.1=${name}1:1:2\nserver.2=${name}2:1:2`;
      return { view: { member: `m${index}`, role }, config: { text, serverId } };
    });
    expect(
      mismatchesOf(tested)
        .map(({ en }) => en)
        .join(),
    ).toMatch(expected);
  },
);
