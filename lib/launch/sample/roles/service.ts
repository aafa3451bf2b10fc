import { setTimeout as pause } from 'node:timers/promises';
import type { ZooKeeperClient } from '@/lib/client';
import { registerInstance } from '@/lib/recipes';

/**
 * Service discovery: an instance registers its address when it starts, so that callers can find it. Its znode is
 * ephemeral, so it disappears when the instance stops or dies. This instance stops regularly to simulate an update.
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
