import type { QueryClient } from '@tanstack/react-query';
import { noAdvice, warns } from '@/lib/api/advice-rules';
import { reviewReasonOf, type ClusterRules, type ReviewReason } from '@/lib/api/job-risk';
import type { JobEffects } from '@/lib/api/job-effects';
import type { JobView } from '@/lib/api/jobs';
import { adviceQuery } from './advice';
import { api } from './api';
import { clusterQuery } from './clusters';

/** Finds out whether a plan that the user confirmed in advance may run without being shown. */

export interface ReviewScope {
  readonly checksWatchers?: boolean;
}

export interface Review {
  /** Null if the plan may run. */
  readonly reason: ReviewReason | null;
  readonly effects?: JobEffects | undefined;
  /** Watchers were to be checked, but not every member listed them. */
  readonly areWatchersUnknown?: boolean;
}

/** A move, and its undo, may also change another cluster. */
export const sourceClusterOf = ({ move, cluster }: JobView): string =>
  [move?.from, move?.to].find((one) => one !== undefined && one !== cluster) ?? cluster;

async function rulesOf(client: QueryClient, ids: readonly string[]): Promise<ClusterRules> {
  const lists = await Promise.all(ids.map((id) => client.ensureQueryData(clusterQuery(id))));
  const has = (rule: keyof ClusterRules) => lists.some(({ clusters }) => clusters[0]?.[rule] !== false);
  return { production: has('production'), requireReason: has('requireReason') };
}

/** Never rejects: the user reviews a plan that could not be checked. `origin` is the job that the plan undoes. */
export async function reviewOf(
  client: QueryClient,
  plan: JobView,
  { checksWatchers = false }: ReviewScope,
  origin = plan,
): Promise<Review> {
  const { cluster, id } = plan;
  const readEffects = async () => {
    const grants = (await client.ensureQueryData(clusterQuery(cluster))).clusters[0]?.grants;
    // The audit log would have the refusal as an attempt of the user's.
    if (grants?.every(({ can }) => !can.includes('clients')) === true) return undefined;
    return api('POST clusters/[cluster]/jobs/[id]/effects', { cluster, id, query: { ifCheap: 'true' } });
  };
  try {
    const [rules, advice, effects] = await Promise.all([
      rulesOf(client, [cluster, sourceClusterOf(origin)]),
      // Undo in a toast returns to the state that the user has just seen.
      origin === plan ? client.ensureQueryData(adviceQuery(cluster, id)) : noAdvice,
      // A role without the `clients` permission may rename too.
      checksWatchers ? readEffects().catch(() => undefined) : undefined,
    ]);
    const isWatched = (effects?.watches ?? 0) > 0;
    const isListed = effects?.isComplete === true;
    return {
      reason:
        reviewReasonOf(plan, rules) ??
        (isWatched ? 'watchers' : warns(advice) || advice.access ? 'plan' : null),
      effects: isWatched ? effects : undefined,
      areWatchersUnknown: checksWatchers && !isListed,
    };
  } catch {
    return { reason: 'plan' };
  }
}
