import type { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault, isPassing } from '@/lib/client/faults';
import { isPresent } from '@/lib/client/presence';
import { openAcl, type Acl, type Stat } from '@/lib/protocol/data';
import { isKeeperError, KeeperError } from '@/lib/protocol/errors';
import { parentPath } from '@/lib/protocol/path';
import { readWhenPossible, type WaitOptions } from './wait-for';

export { readWhenPossible, waitFor, type WaitOptions } from './wait-for';

/** Helpers that read, create and delete znodes, and retry until the outcome is known. */

/** How a recipe creates its znodes. */
export interface ZnodeOptions {
  /** Defaults to the open ACL. */
  readonly acl?: readonly Acl[];
  /** With `container`, the members delete the parent znodes when they become empty (3.5+). */
  readonly parents?: 'persistent' | 'container';
}

/** Returns a znode's value and Stat, or null if it does not exist. */
export async function getIfThere(
  client: ZooKeeperClient,
  path: string,
): Promise<{ readonly data: Buffer; readonly stat: Stat } | null> {
  try {
    const { data, stat } = (await client.getData(path)).value;
    return { data: data ?? Buffer.alloc(0), stat };
  } catch (error) {
    if (isKeeperError(error, 'NONODE')) return null;
    throw error;
  }
}

async function existsWhenPossible(
  client: ZooKeeperClient,
  path: string,
  options: WaitOptions,
): Promise<boolean> {
  const read = async () => ({ exists: await isPresent(client, path) });
  return (await readWhenPossible(client, read, options)).exists;
}

/** Creates a znode and its ancestors without data, if they do not exist. */
export async function ensurePath(
  client: ZooKeeperClient,
  path: string,
  options: ZnodeOptions & WaitOptions = {},
): Promise<void> {
  if (path === '/') return requireChroot(client, options);
  const { acl = openAcl, parents = 'persistent' } = options;
  for (;;) {
    try {
      await client.create(path, null, acl, parents);
      return;
    } catch (error) {
      if (isKeeperError(error, 'NODEEXISTS')) return;
      // The outcome is unknown. Wait for a connection, then retry.
      if (isConnectionFault(error, 'outcomeUnknown') || isPassing(error)) {
        await existsWhenPossible(client, path, options);
        continue;
      }
      // Members check the permission to create before they check whether the znode exists.
      if (isKeeperError(error, 'NOAUTH') && (await existsWhenPossible(client, path, options))) return;
      if (!isKeeperError(error, 'NONODE')) throw error;
      await ensurePath(client, parentPath(path), options);
    }
  }
}

/** The chroot is never created automatically. That is the operator's decision. */
async function requireChroot(client: ZooKeeperClient, options: WaitOptions): Promise<void> {
  const { chroot } = client;
  if (chroot === '' || (await existsWhenPossible(client, '/', options))) return;
  const reason = 'this is the chroot of the connection; create it first';
  throw new KeeperError('NONODE', { path: chroot, reason });
}

/** Deletes a znode regardless of its version, and retries until it is known to be gone. */
export async function ensureGone(
  client: ZooKeeperClient,
  path: string,
  options: WaitOptions = {},
): Promise<void> {
  for (;;) {
    try {
      await client.delete(path, -1);
      return;
    } catch (error) {
      if (isKeeperError(error, 'NONODE')) return;
      if (!isConnectionFault(error, 'outcomeUnknown') && !isPassing(error)) throw error;
      await existsWhenPossible(client, path, options);
    }
  }
}

/** Like `ensureGone`, but succeeds if the client is closed, because that deletes its ephemeral znodes. */
export async function ensureEphemeralGone(
  client: ZooKeeperClient,
  path: string,
  options: WaitOptions = {},
): Promise<void> {
  try {
    await ensureGone(client, path, options);
  } catch (error) {
    if (!isConnectionFault(error, 'closed')) throw error;
  }
}
