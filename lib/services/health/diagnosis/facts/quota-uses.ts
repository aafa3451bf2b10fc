import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import { isKeeperError } from '@/lib/protocol/errors';
import { absolutePath } from '@/lib/protocol/path';
import { limitsName, parseLimits, quotaRoot, statsName } from '@/lib/protocol/quota';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { readSmallTree } from '@/lib/services/core/clusters/walk';
import type { QuotaUse } from '../analysis/limits';

const quotaZnodesMax = 500;

function usesOf(quotaPath: string, limitsText: string, statsText: string): QuotaUse[] {
  const limits = parseLimits(limitsText);
  const used = parseLimits(statsText);
  const path = quotaPath.slice(quotaRoot.length) || '/';
  const lower = (soft: number, hard: number) =>
    Math.min(...[soft, hard].map((limit) => (limit <= 0 ? Infinity : limit)));
  const uses: QuotaUse[] = [
    { path, unit: 'znodes', used: used.count, limit: lower(limits.count, limits.countHard) },
    { path, unit: 'bytes', used: used.bytes, limit: lower(limits.bytes, limits.bytesHard) },
  ];
  return uses.filter(({ limit }) => limit !== Infinity);
}

export async function readQuotas(cluster: ClusterSettings): Promise<QuotaUse[]> {
  const nodes = await readSmallTree(cluster, quotaRoot, quotaZnodesMax, { data: true });
  const texts = new Map(nodes.map(({ path, data }) => [path, data?.toString('utf8') ?? '']));
  return [...texts].flatMap(([path, text]): QuotaUse[] => {
    if (!path.endsWith(limitsName)) return [];
    const quotaPath = path.slice(0, -limitsName.length);
    return usesOf(quotaPath, text, texts.get(`${quotaPath}${statsName}`) ?? '');
  });
}

/** Reads one quota. Returns nothing if it was removed. */
export async function readQuota(cluster: ClusterSettings, path: string): Promise<QuotaUse[]> {
  const client = clusterSession(cluster).use();
  const quotaPath = absolutePath(quotaRoot, path);
  const textOf = async (name: string) =>
    (await client.getData(`${quotaPath}${name}`)).value.data?.toString('utf8') ?? '';
  try {
    return usesOf(quotaPath, await textOf(limitsName), await textOf(statsName));
  } catch (error) {
    if (isKeeperError(error, 'NONODE')) return [];
    throw error;
  }
}
