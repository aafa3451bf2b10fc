import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { TlsGate } from '@/server/transport/tls-gate';

test('handshakes that wait for the server are not evicted, and are skipped if their client has left', async () => {
  const tasks: (() => void)[] = [];
  const hellos: number[][] = [];
  const gate = new TlsGate(
    {
      accept(socket, secured) {
        hellos.push([...socket.read()]);
        secured(socket);
      },
      close() {},
    },
    { timeoutMs: 60_000, plaintextError: null, waitingMax: 1, lane: { run: (task) => tasks.push(task) } },
    { warn: (sentence) => expect.unreachable(sentence) },
  );
  const server = createServer((socket) => gate.admit(socket, () => socket.destroy())).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const clients: Socket[] = [];
  for (const id of [1, 2, 3]) {
    clients.push(connect((server.address() as AddressInfo).port, '127.0.0.1').resume());
    clients.at(-1)!.write(Buffer.from([0x16, id]));
    await expect.poll(() => tasks.length).toBe(id);
  }
  await once(clients[1]!.end(), 'close');
  for (const task of tasks) task();
  expect(hellos).toEqual([
    [0x16, 1],
    [0x16, 3],
  ]);
  expect(gate.size).toBe(0);
});
