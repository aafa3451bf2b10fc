// A program has a chroot of its own in its connection string, and uses its recipes at `/`.
import { check, client, kit, member, openAcl, see, until, wrong } from './support/check.mjs';

const parts = ['lock', 'queue', 'group', 'election', 'semaphore', 'names', 'barrier'];

await check('recipes work at the path / below a chroot', async () => {
  const port = 46331;
  await member(port);
  const admin = await client(port);
  for (const name of parts) await admin.create(`/${name}`, null, openAcl, 'persistent');
  const at = (name) => client(port, { chroot: `/${name}` });
  const [lock, queue, group, election, semaphore, names, barrier] = await Promise.all(parts.map(at));
  let leads;
  const led = new Promise((resolve) => (leads = resolve));
  new kit.LeaderElection(election, '/', 'a').stand(async () => leads(true), { onFault: () => undefined });
  const double = new kit.DoubleBarrier(barrier, '/', 'a', 1);
  const calls = {
    Lock: see(new kit.Lock(lock, '/').acquire().then((held) => held.release())),
    Queue: see(
      (async () => {
        const one = new kit.Queue(queue, '/');
        await one.put(Buffer.from('x'));
        await (await one.take()).done();
      })(),
    ),
    Group: see(new kit.Group(group, '/').join('a', Buffer.from('x'))),
    LeaderElection: see(led),
    Semaphore: see(new kit.Semaphore(semaphore, '/', 2).acquire().then((held) => held.release())),
    claimName: see(kit.claimName(names, '/', null)),
    DoubleBarrier: see(double.enter()),
  };
  await until(() => Object.values(calls).every(({ state }) => state !== 'pending'), 8_000);
  const bad = Object.entries(calls).filter(([, { state }]) => state !== 'resolved');
  if (bad.length > 0)
    wrong(
      bad
        .map(
          ([name, { state, error }]) => `${name}: ${state === 'pending' ? 'waits forever' : error.message}`,
        )
        .join('; '),
    );
});
