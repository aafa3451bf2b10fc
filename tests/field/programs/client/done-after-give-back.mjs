// A worker gives an item back because its time is up, and another worker takes it. Then the first one calls `done` after all.
// It has no claim any more, so `done` must be false, and the item stays with the second worker.
import { check, client, kit, member, wrong } from './support/check.mjs';

await check('done is false for an item that was given back', async () => {
  const port = 46343;
  await member(port);
  const a = await client(port);
  const b = await client(port);
  const queue = new kit.Queue(a, '/mails');
  await queue.put(Buffer.from('hello'));
  const first = await queue.take();
  await first.giveBack();
  const second = await new kit.Queue(b, '/mails').take();
  const isDone = await first.done();
  const left = await queue.size();
  if (isDone || left === 0)
    wrong(
      `done() of the first worker was ${isDone}, ${left} items are left; the second one still works, its item says lost=${second.lost.aborted}`,
    );
});
