import 'server-only';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { Answered } from '@/lib/client/session-client';
import type { Stat } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';

/**
 * The Stat of a znode, null where there is none. Since 3.8.4 and 3.9.2 members return it only to clients that may read the
 * value. A client that may change the ACL gets it with the ACL. Throws NOAUTH where neither is allowed.
 */
export async function readStat(client: ZooKeeperClient, path: string): Promise<Answered<Stat | null>> {
  try {
    return await client.exists(path);
  } catch (error) {
    if (!isKeeperError(error, 'NOAUTH')) throw error;
    const answer = await client.getACL(path);
    return { ...answer, value: answer.value.stat };
  }
}

/** As `readStat`, and `hidden` where there is a znode that may not be looked at. */
export async function shownStat(client: ZooKeeperClient, path: string): Promise<Stat | null | 'hidden'> {
  try {
    return (await readStat(client, path)).value;
  } catch (error) {
    if (isKeeperError(error, 'NOAUTH')) return 'hidden';
    throw error;
  }
}
