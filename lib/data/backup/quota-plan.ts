import type { PlannedWrite } from '@/lib/data/subtree/planned-write';
import type { TreeSource } from '@/lib/data/subtree/source';
import { ancestorPaths, isDescendant, isSystem } from '@/lib/protocol/path';
import { limitsName, limitsPath, parseLimits, quotaRoot, statsPath, unusedText } from '@/lib/protocol/quota';
import { formatZxid } from '@/lib/protocol/zxid';

/**
 * Plans the restore of quotas, for the console and for zkData. A new quota is created after all other changes: its hard
 * limits then block none of them, and members count the usage when its stats znode is created. Paths have no chroot.
 */

export interface QuotaWrite extends PlannedWrite {
  readonly op: 'create' | 'set';
  readonly path: string;
  readonly data: Buffer | null;
}

/** `quotaUnsupported`: the members have no quotas, the path cannot have one, or the existing ones cannot be read. */
export type QuotaBlocker = 'quotaDiffers' | 'quotaNested' | 'quotaUnsupported';

export interface QuotaChange {
  /** Empty if the quota is already as in the backup. */
  readonly writes: readonly QuotaWrite[];
  /** Set if it only raises existing limits, which must happen before the znodes are written. */
  readonly isEarly: boolean;
}

interface LiveLimits {
  readonly text: string;
  readonly version: number;
  readonly czxid: string;
}

function isNoTighter(wanted: string, current: string): boolean {
  const to = parseLimits(wanted);
  const from = parseLimits(current);
  return (['countHard', 'bytesHard'] as const).every(
    (key) => to[key] < 0 || (from[key] >= 0 && to[key] >= from[key]),
  );
}

const isSameLimits = (a: string, b: string): boolean =>
  JSON.stringify(parseLimits(a)) === JSON.stringify(parseLimits(b));

export class QuotaPlanner {
  /** The znodes under `quotaRoot` that exist or are planned. */
  private readonly znodes = new Set<string>();
  /** The existing quotas, by the paths that have them. */
  private readonly live = new Map<string, LiveLimits>();
  private isReadable = true;

  static async of(tree: TreeSource): Promise<QuotaPlanner> {
    const planner = new QuotaPlanner();
    for await (const nodes of tree.walk([quotaRoot], { data: true }))
      for (const { path, readable, stat, data } of nodes) {
        planner.znodes.add(path);
        planner.isReadable &&= readable;
        if (stat === null || !path.endsWith(limitsName)) continue;
        const limits = {
          text: data?.toString('utf8') ?? '',
          version: stat.version,
          czxid: formatZxid(stat.czxid),
        };
        planner.live.set(path.slice(quotaRoot.length, -limitsName.length), limits);
      }
    return planner;
  }

  /** Whether the quota already exists with these limits. */
  has(owner: string, limits: string): boolean {
    const current = this.live.get(owner);
    return current !== undefined && isSameLimits(limits, current.text) && this.znodes.has(statsPath(owner));
  }

  /** The caller must send the writes in order, because later quotas rely on the parents that they create. */
  plan(owner: string, limits: string, overwrite: boolean): QuotaChange | QuotaBlocker {
    if (owner === '/' || isSystem(owner) || !this.isReadable || !this.znodes.has(quotaRoot))
      return 'quotaUnsupported';
    const current = this.live.get(owner);
    const data = Buffer.from(limits);
    if (current !== undefined && !isSameLimits(limits, current.text)) {
      if (!overwrite) return 'quotaDiffers';
      const { version, czxid, text } = current;
      return {
        writes: [{ op: 'set', path: limitsPath(owner), data, version, czxid }],
        isEarly: isNoTighter(limits, text),
      };
    }
    // An inner quota would take its znodes out of the outer one's count.
    const isNested = (other: string): boolean => isDescendant(owner, other) || isDescendant(other, owner);
    if (current === undefined && this.live.keys().some(isNested)) return 'quotaNested';
    const wanted: QuotaWrite[] = [
      ...ancestorPaths(limitsPath(owner))
        .slice(3)
        .map((path) => ({ op: 'create', path, data: null }) as const),
      { op: 'create', path: limitsPath(owner), data },
      { op: 'create', path: statsPath(owner), data: Buffer.from(unusedText) },
    ];
    const writes = wanted.filter(({ path }) => !this.znodes.has(path));
    for (const { path } of writes) this.znodes.add(path);
    return { writes, isEarly: false };
  }
}
