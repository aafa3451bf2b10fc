import 'server-only';
import pMap from 'p-map';
import { pastOf, type Doubt, type Past } from '@/lib/api/certainty';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Stat } from '@/lib/protocol/data';
import { joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import type { StoredChange } from '@/lib/data/history/changes';
import type { HistoryReader, ReadChange } from '@/lib/data/history/reader';
import { belowChroot, fromChroot } from '@/lib/services/core/clusters/chroot';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { shownStat } from '@/lib/services/core/clusters/shown-stat';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { Coverage, type Covered } from '../recorder/coverage';
import { requireRecorderInSync, requirePointInTime, syncFor } from '../recorder/time-range';
import { Interruptions } from './interrupted';
import { Rewind } from './rewind';

/** Reconstructs znodes at a point in time: reads their current state, and reverts the changes recorded since. */

const concurrency = 16;

export interface PastZnode {
  /** Null if the znode did not exist. `hidden` if it exists but its Stat may not be read. */
  readonly stat: Stat | null | 'hidden';
  /** The first change since then, whose `before` is the past state. Null if the znode is unchanged. */
  readonly change: ReadChange | null;
  /** Children were added or removed later, so `pzxid` is too new. */
  readonly hasChangedChildren: boolean;
}

/** The current state of a znode, and the changes of its children since the point in time. */
class Parent {
  /** The net number of children added since then. */
  added = 0;
  /** Children created between the point in time and the znode's own oldest change, or now. */
  created = 0;
  hasChangedChildren = false;
  readonly doubts = new Set<Doubt>();

  constructor(
    readonly now: Stat | null | 'hidden',
    /** The last transaction that its child count includes. */
    private readonly zxid: bigint,
  ) {}

  takeAway({ zxid, before, after }: StoredChange): void {
    if (zxid > this.zxid) return;
    this.added += (after === null ? 0 : 1) - (before === null ? 0 : 1);
    if (before === null) this.created += 1;
    this.hasChangedChildren = true;
  }

  /** `stat` is the Stat before its oldest change, or the current one. `cversion` counts creations and deletions. */
  pastStat(stat: Stat): Stat {
    const numChildren =
      this.now === 'hidden' ? stat.numChildren : Math.max(0, (this.now?.numChildren ?? 0) - this.added);
    const cversion = stat.cversion + stat.numChildren - 2 * this.created - numChildren;
    return { ...stat, numChildren, cversion: Math.max(cversion, numChildren) };
  }
}

async function parentAt(client: ZooKeeperClient, path: string): Promise<Parent> {
  const now = await shownStat(client, path);
  return new Parent(now, now === null || now === 'hidden' ? client.lastZxid : now.pzxid);
}

export interface PointInTimeOptions {
  readonly paths: readonly string[];
  /** Whether the name of a child is needed. The child count is computed either way. */
  readonly isNamed: (path: string) => boolean;
  /** A transaction from before any child list that is passed to `names` was read. */
  readonly settledZxid?: bigint;
}

/** The past state and children of some znodes. Paths are relative to the cluster's chroot. */
export class PointInTimeView {
  private constructor(
    private readonly cluster: ClusterSettings,
    private readonly atMs: number,
    private readonly parents: ReadonlyMap<string, Parent>,
    private readonly coverage: Coverage,
    private readonly rewind: Rewind,
    private readonly history: HistoryReader,
    /** Null for the history of users' watches. */
    private readonly interruptions: Interruptions | null,
  ) {}

  static async of(
    cluster: ClusterSettings,
    atMs: number,
    options: PointInTimeOptions,
  ): Promise<PointInTimeView> {
    const { paths, isNamed } = options;
    const client = clusterSession(cluster).use();
    await syncFor(cluster, atMs);
    const settledZxid = options.settledZxid ?? client.lastZxid;
    const found = await pMap(paths, async (path) => [path, await parentAt(client, path)] as const, {
      concurrency,
    });
    const stats = found.flatMap(([path, { now }]) =>
      now === null || now === 'hidden' ? [] : { path, stat: now },
    );
    const history = await requireRecorderInSync(cluster, atMs, { stats });
    const isRecorder = history === recordedHistoryOf(cluster).recorder;
    const coverage = Coverage.of(history);
    const rewind = new Rewind({
      coverage,
      fromMs: atMs,
      settledZxid,
      ...(isRecorder && { coveredUntilMs: atMs }),
    });
    const parents = new Map(found.map(([path, parent]) => [fromChroot(cluster, path), parent]));
    const slice = new TimeSlice();
    for (const batch of history.find({ znodes: new Set(parents.keys()), fromMs: rewind.readsFromMs })) {
      await slice.yieldIfDue();
      rewind.isDamaged ||= batch.isDamaged;
      for (const change of batch) {
        const { path, kind } = change;
        if (kind === 'gap') continue;
        const own = parents.get(path);
        if (own !== undefined || isNamed(belowChroot(cluster, path) ?? '')) rewind.takeAway(change);
        if (own !== undefined && rewind.isAfter(change)) own.created = 0;
        const parent =
          path === '/' || kind === 'set' || kind === 'acl' ? undefined : parents.get(parentPath(path));
        const doubt = rewind.timeDoubt(change);
        if (doubt !== null) parent?.doubts.add(doubt);
        if (rewind.isAfter(change)) parent?.takeAway(change);
      }
    }
    // Check this last, because the history may have dropped its oldest part or found a gap in the meantime.
    const interruptions = isRecorder ? new Interruptions(history, coverage, atMs) : null;
    await requirePointInTime(cluster, atMs, history, interruptions?.bridges);
    return new PointInTimeView(cluster, atMs, parents, coverage, rewind, history, interruptions);
  }

  at(path: string): Past<PastZnode> {
    const full = fromChroot(this.cluster, path);
    const past = this.rewind.at(full);
    if (past.level === 'unknown') return past;
    const parent = this.parents.get(full)!;
    let change = past.state && this.history.get(past.state.oldest);
    if (past.state !== null && change === null) return { level: 'unknown', reasons: ['damaged'] };
    const { interruptions, atMs } = this;
    const isInterrupted = interruptions?.isRecorded(full, atMs) === false;
    if (isInterrupted && (change === null || !interruptions.isRecorded(full, atMs, change.atMs))) {
      const later = change === null ? parent.now : (change.before?.stat ?? null);
      if (later === null || (later !== 'hidden' && !interruptions.isOlder(later))) {
        change = interruptions.stateLeft(full);
        if (change === null) return { level: 'unknown', reasons: ['gap'] };
      }
    }
    const found = change === null ? parent.now : (change.before?.stat ?? null);
    const stat = found === null || found === 'hidden' ? found : parent.pastStat(found);
    const doubts = [...past.reasons, ...(stat === null ? [] : parent.doubts)];
    // Its ACL and its children may have changed unseen.
    if (isInterrupted) doubts.push('gap');
    const isIncomplete = (of: string): boolean => this.coverage.lacksUnreadable(of, 'children', this.atMs);
    if (
      isIncomplete(full) ||
      (full !== '/' && (change === null || stat === null) && isIncomplete(parentPath(full)))
    )
      doubts.push('unreadable');
    return pastOf({ stat, change, hasChangedChildren: parent.hasChangedChildren }, doubts);
  }

  /** Whether the znode is not recorded itself, and is only an ancestor of recorded ones. */
  isWay(path: string): boolean {
    return this.covered(fromChroot(this.cluster, path)) === 'way';
  }

  private covered(full: string): Covered {
    return this.coverage.of(full, this.atMs, this.interruptions === null ? Infinity : this.atMs);
  }

  /** Returns the past children of a znode, given its current ones. Children that are not recorded are left out. */
  names(path: string, now: readonly string[]): string[] {
    const full = fromChroot(this.cluster, path);
    const names = new Set(now);
    for (const child of this.rewind.paths()) {
      if (child === '/' || parentPath(child) !== full) continue;
      const past = this.rewind.at(child);
      if (past.level === 'unknown' || past.state?.before) names.add(nodeName(child));
      else if (past.state !== null) names.delete(nodeName(child));
    }
    if (!this.isWay(path)) return [...names];
    return [...names].filter((name) => this.covered(joinPath(full, name)) !== 'none');
  }
}
