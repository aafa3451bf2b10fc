import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { ops } from '@/lib/protocol/ops';
import { createRequest, existsRequest } from '@/lib/protocol/proto';
import { Inflow, pollEveryMs, ReadBatcher, type PolledSocket } from '@/server/net/read-batcher';
import { Random } from '@/tests/sim/random';
import { handshake, request } from '@/tests/support/client-frames';
import { startInProcess } from '@/tests/support/in-process';
import { RawConnection } from '@/tests/support/raw-connection';
import { removeDir, tempDir } from '@/tests/support/temp';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] }));
afterEach(() => void vi.useRealTimers());

const stepsPerMs = 5;

/** A client that sends at random times while fewer than `window` requests are unanswered. A read answers them. */
class ModelClient implements PolledSocket {
  readonly inflow = new Inflow(this);
  answered = 0;
  reads = 0;
  polls = 0;
  isPolled = false;
  private unread = 0;

  constructor(
    private readonly model: Model,
    public perMs: number,
    public window: number,
  ) {}

  step(): void {
    for (let attempt = 0; attempt < 2; attempt += 1)
      if (this.unread < this.window && this.model.random.chance(this.perMs / stepsPerMs / 2))
        this.unread += 1;
    if (!this.isPolled) this.read();
  }

  private read(): void {
    const { unread, model } = this;
    if (unread === 0) return;
    this.unread = 0;
    this.answered += unread;
    this.reads += 1;
    model.batcher.noteRead(this.inflow, unread, false, model.nowMs);
  }

  startPolling(): boolean {
    return (this.isPolled = true);
  }

  poll(): boolean {
    this.polls += 1;
    this.read();
    return true;
  }

  stopPolling(): void {
    this.isPolled = false;
  }
}

class Model {
  nowMs = 0;
  readonly random = new Random(1);
  readonly batcher = new ReadBatcher({ wallMs: () => this.nowMs, monotonicMs: () => this.nowMs });
  private readonly clients: ModelClient[] = [];

  add(count: number, perMs: number, window: number): ModelClient[] {
    const added = Array.from({ length: count }, () => new ModelClient(this, perMs, window));
    this.clients.push(...added);
    return added;
  }

  run(ms: number): void {
    for (const endMs = this.nowMs + ms; this.nowMs < endMs;) {
      for (let step = 0; step < stepsPerMs; step += 1) for (const client of this.clients) client.step();
      this.nowMs += 1;
      vi.advanceTimersByTime(1);
    }
  }
}

const total = (clients: readonly ModelClient[], field: 'answered' | 'reads' | 'polls'): number =>
  clients.reduce((sum, client) => sum + client[field], 0);

test('deep pipelines share reads and keep their rate, and clients that wait for each reply are never polled', () => {
  const model = new Model();
  const deep = model.add(8, 2, 64);
  const others = [...model.add(2, 2, 1), ...model.add(2, 0.1, 64)];
  model.run(3_000);
  expect(total(deep, 'answered') / total(deep, 'reads')).toBeGreaterThan(2.5);
  expect(total(deep, 'answered')).toBeGreaterThan(0.98 * 8 * 2 * 3_000);
  expect(total(others, 'polls')).toBe(0);
});

test('a server that is not busy polls no client', () => {
  const model = new Model();
  const deep = model.add(2, 1.5, 64);
  model.run(1_000);
  expect(total(deep, 'polls')).toBe(0);
});

test.each([2, 4, 8])('clients with at most %i outstanding requests keep their rate', (window) => {
  const model = new Model();
  const shallow = model.add(3, 4, window);
  model.run(3_000);
  expect(total(shallow, 'polls')).toBeGreaterThan(0);
  expect(total(shallow, 'answered')).toBeGreaterThan(0.95 * 3 * 4 * 3_000);
});

test('a client that stops pipelining is released soon, and an idle server has no timer', () => {
  const model = new Model();
  const deep = model.add(4, 4, 64);
  model.run(200);
  const client = deep.find(({ isPolled }) => isPolled)!;
  client.window = 1;
  model.run(10 * pollEveryMs);
  expect(client.isPolled).toBe(false);
  for (const one of deep) one.perMs = 0;
  model.run(10 * pollEveryMs);
  expect(vi.getTimerCount()).toBe(0);
});

/** Starts a real server with a stopped clock, and sends it a survey's worth of pipelined requests. */
async function busyServer(readBatching: boolean) {
  const dir = await tempDir('read-batcher');
  let nowMs = 0;
  const clock = { wallMs: () => Date.now(), monotonicMs: () => nowMs };
  const server = await startInProcess(dir, { readBatching: readBatching ? 'true' : null }, {}, clock);
  const [busy, lone] = [await RawConnection.open(server.port), await RawConnection.open(server.port)];
  onTestFinished(async () => {
    for (const connection of [busy, lone]) connection.destroy();
    await server.close();
    await removeDir(dir);
  });
  for (const connection of [busy, lone]) {
    connection.write(handshake);
    await connection.next();
  }
  const ping = request(-2, ops.ping.code);
  for (let pair = 1; pair <= 105; pair += 1) {
    if (pair === 105) nowMs = 40;
    busy.write(Buffer.concat([ping, ping]));
    await busy.next();
    await busy.next();
  }
  return { busy, lone };
}

const create = (xid: number, path: string): Buffer =>
  request(xid, ops.create.code, createRequest.encode({ path, data: null, acl: [...openAcl], flags: 0 }));
const exists = (xid: number, path: string): Buffer =>
  request(xid, ops.exists.code, existsRequest.encode({ path, watch: false }));

async function nextReply(connection: RawConnection): Promise<{ xid: number; err: number }> {
  const reply = (await connection.next())!;
  return { xid: reply.readInt32BE(0), err: reply.readInt32BE(12) };
}

test('a lone write does not wait for the poll, and polled requests are answered in order', async () => {
  const { busy, lone } = await busyServer(true);
  busy.write(Buffer.concat([create(1, '/lone/child'), exists(2, '/lone/child')]));
  lone.write(create(1, '/lone'));
  expect(await nextReply(lone)).toEqual({ xid: 1, err: 0 });
  vi.advanceTimersByTime(pollEveryMs);
  // The child's create succeeds only because it was read after its parent's.
  expect(await nextReply(busy)).toEqual({ xid: 1, err: 0 });
  expect(await nextReply(busy)).toEqual({ xid: 2, err: 0 });
});

test('by default, a pipelining client does not wait for a poll', async () => {
  const { busy } = await busyServer(false);
  busy.write(create(1, '/busy'));
  expect(await nextReply(busy)).toEqual({ xid: 1, err: 0 });
});
