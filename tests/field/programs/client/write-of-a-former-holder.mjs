// The session of a lock's holder expires. The client does not know it yet, and writes to the protected znode. That write must fail,
// because another client holds the lock when the next session begins.
import { check, client, expire, kit, member, openAcl, see, until, wrong } from './support/check.mjs';

await check('a write of an expired session is not sent in the next one', async () => {
  const port = 37123;
  await member(port);
  const a = await client(port);
  const b = await client(port);
  await a.create('/protected', null, openAcl, 'persistent');
  const held = await new kit.Lock(a, '/lock').acquire();
  const next = see(new kit.Lock(b, '/lock').acquire());

  let write = null;
  a.onStatus(({ state }) => {
    if (state === 'connected' || write !== null || held.lost.aborted) return;
    write = see(a.setData('/protected', Buffer.from('A'), -1));
  });
  await expire(port, a);
  if (!(await until(() => next.state === 'resolved'))) wrong('the next client did not get the lock');
  await b.setData('/protected', Buffer.from('B'), -1);
  await until(() => write === null || write.state !== 'pending', 10_000);
  // Longer than the client keeps a request for a later connection.
  await until(async () => (await b.getData('/protected')).value.stat.version > 1, 4_000);
  const { data, stat } = (await b.getData('/protected')).value;
  if (stat.version > 1)
    wrong(`the former holder wrote while another client held the lock; the znode says ${data}`);
});
