import 'server-only';
import type { LocalizedText } from '@/lib/base/localized-text';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { walkTree } from '@/lib/data/subtree/walk';
import { localize } from '@/lib/i18n/localize';
import { isKeeperError } from '@/lib/protocol/errors';
import { absolutePath, isWithin, parentPath } from '@/lib/protocol/path';
import { limitsName, parseLimits, quotaRoot, statsName } from '@/lib/protocol/quota';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { treeReader } from '@/lib/services/core/clusters/walk';
import type { LimitFacts, QuotaUse } from '../analysis/limits';

/** Reads all quotas at the pace of scans. The more there are, the longer is the pause before the next reading. */

const averageReadsPerSecond = 10;

export type QuotaFacts = Pick<LimitFacts, 'quotas' | 'quotasAt'>;

interface QuotaReading {
  readonly quotas: readonly QuotaUse[];
  /** The reasons, by the znode below `quotaRoot` whose subtree was not read. */
  readonly unread: ReadonlyMap<string, LocalizedText>;
  readonly requests: number;
}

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

async function readAll(cluster: ClusterSettings): Promise<QuotaReading> {
  const reader = treeReader(cluster, () => false);
  const unread = new Map<string, LocalizedText>();
  const quotaPaths = new Set<string>();
  // These two have no children, so one request for each value is enough.
  const skip = (path: string): boolean => {
    if (path.endsWith(limitsName)) quotaPaths.add(parentPath(path));
    return path.endsWith(limitsName) || path.endsWith(statsName);
  };
  let folders = 0;
  for await (const nodes of walkTree(reader, [quotaRoot], { skip })) {
    folders += nodes.length;
    for (const { path, readable, isTooWide } of nodes)
      if (!readable)
        unread.set(path, localize(isTooWide ? 'whyUnchecked.tooLong' : 'whyUnchecked.hidden', { path }));
  }
  const valuePaths = [...quotaPaths].flatMap((path) => [path + limitsName, path + statsName]);
  const texts = new Map<string, string>();
  for await (const nodes of walkTree(reader, valuePaths, { data: true, depth: 0 }))
    for (const { path, readable, data } of nodes) {
      if (readable) texts.set(path, data?.toString('utf8') ?? '');
      else unread.set(parentPath(path), localize('whyUnchecked.hidden', { path }));
    }
  const quotas = [...quotaPaths]
    .filter((path) => !unread.has(path))
    .flatMap((path) => usesOf(path, texts.get(path + limitsName) ?? '', texts.get(path + statsName) ?? ''));
  return { quotas, unread, requests: 2 * folders + valuePaths.length };
}

const nothingRead = (why: LocalizedText): QuotaReading => ({
  quotas: [],
  unread: new Map([[quotaRoot, why]]),
  requests: 0,
});

class QuotaMonitor {
  private reading = nothingRead(localize('whyUnchecked.notYet'));
  /** The tree's version at the last reading. */
  private version: number | null = null;
  private readAt = 0;

  constructor(private readonly cluster: ClusterSettings) {}

  async read(version: number): Promise<QuotaFacts> {
    const now = clock.now();
    if (version === this.version) return { quotas: this.reading.quotas, quotasAt: now };
    const pauseMs = (this.reading.requests * 1_000) / averageReadsPerSecond;
    if (Math.abs(now - this.readAt) >= pauseMs) {
      const before = this.reading.unread.size;
      const isFirst = this.version === null;
      this.reading = await readAll(this.cluster);
      this.version = version;
      this.readAt = clock.now();
      if (isFirst || this.reading.unread.size !== before) this.logUnread();
    }
    return { quotas: this.reading.quotas, quotasAt: this.readAt };
  }

  fail(): void {
    this.reading = nothingRead(localize('checksOff.quotas'));
    this.version = null;
  }

  private logUnread(): void {
    const { unread } = this.reading;
    const [path] = unread.keys();
    if (path === undefined) return;
    const fields = { event: 'quotasUnchecked', cluster: this.cluster.id, path, count: unread.size };
    consoleHost().log.warn(fields, 'some quotas cannot be read, so they cannot raise an alert');
  }

  whyUnchecked(path: string | undefined): LocalizedText | null {
    for (const [unread, why] of this.reading.unread)
      if (path === undefined || isWithin(absolutePath(quotaRoot, path), unread)) return why;
    return null;
  }
}

const monitorOf = perCluster('quotaMonitors', (cluster: ClusterSettings) => new QuotaMonitor(cluster));

/** Quotas are outside any chroot. */
const hasQuotas = ({ chroot }: ClusterSettings): boolean => chroot === '';

/** Returns the last reading if the tree still has its version, or if the pause after it is not over. */
export async function readQuotas(cluster: ClusterSettings, treeVersion: number): Promise<QuotaFacts> {
  return hasQuotas(cluster) ? monitorOf(cluster).read(treeVersion) : { quotas: [], quotasAt: clock.now() };
}

/** Call this if a reading has failed. All quotas are then unchecked. */
export const forgetQuotas = (cluster: ClusterSettings): void => monitorOf(cluster).fail();

/** Returns why the last reading lacks this znode's quota, or without a path, any quota. Returns null if it does not. */
export function whyQuotaUnchecked(cluster: ClusterSettings, path?: string): LocalizedText | null {
  return hasQuotas(cluster) ? monitorOf(cluster).whyUnchecked(path) : null;
}

/** Reads one quota. Returns nothing if it was removed, and null if an ACL hides it. */
export async function readQuota(cluster: ClusterSettings, path: string): Promise<QuotaUse[] | null> {
  const client = clusterSession(cluster).use();
  const quotaPath = absolutePath(quotaRoot, path);
  const textOf = async (name: string) =>
    (await client.getData(`${quotaPath}${name}`)).value.data?.toString('utf8') ?? '';
  try {
    return usesOf(quotaPath, await textOf(limitsName), await textOf(statsName));
  } catch (error) {
    if (isKeeperError(error, 'NONODE')) return [];
    if (isKeeperError(error, 'NOAUTH')) return null;
    throw error;
  }
}
