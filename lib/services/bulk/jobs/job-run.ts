import 'server-only';
import { jobKindOf, ruleKindOf, type JobKind } from '@/lib/api/job-kinds';
import type { JobState } from '@/lib/api/jobs';
import { isConnectionFault } from '@/lib/client/faults';
import { roundTrip } from '@/lib/client/presence';
import type { ClusterSettings } from '@/lib/config/settings';
import { isDescendant } from '@/lib/protocol/path';
import { readParts } from '@/lib/services/core/journal/image';
import { lineageOf } from '@/lib/services/core/clusters/lineage';
import { requireAllowed } from '@/lib/services/core/access/decide';
import { restorerIn } from '@/lib/services/core/acls/identities';
import { meter } from '@/lib/services/core/meter/meter';
import { applyChunk, dependencyFailure, type AppliedItem } from './apply';
import { applyAtomically } from './apply-atomically';
import { withFirstChildren } from './expiring-parents';
import { FinishRun } from './finish-run';
import { JobJournal } from './job-journal';
import type { ItemResult, JobItem } from './job-items';
import type { JobRecord, JobStore } from './job-store';
import { requireItems } from './touched';
import { loadWatchOf } from '@/lib/services/core/clusters/load-watch';
import { pacesOf } from '@/lib/services/core/clusters/paces';
import { countWithin } from '@/lib/services/core/databases/within-bytes';
import { ReadWindow } from '@/lib/data/subtree/read-window';
import { withReconnectRetry } from '@/lib/services/core/clusters/walk';

/**
 * Runs a plan chunk by chunk. A chunk is journaled before it is sent, and its results are stored in the journal and the
 * plan before the next one starts. After a lost reply or a console restart, the chunk is checked again, and changes
 * that were already applied count as done.
 */

/**
 * The limits of a chunk: znodes, and bytes of the values that it writes or reads. A chunk is journaled as a unit, and
 * split into as many transactions as jute.maxbuffer requires.
 */
const chunkItems: Record<JobItem['op'], number> = { delete: 200, create: 100, set: 100, acl: 16 };
const chunkBytes = 4_000_000;
/** Copies read their values when they run, so their chunks are limited by count. */
const chunkCopies = 16;
/** This many failed znodes indicate a general problem, so the job stops. */
export const faultsMax = 100;

/** A delete has no value and many fit in one transaction, so it costs members less than other changes. */
export const deleteCost = 0.5;

export interface RunContext {
  readonly job: JobRecord;
  readonly store: JobStore;
  readonly clusterOf: (id: string) => ClusterSettings;
  readonly cancelled: () => boolean;
}

/** Returns the leading items that form one chunk: same cluster, same operation, and within the limits. */
function chunkOf(items: readonly JobItem[]): JobItem[] {
  const [first] = items;
  if (first === undefined) return [];
  const limit = first.args.source === undefined ? chunkItems[first.op] : chunkCopies;
  const within = countWithin(
    items.map(({ args }) => ({ bytes: args.reads ?? 0 })),
    chunkBytes,
  );
  const end = items.findIndex(
    (item, at) => at >= limit || at >= within || item.op !== first.op || item.cluster !== first.cluster,
  );
  return end < 0 ? [...items] : items.slice(0, end);
}

/** A plan lists only its first losses, so beyond those any znode may be one. */
function mayBeUnreadable({ facts: { lost, lostCount } }: JobRecord, path: string): boolean {
  return lostCount > lost.length || lost.some((one) => one.path === path && one.why === 'unreadable');
}

export class JobRun {
  private faults = 0;
  /** The paths that failed, by operation. Items that depend on them are not attempted. */
  private readonly failedPaths = new Map<JobItem['op'], string[]>();

  /** After a lost reply, in this run or an earlier one, the next member may not have that write yet. */
  private mayBeBehind = true;
  private readonly journal: JobJournal;
  private readonly window = new ReadWindow();

  private readonly ruleKind: JobKind;
  private readonly isAtomic: boolean;

  constructor(private readonly context: RunContext) {
    this.ruleKind = ruleKindOf(context.job.kind, context.job.facts);
    this.isAtomic = jobKindOf(this.ruleKind).isAtomic === true;
    this.journal = new JobJournal(context.job);
  }

