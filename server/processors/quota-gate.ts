import { limitsName, quotaRoot, statsName } from '@/lib/protocol/quota';
import type { DataTree } from '@/server/tree/data-tree';
import { javaSplit } from './java-split';
import type { PipelineMeter } from './meter';

const quotaPrefix = `${quotaRoot}/`;

/**
 * Whether a write would store a malformed limits or stats znode, or one that belongs to no path. This server tolerates
 * both, but they crash Apache's members before 3.8.8 and 3.9.7, and keep them from starting (CVE-2026-100300).
 */
export function isBadQuotaWrite(path: string, data: Buffer | null): boolean {
  if (!path.startsWith(quotaPrefix) || !(path.endsWith(limitsName) || path.endsWith(statsName))) return false;
  if (data === null || path.lastIndexOf('/') === quotaRoot.length) return true;
  return !javaSplit(data.toString('utf8'), /[,;]+/).every(isQuotaPair);
}

function isQuotaPair(pair: string): boolean {
  const [key, value] = javaSplit(pair, /=/);
  if (!key || value === undefined) return false;
  const number = /^([+-]?)0*(\d{1,19})$/.exec(value);
  if (number === null) return value === '';
  const long = BigInt(`${number[1]}${number[2]}`);
  return BigInt.asIntN(64, long) === long;
}

/** Whether a quota forbids a write (Apache's checkQuota). */
export class QuotaGate {
  constructor(
    private readonly tree: DataTree,
    private readonly enforced: boolean,
    private readonly meter: Pick<PipelineMeter, 'quotaExceeded' | 'overQuota'>,
  ) {}

  /**
   * Whether `path` may grow by that many bytes and znodes. Only hard limits reject writes. As in Apache, the usage
   * counts only applied writes, and a write that shrinks a value but stays above the limit is also rejected.
   */
  allows(path: string, bytes: number, znodes: number): boolean {
    if (!this.enforced || this.tree.quotas.none) return true;
    const quota = this.tree.quotas.lookUp(path);
    if (quota === null) return true;
    const { owner, limits, usage } = quota;
    const rejects = (unit: 'count' | 'bytes', hard: number, more: number): boolean => {
      const isHard = hard > -1;
      const limit = isHard ? hard : limits[unit];
      const total = usage[unit] + more;
      if (more === 0 || limit <= -1 || total <= limit) return false;
      this.meter.overQuota?.({ owner, unit, total, limit, isHard });
      return isHard;
    };
    const isOver = rejects('count', limits.countHard, znodes) || rejects('bytes', limits.bytesHard, bytes);
    if (isOver) this.meter.quotaExceeded(path);
    return !isOver;
  }
}
