import { setTimeout as pause } from 'node:timers/promises';
import type { ZooKeeperClient } from '@/lib/client';
import { Configuration } from '@/lib/recipes';

/**
 * Generates the load in the charts by reading the configuration ten times a second. A real program would subscribe
 * instead (see the subscriber), because a watch needs only one read per change.
 */
export async function visitor(
  client: ZooKeeperClient,
  _name: string,
  say: (doing: 'reads') => void,
): Promise<never> {
  const configuration = new Configuration(client, '/configuration');
  say('reads');
  for (;;) {
    await configuration.read();
    await pause(100);
  }
}
