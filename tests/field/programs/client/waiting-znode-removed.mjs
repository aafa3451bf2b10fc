// An operator removes the znode of a client that waits for a lock. The client must not take the lock beside another one.
// It may be refused, or wait again with a new znode.
import { check, client, kit, member, see, takeTurns, until, wrong } from './support/check.mjs';

await check('one client at a time holds the lock after a waiting znode was removed', async () => {
  const port = 37101;
  await member(port);
  const [a, b, c, operator] = await Promise.all([1, 2, 3, 4].map(() => client(port)));
  const queue = async () => (await operator.getChildren('/lock')).value.children;

  const first = await new kit.Lock(a, '/lock').acquire();
  const before = await queue();
  const second = see(new kit.Lock(b, '/lock').acquire());
  await until(async () => (await queue()).length === 2);
  const removed = (await queue()).find((name) => !before.includes(name));
  const third = see(new kit.Lock(c, '/lock').acquire());
  await until(async () => (await queue()).length === 3);

  await operator.delete(`/lock/${removed}`, -1);
  await first.release();
  await takeTurns([second, third]);
  if (third.state !== 'resolved') wrong('the client behind the removed znode was refused the lock');
});
