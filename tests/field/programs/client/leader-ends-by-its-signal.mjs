// A leader sleeps with node:timers/promises and its signal. Its session expires, so the sleep rejects.
// The process must not crash, and the candidate must run for election again.
import { setTimeout as wait } from 'node:timers/promises';
import { check, client, expire, kit, member, until, wrong } from './support/check.mjs';

await check('a leader whose session expired leads again', async () => {
  const port = 37103;
  await member(port);
  const a = await client(port);
  let terms = 0;
  new kit.LeaderElection(a, '/election', 'a').stand(async (signal) => {
    terms += 1;
    for (;;) await wait(200, undefined, { signal });
  });
  if (!(await until(() => terms === 1))) wrong('nobody leads');
  await expire(port, a);
  if (!(await until(() => terms === 2)))
    wrong('20 s after its session expired, the candidate did not lead again');
});
