// The reply to one read of a waiting lock takes 6 s, as when a disk or a virtual machine stalls. The lock is released meanwhile. The
// waiting client must get it, and so must the next one.
import { check, client, kit, member, see, sleep, takeTurns, until, wrong } from './support/check.mjs';
import { wire } from './support/wire.mjs';

await check('a waiting client gets the lock after an answer that came late', async () => {
  const port = 37107;
  const wirePort = 37109;
  await member(port);
  const line = wire(wirePort, port);
  const options = { sessionTimeoutMs: 30_000 };
  const a = await client(port, options);
  const b = await client(wirePort, options);
  const c = await client(port, options);
  const waiting = async (count) => (await a.getChildren('/lock')).value.children.length === count;

  const first = await new kit.Lock(a, '/lock').acquire();
  const second = see(new kit.Lock(b, '/lock').acquire());
  await until(() => waiting(2));
  const third = see(new kit.Lock(c, '/lock').acquire());
  await until(() => waiting(3));
  await sleep(300);

  // The wire holds the event of the release, then the answers to five reads of B's own program.
  line.hold();
  await first.release();
  await until(() => line.held.length > 0);
  for (let n = 0; n < 5; n += 1) b.getData('/').catch(() => undefined);
  await until(() => line.held.length > 5);
  // The event passes. The lock reads again, and only that reply is late.
  const asked = line.requests;
  line.pass(1);
  await until(() => line.requests > asked, 2_000);
  line.pass(5);
  await sleep(6_000);
  line.open();

  await takeTurns([second, third], { withinMs: 25_000, keepMs: 200 });
  if (third.state !== 'resolved') wrong('the client behind was refused the lock');
});
