import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';

/**
 * Creating this path always fails, because of the null character. A member that supports the mode rejects the name, and
 * any other rejects the mode, which leaves only a failed transaction in the log.
 */
const impossiblePath = '/\0';

/** Whether the members can create containers, or TTL znodes. No four-letter word reports the latter. */
export async function probeCreateMode(
  client: ZooKeeperClient,
  mode: 'container' | 'persistentWithTtl',
): Promise<boolean> {
  try {
    await client.create(impossiblePath, null, openAcl, mode, 1_000);
    return true;
  } catch (error) {
    if (!(error instanceof Error) || error.name !== 'KeeperError') throw error;
    return !isKeeperError(error, 'UNIMPLEMENTED');
  }
}
