import { setTimeout as pause } from 'node:timers/promises';
import type { ZooKeeperClient } from '@/lib/client';
import { Lock } from '@/lib/recipes';

/**
 * Distributed lock: several workers can write the nightly report, but only one at a time. When the holder dies, its
 * session ends and the next worker gets the lock.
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
        // The real work goes here. It must stop when the lock is lost.
        await pause(4_000, null, { signal: lost });
      },
      // The lock's queue shows this name.
      { data: Buffer.from(name) },
    );
    say('rests');
    await pause(1_000);
  }
}
