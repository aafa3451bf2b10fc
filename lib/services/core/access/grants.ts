import 'server-only';
import { accessPattern, intersectPatterns, type PathPattern } from '@/lib/access/path-pattern';
import { appliesToCluster, isAssignedTo, roleSubjectsOf } from '@/lib/access/roles';
import type { TokenLimits } from '@/lib/access/accounts/tokens';
import type { Grant } from '@/lib/api/clusters';
import { consoleHost } from '@/lib/config/host';
import { currentActor } from './actor';
import { needsLogin, permissionsWithin, type Person } from './person';

type Patterns = readonly PathPattern[] | null;

function intersect(left: Patterns, right: Patterns): Patterns {
  if (left === null || right === null) return left ?? right;
  return left.flatMap((one) => right.flatMap((other) => intersectPatterns(one, other) ?? []));
}

function limited({ can, paths }: Grant, limits: TokenLimits): Grant {
  const allowed = permissionsWithin(limits);
  const both = intersect(paths?.map(accessPattern) ?? null, limits.paths?.map(accessPattern) ?? null);
  return { can: can.filter((right) => allowed.has(right)), paths: both?.map(({ text }) => text) ?? null };
}

/** Lists a user's permissions in a cluster, so that pages know what to offer. The server uses `permissionsFor`. */
function grantsOf({ claims, limits }: Person, cluster: string): Grant[] {
  const names = roleSubjectsOf(claims);
  const grants = consoleHost()
    .settings.access.roles.filter((role) => appliesToCluster(role, cluster) && isAssignedTo(role, names))
    .map(({ can, paths }): Grant => ({ can: [...can], paths: paths?.map(({ text }) => text) ?? null }));
  if (limits === null) return grants;
  if (limits.clusters !== null && !limits.clusters.includes(cluster)) return [];
  return grants
    .map((grant) => limited(grant, limits))
    .filter(({ can, paths }) => can.length > 0 && paths?.length !== 0);
}

/** Returns null if everything is allowed. */
export function currentGrants(cluster: string): Grant[] | null {
  const { person } = currentActor();
  if (!needsLogin() || person === 'console') return null;
  return person === null ? [] : grantsOf(person, cluster);
}
