import net, { type AddressInfo } from 'node:net';
import tls from 'node:tls';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { DialFault } from '@/lib/client/dial-fault';
import { type Connecting, dialerOver } from '@/lib/client/dialer';
import { Link } from '@/lib/client/link';
import { dialerOf, directly } from '@/lib/client/transports';
import { freePort } from '../../support/ports';
import { caPem, memberKey, memberPem, otherCaPem } from '../../support/tls-certificates';

/** Tests how the client and the console open connections. */

const servers: net.Server[] = [];
async function listening(server: net.Server): Promise<number> {
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return (server.address() as AddressInfo).port;
}

let plainPort: number;
let securePort: number;
let silentPort: number;
const silent = new Set<net.Socket>();
const silentServer = net.createServer((socket) => silent.add(socket));
beforeAll(async () => {
  const greet = (socket: net.Socket) => socket.resume().end('here I am');
  plainPort = await listening(net.createServer(greet));
  securePort = await listening(tls.createServer({ cert: memberPem, key: memberKey }, greet));
  silentPort = await listening(silentServer);
});
afterAll(async () => {
  for (const socket of silent) socket.destroy();
  await Promise.all(servers.map((server) => new Promise((resolve) => server.close(resolve))));
});

/** A fake DNS lookup that always returns 127.0.0.1. */
const resolve: net.LookupFunction = (_name, _options, callback) =>
  callback(null, [{ address: '127.0.0.1', family: 4 }]);
const trusting = { ca: caPem, cert: null, key: null, servername: null };

async function greetingOf(
  dialer: ReturnType<typeof dialerOf>,
  port: number,
  how: Partial<Connecting> = {},
): Promise<string> {
  const stream = await dialer.connect({ host: 'zk1.shop', port }, { withinMs: 60_000, ...how });
  const chunks: Buffer[] = [];
  for await (const chunk of stream) chunks.push(chunk as Buffer);
  return Buffer.concat(chunks).toString();
}

test.each([
  ['all addresses of its name', {}],
  ['one address of its name', { onAddresses: () => undefined }],
])('connects to a member using %s', async (_, how) => {
  expect(await greetingOf(dialerOver(directly(resolve), { tls: null }), plainPort, how)).toBe('here I am');
});

test('runs TLS over a custom socket and verifies the member’s host name', async () => {
  const dial = () => net.connect(securePort, '127.0.0.1');
  const named = { ...trusting, servername: 'localhost' };
  expect(await greetingOf(dialerOf({ dial, tls: named }), 1)).toBe('here I am');
  const fault = await greetingOf(dialerOf({ dial, tls: trusting }), 1).catch((error: DialFault) => error);
  expect(fault).toMatchObject({ step: 'certificate', code: 'ERR_TLS_CERT_ALTNAME_INVALID' });
  // A caller that sets up TLS itself, as earlier versions required.
  const secure = () => tls.connect({ port: securePort, host: '127.0.0.1', ca: caPem });
  expect(await greetingOf(dialerOf({ dial: secure, tls: trusting }), 1)).toBe('here I am');
});

/** A timer that expires when the silent member has received the start of the handshake. */
const afterHello: NonNullable<Connecting['timer']> = (_forMs, expire) => {
  silentServer.once('connection', (socket) => socket.once('data', expire));
  return () => undefined;
};

test.each([
  ['a port that nobody listens at', freePort, {}, ['connection', 'ECONNREFUSED']],
  [
    'a member that does not answer TLS',
    () => silentPort,
    { tls: true, timer: afterHello },
    ['tls', 'ETIMEDOUT'],
  ],
  ['a member without TLS', () => plainPort, { tls: true }, ['tls', 'ERR_SSL_WRONG_VERSION_NUMBER']],
  ['an authority that is not trusted', () => securePort, { tls: true }, ['certificate', expect.any(String)]],
])('reports the failed step, the address and the error code for %s', async (_, portOf, how, [step, code]) => {
  const dialer = dialerOver(directly(resolve), { tls: { ...trusting, ca: otherCaPem } });
  const target = { host: 'zk1.shop', port: await portOf() };
  const fault = await dialer
    .connect(target, { tls: false, withinMs: 60_000, ...how })
    .catch((error) => error);
  expect(fault).toMatchObject({ name: 'DialFault', step, code, address: '127.0.0.1' });
});

test('gives up on a silent member after the given time', async () => {
  const dialer = dialerOver(directly(resolve), { tls: trusting });
  await expect(greetingOf(dialer, silentPort, { withinMs: 50 })).rejects.toMatchObject({ code: 'ETIMEDOUT' });
});

test('reports a name that does not resolve as a DNS error', async () => {
  const unknown: net.LookupFunction = (name, _options, callback) =>
    callback(Object.assign(new Error(`getaddrinfo ENOTFOUND ${name}`), unknownName), '', 0);
  const unknownName = { code: 'ENOTFOUND', syscall: 'getaddrinfo' };
  const fault = await greetingOf(dialerOver(directly(unknown), { tls: null }), 1).catch((error) => error);
  expect(fault).toMatchObject({ step: 'name', code: 'ENOTFOUND', address: null });
});

test('a cancelled connection emits close once, and closes a socket that opens late', async () => {
  let open = (_stream: net.Socket): void => undefined;
  const opening = new Promise<net.Socket>((done) => (open = done));
  const reported: string[] = [];
  const note = (what: string) => () => void reported.push(what);
  const ended = new Promise<void>((done) => {
    const link = new Link(() => opening, {
      opened: note('opened'),
      data: note('data'),
      drain: note('drain'),
      error: note('error'),
      close: () => {
        reported.push('close');
        done();
      },
    });
    link.end();
  });
  await ended;
  const late = net.connect(silentPort, '127.0.0.1');
  const closed = new Promise((done) => late.once('close', done));
  open(late);
  await closed;
  expect(reported).toEqual(['close']);
});
