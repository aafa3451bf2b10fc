// The connection string names a chroot that does not exist yet. A lock with a timeout of 1 s may fail, wait, or create the chroot.
// It must end soon after its timeout, and it must not flood the member with requests.
import { check, kit, member, see, sleep, until, wrong } from './support/check.mjs';
import { wire } from './support/wire.mjs';

await check('a lock below a missing chroot keeps its time limit and asks little', async () => {
  const port = 37111;
  const wirePort = 37113;
  await member(port);
  const line = wire(wirePort, port);
  const connection = { members: [{ host: '127.0.0.1', port: wirePort }], chroot: '/app' };
  const a = new kit.ZooKeeperClient({ connection, sessionTimeoutMs: 10_000 });
  a.connect();
  await until(() => a.status.state === 'connected', 5_000);
  const before = line.requests;
  const lock = see(new kit.Lock(a, '/locks/x').acquire({ signal: AbortSignal.timeout(1_000) }));
  await sleep(4_000);
  const asked = line.requests - before;
  if (asked > 100) wrong(`the client sent ${asked} requests in 4 s`);
  if (!(await until(() => lock.state !== 'pending', 6_000)))
    wrong('the lock still waits 9 s after its time limit');
});
