import type { ZooKeeperClient } from '@/lib/client/client';
import { aclOf, aclView, type NamedAcl } from '@/lib/protocol/acl';
import { openAcl, type Acl, type Stat } from '@/lib/protocol/data';
import { isEphemeral } from '@/lib/protocol/owners';
import { formatZxid } from '@/lib/protocol/zxid';

/** Decides whether a planned change still applies, and sends it. The console's jobs, `zkData apply` and `zkData restore` share this. */

export interface PlannedWrite {
  readonly op: 'create' | 'set' | 'acl' | 'delete';
  readonly data?: Buffer | null | undefined;
  readonly acl?: readonly NamedAcl[] | undefined;
  readonly container?: boolean | undefined;
  readonly ttlMs?: number | undefined;
  /** The version that the plan saw: of the ACL for `acl`, else of the value. The three fields below are checked if present. */
  readonly version?: number | undefined;
  readonly aversion?: number | undefined;
  readonly czxid?: string | undefined;
  readonly mzxid?: string | undefined;
}

/** A part that could not be read is null, or `noAuth` for the value. */
export interface CurrentZnode {
  readonly stat: Stat | null;
  readonly data: Uint8Array | null | 'noAuth';
  readonly acl: readonly Acl[] | null;
}

export type PlanConflict = 'CHANGED' | 'BADVERSION' | 'NODEEXISTS' | 'NONODE';

function hasData({ data }: CurrentZnode, wanted: Buffer | null = null): boolean {
  if (data === 'noAuth') return false;
  return data === null || wanted === null ? data === wanted : wanted.equals(data);
}

function hasAcl({ acl }: CurrentZnode, wanted: readonly NamedAcl[] = []): boolean {
  const unordered = (entries: readonly NamedAcl[]): string =>
    entries
      .map(({ scheme, id, permissions }) => JSON.stringify([scheme, id, [...permissions].sort()]))
      .sort()
      .join();
  return acl !== null && unordered(aclView(acl)) === unordered(wanted);
}

function checkDelete({ version = -1, aversion, mzxid }: PlannedWrite, stat: Stat): 'send' | PlanConflict {
  if (aversion !== undefined && stat.aversion !== aversion) return 'CHANGED';
  if (mzxid !== undefined && formatZxid(stat.mzxid) !== mzxid) return 'CHANGED';
  return version === -1 || version === stat.version ? 'send' : 'BADVERSION';
}

/** Returns `done` if the znode already is as the change would leave it. `current` is null if the znode does not exist. */
export function checkPlannedWrite(
  change: PlannedWrite,
  current: CurrentZnode | null,
): 'send' | 'done' | PlanConflict {
  const { op, czxid, version } = change;
  if (current === null) return op === 'create' ? 'send' : op === 'delete' ? 'done' : 'NONODE';
  const { stat } = current;
  if (op === 'create') {
    // Members report containers and TTL znodes as persistent, so the kind cannot be compared.
    const isPersistent = stat !== null && !isEphemeral(stat.ephemeralOwner);
    return isPersistent && hasData(current, change.data) && hasAcl(current, change.acl)
      ? 'done'
      : 'NODEEXISTS';
  }
  if (stat !== null && czxid !== undefined && formatZxid(stat.czxid) !== czxid) return 'CHANGED';
  if (op === 'delete') return stat === null ? 'send' : checkDelete(change, stat);
  if ((op === 'set' ? stat?.version : stat?.aversion) === version) return 'send';
  return (op === 'set' ? hasData(current, change.data) : hasAcl(current, change.acl)) ? 'done' : 'CHANGED';
}

/** Sends one change with its version. A znode without an ACL in the plan gets the open ACL. */
export async function sendPlannedWrite(
  client: ZooKeeperClient,
  path: string,
  change: PlannedWrite,
): Promise<void> {
  const { op, data = null, version = 0, ttlMs } = change;
  const acl = change.acl === undefined ? undefined : aclOf(change.acl);
  if (op === 'delete') await client.delete(path, version);
  else if (op === 'set') await client.setData(path, data, version);
  else if (op === 'acl') await client.setACL(path, acl ?? [], version);
  else if (ttlMs !== undefined) await client.create(path, data, acl ?? openAcl, 'persistentWithTtl', ttlMs);
  else
    await client.create(path, data, acl ?? openAcl, change.container === true ? 'container' : 'persistent');
}
