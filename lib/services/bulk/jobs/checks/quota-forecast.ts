import 'server-only';
import type { JobView } from '@/lib/api/jobs';
import { isKeeperError } from '@/lib/protocol/errors';
import { parentPath } from '@/lib/protocol/path';
import { limitsPath, parseLimits, statsPath, type Limits } from '@/lib/protocol/quota';
import type { ClusterSettings } from '@/lib/config/settings';
import { findCluster } from '@/lib/services/core/clusters/find';
import { settingInForce } from '@/lib/services/ensemble/members/line-in-force';
import { quotasBelow } from '@/lib/services/tree/quota/tree';
import { pacesOf } from '@/lib/services/core/clusters/paces';
import type { NewItem } from '../items/item';
import { withReconnectRetry } from '@/lib/services/core/clusters/walk';
import type { TreeSource } from '@/lib/data/subtree/source';

/**
 * Predicts which hard quota limits a plan would exceed, from the current usage and the plan's peak growth. The peak
 * matters because a move creates before it deletes. Members only check the nearest quota above a znode.
 */

type QuotaExcess = JobView['quotas'][number];
type Excess = Omit<QuotaExcess, 'enforced'>;

interface Sum {
  now: number;
  peak: number;
}

interface Sums {
  readonly count: Sum;
  readonly bytes: Sum;
}

const nothing = (): Sums => ({ count: { now: 0, peak: 0 }, bytes: { now: 0, peak: 0 } });

function grow(sum: Sum, by: number): void {
  sum.now += by;
  sum.peak = Math.max(sum.peak, sum.now);
}

const growths = { create: 1, set: 0, acl: 0, delete: -1 } as const;

export class QuotaForecast {
  /** The growth in each stage of the plan, by cluster, quota and stage. */
  private readonly clusters = new Map<string, Map<string, Map<number, Sums>>>();

  /** The limits that the plan raises before it writes below them, by path. Only an import does that, in one cluster. */
  private readonly raised = new Map<string, Limits>();

  raise(path: string, limits: Limits): void {
    this.raised.set(path, limits);
  }

  /** Loads the quota paths of a cluster, before its first item. */
  async loadQuotas(cluster: ClusterSettings, tree: TreeSource): Promise<void> {
    // A connection with a chroot cannot reach the quotas.
    if (cluster.chroot !== '' || this.clusters.has(cluster.id)) return;
    const quotas = await quotasBelow(tree, '/', Infinity);
    this.clusters.set(cluster.id, new Map(quotas.map((path) => [path, new Map()])));
  }

  hasQuota(cluster: string, path: string): boolean {
    return this.clusters.get(cluster)?.has(path) === true;
  }

  grow({ cluster, op, path }: NewItem, bytes: number, stage: number): void {
    const quotas = this.clusters.get(cluster);
    if (quotas === undefined || quotas.size === 0 || op === 'acl') return;
    let at = path;
    while (at !== '/' && !quotas.has(at)) at = parentPath(at);
    const stages = quotas.get(at);
    if (stages === undefined) return;
    const sums = stages.getOrInsertComputed(stage, nothing);
    grow(sums.count, growths[op]);
    grow(sums.bytes, bytes);
  }

  /** Whether a hard quota has no room for one more child after the creates so far, even one that is deleted at once. */
  async isFullAt(cluster: ClusterSettings, parent: string, cancelled: () => boolean): Promise<boolean> {
    const quotas = this.clusters.get(cluster.id);
    let at = parent;
    while (at !== '/' && quotas?.has(at) !== true) at = parentPath(at);
    const stages = quotas?.get(at);
    if (stages === undefined) return false;
    const count = (stages.get(0)?.count.now ?? 0) + 1;
    return (await excessesOf(cluster, at, { count, bytes: 0 }, cancelled, this.raised.get(at))).length > 0;
  }

  async excesses(cancelled: () => boolean): Promise<QuotaExcess[]> {
    const result: QuotaExcess[] = [];
    for (const [id, quotas] of this.clusters) {
      const found: Excess[] = [];
      for (const [path, stages] of quotas) {
        if (cancelled()) return [];
        const peak = peakOf(stages);
        if (peak.count > 0 || peak.bytes > 0)
          found.push(...(await excessesOf(findCluster(id), path, peak, cancelled, this.raised.get(path))));
      }
      if (found.length === 0) continue;
      const enforced = await settingInForce(findCluster(id), 'enforceQuota');
      if (enforced !== 'off') result.push(...found.map((excess) => ({ ...excess, enforced })));
    }
    return result;
  }

  /** Returns the quotas that are exceeded now, and below which the plan frees room that an undo would need again. */
  async exceededByUndo(cancelled: () => boolean): Promise<string[]> {
    const paths: string[] = [];
    for (const [id, quotas] of this.clusters)
      for (const [path, stages] of quotas) {
        const freed = (what: keyof Sums): number =>
          stages.values().reduce((sum, one) => sum - one[what].now, 0);
        if (cancelled() || (freed('count') <= 0 && freed('bytes') <= 0)) continue;
        const excesses = await excessesOf(
          findCluster(id),
          path,
          { count: 1, bytes: 1 },
          cancelled,
          undefined,
        );
        const isOver = excesses.some(({ what, used, limit }) => used > limit && freed(what) > 0);
        if (isOver && (await settingInForce(findCluster(id), 'enforceQuota')) !== 'off') paths.push(path);
      }
    return paths;
  }
}

interface Peak {
  readonly count: number;
  readonly bytes: number;
}

/** Returns the peak growth when the stages run in order. */
function peakOf(stages: ReadonlyMap<number, Sums>): Peak {
  const total = nothing();
  for (const [, sums] of [...stages].sort(([left], [right]) => left - right)) {
    for (const what of ['count', 'bytes'] as const) {
      const { now, peak } = total[what];
      total[what].peak = Math.max(peak, now + sums[what].peak);
      total[what].now = now + sums[what].now;
    }
  }
  return { count: total.count.peak, bytes: total.bytes.peak };
}

/** Asks a member, because members enforce a quota by their own count, which can drift from the real one. */
async function excessesOf(
  cluster: ClusterSettings,
  path: string,
  peak: Peak,
  cancelled: () => boolean,
  raised: Limits | undefined,
): Promise<Excess[]> {
  await pacesOf(cluster).reads.wait(2);
  const [hard, used] = await withReconnectRetry(cluster, cancelled, (client) => {
    const limitsAt = async (at: string): Promise<Limits | null> => {
      try {
        return parseLimits((await client.getData(at)).value.data?.toString('utf8') ?? '');
      } catch (error) {
        // The quota was deleted, or the console may not read it.
        if (isKeeperError(error)) return null;
        throw error;
      }
    };
    return Promise.all([limitsAt(limitsPath(path)), limitsAt(statsPath(path))]);
  });
  return hard === null || used === null ? [] : excessOf(path, peak, raised ?? hard, used);
}

function excessOf(path: string, peak: Peak, limits: Limits, usage: Limits): Excess[] {
  const hard = { count: limits.countHard, bytes: limits.bytesHard };
  return (['count', 'bytes'] as const).flatMap((what) => {
    const limit = hard[what];
    const used = Math.max(usage[what], 0);
    const added = peak[what];
    return limit >= 0 && added > 0 && used + added > limit ? [{ path, what, used, added, limit }] : [];
  });
}
