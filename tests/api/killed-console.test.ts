import { expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { opName } from '@/lib/protocol/ops';
import { changeKinds, lastChange, takeBack, treeOf } from '../support/change-kinds';
import { connectTo } from '../support/connect';
import { apiCallerOf, startConsole } from '../support/console';
import { startMember } from '../support/member';
import { startTcpProxy } from '../support/tcp-proxy';
import { until } from '../support/wait';

/** Kills the console while it waits for the reply to a change, or before the request reaches the member. */

test('after a kill, the history shows the outcome of each change, and undo restores the old state', async () => {
  const member = await startMember('zoodeck');
  const client = connectTo(member.port);
  const cases = await Promise.all(
    Object.entries(changeKinds).flatMap(([name, kind]) =>
      (['request', 'answer'] as const).map(async (lost) => {
        const id = `${name}-${lost}`;
        return { id, root: `/${id}`, kind, lost, proxy: await startTcpProxy(member.port) };
      }),
    ),
  );
  const clusters = cases.map(({ id, proxy }) => `  - { id: ${id}, connect: '127.0.0.1:${proxy.port}' }`);
  const running = await startConsole({ config: `clusters:\n${clusters.join('\n')}\n` });
  const isOpen = (id: string, root: string) =>
    until(`${id} is open`, async () =>
      (await apiCallerOf(running, id)('GET', `node?path=${root}`)).status === 200 ? true : undefined,
    );

  const before = new Map<string, string[]>();
  const waiting = new Set(cases.map(({ id }) => id));
  for (const { id, root, kind, lost, proxy } of cases) {
    await client.create(root, null, openAcl, 'persistent');
    await client.create(`${root}/value`, Buffer.from('old'), openAcl, 'persistent');
    before.set(id, await treeOf(client, root));
    await isOpen(id, root);
    proxy.onFrame((frame) => {
      if (!waiting.has(id)) return;
      if (frame.length < 8 || frame.readInt32BE(0) <= 0 || opName(frame.readInt32BE(4)) !== kind.op) return;
      if (lost === 'request') proxy.hang(true);
      else proxy.swallowReplies(true);
      waiting.delete(id);
    });
    // This request never gets a reply.
    kind.make(apiCallerOf(running, id), root).catch(() => undefined);
  }
  await until('all changes are sent', () => (waiting.size === 0 ? true : undefined));
  await until('those that arrive are made', async () => {
    const trees = await Promise.all(
      cases.filter(({ lost }) => lost === 'answer').map(({ root }) => treeOf(client, root)),
    );
    return trees.every((tree) => ![...before.values()].some((one) => one.join() === tree.join()))
      ? true
      : undefined;
  });
  await running.killAndRestart();

  for (const { id, root, lost, proxy } of cases) {
    proxy.cut();
    proxy.hang(false);
    proxy.swallowReplies(false);
    const ask = apiCallerOf(running, id);
    await isOpen(id, root);
    const change = await until(`${id} is settled`, async () => {
      const last = await lastChange(ask, root);
      return last?.outcome === 'unknown' ? undefined : last;
    });
    expect(`${id} ${change.outcome}`).toBe(`${id} ${lost === 'answer' ? 'done' : 'failed'}`);
    if (lost === 'answer') await takeBack(ask, change);
    expect(await treeOf(client, root), id).toEqual(before.get(id));
    await proxy.stop();
  }
  await client.close();
  await running.stop();
  await member.stop();
});
