import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import path from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { SocketIo } from '@/server/runtime/socket-io';
import { until } from '../../support/wait';
import { temporaryFolder } from '../storage/folders';

async function pair(): Promise<{ near: Socket; far: Socket; io: SocketIo; chunks: Buffer[] }> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const far = connect((server.address() as AddressInfo).port, '127.0.0.1');
  const [near] = (await once(server, 'connection')) as [Socket];
  server.close();
  onTestFinished(() => [near, far].forEach((socket) => socket.destroy()));
  return { near, far, io: new SocketIo(near), chunks: [] };
}

test('this Node.js version supports the fast path: reads and writes bypass the stream', async () => {
  const { near, far, io, chunks } = await pair();
  io.read((chunk) => io.write(chunk));
  near.on('data', (chunk: Buffer) => chunks.push(chunk));
  far.write('echo');
  expect(String(await once(far, 'data'))).toBe('echo');
  expect({ chunks, written: near.bytesWritten }).toEqual({ chunks: [], written: 0 });
});

test('bytes arrive in order across pauses, after those that were unshifted', async () => {
  const { near, far, io, chunks } = await pair();
  const bytes = randomBytes(4 << 20);
  near.pause().unshift(bytes.subarray(0, 9));
  io.read((chunk) => {
    expect(near.isPaused()).toBe(false);
    if (chunks.push(chunk) % 3 !== 0) return;
    near.pause();
    setImmediate(() => near.resume());
  });
  near.resume();
  far.end(bytes.subarray(9));
  await once(near, 'end');
  expect(Buffer.concat(chunks).equals(bytes)).toBe(true);
});

test('a suspended socket reads nothing, and loses nothing', async () => {
  const { near, far, io, chunks } = await pair();
  const bytes = randomBytes(1 << 20);
  io.read((chunk) => {
    chunks.push(chunk);
    io.suspend();
  });
  far.end(bytes);
  while (!near.readableEnded) {
    const before = chunks.length;
    io.unsuspend();
    for (let turn = 0; turn < 3; turn += 1) await nextTurn();
    expect(chunks.length).toBeLessThanOrEqual(before + 1);
  }
  expect(Buffer.concat(chunks).equals(bytes)).toBe(true);
});

test('a paused socket buffers little, however often it resumes for one chunk', async () => {
  const { near, far, io } = await pair();
  io.read(() => near.pause());
  far.on('error', () => {}).write(Buffer.alloc(16 << 20));
  for (let round = 0; round < 10; round += 1) {
    await until('the stream is full', () => near.readableLength >= near.readableHighWaterMark || undefined);
    expect(near.readableLength).toBeLessThanOrEqual(128 << 10);
    await once(near.resume(), 'pause');
  }
});

test('a paused socket detects that the peer closed it', async () => {
  const { near, far, io, chunks } = await pair();
  io.read((chunk) => {
    chunks.push(chunk);
    near.pause();
  });
  far.end('last');
  await once(near, 'close');
  expect(String(chunks)).toBe('last');
});

test('queues the bytes that a full socket does not accept, and sends them in order', async () => {
  const { near, far, io, chunks } = await pair();
  const bytes = randomBytes(32 << 20);
  for (let at = 0; at < bytes.length; at += 1 << 15) io.write(bytes.subarray(at), 1 << 15);
  expect(near.writableLength).toBeGreaterThan(0);
  near.end();
  await once(
    far.on('data', (chunk: Buffer) => chunks.push(chunk)),
    'end',
  );
  expect(Buffer.concat(chunks).equals(bytes)).toBe(true);
});

test('a write after close never reaches a file that reuses the descriptor', async () => {
  const { near, io } = await pair();
  const file = path.join(temporaryFolder(), 'next');
  near.destroy();
  const descriptors = Array.from({ length: 20 }, () => fs.openSync(file, 'a'));
  io.write(Buffer.from('late'));
  for (const fd of descriptors) fs.closeSync(fd);
  expect(fs.readFileSync(file, 'utf8')).toBe('');
});
