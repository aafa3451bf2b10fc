import 'server-only';
import { guidePath } from '@/lib/base/scenes';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { ClusterSettings } from '@/lib/config/settings';
import { openAcl } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { SceneFault } from './stage';

/** Runs `work` with a znode that holds the text. It belongs to the console's session and is deleted afterwards. */
export async function withScratch(
  cluster: ClusterSettings,
  text: string,
  work: (client: ZooKeeperClient) => Promise<void>,
): Promise<void> {
  const client = clusterSession(cluster).use();
  await makeRoom(client);
  await client.create(guidePath, Buffer.from(text), openAcl, 'ephemeral');
  try {
    await work(client);
  } finally {
    await remove(client);
  }
}

/** A console that was killed a moment ago may have left one. What is not ephemeral is somebody's own. */
async function makeRoom(client: ZooKeeperClient): Promise<void> {
  const isLeft = await client.exists(guidePath).then(
    ({ value }) => value === null || value.ephemeralOwner !== 0n,
    (error: unknown) => {
      // A scene closed its ACL.
      if (isKeeperError(error, 'NOAUTH')) return true;
      throw error;
    },
  );
  if (!isLeft)
    throw new SceneFault(`${guidePath} exists already and is not the guide's, so it is left alone.`);
  await remove(client);
}

async function remove(client: ZooKeeperClient): Promise<void> {
  try {
    await client.delete(guidePath, -1);
  } catch (error) {
    if (!isKeeperError(error, 'NONODE')) throw error;
  }
}
