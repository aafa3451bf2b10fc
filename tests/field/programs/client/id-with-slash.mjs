// A service joins a group by its address, such as http://shop-1:8080/api. The library may refuse the id or write it another way.
// It must not wait forever, and it must not flood the member with requests.
import { check, client, kit, member, see, sleep, until, wrong } from './support/check.mjs';
import { wire } from './support/wire.mjs';

await check('an id with a slash is taken or refused', async () => {
  const port = 46348;
  const wirePort = 46349;
  await member(port);
  const line = wire(wirePort, port);
  const faults = [];
  const id = 'http://shop-1:8080/api';
  const calls = {
    Group: (a) => new kit.Group(a, '/shops').join(id, Buffer.from('x')),
    registerInstance: (a) => kit.registerInstance(a, '/balanced', { id, address: 'shop-1:8080', weight: 1 }),
    DoubleBarrier: (a) => new kit.DoubleBarrier(a, '/barrier', id, 1).enter(),
  };
  for (const [name, call] of Object.entries(calls)) {
    const a = await client(wirePort);
    const before = line.requests;
    const joined = see(call(a));
    await until(() => joined.state !== 'pending', 3_000);
    if (joined.state === 'pending')
      faults.push(`${name} waits and sent ${line.requests - before} requests in 3 s`);
    line.cut();
    await sleep(100);
  }
  if (faults.length > 0) wrong(faults.join('; '));
});
