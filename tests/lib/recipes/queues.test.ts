import { expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { Queue } from '@/lib/recipes/queue';
import { openStage } from '../../support/recipe-stage';
import { until } from '../../support/wait';

/** Ownership of queue items, on a real server. */

const text = (value: string): Buffer => Buffer.from(value);

test('a returned item cannot be finished, and a finished item cannot be returned', async () => {
  const stage = await openStage();
  const [a, b] = await Promise.all([stage.client(), stage.client()]);
  const ours = new Queue(a.client, '/queue');
  const theirs = new Queue(b.client, '/queue');
  await ours.put(text('1'));
  const first = await ours.take();
  await first.giveBack();
  const second = await theirs.take();
  expect(await first.done()).toBe(false);
  await first.giveBack();
  expect([await ours.size(), second.lost.aborted]).toEqual([1, false]);
  expect([await second.done(), await second.done()]).toEqual([true, true]);
  await second.giveBack();
  expect(await ours.size()).toBe(0);
});

test('a worker is notified when its claim is removed, and the next worker gets the item', async () => {
  const stage = await openStage();
  const [a, b] = await Promise.all([stage.client(), stage.client()]);
  const ours = new Queue(a.client, '/queue');
  const theirs = new Queue(b.client, '/queue');
  await ours.put(text('1'));
  const first = await ours.take();
  const [claim] = (await b.client.getChildren('/queue/claims')).value.children;
  await b.client.delete(`/queue/claims/${claim}`, -1);
  const second = await theirs.take();
  await until('it is reported', () => first.lost.aborted || undefined);
  expect([await first.done(), await ours.size(), await second.done()]).toEqual([false, 1, true]);
});

test('a worker gets the next item after the server deleted the queue’s container znodes', async () => {
  const stage = await openStage({ 'znode.container.checkIntervalMs': '50' });
  const [a, b] = await Promise.all([stage.client(), stage.client()]);
  const options = { parents: 'container' } as const;
  const queue = new Queue(a.client, '/jobs/mail', options);
  await queue.put(text('1'));
  expect(await (await queue.take()).done()).toBe(true);
  const next = queue.take();
  await until('they are gone', async () => (await b.client.exists('/jobs')).value === null || undefined);
  await new Queue(b.client, '/jobs/mail', options).put(text('2'));
  expect((await next).data.toString()).toBe('2');
});

test('items keep their order when sequence numbers overflow', async () => {
  const stage = await openStage();
  const { client } = await stage.client();
  const queue = new Queue(client, '/queue');
  await queue.put(text('0'));
  expect(await (await queue.take()).done()).toBe(true);
  // The sequence numbers that the server assigns around the overflow.
  const numbers = ['2147483646', '2147483647', '-2147483648', '2147483647', '-2147483647', '2147483647'];
  for (const [index, number] of numbers.entries())
    await client.create(
      `/queue/items/${9 - index}-item-${number}`,
      text(String(index)),
      openAcl,
      'persistent',
    );
  const taken: string[] = [];
  while ((await queue.size()) > 0) {
    const item = await queue.take();
    taken.push(item.data.toString());
    await item.done();
  }
  expect(taken.join('')).toBe('012345');
});
