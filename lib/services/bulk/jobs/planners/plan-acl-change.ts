import 'server-only';
import { sameAcl } from '@/lib/api/acl-rules';
import { ApiError } from '@/lib/api/errors';
import { jobListedMax, type JobRequestOf } from '@/lib/api/jobs';
import type { ClusterSettings } from '@/lib/config/settings';
import { topmost } from '@/lib/data/subtree/roots';
import { aclView, hiddenDigest } from '@/lib/protocol/acl';
import { isEphemeral } from '@/lib/protocol/owners';
import { formatSessionId } from '@/lib/protocol/session-id';
import { loginsIn } from '@/lib/services/core/acls/identities';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { changedAcl, requireValidChange } from './acl-change-rules';
import { AclGroups } from './acl-groups';
import { AclWarnings } from './acl-warnings';
import { aclSubtrees, AclWrites } from './acl-writes';
import type { PlanBuilder } from '../planning/plan';
import type { Planner } from '../planning/planner';

/** Plans to grant and revoke permissions in subtrees. All other entries of each ACL stay as they are. */

type Request = JobRequestOf<'aclChange'>;

const loginsOf = (cluster: ClusterSettings) => loginsIn(cluster, clusterSession(cluster).use());

async function requireLogins(cluster: ClusterSettings, request: Request): Promise<void> {
  const { grant = [], revoke = [], sameAs } = request;
  const isMatched = [...revoke, sameAs].some((entry) => entry?.scheme === 'auth');
  if (!isMatched && !grant.some(({ scheme }) => scheme === 'auth')) return;
  const logins = await withApiErrors(clusterSession(cluster), request.paths[0]!, () => loginsOf(cluster));
  const problem =
    logins.length === 0
      ? 'it has no credentials for this cluster'
      : isMatched && logins.some(({ id }) => id === '') && 'the members do not report them';
  if (problem === false) return;
  throw new ApiError(
    'INVALID_ACL',
    `The scheme "auth" means the console's own identities, but ${problem}. Name the identity instead.`,
  );
}

async function planAclChange(cluster: ClusterSettings, request: Request, plan: PlanBuilder): Promise<void> {
  const logins = await loginsOf(cluster);
  const writes = new AclWrites(cluster, plan);
  const groups = new AclGroups();
  const owners = new Map<bigint, number>();
  const warnings = new AclWarnings(request);
  warnings.noteAccepted(logins);
  let ephemerals = 0;
  await writes.visit(request.paths, async (node) => {
    const { path, stat } = node;
    const owner = isEphemeral(stat.ephemeralOwner) ? stat.ephemeralOwner : null;
    if (owner !== null && (owners.has(owner) || owners.size < jobListedMax))
      owners.set(owner, (owners.get(owner) ?? 0) + 1);
    warnings.noteAccepted(node.acl);
    if (hiddenDigest(node.acl) !== null) return plan.skip(path, 'aclHidden');
    const before = aclView(node.acl);
    const after = changedAcl(before, request, logins);
    const isUnchanged = after === before || sameAcl(before, after);
    if (!isUnchanged && after.every(({ permissions }) => permissions.length === 0))
      return plan.skip(path, 'aclEmpty');
    warnings.add(path, before, after);
    if (isUnchanged) return void (plan.facts.unchanged += 1);
    if (owner !== null) ephemerals += 1;
    groups.add(path, before, after);
    await writes.add(node, after);
  });
  plan.facts.aclChange = {
    paths: topmost(request.paths),
    ...groups.facts(),
    ...warnings.facts(),
    ephemerals,
    owners: [...owners].map(([id, count]) => ({ id: formatSessionId(id), ephemerals: count })),
  };
}

export const aclChangePlanner: Planner<Request> = {
  ...aclSubtrees,
  async check(cluster, request) {
    requireValidChange(request);
    await aclSubtrees.check(cluster, request);
    await requireLogins(cluster, request);
  },
  plan: planAclChange,
};
