// The parents of a queue and a lock are containers. The members remove them while they are empty and a worker waits. The worker must
// still get the next item, and the next lock must work.
import { check, client, kit, member, see, sleep, until, wrong } from './support/check.mjs';

await check('a worker gets its item after the members removed the queue’s containers', async () => {
  const port = 46336;
  await member(port, { flags: '-Dznode.container.checkIntervalMs=500' });
  const worker = await client(port);
  const maker = await client(port);
  const options = { parents: 'container' };
  const queue = (of) => new kit.Queue(of, '/jobs/mail', options);
  // The queue was used once, so its containers can be removed.
  await queue(maker).put(Buffer.from('1'));
  await (await queue(worker).take()).done();
  const next = see(queue(worker).take());
  await (await new kit.Lock(maker, '/locks/mail', options).acquire()).release();
  const gone = async () =>
    (await maker.exists('/jobs/mail/items')).value === null && (await maker.exists('/locks')).value === null;
  if (!(await until(gone, 20_000))) wrong('the members removed no container within 20 s (the setup failed)');
  await sleep(500);
  const put = see(queue(maker).put(Buffer.from('2')));
  if (!(await until(() => put.state !== 'pending', 6_000))) wrong('the item could not be put');
  if (put.state === 'rejected') wrong(`the item could not be put: ${put.error.message}`);
  if (!(await until(() => next.state !== 'pending', 8_000)))
    wrong('the worker waits although there is an item');
  if (next.state === 'rejected') wrong(`the worker's wait ended: ${next.error.message}`);
  const lock = see(new kit.Lock(worker, '/locks/mail', options).acquire());
  if (!(await until(() => lock.state === 'resolved', 6_000))) wrong('the lock cannot be taken again');
});
