import { setTimeout as pause } from 'node:timers/promises';
import type { ZooKeeperClient } from '@/lib/client';
import { Lock } from '@/lib/recipes';

/**
 * Several workers could write the nightly report, and only one may at a time. The lock gives each its turn. When a worker
 * dies, its session ends, and the next one gets the lock.
 */
export async function worker(
  client: ZooKeeperClient,
  name: string,
  say: (doing: 'waits' | 'holds' | 'rests') => void,
): Promise<never> {
  const lock = new Lock(client, '/locks/nightly-report');
  for (;;) {
    say('waits');
    await lock.run(
      async ({ lost }) => {
        say('holds');
        // The real work would be here. It must stop when the lock is lost.
        await pause(4_000, null, { signal: lost });
      },
      // Whoever looks at the queue sees the name.
      { data: Buffer.from(name) },
    );
    say('rests');
    await pause(1_000);
  }
}
