import net, { type AddressInfo } from 'node:net';
import tls from 'node:tls';
import { afterAll, expect, test } from 'vitest';
import { dialerOver } from '@/lib/client/dialer';
import type { ConnectionTls } from '@/lib/client/tls';
import { directly } from '@/lib/client/transports';
import { probeMember } from '@/lib/services/core/probes/sources/probe-member';
import type { Silence } from '@/lib/services/core/probes/sources/silence';
import { freePort } from '../../../../../support/ports';
import { caPem, memberKey, memberPem, otherCaPem } from '../../../../../support/tls-certificates';

/** Classifies why a member does not respond, from how the connection fails. */

const servers: net.Server[] = [];
afterAll(() => {
  for (const server of servers) server.close();
});

async function listening(server: net.Server): Promise<number> {
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return (server.address() as AddressInfo).port;
}

const found: net.LookupFunction = (_name, _options, callback) =>
  callback(null, [{ address: '127.0.0.1', family: 4 }]);
const failing =
  (code: string): net.LookupFunction =>
  (_name, _options, callback) =>
    callback(Object.assign(new Error(code), { code, syscall: 'getaddrinfo' }), '', 0);
const trusting = { ca: caPem, cert: null, key: null, servername: 'localhost' };
const secure = (more: tls.TlsOptions = {}) =>
  listening(
    tls
      .createServer({ cert: memberPem, key: memberKey, ca: caPem, ...more })
      .on('tlsClientError', () => undefined),
  );

interface Case {
  readonly port?: () => Promise<number>;
  readonly resolve?: net.LookupFunction;
  readonly tls?: ConnectionTls;
}

test.each<[Silence, string, Case]>([
  ['refused', 'a closed port', {}],
  ['noAddress', 'a name that does not exist', { resolve: failing('ENOTFOUND') }],
  ['noAddress', 'a name that no name server answers for', { resolve: failing('EAI_AGAIN') }],
  [
    'foreign',
    'a web server',
    { port: () => listening(net.createServer((socket) => socket.end('HTTP/1.1 400'))) },
  ],
  ['certificate', 'an untrusted CA', { port: secure, tls: { ...trusting, ca: otherCaPem } }],
  [
    'ownCertificate',
    'a member that requires a client certificate',
    { port: () => secure({ requestCert: true, rejectUnauthorized: true }), tls: trusting },
  ],
  [
    'handshake',
    'a member with only TLS 1.1',
    { port: () => secure({ minVersion: 'TLSv1.1', maxVersion: 'TLSv1.1' }), tls: trusting },
  ],
])('%s: %s', async (silence, _, { port = freePort, resolve = found, tls: settings = null }) => {
  const reading = await probeMember({
    member: { host: 'zk1.shop', port: await port() },
    dialer: dialerOver(directly(resolve), { tls: settings }),
    adminServer: null,
    metricsProvider: null,
    holdsSession: false,
  });
  expect(reading).toMatchObject({ up: false, silence });
  expect(reading.moved).toBe(undefined);
});
