import 'server-only';
import { guidePath } from '@/lib/api/scenes';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { ClusterSettings } from '@/lib/config/settings';
import { openAcl } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { SceneError } from './stage';

/** Runs `work` with an ephemeral znode that contains the text, and deletes the znode afterwards. */
export async function withScratch(
  cluster: ClusterSettings,
  text: string,
  work: (client: ZooKeeperClient) => Promise<void>,
): Promise<void> {
  const client = clusterSession(cluster).use();
  await removeLeftover(client);
  await client.create(guidePath, Buffer.from(text), openAcl, 'ephemeral');
  try {
    await work(client);
  } finally {
    await remove(client);
  }
}

/** Deletes a znode left by a console that was just killed. A persistent one belongs to a user and is not touched. */
async function removeLeftover(client: ZooKeeperClient): Promise<void> {
  const isRemovable = await client.exists(guidePath).then(
    ({ value }) => value === null || value.ephemeralOwner !== 0n,
    (error: unknown) => {
      // A scene restricted its ACL.
      if (isKeeperError(error, 'NOAUTH')) return true;
      throw error;
    },
  );
  if (!isRemovable)
    throw new SceneError(
      `${guidePath} already exists and does not belong to the guide, so it was not changed.`,
    );
  await remove(client);
}

async function remove(client: ZooKeeperClient): Promise<void> {
  try {
    await client.delete(guidePath, -1);
  } catch (error) {
    if (!isKeeperError(error, 'NONODE')) throw error;
  }
}
