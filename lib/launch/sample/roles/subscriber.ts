import type { ZooKeeperClient } from '@/lib/client';
import { Configuration, Group } from '@/lib/recipes';

/**
 * Shared configuration: a watch notifies this program of each change, so it does not need to poll. It writes its
 * current version to its own znode, so that you can see which subscribers have received a change.
 */
export async function subscriber(
  client: ZooKeeperClient,
  name: string,
  say: (doing: 'has', version: string) => void,
): Promise<never> {
  const present = await new Group(client, '/subscribers').join(name, Buffer.from('no configuration yet'));
  return new Promise((_, reject) => {
    new Configuration(client, '/configuration').subscribe((published) => {
      const version = published === null ? 'none' : String(published.version);
      say('has', version);
      present.update(Buffer.from(`version ${version}`)).catch(reject);
    }, reject);
  });
}
