import type { BackupNode } from '@/lib/data/backup/format';
import type { ZooKeeperClient } from '@/lib/client/client';
import { sendPlannedWrite } from '@/lib/data/subtree/planned-write';
import { aclView, hiddenDigest } from '@/lib/protocol/acl';
import type { Acl, Stat } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { nodeKindOf } from '@/lib/protocol/owners';

export interface LiveZnode {
  readonly data: Buffer | null;
  readonly stat: Stat;
  readonly acl: readonly Acl[];
}

/** Returns null if the znode does not exist. */
export async function readLiveZnode(client: ZooKeeperClient, path: string): Promise<LiveZnode | null> {
  try {
    const [read, acl] = await Promise.all([client.getData(path), client.getACL(path)]);
    return { data: read.value.data, stat: read.value.stat, acl: acl.value.acl };
  } catch (error) {
    if (isKeeperError(error, 'NONODE')) return null;
    throw error;
  }
}

export const dataOf = ({ data }: BackupNode): Buffer | null =>
  data === null ? null : Buffer.from(data, 'base64');

function hasSameAcl(node: BackupNode, now: LiveZnode): boolean {
  if (node.acl === null) return true;
  const view = aclView(now.acl);
  // Members mask digests for clients without the admin permission.
  const isMasked = hiddenDigest(view) !== null;
  const shown = ({ scheme, id, permissions }: (typeof view)[number]): string =>
    JSON.stringify([scheme, isMasked && scheme === 'digest' ? id.replace(/:.*$/, ':x') : id, permissions]);
  return view.map(shown).join() === node.acl.map(shown).join();
}

export interface Difference {
  readonly data: boolean;
  readonly acl: boolean;
}

/** Returns null if the znode matches the backup. An empty value and no value count as equal. */
export function differenceOf(node: BackupNode, now: LiveZnode): Difference | null {
  const [wanted, held] = [dataOf(node) ?? Buffer.alloc(0), now.data ?? Buffer.alloc(0)];
  const difference = { data: !wanted.equals(held), acl: !hasSameAcl(node, now) };
  return difference.data || difference.acl ? difference : null;
}

export const isEphemeralZnode = ({ stat }: LiveZnode): boolean =>
  nodeKindOf(stat.ephemeralOwner).kind === 'ephemeral';

export async function create(client: ZooKeeperClient, path: string, node: BackupNode): Promise<void> {
  await sendPlannedWrite(client, path, {
    ...node,
    op: 'create',
    data: dataOf(node),
    acl: node.acl ?? undefined,
  });
}

/** Writes with the versions that were read, so that a concurrent change is not overwritten. */
export async function replace(
  client: ZooKeeperClient,
  path: string,
  node: BackupNode,
  now: LiveZnode,
  difference: Difference,
): Promise<void> {
  const { version, aversion } = now.stat;
  if (difference.data) await sendPlannedWrite(client, path, { op: 'set', data: dataOf(node), version });
  if (difference.acl) await sendPlannedWrite(client, path, { op: 'acl', acl: node.acl!, version: aversion });
}
