import 'server-only';
import { snapshotClusterId } from '@/lib/api/snapshots';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { readZnodeStats } from '@/lib/data/subtree/read-znodes';
import type { TreeSource } from '@/lib/data/subtree/source';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { journal } from '@/lib/services/core/journal/journal';
import type { JobEntry } from '@/lib/services/core/journal/journal-store';
import { isRecreated } from '@/lib/services/core/journal/recreated';
import type { JobStore } from '../store/job-store';
import { hashesOf } from './old-paths';
import { copyPaths } from '../items/pairs';
import type { PlanBuilder } from './plan';

/** People also move znodes by copying them, and deleting the originals later. The undo of the copy must then keep them. */

interface Original {
  readonly path: string;
  /** Unknown once the job is pruned. */
  readonly czxid?: string;
}

export interface Originals {
  readonly cluster: ClusterSettings;
  readonly originalOf: (path: string) => Original | undefined;
}

/** Returns null unless the job is a copy from a cluster that the console still has. */
export async function originalsOf(store: JobStore, job: string): Promise<Originals | null> {
  const record = store.get(job);
  const head = journal().head(job)?.row;
  const copy = record?.facts.copy ?? head?.copy;
  const from = copy?.from.cluster;
  const cluster = consoleHost().settings.clusters.find(({ id }) => id === from && id !== snapshotClusterId);
  if ((record ?? head)?.kind !== 'copyTree' || cluster === undefined) return null;
  const originals = new Map<string, Original>();
  const slice = new TimeSlice();
  for (const { path, args } of store.items.all(job)) {
    if (args.source !== undefined) originals.set(path, { path: args.source.path, czxid: args.source.czxid });
    await slice.yieldIfDue();
  }
  const pathOf = copyPaths(
    record === null && copy?.into === false ? [{ from: copy.to, to: copy.from.path }] : [],
  );
  const originalOf = (at: string): Original | undefined => {
    const path = pathOf(at);
    return path === null ? originals.get(at) : { path };
  };
  return { cluster, originalOf };
}

export class OnlyCopies {
  private constructor(
    private readonly tree: TreeSource,
    private readonly originalOf: Originals['originalOf'],
  ) {}

  static async of(store: JobStore, job: string, plan: PlanBuilder): Promise<OnlyCopies | null> {
    const originals = await originalsOf(store, job);
    return originals && new OnlyCopies(await plan.treeOf(originals.cluster), originals.originalOf);
  }

  /** Returns the entries whose original was deleted, unless another znode has its value there. */
  async among(entries: readonly JobEntry[]): Promise<Set<JobEntry>> {
    const copies = entries.flatMap((entry) => {
      const isMade = entry.row.kind === 'create' && entry.row.outcome !== 'failed';
      const original = isMade ? this.originalOf(entry.row.path) : undefined;
      return original === undefined ? [] : { entry, ...original };
    });
    const stats = await readZnodeStats(
      this.tree,
      copies.map(({ path }) => path),
    );
    const gone = copies.filter(
      ({ czxid }, at) => stats[at] === null || (stats[at] !== 'hidden' && isRecreated(czxid, stats[at]!)),
    );
    const hashes = await hashesOf(
      this.tree,
      gone.map(({ path }) => path),
    );
    const isLast = ({ entry, path }: (typeof gone)[number]): boolean =>
      !hashes.has(path) || hashes.get(path) !== entry.after?.dataHash;
    return new Set(gone.filter(isLast).map(({ entry }) => entry));
  }
}
