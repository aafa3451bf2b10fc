// The network of clients that hold locks drops all packets. Each holder must learn that its lock may be lost before the next client
// gets the lock.
import { check, client, kit, member, sleep, until, wrong } from './support/check.mjs';
import { wire } from './support/wire.mjs';

await check('holders learn that a lock may be lost before others get it', async () => {
  const port = 37119;
  const wirePort = 37121;
  await member(port, { tickTime: 500, settings: ['maxSessionTimeout=60000'] });
  const line = wire(wirePort, port);
  line.delayMs = 30; // like a link between two data centres
  const options = { sessionTimeoutMs: 18_000 };
  const locks = [];
  for (let n = 0; n < 4; n += 1) {
    const lock = { wasLostFirst: null };
    const held = await new kit.Lock(await client(wirePort, options), `/lock${n}`).acquire();
    const next = new kit.Lock(await client(port, options), `/lock${n}`).acquire();
    next.then(
      () => (lock.wasLostFirst = held.lost.aborted),
      () => undefined,
    );
    locks.push(lock);
    await sleep(170);
  }
  await sleep(6_500); // every client sent a ping
  line.isSilent = true;
  if (!(await until(() => locks.every(({ wasLostFirst }) => wasLostFirst !== null), 26_000)))
    wrong('a lock stays with a client that is gone');
  const late = locks.filter(({ wasLostFirst }) => !wasLostFirst);
  if (late.length > 0)
    wrong(`${late.length} of ${locks.length} holders did not know it when another client got the lock`);
});