  async run(): Promise<JobState> {
    const { job, store, cancelled } = this.context;
    this.faults = store.counts(job.id).faults;
    const isMove = jobKindOf(job.kind).source === 'deleted';
    await this.journal.reserve();
    const finish = new FinishRun(this.context);
    for (;;) {
      if (cancelled()) return 'cancelled';
      const failedSteps = await finish.runNext();
      this.faults += failedSteps ?? 0;
      if (failedSteps !== null) continue;
      const next = store.items.next(job.id, chunkItems.delete, this.isAtomic ? Infinity : chunkBytes);
      const [first] = next;
      if (first === undefined) return this.faults === 0 ? 'done' : 'failed';
      // A move deletes the source only after everything was copied.
      if (isMove && first.op === 'delete' && this.faults > 0) return 'failed';
      const cluster = this.context.clusterOf(first.cluster);
      // The cluster may have become read-only since the run began, and its actor may have lost permissions.
      requireAllowed(cluster, 'prepare');
      const load = loadWatchOf(cluster);
      const { items, done, faults } = store.counts(job.id);
      // A transaction costs each member a disk write, so even on a busy ensemble it has more znodes than a batch of reads.
      const chunk = this.isAtomic
        ? next
        : withFirstChildren(chunkOf(next.slice(0, 4 * (await load.batchSize(items - done - faults)))), next);
      requireItems(chunk, job.actor, this.ruleKind);
      await pacesOf(cluster).writes.wait(chunk.length * (first.op === 'delete' ? deleteCost : 1));
      await this.perform(cluster, chunk);
      load.noteBatch({ count: chunk.length, bytes: 0, roundTripMs: 0 });
      if (this.faults < faultsMax) continue;
      await finish.runRest();
      return 'failed';
    }
  }

  private async perform(cluster: ClusterSettings, chunk: readonly JobItem[]): Promise<void> {
    const blocked = chunk.filter((item) => this.failedDependencyOf(item) !== null);
    const ready = chunk.filter((item) => !blocked.includes(item));
    const results: AppliedItem[] = blocked.map((item) => ({
      item,
      fault: dependencyFailure(this.failedDependencyOf(item) ?? ''),
      how: 'not' as const,
      before: null,
      after: null,
    }));
    if (ready.length > 0) results.push(...(await this.apply(cluster, ready)));
    this.settle(cluster, results);
  }

  private apply(cluster: ClusterSettings, items: readonly JobItem[]): Promise<AppliedItem[]> {
    const { job, cancelled, clusterOf } = this.context;
    return withReconnectRetry(cluster, cancelled, async (client) => {
      // Members do not check the czxid, so the console must compare it with the leader's state.
      if (this.mayBeBehind || items[0]!.op !== 'create') await client.sync(items[0]!.path);
      this.mayBeBehind = false;
      // A new session may connect to a replaced cluster, so wait for a reply before checking that.
      await roundTrip(client);
      await lineageOf(cluster.id).requireSameSince(job.at, 'The plan');
      const hasTemporaryAcl = items.some(({ args }) => args.temporaryAcl !== undefined);
      const restorer = hasTemporaryAcl ? await restorerIn(cluster, client) : undefined;
      try {
        return await (this.isAtomic ? applyAtomically : applyChunk)(client, items, {
          source: ({ cluster: of, path }) =>
            withReconnectRetry(clusterOf(of), cancelled, (at) => readParts(at, path)),
          begin: (sending) => this.journal.begin(sending),
          keepsImages: this.journal.keepsImages,
          window: this.window,
          wasUnreadable: (path) => mayBeUnreadable(job, path),
          wasSent: (item) => this.journal.wasSent(item),
          restorer,
        });
      } catch (error) {
        this.mayBeBehind ||= isConnectionFault(error, 'outcomeUnknown');
        throw error;
      }
    });
  }

  private failedDependencyOf(item: JobItem): string | null {
    if (item.op !== 'create' && item.op !== 'delete') return null;
    for (const path of this.failedPaths.get(item.op) ?? []) {
      const depends = item.op === 'create' ? isDescendant(item.path, path) : isDescendant(path, item.path);
      if (depends) return path;
    }
    return null;
  }

  private settle(cluster: ClusterSettings, results: readonly AppliedItem[]): void {
    const { job, store } = this.context;
    this.journal.settle(results);
    for (const { item, fault } of results) {
      if (fault === null) continue;
      this.faults += 1;
      this.failedPaths.set(item.op, [...(this.failedPaths.get(item.op) ?? []), item.path]);
    }
    const failed = results.filter(({ fault }) => fault !== null).length;
    meter().jobItems(cluster.id, results.length - failed, failed);
    store.items.settle(
      job.id,
      results.map(({ item, fault }): ItemResult => ({ seq: item.seq, fault })),
    );
  }
}
