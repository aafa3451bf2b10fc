import type { ZooKeeperClient } from '@/lib/client';
import { Configuration, Group } from '@/lib/recipes';

/**
 * A program that always has the newest configuration without asking again and again: a watch tells it of each change. It
 * writes the version that it has into a znode of its own, so that everybody sees how far a change has come.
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
