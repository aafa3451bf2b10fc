import { writeFile } from 'node:fs/promises';
import net, { type Socket } from 'node:net';
import path from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import type { QuorumTlsConfig, StoreConfig } from '@/server/config/ensemble-config';
import type { SocketTransport } from '@/server/transport/socket-transport';
import * as java from '../../support/java-stores';
import { freePort } from '../../support/ports';
import * as certificates from '../../support/quorum-certificates';
import { removeDir, tempDir } from '../../support/temp';
import { transportWith } from '../../support/transport';
import { until } from '../../support/wait';

/** Real sockets with real certificates: which peers can connect, and which errors the others get. */

let home: string;
const stores: Record<string, StoreConfig> = {};
const open: { close?(): void; destroy?(): void }[] = [];

async function keep(
  name: string,
  content: string | Buffer,
  type: StoreConfig['type'] = 'PEM',
): Promise<void> {
  const location = path.join(home, name);
  await writeFile(location, content);
  stores[name] = { location, password: certificates.storePassword, type };
}

beforeAll(async () => {
  home = await tempDir('transport');
  await keep('ca', certificates.quorumCa);
  await keep('member', certificates.memberStore);
  await keep('encrypted', certificates.encryptedMemberStore);
  await keep('pkcs12', Buffer.from(certificates.memberPkcs12, 'base64'), 'PKCS12');
  await keep('elsewhere', certificates.elsewhereStore);
  await keep('stranger', certificates.strangerStore);
  await keep('empty', 'nothing');
  await keep('jks', Buffer.from(java.memberJks, 'base64'), 'JKS');
  await keep('java8', Buffer.from(java.memberJava8, 'base64'), 'PKCS12');
  await keep('trustJks', Buffer.from(java.trustJks, 'base64'), 'JKS');
  await keep('trustPkcs12', Buffer.from(java.trustPkcs12, 'base64'), 'PKCS12');
  await keep('windows', Buffer.from(`\ufeff${certificates.memberStore.replaceAll('\n', '\r\n')}`, 'utf16le'));
  await keep('oldMac', certificates.memberStore.replaceAll('\n', '\r'));
  await keep('jceks', Buffer.from('cececece00000002', 'hex'), 'JKS');
});
afterEach(() => {
  for (const one of open.splice(0)) (one.close ?? one.destroy)?.call(one);
});
afterAll(() => removeDir(home));

const tlsOf = (keyStore: string, more: Partial<QuorumTlsConfig> = {}): Partial<QuorumTlsConfig> => ({
  sslQuorum: true,
  keyStore: stores[keyStore]!,
  trustStore: stores.ca!,
  ...more,
});

interface Server {
  readonly port: number;
  readonly lines: string[];
}

/** Starts an echo server. */
async function serve(settings: Partial<QuorumTlsConfig>): Promise<Server> {
  const lines: string[] = [];
  const transport = transportWith(settings, lines);
  const port = await freePort();
  const accepted = (socket: Socket): void => {
    socket.on('error', () => {});
    socket.on('data', (chunk: Buffer) => socket.write(chunk));
    open.push(socket);
  };
  const listening = transport.listen([{ host: '127.0.0.1', port }], accepted, (error) => {
    throw error;
  });
  open.push(listening, transport);
  return { port, lines };
}

/** Returns the echo of `hello`, or the reason for the failure. */
function say(transport: SocketTransport, port: number, text = 'hello', host = '127.0.0.1'): Promise<string> {
  open.push(transport);
  return new Promise((resolve) => {
    transport.connect(
      [{ host, port }],
      10_000,
      (socket) => {
        socket.on('error', () => resolve('closed'));
        socket.on('close', () => resolve('closed'));
        let back = '';
        socket.on('data', (chunk: Buffer) => {
          back += chunk.toString();
          if (back.length === text.length) resolve(back);
        });
        socket.write(text);
        open.push(socket);
      },
      resolve,
    );
  });
}

/** The rejection can come during the handshake or just after it, because of a race. */
const refused = /^closed$|^the TLS handshake failed|^it closed the connection during the TLS/;

test.each([
  ['member', 'ca'],
  ['encrypted', 'ca'],
  ['windows', 'ca'],
  ['oldMac', 'ca'],
  ['pkcs12', 'trustPkcs12'],
  ['java8', 'trustPkcs12'],
  ['jks', 'trustJks'],
])('two members with key store %s and trust store %s can communicate', async (name, trust) => {
  const { port, lines } = await serve(tlsOf(name, { trustStore: stores[trust]! }));
  const long = 'x'.repeat(300_000);
  expect(await say(transportWith(tlsOf(name)), port, long)).toBe(long);
  expect(await say(transportWith(tlsOf('member')), port, 'by name', 'localhost')).toBe('by name');
  expect(lines).toEqual([]);
});

test('members without a common TLS version cannot connect, and the dialling one logs why', async () => {
  const { port } = await serve(tlsOf('member', { protocols: ['TLSv1.3'] }));
  expect(await say(transportWith(tlsOf('member')), port)).toBe('hello');
  const lines: string[] = [];
  const older = transportWith(tlsOf('member', { protocols: ['TLSv1.2'] }), lines);
  expect(await say(older, port)).toContain('handshake failed');
  expect(lines.join()).toContain(
    `The server dialled at 127.0.0.1:${port} failed TLS verification: the TLS handshake`,
  );
});

