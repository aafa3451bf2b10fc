// Candidates close their clients, first a standby, then the leader. Their processes must not crash.
import { check, client, kit, member, sleep, until, wrong } from './support/check.mjs';

await check('a candidate can close its client', async () => {
  const port = 37105;
  await member(port);
  const [a, b, eye] = await Promise.all([1, 2, 3].map(() => client(port)));
  let leads = false;
  const lead = (signal) => {
    leads = true;
    return new Promise((resolve) => signal.addEventListener('abort', resolve));
  };
  new kit.LeaderElection(a, '/election', 'a').stand(lead);
  if (!(await until(() => leads))) wrong('nobody leads');
  new kit.LeaderElection(b, '/election', 'b').stand(lead);
  await until(async () => (await eye.getChildren('/election')).value.children.length === 2);
  b.close();
  await sleep(2_000);
  a.close();
  await sleep(2_000);
});
