import { isKeeperError } from '@/lib/protocol/errors';
import type { ZooKeeperClient } from './client';

/**
 * Questions that need no permission. Since 3.8.4 and 3.9.2, `exists` needs READ on a znode that exists, but a denial
 * answers them too.
 */

export async function isPresent(client: ZooKeeperClient, path: string): Promise<boolean> {
  try {
    return (await client.exists(path)).value !== null;
  } catch (error) {
    if (isKeeperError(error, 'NOAUTH')) return true;
    throw error;
  }
}

/**
 * Waits for a reply of the connected member, and returns that member's zxid. Unlike `sync`, it does not involve the
 * leader, so a read-only member answers too.
 */
export async function roundTrip(client: ZooKeeperClient): Promise<bigint> {
  await isPresent(client, '/');
  return client.lastZxid;
}
