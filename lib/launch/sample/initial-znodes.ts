import type { ConnectionString } from '@/lib/base/connection-string';
import { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';

const configuration = {
  greeting: 'Change this value and save it: the subscribers learn of it at once.',
  itemsPerPage: 20,
};
const initial: readonly (readonly [path: string, text: string])[] = [
  ['', 'Clients of the sample work below this znode. They stop and disappear when the sample is removed.\n'],
  ['/configuration', `${JSON.stringify(configuration, null, 2)}\n`],
];

/** Creates the missing znodes at `root`, relative to the chroot. Returns false if the chroot does not exist. */
export async function createInitialZnodes(connection: ConnectionString, root: string): Promise<boolean> {
  await using client = new ZooKeeperClient({ connection, sessionTimeoutMs: 10_000 });
  client.connect();
  for (const [path, text] of initial) {
    try {
      await client.create(root + path, Buffer.from(text), openAcl, 'persistent');
    } catch (error) {
      if (isKeeperError(error, 'NONODE')) return false;
      if (!isKeeperError(error, 'NODEEXISTS')) throw error;
    }
  }
  return true;
}
