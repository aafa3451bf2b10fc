import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { SetAclRequest, SetAclResponse } from '@/lib/api/znodes';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Acl } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { forgetChildren } from '../browse/child-lists';
import { aclOf, aclView } from '@/lib/protocol/acl';
import { provenanceOf, requirePath } from '@/lib/services/core/clusters/views';
import { imageOf, intendedOf } from '@/lib/services/core/journal/image';
import { withJournalEntry } from '@/lib/services/core/journal/journal';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { visibleStat } from '../browse/visible-children';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { publishAclChange } from '../live/feeds';
import { conflict, readLatest, requireSameZnode } from './conflicts';
import { isRecreated, lostRaceError, writeResult } from '@/lib/services/core/journal/recreated';
import { refuseHiddenDigests } from '@/lib/services/core/acls/hidden-digests';
import { ownIdentities, reportedIdentities } from '@/lib/services/core/acls/identities';
import { permissionsLostUnder, type EssentialPermission } from '@/lib/services/core/acls/lockout';
import { withOutcome } from '@/lib/services/core/journal/outcome';

/** Returns which of ADMIN and READ this console would lack under the ACL. */
async function lostPermissions(
  cluster: ClusterSettings,
  client: ZooKeeperClient,
  acl: readonly Acl[],
): Promise<EssentialPermission[]> {
  const own = ownIdentities(cluster, client);
  if (permissionsLostUnder(acl, own).length === 0) return [];
  // Query the member only now. It may see another address, a certificate or the superuser.
  return permissionsLostUnder(acl, [...own, ...(await reportedIdentities(client))]);
}

export function readLockout(
  cluster: ClusterSettings,
  { path, acl }: Pick<SetAclRequest, 'path' | 'acl'>,
): Promise<EssentialPermission[]> {
  const session = clusterSession(cluster);
  return withApiErrors(session, path, () => lostPermissions(cluster, session.use(), aclOf(acl)));
}

function lockoutError(path: string, lost: readonly string[]): ApiError {
  return new ApiError(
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

/** Replaces a znode's ACL if its aversion and czxid are unchanged. `undoes` is the id of the journal entry being undone. */
export function writeAcl(
  cluster: ClusterSettings,
  request: SetAclRequest,
  undoes?: number,
): Promise<SetAclResponse> {
  const { path, aversion, czxid } = request;
  const expected = { path, version: aversion, czxid };
  requirePath(path);
  refuseHiddenDigests(path, request.acl);
  const acl = aclOf(request.acl);
  const session = clusterSession(cluster);
  return withApiErrors(session, path, async () => {
    const client = session.use();
    const lost = await lostPermissions(cluster, client, acl);
    if (lost.length > 0 && request.allowLockout !== true) throw lockoutError(path, lost);
    const parts = await readLatest(session, path);
    const before = parts && imageOf(parts);
    const intended = intendedOf(null, acl);
    try {
      const written = await withJournalEntry(
        cluster,
        { kind: 'acl', path, before, undoes, intended },
        async (change) => {
          await requireSameZnode(session, expected, parts);
          const sent = { kind: 'acl', path, before: before && { ...before, aversion }, intended } as const;
          const reply = await withOutcome(session, sent, (current) => current.setACL(path, acl, aversion));
          return { ...reply, change };
        },
        ({ value }) => writeResult(parts, { stat: value, acl }),
      );
      forgetChildren(cluster, path);
      publishAclChange(cluster, path, written.value, written.zxid);
      const stat = await visibleStat(session, path, written.value);
      if (isRecreated(czxid, written.value)) throw lostRaceError(path, stat);
      const now = await aclAfterChange(client, path, acl);
      const change = lost.includes('ADMIN') ? null : written.change;
      return { path, stat, acl: aclView(now), change, provenance: provenanceOf(written) };
    } catch (error) {
      if (!isKeeperError(error, 'BADVERSION')) throw error;
      throw await conflict(session, expected);
    }
  });
}
