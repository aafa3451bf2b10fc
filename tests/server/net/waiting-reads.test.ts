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

test('the replies to reads that waited behind a write stay within unreadLimitInKb', async () => {
  const dir = await tempDir('waiting-reads');
  const server = await startInProcess(dir, { unreadLimitInKb: 4_096 });
  const connection = await RawConnection.open(server.port);
  onTestFinished(async () => {
    connection.destroy();
    await server.close();
    await removeDir(dir);
  });
  connection.write(handshake);
  await connection.next();
  const create = createRequest.encode({
    path: '/a',
    data: Buffer.alloc(100_000),
    acl: [...openAcl],
    flags: 0,
  });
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

  const unread = () => /it has (\d+) bytes unread/.exec(server.logged.join(''))?.[1];
  await expect.poll(unread, { timeout: 60_000 }).toBeDefined();
  expect(Number(unread())).toBeLessThan(5 << 20);
});
