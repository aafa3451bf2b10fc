import type { BackupNode } from '@/lib/data/backup/format';
import type { ZooKeeperClient } from '@/lib/client/client';
import { aclOf, aclView, hiddenDigest } from '@/lib/protocol/acl';
import { openAcl, type Acl, type Stat } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { nodeKindOf } from '@/lib/protocol/owners';

/** One znode of a backup beside the one that stands in its place. */

export interface Standing {
  readonly data: Buffer | null;
  readonly stat: Stat;
  readonly acl: readonly Acl[];
}

/** Null where there is none. */
export async function standing(client: ZooKeeperClient, path: string): Promise<Standing | null> {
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

function hasSameAcl(node: BackupNode, now: Standing): boolean {
  if (node.acl === null) return true;
  const view = aclView(now.acl);
  // Who may not administer the znode sees masks in place of digests.
  const isMasked = hiddenDigest(view) !== null;
  const shown = ({ scheme, id, permissions }: (typeof view)[number]): string =>
    JSON.stringify([scheme, isMasked && scheme === 'digest' ? id.replace(/:.*$/, ':x') : id, permissions]);
  return view.map(shown).join() === node.acl.map(shown).join();
}

export interface Difference {
  readonly data: boolean;
  readonly acl: boolean;
}

/** What is not as in the backup; null where nothing is. An empty value and none are the same to people. */
export function differenceOf(node: BackupNode, now: Standing): Difference | null {
  const [wanted, held] = [dataOf(node) ?? Buffer.alloc(0), now.data ?? Buffer.alloc(0)];
  const difference = { data: !wanted.equals(held), acl: !hasSameAcl(node, now) };
  return difference.data || difference.acl ? difference : null;
}

export const isOfSession = ({ stat }: Standing): boolean =>
  nodeKindOf(stat.ephemeralOwner).kind === 'ephemeral';

export async function create(client: ZooKeeperClient, path: string, node: BackupNode): Promise<void> {
  const acl = node.acl === null ? openAcl : aclOf(node.acl);
  if (node.ttlMs !== undefined) await client.create(path, dataOf(node), acl, 'persistentWithTtl', node.ttlMs);
  else await client.create(path, dataOf(node), acl, node.container === true ? 'container' : 'persistent');
}

/** Over the versions that were seen, so that nobody's change in between is lost. */
export async function replace(
  client: ZooKeeperClient,
  path: string,
  {
    node,
    now,
    difference,
  }: { readonly node: BackupNode; readonly now: Standing; readonly difference: Difference },
): Promise<void> {
  if (difference.data) await client.setData(path, dataOf(node), now.stat.version);
  if (difference.acl && node.acl !== null) await client.setACL(path, aclOf(node.acl), now.stat.aversion);
}
