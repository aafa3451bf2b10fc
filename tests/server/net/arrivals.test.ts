import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { Readable } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { Arrivals } from '@/server/net/arrivals';
import { nodeLoop, PollTimes } from '@/server/runtime/poll-times';
import { until } from '@/tests/support/wait';

/** A connection on an event loop whose time and turns the test sets. It has read one chunk at time 0. */
function scene() {
  const loop = { nowMs: 0, turns: 0, idleMs: 0 };
  const polls = new PollTimes(
    { wallMs: () => 0, monotonicMs: () => loop.nowMs },
    { turns: () => loop.turns, idleMs: () => loop.idleMs },
  );
  const stream = new Readable({ highWaterMark: 2, read() {} });
  const replies = { lastResponseTimeMs: 0 };
  const arrivals = new Arrivals(stream, polls, replies);
  const read = (): number => arrivals.of(Buffer.alloc(1));
  const pass = (ms: number, turns = 1, idleMs = 0): void =>
    void Object.assign(loop, {
      nowMs: loop.nowMs + ms,
      turns: loop.turns + turns,
      idleMs: loop.idleMs + idleMs,
    });
  read();
  return { arrivals, stream, replies, read, pass };
}

test('input that wakes the loop has not waited, however long the loop worked before it slept', () => {
  const { read, pass } = scene();
  pass(500, 1, 0.01);
  expect(read()).toBe(500);
});

test('input that a busy loop finds arrived in the middle of the last turn', () => {
  const { read, pass } = scene();
  pass(100);
  expect(read()).toBe(50);
  pass(7, 0);
  expect(read()).toBe(50);
  pass(993, 10);
  expect(read()).toBe(1_050);
});

test('the work for a reply does not count again for the next request', () => {
  const { read, pass, replies } = scene();
  pass(100);
  replies.lastResponseTimeMs = 100;
  expect(read()).toBe(100);
});

test('a runtime that does not count turns reports the time of the read', () => {
  const { read, pass } = scene();
  pass(100, NaN);
  expect(read()).toBe(100);
});

test.each([
  { found: 'at once', turns: 1, idleMs: 0, arrivedMs: 505 },
  { found: 'after a sleep', turns: 1, idleMs: 5, arrivedMs: 1_010 },
  { found: 'some turns later', turns: 10, idleMs: 0, arrivedMs: 1_005 },
])('input of a socket that was left unread, found $found', ({ turns, idleMs, arrivedMs }) => {
  const { arrivals, read, pass } = scene();
  arrivals.stopped();
  pass(1_000, 101 - turns);
  arrivals.caughtUp();
  pass(10, turns, idleMs);
  expect(read()).toBe(arrivedMs);
});

test('chunks keep their times in a paused stream, and those behind a full one waited in the kernel', async () => {
  const { arrivals, stream, pass } = scene();
  const times: number[] = [];
  stream.pause().on('data', (chunk: Buffer) => times.push(arrivals.of(chunk)));
  for (const ms of [10, 10, 1_000]) {
    pass(ms, 1, 1);
    stream.push(Buffer.alloc(1));
  }
  stream.push(null);
  pass(5_000);
  await once(stream.resume(), 'end');
  expect(times).toEqual([10, 20, 520]);
});

test('a paused socket dates its input when it reads it', async () => {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const far = connect((server.address() as AddressInfo).port, '127.0.0.1');
  const [near] = (await once(server, 'connection')) as [Socket];
  server.close();
  onTestFinished(() => [near, far].forEach((socket) => socket.destroy()));
  let nowMs = 7;
  const polls = new PollTimes({ wallMs: () => 0, monotonicMs: () => nowMs });
  const arrivals = new Arrivals(near.pause(), polls, { lastResponseTimeMs: 0 });
  far.write('waits');
  await until('the stream has read', () => near.readableLength > 0 || undefined);
  nowMs = 1_000;
  const [chunk] = (await once(near.resume(), 'data')) as [Buffer];
  expect(arrivals.of(chunk)).toBe(7);
});

test('Node counts the turns of its loop, and no idle time while it has work', async () => {
  await nextTurn();
  const turns = nodeLoop.turns();
  const idleMs = nodeLoop.idleMs();
  for (let turn = 0; turn < 3; turn += 1) await nextTurn();
  expect([nodeLoop.turns(), nodeLoop.idleMs()]).toEqual([turns + 3, idleMs]);
});
