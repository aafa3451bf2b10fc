import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { SetAclRequest, SetAclResponse } from '@/lib/api/znodes';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Acl } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { forgetChildren } from '../browse/children';
import { aclOf, aclView } from '@/lib/protocol/acl';
import { provenanceOf, requirePath } from '@/lib/services/core/clusters/views';
import { imageOf, intendedOf, readParts } from '@/lib/services/core/journal/image';
import { withJournalEntry } from '@/lib/services/core/journal/journal';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { visibleStat } from '@/lib/services/core/clusters/visible-children';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { publishAclChange } from '../live/feeds';
import { conflict } from './data';
import { refuseHiddenDigests } from '@/lib/services/core/acls/hidden-digests';
import { ownIdentities, reportedIdentities } from '@/lib/services/core/acls/identities';
import { permissionsLostUnder } from '@/lib/services/core/acls/lockout';
import { withOutcome } from '@/lib/services/core/journal/outcome';

/** Rejects an ACL under which this console could no longer administer or read the znode. */
async function guardLockout(
  cluster: ClusterSettings,
  client: ZooKeeperClient,
  path: string,
  acl: readonly Acl[],
): Promise<void> {
  const own = ownIdentities(cluster, client);
  if (permissionsLostUnder(acl, own).length === 0) return;
  // Query the member only now. It may see another address, a certificate or the superuser.
  const lost = permissionsLostUnder(acl, [...own, ...(await reportedIdentities(client))]);
  if (lost.length === 0) return;
  throw new ApiError(
    'LOCKOUT',
    `With this ACL the console itself would have no ${lost.join(' and no ')} on ${path}.`,
    { path, missing: lost },
  );
}

/** Reads the ACL after a change. Returns the requested one if the change removed the permission to read it. */
async function aclAfterChange(
  client: ZooKeeperClient,
  path: string,
  requested: readonly Acl[],
): Promise<readonly Acl[]> {
  try {
    return (await client.getACL(path)).value.acl;
  } catch (error) {
    if (isKeeperError(error, 'NOAUTH')) return requested;
    throw error;
  }
}

/** Replaces a znode's ACL if its aversion is unchanged. `undoes` is the id of the journal entry being undone. */
export function writeAcl(
  cluster: ClusterSettings,
  request: SetAclRequest,
  undoes?: number,
): Promise<SetAclResponse> {
  const { path, aversion } = request;
  requirePath(path);
  refuseHiddenDigests(path, request.acl);
  const acl = aclOf(request.acl);
  const session = clusterSession(cluster);
  return withApiErrors(session, path, async () => {
    const client = session.use();
    if (request.allowLockout !== true) await guardLockout(cluster, client, path, acl);
    const parts = await readParts(client, path);
    const before = parts && imageOf(parts);
    const intended = intendedOf(null, acl);
    try {
      const written = await withJournalEntry(
        cluster,
        { kind: 'acl', path, before, undoes, intended },
        () =>
          withOutcome(
            session,
            { kind: 'acl', path, before: before && { ...before, aversion }, intended },
            (current) => current.setACL(path, acl, aversion),
          ),
        ({ value }) => ({ after: imageOf({ stat: value, data: parts?.data ?? null, acl }) }),
      );
      forgetChildren(cluster, path);
      publishAclChange(cluster, path, written.value, written.zxid);
      const now = await aclAfterChange(client, path, acl);
      const stat = await visibleStat(cluster.id, client, path, written.value);
      return { path, stat, acl: aclView(now), provenance: provenanceOf(written) };
    } catch (error) {
      if (!isKeeperError(error, 'BADVERSION')) throw error;
      throw await conflict(session, path, aversion);
    }
  });
}
