import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import net, { type AddressInfo } from 'node:net';
import tls from 'node:tls';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { AuditLine } from '@/lib/access/accounts/audit';
import { memberName } from '@/lib/base/connection-string';
import { reasonText } from '@/lib/base/reason';
import { dialerOver } from '@/lib/client/dialer';
import { directly } from '@/lib/client/transports';
import { dispatcherFor, fetch } from '@/lib/connect/http/dispatchers';
import { syslogTo } from '@/lib/services/core/audit/syslog';
import { faultCodeOf, localizeFault } from '@/lib/services/core/four-letter/fault-codes';
import { probeMember } from '@/lib/services/core/probes/sources/probe-member';
import { readUrl } from '@/lib/services/core/probes/sources/read-url';
import { authenticateByLdap } from '@/lib/services/entry/login/ldap';
import { sendMail, type MailTarget } from '@/lib/services/health/alerts/mail';
import { failureOf } from '@/lib/services/health/alerts/results';
import { PeerTls } from '@/server/transport/peer-tls';
import { keyOptions } from '@/server/transport/tls-stores';
import { runToEnd } from '../support/child';
import { startServices } from '../support/console-host';
import { issueCertificate, type Identity } from '../support/issue-certificate';
import { root, startMember } from '../support/member';
import { freePort } from '../support/ports';
import { removeDir, tempDir } from '../support/temp';
import { noTls } from '../support/transport';

/** Every kind of outgoing TLS connection, to peers that have only an IP address or a weak certificate. */

const addresses = ['127.0.0.1', '::1'];
const issuer = issueCertificate();
const named = issueCertificate({ issuer, names: addresses });
const misnamed = issueCertificate({ issuer, names: ['localhost', '127.0.0.2', '::2'] });
const shortKey = issueCertificate({ issuer, names: addresses, bits: 1_024 });
const sha1 = issueCertificate({ issuer, names: addresses, digest: 'sha1' });
const remedy = 'keys of at least 2,048 bits, and certificates signed with SHA-256';

let folder: string;
beforeAll(async () => {
  folder = await tempDir('tls-peers');
  fs.writeFileSync(`${folder}/ca.pem`, issuer.cert);
  process.env.NODE_EXTRA_CA_CERTS = `${folder}/ca.pem`;
  const host = startServices([]);
  return () => host.stop();
});
afterAll(() => removeDir(folder));

