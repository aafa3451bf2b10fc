import { expect, onTestFinished, test, vi } from 'vitest';
import { ProtocolRequest } from '@/lib/client/protocol-request';
import { WatchRegistry } from '@/lib/client/watch-registry';
import { ops } from '@/lib/protocol/ops';
import { eventTypes, replyHeaderBytes } from '@/lib/protocol/proto';
import { openStage } from '../../support/recipe-stage';
import { expectLinear } from '../../support/work';

test('a backlog of requests is sent through a full socket and answered in linear work', async () => {
  const { client } = await (await openStage()).client();
  await client.exists('/');
  const connection = client.connectionManager;
  const socket = connection.socket!;
  const write = vi.spyOn(socket, 'write').mockReturnValue(false);
  onTestFinished(() => write.mockRestore());
  let answers = 0;
  expectLinear(200, (length) => () => {
    const requests = Array.from({ length }, () => new ProtocolRequest(ops.exists.code, null));
    const callback = (error: Error | null) => void (answers += error === null ? 1 : 0);
    connection.queueAll(requests.map((request) => ({ request, callback })));
    for (let sent = 1; sent < length; sent += 1) socket.emit('drain');
    for (const { header } of requests) {
      const reply = Buffer.alloc(4 + replyHeaderBytes);
      reply.writeInt32BE(replyHeaderBytes);
      reply.writeInt32BE(header.xid, 4);
      socket.emit('data', reply);
    }
  });
  expect(answers).toBe(2_200);
});

test('many owners share and release one watch in linear work', () => {
  expectLinear(200, (length) => () => {
    const watches = new WatchRegistry();
    const owners = Array.from({ length }, () => ({}));
    for (const owner of owners) watches.add('data', '/a', owner);
    expect(owners.flatMap((owner) => watches.release(owner, '/a'))).toEqual(['data']);
  });
});

test('watches are restored and fired in linear work', () => {
  expectLinear(2_000, (count) => () => {
    const watches = new WatchRegistry();
    for (let index = 0; index < count; index += 1) watches.add('data', `/watched-${index}`);
    watches.frames(1n);
    for (const { path } of watches.oneTime()) watches.fired(eventTypes.NodeDeleted, path);
  });
});

test('an event reaches only the listeners of its subtrees, in the order in which they were added', async () => {
  const { client } = await (await openStage()).client();
  const calls: string[] = [];
  const offs = ['/a', '/a/bc', '/', '/a/b', '/a/bc/d'].map((path) =>
    client.subscriptions.onWatchWithin(path, () => calls.push(path)),
  );
  client.onWatch(() => calls.push('all'));
  const callsFor = (path: string): string[] => {
    client.emit('watch', { type: 'NodeCreated', path, zxid: null });
    return calls.splice(0);
  };
  expect(callsFor('/a/bc')).toEqual(['/a', '/a/bc', '/', 'all']);
  expect(callsFor('/')).toEqual(['/', 'all']);
  for (const off of offs) off();
  expect(callsFor('/a/bc')).toEqual(['all']);
  client.removeAllListeners('watch');
  expect(callsFor('/a/bc')).toEqual([]);
});
