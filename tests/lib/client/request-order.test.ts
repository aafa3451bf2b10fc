import { once } from 'node:events';
import { connect, createServer, type AddressInfo } from 'node:net';
import { pipeline } from 'node:stream';
import { setInterval } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { connectTo } from '../../support/connect';
import { startInProcess } from '../../support/in-process';
import { removeDir, tempDir } from '../../support/temp';

test('requests that wait for a connection are sent in the order in which they were made', async () => {
  const dir = await tempDir('request-order');
  const server = await startInProcess(dir);
  const gate = createServer({ pauseOnConnect: true }).listen(0, '127.0.0.1');
  await once(gate, 'listening');
  const client = connectTo((gate.address() as AddressInfo).port, { sessionTimeoutMs: 30_000 });
  try {
    const [socket] = await once(gate, 'connection');
    // Each waiting request checks its deadline on a timer of its own, so they must begin at different times.
    const creates = [];
    for await (const path of setInterval(40, '/n-'))
      if (creates.push(client.create(path, null, openAcl, 'persistentSequential')) === 10) break;
    pipeline(socket, connect(server.port, '127.0.0.1'), socket, () => {});
    const paths = (await Promise.all(creates)).map(({ value }) => value.path);
    expect(paths).toEqual(paths.toSorted());
  } finally {
    await client.close();
    gate.close();
    await server.close();
    await removeDir(dir);
  }
});
