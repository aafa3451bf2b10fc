import 'server-only';
import { rights, type Right } from '@/lib/access/rights';
import type { Reach } from '@/lib/access/roles';
import type { ChangeRefusal } from '@/lib/api/clusters';
import { ApiError } from '@/lib/api/errors';
import type { ClusterSettings } from '@/lib/config/settings';
import { currentActor, type Actor } from './actor';
import { needsLogin, reachFor } from './person';

/**
 * The one place that decides what may be done with a cluster, and by whom. Every route asks it, streams and downloads too,
 * and so does a job for each cluster that it touches.
 */

/**
 * `prepare` changes nothing yet: it plans a change, or stops one. `arrange` changes what the console keeps for all people,
 * such as how values are read, and nothing at the cluster. So a read-only one allows it.
 */
export type Act = 'read' | 'arrange' | 'prepare' | 'change';

/** Why the console offers no changes there; replies carry it to the pages. */
export function changeRefusal(cluster: ClusterSettings): ChangeRefusal | null {
  return cluster.readOnly ? 'readOnly' : null;
}

export function requireAllowed(cluster: ClusterSettings, act: Act, actor: Actor = currentActor()): void {
  if (act === 'read' || act === 'arrange') return;
  if (changeRefusal(cluster) !== null) {
    throw new ApiError(
      'READ_ONLY_CLUSTER',
      `The cluster ${cluster.id} is marked read-only in the console's configuration.`,
    );
  }
  if (act === 'change' && cluster.requireReason && actor.reason === null) {
    throw new ApiError(
      'REASON_REQUIRED',
      `The cluster ${cluster.id} takes changes only with a reason (requireReason in the console's configuration).`,
    );
  }
}

/**
 * Where a right is needed: `everywhere` in the cluster; `somewhere`, if what is done looks only at what the person may see; at these
 * znodes; or at these and all below them.
 */
export type Where =
  'everywhere' | 'somewhere' | { readonly at: readonly string[] } | { readonly below: readonly string[] };

/** What whoever asks may do with the cluster. Answers that concern many znodes are filtered by it. */
export function currentReach(cluster: string, actor: Actor = currentActor()): Reach {
  return reachFor(actor.person, cluster);
}

/** Whether a role names the cluster for whoever asks. For others it does not exist. */
export function knowsCluster(cluster: string, actor: Actor = currentActor()): boolean {
  if (!needsLogin()) return true;
  const reach = currentReach(cluster, actor);
  return rights.some((right) => reach.has(right));
}

/** Where the page that explains rights begins its question. */
function firstPath(reach: Reach, right: Right, where: Where): string | undefined {
  if (typeof where === 'string') return undefined;
  if ('at' in where) return where.at.find((path) => !reach.at(right, path));
  const path = where.below.find((one) => !reach.below(right, one));
  return path === undefined ? undefined : `${path === '/' ? '' : path}/**`;
}

function missingAt(reach: Reach, right: Right, where: Where): string | null {
  if (where === 'everywhere') return reach.hasAll(right) ? null : 'the whole cluster';
  if (where === 'somewhere') return reach.has(right) ? null : 'any part of the cluster';
  if ('at' in where) return where.at.find((path) => !reach.at(right, path)) ?? null;
  const missing = where.below.find((path) => !reach.below(right, path));
  return missing === undefined ? null : `${missing} and all below it`;
}

/** Decides before anything is read, so the answer is the same whether there is such a znode or not. */
export function requireRight(
  cluster: ClusterSettings,
  right: Right,
  where: Where,
  actor: Actor = currentActor(),
): void {
  if (!needsLogin()) return;
  const reach = currentReach(cluster.id, actor);
  const missing = missingAt(reach, right, where);
  if (missing === null) return;
  throw new ApiError('FORBIDDEN', `No role of yours has the right "${right}" for ${missing}.`, {
    right,
    cluster: cluster.id,
    path: firstPath(reach, right, where),
  });
}
