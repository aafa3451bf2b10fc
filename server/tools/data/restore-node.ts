import type { BackupNode } from '@/lib/data/backup/format';
import type { ZooKeeperClient } from '@/lib/client/client';
import { sendPlannedWrite } from '@/lib/data/subtree/planned-write';
import { aclOf, aclView, hiddenDigest } from '@/lib/protocol/acl';
import { permissions, type Acl, type Stat } from '@/lib/protocol/data';
import { isKeeperError, KeeperError } from '@/lib/protocol/errors';
import { nodeKindOf } from '@/lib/protocol/owners';
import { aclGrants } from '@/lib/services/core/acls/lockout';
import { isTemporaryAcl } from '@/lib/services/core/acls/temporary-acl';

/** A part that the credentials may not read is null, or `noAuth` for the value. */
export interface LiveZnode {
  readonly data: Buffer | null | 'noAuth';
  readonly stat: Stat | null;
  readonly acl: readonly Acl[] | null;
}

function nullIfDenied(error: unknown): null {
  if (isKeeperError(error, 'NOAUTH')) return null;
  throw error;
}

/** Returns null if the znode does not exist. */
export async function readLiveZnode(client: ZooKeeperClient, path: string): Promise<LiveZnode | null> {
  try {
    const [read, acl] = await Promise.all([
      client.getData(path).catch(nullIfDenied),
      client.getACL(path).catch(nullIfDenied),
    ]);
    const stat = (read ?? acl)?.value.stat ?? null;
    return { data: read === null ? 'noAuth' : read.value.data, stat, acl: acl?.value.acl ?? null };
  } catch (error) {
    if (isKeeperError(error, 'NONODE')) return null;
    throw error;
  }
}

/** Whether an interrupted restore left the znode with a temporary ACL. */
export const isUnfinished = (node: BackupNode, now: Pick<LiveZnode, 'acl'>): boolean =>
  node.acl !== null && now.acl !== null && isTemporaryAcl(now.acl, aclOf(node.acl));

export const dataOf = ({ data }: BackupNode): Buffer | null =>
  data === null ? null : Buffer.from(data, 'base64');

export function hasSameAcl(node: BackupNode, now: Pick<LiveZnode, 'acl'>): boolean {
  if (node.acl === null || isUnfinished(node, now)) return true;
  // The backup's ACL may be the one that hides the znode, unless it lets anyone read.
  if (now.acl === null) return !aclGrants(aclOf(node.acl), permissions.READ, []);
  const view = aclView(now.acl);
  // Members mask digests for clients without the admin permission.
  const isMasked = hiddenDigest(view) !== null;
  const shown = ({ scheme, id, permissions }: (typeof view)[number]): string =>
    JSON.stringify([scheme, isMasked && scheme === 'digest' ? id.replace(/:.*$/, ':x') : id, permissions]);
  return view.map(shown).join() === node.acl.map(shown).join();
}

export interface DifferingParts {
  readonly data: boolean;
  readonly acl: boolean;
}

/** Returns null if the readable parts of the znode match the backup. An empty value and no value count as equal. */
export function differenceOf(node: BackupNode, now: LiveZnode): DifferingParts | null {
  const wanted = dataOf(node) ?? Buffer.alloc(0);
  const hasSameData =
    now.data === 'noAuth'
      ? now.stat === null || now.stat.dataLength === wanted.length
      : wanted.equals(now.data ?? Buffer.alloc(0));
  const difference = { data: !hasSameData, acl: !hasSameAcl(node, now) };
  return difference.data || difference.acl ? difference : null;
}

/** The Stat is enough to show that a value is empty. */
export const isValueHidden = ({ data, stat }: LiveZnode): boolean =>
  data === 'noAuth' && stat?.dataLength !== 0;

export const isEphemeralZnode = ({ stat }: LiveZnode): boolean =>
  stat !== null && nodeKindOf(stat.ephemeralOwner).kind === 'ephemeral';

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
  difference: DifferingParts,
): Promise<void> {
  if (now.stat === null) throw new KeeperError('NOAUTH', { path });
  const { version, aversion } = now.stat;
  if (difference.data) await sendPlannedWrite(client, path, { op: 'set', data: dataOf(node), version });
  if (difference.acl) await sendPlannedWrite(client, path, { op: 'acl', acl: node.acl!, version: aversion });
}
