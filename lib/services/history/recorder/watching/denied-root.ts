import 'server-only';
import type { ZooKeeperClient } from '@/lib/client/client';
import { isKeeperError } from '@/lib/protocol/errors';

/**
 * Returns the denial of the first subtree whose root the console may not read, or null. A walk finds nothing below such a
 * root, so the first write to each old znode would be recorded as its creation.
 */
export async function deniedRoot(client: ZooKeeperClient, roots: readonly string[]): Promise<string | null> {
  for (const root of roots) {
    try {
      await client.getData(root);
    } catch (error) {
      if (isKeeperError(error, 'NOAUTH')) return error.message;
      if (!isKeeperError(error, 'NONODE')) throw error;
    }
  }
  return null;
}