test('uses only the configured cipher suite', async () => {
  const protocols = ['TLSv1.2'] as const;
  const { port } = await serve(tlsOf('member', { protocols, ciphers: ['ECDHE-ECDSA-AES256-GCM-SHA384'] }));
  expect(await say(transportWith(tlsOf('member')), port)).toBe('hello');
  const other = transportWith(tlsOf('member', { protocols, ciphers: ['ECDHE-ECDSA-AES128-GCM-SHA256'] }));
  expect(await say(other, port)).toContain('handshake failure');
});

test.each([
  ['stranger', 'its certificate (CN=stranger) is not trusted: '],
  ['elsewhere', 'its certificate (CN=elsewhere) names DNS:elsewhere.example, not 127.0.0.1 or '],
])('rejects a member with the certificate of %s, and logs its address', async (name, reason) => {
  const { port, lines } = await serve(tlsOf('member'));
  expect(await say(transportWith(tlsOf(name)), port)).toMatch(refused);
  expect(lines).toHaveLength(1);
  expect(lines[0]).toMatch(
    /^Exception when accepting a connection: SSLHandshakeException\. A connection from 127\.0\.0\.1:\d+ to port \d+ is closed: /,
  );
  expect(lines[0]).toContain(reason);
});

test.each(['stranger', 'elsewhere'])('does not trust a server with the certificate of %s', async (name) => {
  const { port } = await serve(tlsOf(name));
  const lines: string[] = [];
  expect(await say(transportWith(tlsOf('member'), lines), port)).toContain(`(CN=${name})`);
  expect(lines).toHaveLength(1);
});

test('without host name checks, accepts another host’s certificate but not an untrusted one', async () => {
  const lax = { hostnameVerification: false, clientHostnameVerification: false };
  const { port } = await serve(tlsOf('elsewhere', lax));
  expect(await say(transportWith(tlsOf('elsewhere', lax)), port)).toBe('hello');
  expect(await say(transportWith(tlsOf('stranger', lax)), port)).toMatch(refused);
});

test('dials with client.keyStore and verifies incoming peers with server.trustStore, if set', async () => {
  const apart = { clientKeyStore: stores.member! };
  const { port } = await serve(tlsOf('member'));
  expect(await say(transportWith(tlsOf('stranger')), port)).toMatch(refused);
  expect(await say(transportWith(tlsOf('stranger', apart)), port)).toBe('hello');
  // As a server, it still presents the other certificate.
  const strange = await serve(tlsOf('stranger', apart));
  expect(await say(transportWith(tlsOf('member')), strange.port)).toContain('(CN=stranger)');
  const trusting = await serve(
    tlsOf('member', { trustStore: stores.stranger!, serverTrustStore: stores.ca! }),
  );
  expect(await say(transportWith(tlsOf('member')), trusting.port)).toBe('hello');
});

test('clientAuth decides whether a member without a valid certificate may connect', async () => {
  const noKey = transportWith({ sslQuorum: true, trustStore: stores.ca! });
  const need = await serve(tlsOf('member'));
  expect(await say(noKey, need.port)).toMatch(refused);
  expect(need.lines.join()).toContain('it has no certificate');
  const want = await serve(tlsOf('member', { clientAuth: 'want' }));
  expect(await say(noKey, want.port)).toBe('hello');
  expect(await say(transportWith(tlsOf('stranger')), want.port)).toMatch(refused);
  const none = await serve(tlsOf('member', { clientAuth: 'none' }));
  expect(await say(transportWith(tlsOf('stranger')), none.port)).toBe('hello');
});

test('rejects a plaintext member if TLS is required, and accepts it with port unification', async () => {
  const strict = await serve(tlsOf('member'));
  expect(await say(transportWith({}), strict.port)).toMatch(refused);
  expect(strict.lines).toEqual([expect.stringContaining('it does not speak TLS, which sslQuorum requires')]);
  const both = await serve(tlsOf('member', { portUnification: true }));
  expect(await say(transportWith({}), both.port)).toBe('hello');
  expect(await say(transportWith(tlsOf('member')), both.port)).toBe('hello');
  const upgrading = transportWith(tlsOf('member', { sslQuorum: false, portUnification: true }));
  expect(await say(upgrading, both.port)).toBe('hello');
  expect(both.lines).toEqual([]);
});

test('handles a TLS handshake that arrives byte by byte', async () => {
  const { port } = await serve(tlsOf('member'));
  const proxy = net.createServer((socket) => {
    const out = net.connect(port, '127.0.0.1', () => {
      socket.on('data', (chunk: Buffer) => {
        for (const byte of chunk) out.write(Buffer.of(byte));
      });
    });
    out.setNoDelay(true).pipe(socket);
    open.push(socket, out);
  });
  const proxyPort = await freePort();
  await new Promise<void>((resolve) => proxy.listen(proxyPort, '127.0.0.1', resolve));
  open.push(proxy);
  expect(await say(transportWith(tlsOf('member')), proxyPort)).toBe('hello');
});

