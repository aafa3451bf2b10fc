import 'server-only';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { Answered } from '@/lib/client/session-client';
import type { Stat } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';

/**
 * Returns a znode's Stat, or null if it does not exist. Since 3.8.4 and 3.9.2, `exists` needs READ, so this falls back
 * to `getACL`, which also accepts ADMIN. Throws NOAUTH if neither is granted.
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

/** Like `readStat`, but returns `hidden` instead of throwing NOAUTH. */
export async function shownStat(client: ZooKeeperClient, path: string): Promise<Stat | null | 'hidden'> {
  try {
    return (await readStat(client, path)).value;
  } catch (error) {
    if (isKeeperError(error, 'NOAUTH')) return 'hidden';
    throw error;
  }
}
