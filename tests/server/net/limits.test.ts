import { connect } from 'node:net';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { ops } from '@/lib/protocol/ops';
import * as proto from '@/lib/protocol/proto';
import { handshakeBody } from '@/tests/support/client-frames';
import { startInProcess, type InProcessServer } from '@/tests/support/in-process';
import { RawConnection } from '@/tests/support/raw-connection';
import { removeDir, tempDir } from '@/tests/support/temp';
import { until } from '@/tests/support/wait';

/**
 * The limits on the load that one connection can cause, and how the server enforces them. Uses real sockets in one
 * process.
 */

let dataDir: string;
let server: InProcessServer;
let opened: RawConnection[];

beforeEach(async () => {
  dataDir = await tempDir('limits');
  opened = [];
});

afterEach(async () => {
  for (const connection of opened) connection.destroy();
  await server.close();
  await removeDir(dataDir);
});

async function start(settings: Readonly<Record<string, string | number>> = {}): Promise<void> {
  server = await startInProcess(dataDir, { forceSync: 'no', ...settings });
}

async function open(): Promise<RawConnection> {
  const connection = await RawConnection.open(server.port);
  opened.push(connection);
  return connection;
}

async function session(): Promise<RawConnection> {
  const connection = await open();
  connection.send(handshakeBody);
  await connection.next();
  return connection;
}

const request = (xid: number, type: number, body: Buffer = Buffer.alloc(0)): Buffer =>
  Buffer.concat([proto.requestHeader.encode({ xid, type }), body]);

const createOf = (path: string, data: Buffer): Buffer =>
  proto.createRequest.encode({ path, data, acl: [...openAcl], flags: 0 });

const closedWith = (text: string) =>
  until(`the log says: ${text}`, () => server.logged.find((line) => line.includes(text)), 5_000);

test('a frame above jute.maxbuffer closes its connection and logs one line', async () => {
  await start();
  const bad = await session();
  const good = await session();
  bad.write(Buffer.from('00100000', 'hex'));
  expect(await bad.next()).toBeNull();
  const line = await closedWith('a frame of 1048576 bytes is outside 0 to 1048575');
  expect(server.logged.filter((other) => other === line)).toHaveLength(1);
  good.send(request(1, ops.getData.code, proto.getDataRequest.encode({ path: '/', watch: false })));
  expect(proto.replyHeader.decode((await good.next())!)).toMatchObject({ xid: 1, err: 0 });
});

test('logs one line per kind, however many connections are invalid or over the limit', async () => {
  await start({ maxClientCnxns: 40 });
  const tries = 100;
  const bad = async (): Promise<void> => {
    const connection = await open();
    connection.write(Buffer.from('7fffffff', 'hex'));
    expect(await connection.next()).toBeNull();
  };
  for (let count = 0; count < tries; count += 1) await bad();
  const { connection_drop_count: dropped, connection_rejected: rejected } = server.view.metrics.counters;
  expect(dropped.value).toBe(tries);
  for (let count = 0; count < 40; count += 1) await session();
  for (let count = 0; count < tries; count += 1) expect(await (await open()).next()).toBeNull();
  expect(rejected.value).toBe(tries);
  const kinds = server.logged.filter((line) => line.includes(' WARN ')).map((line) => line.slice(30));
  expect(kinds).toEqual([
    expect.stringMatching(
      /^Close of session 0x0: IOException: Len error\. .* A connection was closed: a frame of 2147483647 bytes .* client=127\.0\.0\.1:\d+\n$/,
    ),
    'Too many connections from /127.0.0.1 - max is 40. A connection was refused: too many are open. address=127.0.0.1 limit=maxClientCnxns\n',
  ]);
});

test('treats a request before the handshake as an invalid handshake and closes the connection', async () => {
  await start();
  const connection = await open();
  connection.send(request(1, ops.getData.code, proto.getDataRequest.encode({ path: '/', watch: false })));
  expect(await connection.next()).toBeNull();
});

test('answers requests pipelined after the handshake in one segment, in order', async () => {
  await start();
  const connection = await open();
  const frames = [handshakeBody, request(1, ops.create.code, createOf('/a', Buffer.from('x')))];
  frames.push(request(2, ops.getData.code, proto.getDataRequest.encode({ path: '/a', watch: false })));
  const bytes = frames.flatMap((body) => {
    const length = Buffer.alloc(4);
    length.writeInt32BE(body.length);
    return [length, body];
  });
  connection.write(Buffer.concat(bytes));
  expect((await connection.next())!.length).toBe(37);
  expect(proto.replyHeader.decode((await connection.next())!)).toMatchObject({ xid: 1, err: 0 });
  expect(proto.replyHeader.decode((await connection.next())!)).toMatchObject({ xid: 2, err: 0 });
});

test('maxClientCnxns rejects the next connection, and accepts one after another closes', async () => {
  await start({ maxClientCnxns: 3 });
  const three = [await session(), await session(), await session()];
  const fourth = await open();
  expect(await fourth.next()).toBeNull();
  await closedWith('limit=maxClientCnxns');
  three[0]!.destroy();
  await until('there is room', () => (server.view.connectionCount() === 2 ? true : undefined));
  expect((await session()).closed).toBe(false);
});