test('closes idle connections and stalled handshakes', async () => {
  const { port, lines } = await serve(tlsOf('member', { handshakeDetectionTimeoutMs: 200 }));
  for (const first of ['', '160301']) {
    const socket = net.connect(port, '127.0.0.1');
    socket.on('error', () => {});
    socket.write(Buffer.from(first, 'hex'));
    await new Promise((resolve) => socket.on('close', resolve));
  }
  await until('both are reported', () => (lines.length === 2 ? true : undefined));
  expect(lines[0]).toContain('it did not finish the handshake within 200 ms');
  expect(lines[1]).toContain('200 ms');
});

test('skips an unresponsive address for the next one, with or without a per-address timeout', async () => {
  const { port } = await serve(tlsOf('member'));
  const silent = net.createServer((socket) => void open.push(socket));
  await new Promise<void>((resolve) => silent.listen(0, '127.0.0.1', resolve));
  open.push({ close: () => void silent.close() });
  const addresses = [(silent.address() as net.AddressInfo).port, port].map((one) => ({
    host: '127.0.0.1',
    port: one,
  }));
  for (const waitMaxMs of [100, null]) {
    const transport = transportWith(tlsOf('member'), [], null, { waitMaxMs });
    open.push(transport);
    const reached = await new Promise((resolve, reject) =>
      transport.connect(
        addresses,
        1_000,
        (socket, address) => {
          open.push(socket);
          resolve(address);
        },
        (reason) => reject(new Error(reason)),
      ),
    );
    expect(reached).toBe(addresses[1]);
  }
});

test('closes the oldest idle connections over the limit, and an active peer still connects', async () => {
  const { port, lines } = await serve(tlsOf('member'));
  const idle = Array.from({ length: 200 }, () => net.connect(port, '127.0.0.1'));
  let closed = 0;
  for (const socket of idle) {
    open.push(socket);
    socket.on('error', () => {}).on('close', () => (closed += 1));
  }
  await until('the oldest are closed', () => (closed === 136 ? true : undefined));
  expect(await say(transportWith(tlsOf('member')), port)).toBe('hello');
  expect(
    lines.every((line) =>
      line.includes('64 connections are waiting to identify themselves, most of them from 127.0.0.1'),
    ),
  ).toBe(true);
});

test('with reloadCertFiles, reloads certificates when their file changes', async () => {
  await keep('changing', certificates.strangerStore);
  const { port, lines } = await serve(tlsOf('changing', { reloadCertFiles: true }));
  expect(await say(transportWith(tlsOf('member')), port)).toContain('CN=stranger');
  await writeFile(stores.changing!.location, 'half');
  await until('the error is reported', () => lines.some((line) => line.includes('stay in use')) || undefined);
  await writeFile(stores.changing!.location, certificates.memberStore);
  await until('they are read', () => lines.some((line) => line.includes('were reloaded')) || undefined);
  expect(await say(transportWith(tlsOf('member')), port)).toBe('hello');
});

test.each([
  [{ keyStore: 'jceks' }, / is a JCEKS file, which is not read; convert it with "keytool -importkeystore /],
  // As in Java, the certificates of a key entry are not trusted as CAs.
  [{ trustStore: 'jks' }, /^ssl\.quorum\.trustStore\.location=.* holds no certificate of an authority/],
  [{ trustStore: 'pkcs12' }, /holds no certificate of an authority; add one with "keytool -importcert /],
  [{ trustStore: 'empty' }, /holds no certificate of an authority/],
  [{ keyStore: 'empty' }, /^ssl\.quorum\.keyStore\.location=.* holds no private key with its certificate/],
  [{ keyStore: 'trustJks' }, /holds no private key with its certificate/],
  [{ keyStore: 'absent' }, /cannot be read: ENOENT/],
])('rejects the stores %j with a clear error', (names, sentence) => {
  const absent: StoreConfig = { location: path.join(home, 'absent'), password: '', type: 'PEM' };
  const named = Object.entries(names).map(([key, name]) => [key, stores[name] ?? absent]);
  expect(() => transportWith({ ...tlsOf('member'), ...Object.fromEntries(named) })).toThrow(sentence);
});

test.each(['encrypted', 'pkcs12', 'java8', 'jks'])('reports a wrong password for the store %s', (name) => {
  const keyStore = { ...stores[name]!, password: 'wrong' };
  expect(() => transportWith({ ...tlsOf('member'), keyStore })).toThrow(
    /does not open with its password \(ssl\.quorum\.keyStore\.password, or its passwordPath\)/,
  );
});

test('a cancelled connection attempt calls no callback', async () => {
  const { port } = await serve(tlsOf('member'));
  const heard: string[] = [];
  const attempt = transportWith(tlsOf('member')).connect(
    [{ host: '127.0.0.1', port }],
    1_000,
    () => heard.push('connected'),
    (reason) => heard.push(reason),
  );
  attempt.cancel();
  expect(await say(transportWith(tlsOf('member')), port)).toBe('hello');
  expect(heard).toEqual([]);
});
