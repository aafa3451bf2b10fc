import type { Packet } from 'node-zookeeper-client/lib/ConnectionManager.js';
import { describe, expect, onTestFinished, test } from 'vitest';
import { Trials } from '@/lib/client/trials';
import { openAcl } from '@/lib/protocol/data';
import { errorCodes } from '@/lib/protocol/errors';
import { ops } from '@/lib/protocol/ops';
import { connectTo } from '../../support/connect';
import { startInProcess } from '../../support/in-process';
import { startTcpProxy } from '../../support/tcp-proxy';
import { removeDir, tempDir } from '../../support/temp';

/** A request for an operation that the member was assumed to support, so several were sent at once. */
const sent = (): Packet =>
  ({
    request: { header: { xid: 1, type: ops.whoAmI.code } },
    callback: () => undefined,
  }) as unknown as Packet;

test.each([
  ['stays open', (trials: Trials) => trials.deliverRefusals()],
  ['ends', (trials: Trials) => trials.ended(true, 'zk1:2181')?.deliver()],
])('answers all pipelined requests that a member rejects when the connection %s', (_, follow) => {
  const learned: unknown[] = [];
  const trials = new Trials({
    knows: () => 'has',
    learn: (code, has) => void learned.push([code, has]),
    ping: () => undefined,
  });
  const answered: string[] = [];
  for (const caller of ['first', 'second'])
    trials.answered(sent(), errorCodes.UNIMPLEMENTED, () => void answered.push(caller));
  expect(answered).toEqual([]);
  follow(trials);
  expect(answered).toEqual(['first', 'second']);
  expect(learned).toEqual(Array(2).fill([ops.whoAmI.code, false]));
});

describe('a member of an unknown release closes the connection without a reply', () => {
  /** Cuts the connection at that many requests for a watch. */
  async function connect(cuts: number) {
    const dir = await tempDir('trials');
    const server = await startInProcess(dir, { forceSync: 'no' });
    const proxy = await startTcpProxy(server.port);
    const requests = { count: 0 };
    proxy.onFrame((frame) => {
      if (frame.readInt32BE(4) === ops.addWatch.code && (requests.count += 1) <= cuts) proxy.cut();
    });
    const client = connectTo(proxy.port);
    onTestFinished(async () => {
      await client.close();
      await Promise.all([proxy.stop(), server.close()]);
      await removeDir(dir);
    });
    await client.exists('/');
    return { client, requests };
  }

  test('once: the request is repeated before later ones, and succeeds', async () => {
    const { client } = await connect(1);
    const events: string[] = [];
    client.onWatch(({ path }) => events.push(path));
    await Promise.all([
      client.addWatch('/', 'persistentRecursive'),
      client.create('/later', null, openAcl, 'persistent'),
    ]);
    expect([events, client.lacks('addWatch')]).toEqual([['/later'], false]);
  });

  test('twice: the operation counts as unsupported, and later requests succeed', async () => {
    const { client, requests } = await connect(Infinity);
    const refused = () =>
      expect(client.addWatch('/', 'persistent')).rejects.toMatchObject({ code: 'UNIMPLEMENTED' });
    await Promise.all([refused(), client.create('/later', null, openAcl, 'persistent')]);
    await refused();
    expect([requests.count, client.lacks('addWatch')]).toEqual([2, true]);
  });
});
