import { setTimeout as pause } from 'node:timers/promises';
import type { ZooKeeperClient } from '@/lib/client';
import { registerInstance } from '@/lib/recipes';

/**
 * An instance of a service. It registers its address when it starts, so that callers find it. Its znode is ephemeral: it
 * disappears when the instance stops or dies. This one stops now and then, as for an update.
 */
export async function service(
  client: ZooKeeperClient,
  name: string,
  say: (doing: 'serves' | 'stops') => void,
): Promise<never> {
  for (;;) {
    const address = `${name}.example:8080`;
    const registered = await registerInstance(client, '/services/checkout', { id: name, address, weight: 1 });
    say('serves');
    await pause(20_000 + 20_000 * Math.random());
    await registered.leave();
    say('stops');
    await pause(5_000);
  }
}