test('closes a connection that does not request a session within the timeout', async () => {
  await start({ 'nio.sessionlessCnxnTimeout': 300 });
  const silent = await open();
  const client = await session();
  expect(await silent.next()).toBeNull();
  await closedWith('the client did not request a session in time');
  expect(client.closed).toBe(false);
});

test('a client that does not read blocks only itself, and its requests wait in its socket', async () => {
  await start();
  const slow = await session();
  const other = await session();
  slow.send(request(1, ops.create.code, createOf('/big', Buffer.alloc(1_000_000, 1))));
  await slow.next();
  slow.socket.pause();
  const get = request(2, ops.getData.code, proto.getDataRequest.encode({ path: '/big', watch: false }));
  const asked = 3_000;
  for (let count = 0; count < asked; count += 1) slow.send(get);
  other.send(request(1, ops.exists.code, proto.existsRequest.encode({ path: '/big', watch: false })));
  expect(proto.replyHeader.decode((await other.next())!).err).toBe(0);
  // The client requested 3 GB of replies. The server generated only what the kernel accepted plus a bounded remainder.
  expect(server.view.stats.packetsSent.value).toBeLessThan(100);
  slow.socket.resume();
  for (let count = 0; count < 200; count += 1) {
    expect(proto.replyHeader.decode((await slow.next())!)).toMatchObject({ xid: 2, err: 0 });
  }
});

test('a four-letter word does not affect sessions, and sessions survive a restart', async () => {
  await start();
  const client = await session();
  client.send(
    request(
      1,
      ops.create.code,
      proto.createRequest.encode({
        path: '/e',
        data: null,
        acl: [...openAcl],
        flags: 1,
      }),
    ),
  );
  await client.next();
  const word = await new Promise<string>((resolve) => {
    let text = '';
    const socket = connect({ host: '127.0.0.1', port: server.port }, () => socket.write('ruok'));
    socket.on('data', (chunk) => (text += chunk.toString()));
    socket.on('close', () => resolve(text));
  });
  expect(word).toBe('imok');
  await server.close();
  await start();
  expect(server.view.sessionCount()).toBe(1);
  expect(server.database.tree.ephemeralsCount).toBe(1);
});

test('recognizes a four-letter word that arrives in pieces', async () => {
  await start();
  const text = await new Promise<string>((resolve) => {
    let answer = '';
    const socket = connect({ host: '127.0.0.1', port: server.port, noDelay: true }, () => {
      socket.write('is');
      setImmediate(() => socket.write('ro'));
    });
    socket.on('data', (chunk) => (answer += chunk.toString()));
    socket.on('close', () => resolve(answer));
  });
  expect(text).toBe('rw');
});

test('queues requests above globalOutstandingLimit and answers all of them', async () => {
  await start({ globalOutstandingLimit: 10, forceSync: 'yes' });
  const clients = [await session(), await session(), await session()];
  const each = 300;
  for (let xid = 1; xid <= each; xid += 1) {
    clients.forEach((client, index) =>
      client.send(request(xid, ops.create.code, createOf(`/n${index}-${xid}`, Buffer.alloc(100)))),
    );
  }
  for (const client of clients) {
    for (let xid = 1; xid <= each; xid += 1) {
      expect(proto.replyHeader.decode((await client.next())!)).toMatchObject({ xid, err: 0 });
    }
  }
  expect(server.view.outstandingRequests()).toBe(0);
});

test('answers large reads that waited for a write, in order', async () => {
  await start();
  const client = await session();
  const value = Buffer.alloc(1_000_000, 'v');
  client.send(request(1, ops.create.code, createOf('/large', value)));
  await client.next();
  const setData = proto.setDataRequest.encode({ path: '/large', data: value, version: -1 });
  const read = proto.getDataRequest.encode({ path: '/large', watch: false });
  const reads = Array.from({ length: 100 }, (_, index) => index + 3);
  client.send(request(2, ops.setData.code, setData));
  for (const xid of reads) client.send(request(xid, ops.getData.code, read));
  for (const xid of [2, ...reads]) {
    const reply = await client.next();
    expect(proto.replyHeader.decode(reply!)).toMatchObject({ xid, err: 0 });
    if (xid > 2) expect(reply!.length).toBeGreaterThan(value.length);
  }
});

test('request_throttle_max_requests delays concurrent requests but answers all in order', async () => {
  await start({ request_throttle_max_requests: 3 });
  const clients = await Promise.all(Array.from({ length: 5 }, () => session()));
  for (const [index, client] of clients.entries())
    for (let xid = 1; xid <= 40; xid += 1)
      client.send(request(xid, ops.create.code, createOf(`/t${index}-${xid}`, Buffer.from('x'))));
  for (const client of clients)
    for (let xid = 1; xid <= 40; xid += 1)
      expect(proto.replyHeader.decode((await client.next())!)).toMatchObject({ xid, err: 0 });
  expect(server.view.metrics.counters.request_throttle_wait_count.value).toBeGreaterThan(0);
});
