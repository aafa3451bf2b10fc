// A program closes its client just as another part of it asks for a lock, puts an item or joins a group. These calls must end, and
// the process must stay responsive, which its timers show.
import { check, client, kit, member, start, until, wrong } from './support/check.mjs';

const port = 46334;
const calls = {
  lock: (a) => new kit.Lock(a, '/lock').acquire(),
  queue: (a) => new kit.Queue(a, '/queue').put(Buffer.from('x')),
  group: (a) => new kit.Group(a, '/group').join('a', Buffer.from('x')),
  election: (a) => new kit.LeaderElection(a, '/election', 'a').stand(async () => undefined).end(),
};

/** Each runs in its own process, which reports when its call has ended. */
const parts = Object.fromEntries(
  Object.entries(calls).map(([name, call]) => [
    name,
    async () => {
      const a = await client(port);
      process.send('ready');
      setInterval(() => process.send('tick'), 100);
      a.close();
      await call(a).catch(() => undefined);
      process.send('ended');
    },
  ]),
);

await check(
  'a program goes on after it closed a client that was still used',
  async () => {
    await member(port);
    const faults = [];
    for (const name of Object.keys(calls)) {
      const seen = [];
      const part = start(name);
      part.on('message', (word) => seen.push(word));
      if (!(await until(() => seen.includes('ready')))) wrong('a client got no session within 20 s');
      if (!(await until(() => seen.includes('ended') && seen.includes('tick'), 5_000)))
        faults.push(
          seen.includes('tick')
            ? `${name}: the call never ends`
            : `${name}: the process hangs, none of its timers runs any more`,
        );
      part.kill('SIGKILL');
    }
    if (faults.length > 0) wrong(faults.join('; '));
  },
  parts,
);
