import { expect, onTestFinished, test } from 'vitest';
import { JuteWriter } from '@/lib/jute/writer';
import { openAcl } from '@/lib/protocol/data';
import { writeMultiEnd, writePartHeader } from '@/lib/protocol/multi';
import { ops } from '@/lib/protocol/ops';
import { createRequest, getDataRequest } from '@/lib/protocol/proto';
import { handshake, request } from '@/tests/support/client-frames';
import { startInProcess } from '@/tests/support/in-process';
import { RawConnection } from '@/tests/support/raw-connection';
import { removeDir, tempDir } from '@/tests/support/temp';

/** The clock is stopped, so that requests which arrive together are handled in one event. */
async function start(monotonicMs = () => 0) {
  const dir = await tempDir('waiting-reads');
  const server = await startInProcess(
    dir,
    { unreadLimitInKb: 4_096, tickTime: 20 },
    {},
    { wallMs: Date.now, monotonicMs },
  );
  const connection = await RawConnection.open(server.port);
  onTestFinished(async () => {
    connection.destroy();
    await server.close();
    await removeDir(dir);
  });
  connection.write(handshake);
  await connection.next();
  return { server, connection };
}

const create = createRequest.encode({
  path: '/a',
  data: Buffer.alloc(100_000),
  acl: [...openAcl],
  flags: 0,
});

test('large reads behind a write are answered as fast as the client takes them', async () => {
  const { connection } = await start();
  connection.write(request(1, ops.create.code, create));
  await connection.next();
  const reads = new JuteWriter();
  for (let count = 0; count < 8; count += 1) {
    writePartHeader(reads, ops.getData.code, -1);
    getDataRequest.write(reads, { path: '/a', watch: false });
  }
  writeMultiEnd(reads);
  // A few kilobytes of requests that arrive together and produce 40 MB of replies. The create fails, but only after it
  // is logged.
  const multiReads = Array.from({ length: 50 }, (_, at) => request(at + 3, ops.multiRead.code, reads.copy()));
  const again = createRequest.encode({ path: '/a', data: null, acl: [...openAcl], flags: 0 });
  connection.write(Buffer.concat([request(2, ops.create.code, again), ...multiReads]));

  for (let xid = 2; xid < 53; xid += 1) expect((await connection.next())?.readInt32BE(0)).toBe(xid);
});

test('the replies to reads that become large only through the write stay within unreadLimitInKb', async () => {
  const { server, connection } = await start();
  const read = getDataRequest.encode({ path: '/a', watch: false });
  const reads = Array.from({ length: 120 }, (_, at) => request(at + 2, ops.getData.code, read));
  const large = createRequest.encode({
    path: '/a',
    data: Buffer.alloc(300_000),
    acl: [...openAcl],
    flags: 0,
  });
  connection.write(Buffer.concat([request(1, ops.create.code, large), ...reads]));

  const unread = () => /it has (\d+) bytes unread/.exec(server.logged.join(''))?.[1];
  await expect.poll(unread, { timeout: 60_000 }).toBeDefined();
  expect(Number(unread())).toBeLessThan(5 << 20);
});

test('a client that leaves its replies unread keeps its session for as long as it pings', async () => {
  let nowMs = 0;
  const { server, connection } = await start(() => nowMs);
  connection.write(request(1, ops.create.code, create));
  await connection.next();
  connection.socket.pause();
  const read = request(2, ops.getData.code, getDataRequest.encode({ path: '/a', watch: false }));
  connection.write(Buffer.concat(Array.from({ length: 400 }, () => read)));
  const onlyWrites = 4;
  await expect.poll(() => [...server.view.connections('plain')][0]!.interestOps).toBe(onlyWrites);
  const session = [...server.database.sessions.all()][0]!;
  for (let count = 0; count < 4; count += 1) {
    nowMs += session.timeoutMs / 2;
    connection.write(request(-2, ops.ping.code));
    await expect.poll(() => session.expiresAtMs).toBeGreaterThan(nowMs + session.timeoutMs);
  }
  nowMs += 2 * session.timeoutMs;
  await expect.poll(() => server.view.sessionCount()).toBe(0);
});
