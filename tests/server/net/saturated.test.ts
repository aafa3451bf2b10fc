import { expect, onTestFinished, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { ops } from '@/lib/protocol/ops';
import { createFlags, createRequest, getDataRequest, setDataRequest, xids } from '@/lib/protocol/proto';
import { Random } from '@/tests/sim/random';
import { handshake, request } from '@/tests/support/client-frames';
import { startInProcess } from '@/tests/support/in-process';
import { RawConnection } from '@/tests/support/raw-connection';
import { removeDir, tempDir } from '@/tests/support/temp';

const neverMs = 1_000_000_000;
const range = (count: number): number[] => [...Array(count).keys()];
const create = (path: string, flags = 0): Buffer =>
  request(
    1,
    ops.create.code,
    createRequest.encode({ path, data: Buffer.alloc(4), acl: [...openAcl], flags }),
  );
const get = (xid: number, path: string, watch = false): Buffer =>
  request(xid, ops.getData.code, getDataRequest.encode({ path, watch }));

/** The value begins with the xid. */
function set(xid: number, path: string, bytes = 4): Buffer {
  const data = Buffer.alloc(bytes);
  data.writeInt32BE(xid);
  return request(xid, ops.setData.code, setDataRequest.encode({ path, data, version: -1 }));
}

/** Starts a server whose clock jumps with every reading, so that its time budgets run out at once. */
async function saturated(settings = {}, stepMs = (): number => 11) {
  const dir = await tempDir('saturated');
  let nowMs = 0;
  const clock = { wallMs: () => Date.now(), monotonicMs: () => (nowMs += stepMs()) };
  const timeouts = {
    minSessionTimeout: neverMs,
    maxSessionTimeout: neverMs,
    'nio.sessionlessCnxnTimeout': neverMs,
  };
  const server = await startInProcess(dir, { ...timeouts, ...settings }, {}, clock);
  onTestFinished(async () => {
    await server.close();
    await removeDir(dir);
  });
  const session = async (...first: Buffer[]): Promise<RawConnection> => {
    const connection = await RawConnection.open(server.port);
    for (const frame of [handshake, ...first]) {
      connection.write(frame);
      await connection.next();
    }
    return connection;
  };
  return { server, session };
}

test.each([
  { seed: 1, settings: {} },
  { seed: 2, settings: { globalOutstandingLimit: 5 } },
  { seed: 3, settings: { request_throttle_max_requests: 3 } },
])('each read shows the last write of its session, in order, with $settings', async ({ seed, settings }) => {
  const random = new Random(seed);
  const steps = new Random(seed);
  const { session } = await saturated(settings, () => (steps.chance(0.2) ? 11 : 0));
  const work = range(6).map(async (at) => {
    const writes = range(150).map(() => random.chance(0.3));
    const frames = writes.map((isWrite, xid) =>
      isWrite ? set(xid, `/${at}`, random.chance(0.1) ? 70_000 : 4) : get(xid, `/${at}`),
    );
    const connection = await session(create(`/${at}`));
    for (const frame of frames) connection.write(frame);
    let written = 0;
    for (const [xid, isWrite] of writes.entries()) {
      const reply = (await connection.next())!;
      expect([reply.readInt32BE(0), reply.readInt32BE(12)]).toEqual([xid, 0]);
      if (isWrite) written = xid;
      else expect(reply.readInt32BE(20)).toBe(written);
    }
  });
  await Promise.all(work);
});

test('a ping and a new connection do not wait for a round of the readers', async () => {
  const { server, session } = await saturated();
  const [idle, ...readers] = await Promise.all(range(101).map(() => session()));
  const reads = (): number => readers.reduce((sum, { framesReceived }) => sum + framesReceived - 1, 0);
  for (const reader of readers) reader.write(Buffer.concat(range(100).map((xid) => get(xid, '/'))));
  idle!.write(request(xids.ping, ops.ping.code));
  await idle!.next();
  expect(reads()).toBeLessThan(10);
  await Promise.all(range(200).map(() => RawConnection.open(server.port)));
  while (server.view.connectionCount() < 301) await new Promise(setImmediate);
  expect(reads()).toBeLessThan(100);
});

test('the requests of a client that disconnects while they wait are still handled', async () => {
  const { server, session } = await saturated();
  const leaving = await session(create('/lock', createFlags.ephemeral));
  leaving.socket.end(
    Buffer.concat([
      ...range(100).map((xid) => get(xid, '/')),
      create('/last'),
      request(2, ops.closeSession.code),
    ]),
  );
  await expect.poll(() => [server.view.sessionCount(), server.view.connectionCount()]).toEqual([0, 0]);
  expect(server.view.ephemeralsCount()).toBe(0);
  expect(server.database.tree.nodes.find('/last')).toBeGreaterThan(0);
});

test('each of many watchers gets the event before it reads the new value', async () => {
  const { session } = await saturated();
  const writer = await session(create('/config'));
  const watchers = await Promise.all(range(400).map(() => session(get(1, '/config', true))));
  writer.write(set(7, '/config'));
  await writer.next();
  for (const watcher of watchers) watcher.write(get(2, '/config'));
  for (const watcher of watchers) {
    expect((await watcher.next())!.readInt32BE(0)).toBe(xids.notification);
    expect((await watcher.next())!.readInt32BE(20)).toBe(7);
  }
});
