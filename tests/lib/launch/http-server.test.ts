import type { RequestListener } from 'node:http';
import { connect, type AddressInfo, type Socket } from 'node:net';
import { afterEach, expect, test, vi } from 'vitest';
import { createHttpServer, httpIdleTimeoutMs, type HttpServer } from '@/lib/launch/http-server';
import { stalledMs } from '@/lib/launch/stalled-uploads';

const opened: { server: HttpServer; sockets: Socket[] }[] = [];
afterEach(() => {
  vi.useRealTimers();
  for (const { server, sockets } of opened.splice(0)) {
    for (const socket of sockets) socket.destroy();
    server.server.closeAllConnections();
    server.server.close();
  }
});

async function listening(answer: RequestListener) {
  const server = createHttpServer(answer);
  const sockets: Socket[] = [];
  opened.push({ server, sockets });
  await server.listen('127.0.0.1', 0);
  const { port } = server.server.address() as AddressInfo;
  const open = async () => {
    const accepted = new Promise((resolve) => server.server.once('connection', resolve));
    const socket = connect(port, '127.0.0.1');
    sockets.push(socket);
    await accepted;
    return socket;
  };
  return { server, open };
}

function answerOn(socket: Socket): Promise<string> {
  return new Promise((resolve) => {
    let text = '';
    socket.on('data', (chunk) => {
      text += chunk.toString();
      if (text.endsWith('done')) resolve(text);
    });
  });
}

const ended = (socket: Socket) => new Promise((resolve) => socket.once('close', resolve));

test('keeps idle connections open longer than common proxies do', async () => {
  const { server, open } = await listening((_, response) => void response.end('done'));
  const socket = await open();
  socket.write('GET / HTTP/1.1\r\nHost: a\r\n\r\n');
  expect(await answerOn(socket)).toContain(`\r\nKeep-Alive: timeout=${httpIdleTimeoutMs / 1000}\r\n`);
  // nginx and AWS 60 s, Traefik 90 s, Google 600 s, Cloudflare 900 s, Envoy 3600 s.
  const { keepAliveTimeout, headersTimeout } = server.server;
  expect(Math.min(keepAliveTimeout, headersTimeout)).toBeGreaterThan(3_600_000);
});

test('a slow upload has no time limit, and a stalled upload gets 408', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  let received = () => {};
  const { server, open } = await listening((request, response) => {
    request.on('data', () => received()).on('end', () => response.end('done'));
  });
  expect([server.server.requestTimeout, server.server.timeout]).toEqual([0, 0]);
  const send = async (socket: Socket, text: string) => {
    const arrived = new Promise<void>((resolve) => (received = resolve));
    socket.write(text);
    await arrived;
  };
  const head = 'POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 100\r\n\r\n';
  const slow = await open();
  const stalled = await open();
  await send(slow, `${head}x`);
  for (let sent = 1; sent < 99; sent += 1) {
    vi.advanceTimersByTime(stalledMs / 2);
    await send(slow, 'x');
  }
  const answer = answerOn(slow);
  slow.write('x');
  expect(await answer).toMatch(/^HTTP\/1\.1 200 /);
  await send(stalled, `${head}x`);
  let text = '';
  stalled.on('data', (chunk) => (text += chunk.toString()));
  vi.advanceTimersByTime(2 * stalledMs);
  await ended(stalled);
  expect(text).toMatch(/^HTTP\/1\.1 408 /);
});

test('an upload does not time out while it waits for the console to read it', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  let read = () => {};
  let asked = () => {};
  const isAsked = new Promise<void>((resolve) => (asked = resolve));
  const { open } = await listening((request, response) => {
    read = () => void request.resume().on('end', () => response.end('done'));
    request.once('readable', asked);
  });
  const socket = await open();
  const answer = answerOn(socket);
  socket.write('POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 1000000\r\n\r\n');
  socket.write(Buffer.alloc(1_000_000));
  await isAsked;
  vi.advanceTimersByTime(10 * stalledMs);
  read();
  expect(await answer).toMatch(/^HTTP\/1\.1 200 /);
});

test('shutdown closes idle and unused connections at once, and others after their response', async () => {
  let finish = () => {};
  let asked = () => {};
  const isAsked = new Promise<void>((resolve) => (asked = resolve));
  const { server, open } = await listening((request, response) => {
    if (request.url === '/quick') return void response.end('done');
    finish = () => response.end('done');
    asked();
  });
  const unused = await open();
  const idle = await open();
  const busy = await open();
  idle.write('GET /quick HTTP/1.1\r\nHost: a\r\n\r\n');
  await answerOn(idle);
  busy.write('GET /slow HTTP/1.1\r\nHost: a\r\n\r\n');
  await isAsked;
  const gone = Promise.all([ended(unused), ended(idle)]);
  const closed = server.close();
  await gone;
  const answer = answerOn(busy);
  finish();
  expect(await answer).toContain('\r\nConnection: close\r\n');
  await closed;
});

test('requests with a body leave no listeners on a connection that is kept alive', async () => {
  const counts: number[] = [];
  const { open } = await listening((request, response) => {
    request.resume().once('close', () => {
      counts.push(request.socket.listenerCount('close'));
      response.end('done');
    });
  });
  const socket = await open();
  for (let count = 0; count < 15; count += 1) {
    socket.write('POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 2\r\n\r\n{}');
    await answerOn(socket);
    socket.removeAllListeners('data');
  }
  expect(new Set(counts).size).toBe(1);
});