async function listen(server: net.Server, host: string): Promise<number> {
  await once(server.listen(0, host), 'listening');
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

/** A TLS server that closes its connection as soon as the client trusts it with data. */
async function peer(identity: Identity, host: string, greeting = '') {
  const { promise: isTrusted, resolve } = Promise.withResolvers<boolean>();
  const server = tls.createServer({ ...identity, ciphers: 'DEFAULT@SECLEVEL=0' }, (socket) => {
    socket.on('error', () => {}).on('close', () => resolve(false));
    socket.on('data', () => (resolve(true), socket.destroy())).write(greeting);
  });
  server.on('tlsClientError', () => resolve(false));
  return { port: await listen(server, host), isTrusted };
}

function relay(client: net.Socket, host: string, port: number): void {
  const upstream = net.connect(port, host).on('error', () => client.destroy());
  client
    .on('error', () => upstream.destroy())
    .pipe(upstream)
    .pipe(client);
}

/** A SOCKS5 proxy that needs the login `ann:p@ss`, and connects only to the two addresses. */
function socksProxy(): Promise<number> {
  const serve = async (client: net.Socket): Promise<unknown> => {
    const next = async () => ((await once(client, 'data')) as [Buffer])[0];
    await next();
    client.write(Buffer.from([5, 2]));
    if ((await next()).toString() !== '\x01\x03ann\x04p@ss') return client.end(Buffer.from([1, 1]));
    client.write(Buffer.from([1, 0]));
    const request = await next();
    client.write(Buffer.from([5, 0, 0, 1, 0, 0, 0, 0, 0, 0]));
    return relay(client, request[3] === 4 ? '::1' : '127.0.0.1', request.readUInt16BE(request.length - 2));
  };
  return listen(
    net.createServer((client) => void serve(client)),
    '127.0.0.1',
  );
}

/** An HTTP proxy that only opens tunnels. */
function tunnelProxy(): Promise<number> {
  const proxy = http.createServer().on('connect', ({ url }: http.IncomingMessage, client: net.Socket) => {
    const { hostname, port } = new URL(`http://${url}`);
    client.write('HTTP/1.1 200 OK\r\n\r\n');
    relay(client, hostname.replace(/^\[|\]$/g, ''), Number(port));
  });
  return listen(proxy, '127.0.0.1');
}

async function get(url: string, proxy: string | null) {
  const dispatcher = dispatcherFor(new URL(url), proxy === null ? null : new URL(proxy));
  onTestFinished(() => dispatcher.destroy());
  return fetch(url, { dispatcher });
}

const dialer = (servername: string | null = null) =>
  dialerOver(directly(), { tls: { ca: issuer.cert, cert: null, key: null, servername } });
const probe = (host: string, port: number, servername: string | null = null) =>
  probeMember({
    member: { host, port },
    dialer: dialer(servername),
    adminServer: null,
    metricsProvider: null,
    holdsSession: false,
  });

type Connect = (host: string, port: number, address: string) => Promise<unknown>;
const mail: Connect = (_host, _port, address) => {
  const target = { smtp: `smtps://${address}`, username: null, from: 'a@example.org', to: ['b@example.org'] };
  return sendMail(target as unknown as MailTarget, target.to, { subject: 'a', text: 'b' }, 60_000);
};
const webhook: Connect = (_host, _port, address) => get(`https://${address}`, null);
const clients: Readonly<Record<string, Connect>> = {
  member: (host, port) => probe(host, port),
  AdminServer: (_host, _port, address) =>
    readUrl(new URL(`https://${address}`), dialer(), { timeoutMs: 60_000, bytesMax: 100 }),
  syslog: (host, port) =>
    syslogTo({ way: 'tls', host, port })({ at: 0, act: 'login', result: 'done' } as AuditLine),
  LDAP: (_host, _port, address) => {
    const filters = { base: 'dc=org', userFilter: '(uid={user})', groupFilter: null };
    const login = { url: `ldaps://${address}`, bind: null, ca: null, startTls: false, ...filters };
    return authenticateByLdap(login, 'ann', 'secret', () => {});
  },
  mail,
  'webhook or S3': webhook,
  'webhook behind a proxy': async (_host, _port, address) =>
    get(`https://${address}`, `http://127.0.0.1:${await tunnelProxy()}`),
  'webhook behind a SOCKS5 proxy': async (_host, _port, address) =>
    get(`https://${address}`, `socks5://ann:p%40ss@127.0.0.1:${await socksProxy()}`),
  'proxy with TLS': (_host, _port, address) => get('https://localhost', `https://${address}`),
};

describe.each(addresses)('at %s', (host) => {
  test.each(Object.keys(clients))('%s: the certificate must name the address', async (kind) => {
    const trusts = async (identity: Identity): Promise<boolean> => {
      const { port, isTrusted } = await peer(identity, host, kind === 'mail' ? '220 relay\r\n' : '');
      const address = memberName({ host, port });
      // No peer speaks the client's protocol, so most clients fail in the end.
      await clients[kind]!(host, port, address).catch(() => undefined);
      return isTrusted;
    };
    expect([await trusts(named), await trusts(misnamed)]).toEqual([true, false]);
  });
});

test.each([
  ['127.0.0.2', true],
  ['::2', true],
  ['[::2]', true],
  ['localhost', true],
  ['127.0.0.1', false],
  ['::3', false],
])('a certificate is verified against the servername %s: %s', async (servername, expected) => {
  const { port, isTrusted } = await peer(misnamed, '127.0.0.1');
  const { silence } = await probe('127.0.0.1', port, servername);
  expect([await isTrusted, silence === 'certificate']).toEqual([expected, !expected]);
});

test('a SOCKS5 proxy also carries plain HTTP, and a wrong login names it without the password', async () => {
  const url = `http://127.0.0.1:${await listen(
    http.createServer((_, response) => response.end('hello')),
    '127.0.0.1',
  )}`;
  const proxy = `127.0.0.1:${await socksProxy()}`;
  expect(await (await get(url, `socks5://ann:p%40ss@${proxy}`)).text()).toBe('hello');
  expect(await get(url, `socks5://ann:wrong@${proxy}`).catch(reasonText)).toBe(
    `fetch failed: the proxy ${proxy} cannot be used (Socks5 Authentication failed)`,
  );
});

const store = ({ key, cert }: Identity) =>
  ({ location: 'store.pem', text: key + cert, password: '', type: 'PEM' }) as const;

describe.each([
  ['a key of 1,024 bits', shortKey, 'EE certificate key too weak'],
  ['a SHA-1 signature', sha1, 'CA signature digest algorithm too weak'],
])('a peer with %s', (_, identity, reason) => {
  test('is a member whose failure names the cause and the remedy', async () => {
    const { port } = await peer(identity, '127.0.0.1');
    const faultCode = { code: 'weakTls', member: `127.0.0.1:${port}`, detail: reason } as const;
    expect(await probe('127.0.0.1', port)).toMatchObject({ up: false, silence: 'weakTls', faultCode });
    expect(localizeFault(faultCode)).toEqual({
      en: expect.stringContaining(remedy),
      zh: expect.stringContaining('2048 位'),
    });
    const ofSession = await dialer()
      .connect({ host: '127.0.0.1', port }, { withinMs: 60_000 })
      .catch(reasonText);
    expect(faultCodeOf(`${faultCode.member}: ${ofSession as string}`)).toEqual(faultCode);
  });

  test('is an alert target that fails for this reason', async () => {
    const { port } = await peer(identity, '127.0.0.1');
    for (const send of [mail, webhook])
      expect(await send('', port, `127.0.0.1:${port}`).catch(failureOf)).toEqual({
        why: 'tls',
        code: 'TLS_TOO_WEAK',
      });
  });

  test('is refused by our server for this reason', async () => {
    const { port } = await peer(identity, '127.0.0.1');
    const stores = { keyStore: store(named), trustStore: store({ key: '', cert: issuer.cert }) };
    const own = new PeerTls({ ...noTls, ...stores }, { info() {}, warn() {} });
    const refusal = await new Promise((resolve) =>
      own.dial(net.connect(port, '127.0.0.1'), '127.0.0.1', resolve, resolve),
    );
    expect(refusal).toContain(`too weak (${reason}); use ${remedy}`);
  });
});

test('our server refuses a short key of its own with the remedy', () => {
  expect(() => keyOptions('ssl.', store(shortKey))).toThrow(
    `ssl.keyStore.location=store.pem cannot be used: a TLS key or signature is too weak (ee key too small); use ${remedy}.`,
  );
});

test.each([
  [1, shortKey],
  [0, sha1],
])('zkCli names the cause, and security level %i lets it reach our server', async (level, identity) => {
  const flag = `--tls-cipher-list=DEFAULT@SECLEVEL=${level}`;
  const port = await freePort();
  fs.writeFileSync(`${folder}/weak.pem`, identity.key + identity.cert);
  const config = {
    secureClientPort: port,
    'ssl.keyStore.location': `${folder}/weak.pem`,
    'ssl.clientAuth': 'none',
  };
  const member = await startMember('zoodeck', { config, flags: [flag] });
  onTestFinished(() => member.stop());
  const CLIENT_JVMFLAGS = `-Dzookeeper.client.secure=true -Dzookeeper.ssl.trustStore.location=${folder}/ca.pem`;
  const list = (NODE_OPTIONS: string) =>
    runToEnd(`${root}/server/bin/zkCli`, ['-server', `127.0.0.1:${port}`, 'ls', '/'], {
      env: { CLIENT_JVMFLAGS, NODE_OPTIONS },
    });
  await expect(list('')).rejects.toThrow(remedy);
  expect(await list(flag)).toContain('[zookeeper]');
});
