// A member creates the znode of a lock and fails before it replies. It returns after more than 1.5 session timeouts. The client may
// have a new session by then. It must not hold the lock through a znode of the old session, which soon expires.
import {
  check,
  client,
  kit,
  member,
  openAcl,
  see,
  sleep,
  takeTurns,
  until,
  wrong,
} from './support/check.mjs';
import { wire } from './support/wire.mjs';

await check('one client at a time holds the lock after an outage while its znode was made', async () => {
  const port = 37115;
  const wirePort = 37117;
  const settings = { tickTime: 1000 };
  const sessionTimeoutMs = 4_000;
  const server = await member(port, settings);
  const line = wire(wirePort, port);
  const a = await client(wirePort, { sessionTimeoutMs });
  const eye = await client(port);
  await eye.create('/lock', null, openAcl, 'persistent');

  line.losesNextWrite = true;
  const first = see(new kit.Lock(a, '/lock').acquire());
  await until(async () => (await eye.getChildren('/lock')).value.children.length === 1);
  eye.close();
  await sleep(200);
  line.refuses = true;
  await server.stop();
  line.cut();
  await sleep(1.5 * sessionTimeoutMs + 500);

  // The member returns when the client dials next, so its sessions have their whole timeout left.
  let back;
  line.gate = new Promise((resolve) => (back = resolve));
  Object.assign(line, { refuses: false, losesNextWrite: false, losesAnswers: false });
  const dialled = line.dialled;
  await until(() => line.dialled > dialled, 17_000);
  await member(port, { ...settings, again: true });
  line.gate = null;
  back();

  if (!(await until(() => first.state !== 'pending')))
    wrong('the lock still waits 20 s after the member returned');
  const second = see(new kit.Lock(await client(port), '/lock').acquire());
  await takeTurns([first, second], { keepMs: 8_000, withinMs: 15_000 });
  if (second.state !== 'resolved') wrong('the next client was refused the lock');
});
