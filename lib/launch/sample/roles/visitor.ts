import { setTimeout as pause } from 'node:timers/promises';
import type { ZooKeeperClient } from '@/lib/client';
import { Configuration } from '@/lib/recipes';

/**
 * Makes the load that the charts show: it reads the configuration ten times a second. A real program would subscribe instead
 * (see the subscriber), because a watch costs one read for each change and not ten a second.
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
