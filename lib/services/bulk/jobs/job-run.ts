import 'server-only';
import { setImmediate } from 'node:timers/promises';
import { jobKindOf, ruleKindOf, type JobKind } from '@/lib/api/job-kinds';
import type { JobState } from '@/lib/api/jobs';
import { isConnectionFault } from '@/lib/client/faults';
import { roundTrip } from '@/lib/client/presence';
import type { ClusterSettings } from '@/lib/config/settings';
import { isDescendant } from '@/lib/protocol/path';
import type { ImageParts } from '@/lib/services/core/journal/image';
import { lineageOf } from '@/lib/services/core/clusters/lineage';
import { requireAllowed } from '@/lib/services/core/access/decide';
import { restorerIn } from '@/lib/services/core/acls/identities';
import { meter } from '@/lib/services/core/meter/meter';
import { dependencyFailure, type AppliedItem } from './apply';
import { applyChunk } from './apply-chunk';
import { applyAtomically } from './apply-atomically';
import { ItemSender } from './item-sender';
import { StateReader } from './state-reader';
import { UpcomingItems } from './upcoming-items';
import { FinishRun } from './finish-run';
import { JobJournal } from './job-journal';
import type { ItemResult, JobItem } from './job-items';
import type { JobRecord, JobStore } from './job-store';
import { requireItems } from './touched';
import { loadWatchOf } from '@/lib/services/core/clusters/load-watch';
import { pacesOf } from '@/lib/services/core/clusters/paces';
import { withReconnectRetry } from '@/lib/services/core/clusters/walk';

/**
 * Runs a plan chunk by chunk. A chunk is journaled before it is sent, and its results are stored in the journal and the
 * plan before the next one starts. After a lost reply or a console restart, the chunk is checked again, and changes
 * that were already applied count as done.
 */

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

/** A plan lists only its first losses, so beyond those any znode may be one. */
function mayBeUnreadable({ facts: { lost, lostCount } }: JobRecord, path: string): boolean {
  return lostCount > lost.length || lost.some((one) => one.path === path && one.why === 'unreadable');
}

/** Both keep what they learn about a cluster during the run. */
interface Link {
  readonly reader: StateReader;
  readonly sender: ItemSender;
}

export class JobRun {
  private faults = 0;
  /** The paths that failed, by operation. Items that depend on them are not attempted. */
  private readonly failedPaths = new Map<JobItem['op'], string[]>();

  /** After a lost reply, in this run or an earlier one, the next member may not have that write yet. */
  private mayBeBehind = true;
  private readonly journal: JobJournal;
  private readonly upcoming: UpcomingItems;
  private readonly links = new Map<string, Link>();

  private readonly ruleKind: JobKind;
  private readonly isAtomic: boolean;

  constructor(private readonly context: RunContext) {
    this.ruleKind = ruleKindOf(context.job.kind, context.job.facts);
    this.isAtomic = jobKindOf(this.ruleKind).isAtomic === true;
    this.journal = new JobJournal(context.job);
    this.upcoming = new UpcomingItems(context.store.items, context.job.id, this.isAtomic);
  }

  async run(): Promise<JobState> {
    const { job, store, cancelled } = this.context;
    this.faults = store.counts(job.id).faults;
    const isMove = jobKindOf(job.kind).source === 'deleted';
    await this.journal.reserve();
    const finish = new FinishRun(this.context);
    for (;;) {
      if (cancelled()) return 'cancelled';
      const failedSteps = this.upcoming.isLoaded ? null : await finish.runNext();
      this.faults += failedSteps ?? 0;
      if (failedSteps !== null) continue;
      const first = this.upcoming.first();
      if (first === undefined) return this.faults === 0 ? 'done' : 'failed';
      // A move deletes the source only after everything was copied.
      if (isMove && first.op === 'delete' && this.faults > 0) return 'failed';
      const cluster = this.context.clusterOf(first.cluster);
      const chunk = await this.pacedChunk(cluster, first.op);
      if (cancelled()) return 'cancelled';
      // The cluster may have become read-only since the run began, and its actor may have lost permissions.
      requireAllowed(cluster, 'prepare');
      requireItems(chunk, job.actor, this.ruleKind);
      await this.perform(cluster, chunk);
      if (this.faults < faultsMax) continue;
      await finish.runRest();
      return 'failed';
    }
  }

  /** The wait comes before the reads, so that the writes follow them at once. */
  private async pacedChunk(cluster: ClusterSettings, op: JobItem['op']): Promise<readonly JobItem[]> {
    const { job, store, cancelled } = this.context;
    const { items, done, faults } = store.counts(job.id);
    const load = loadWatchOf(cluster);
    const size = await load.transactionSize(items - done - faults);
    // Each ACL is a request of its own.
    const chunk = this.upcoming.take(op === 'acl' ? Math.min(size, load.pace.batchSize) : size);
    await pacesOf(cluster).writes.wait(chunk.length * (op === 'delete' ? deleteCost : 1), cancelled);
    return chunk;
  }

  private async perform(cluster: ClusterSettings, chunk: readonly JobItem[]): Promise<void> {
    const ready: JobItem[] = [];
    const results: AppliedItem[] = [];
    for (const item of chunk) {
      const failed = this.failedDependencyOf(item);
      if (failed === null) ready.push(item);
      else results.push({ item, fault: dependencyFailure(failed), how: 'not', before: null, after: null });
    }
    if (ready.length > 0) results.push(...(await this.apply(cluster, ready)));
    await this.settle(cluster, results);
  }

  private apply(cluster: ClusterSettings, items: readonly JobItem[]): Promise<AppliedItem[]> {
    const { job, cancelled } = this.context;
    return withReconnectRetry(cluster, cancelled, async (client) => {
      // Members do not check the czxid, so the console must compare it with the leader's state. A new session may
      // connect to a replaced cluster, so wait for a reply before checking that.
      await (this.mayBeBehind || items[0]!.op !== 'create' ? client.sync(items[0]!.path) : roundTrip(client));
      this.mayBeBehind = false;
      await lineageOf(cluster.id).requireSameSince(job.at, 'The plan');
      const hasTemporaryAcl = items.some(({ args }) => args.temporaryAcl !== undefined);
      const restorer = hasTemporaryAcl ? await restorerIn(cluster, client) : undefined;
      try {
        return await (this.isAtomic ? applyAtomically : applyChunk)(client, items, {
          ...this.linkTo(cluster),
          readSources: (copies) => this.readSources(copies),
          begin: (sending) => {
            this.journal.begin(sending);
            this.upcoming.loadMeanwhile();
          },
          keepsImages: this.journal.keepsImages,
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

  private linkTo(cluster: ClusterSettings): Link {
    const link = this.links.get(cluster.id) ?? {
      reader: new StateReader(cluster),
      sender: new ItemSender(cluster),
    };
    this.links.set(cluster.id, link);
    return link;
  }

  /** A job copies from one cluster. */
  private async readSources(items: readonly JobItem[]): Promise<(ImageParts | null)[]> {
    const { clusterOf, cancelled } = this.context;
    const wanted = items.flatMap(({ args: { source, reads } }) =>
      source === undefined ? [] : { cluster: source.cluster, path: source.path, bytes: reads },
    );
    if (wanted.length === 0) return [];
    const from = clusterOf(wanted[0]!.cluster);
    // The rate of writes covers only the reads on the same cluster.
    if (from.id !== items[0]!.cluster) await pacesOf(from).scans.wait(wanted.length, cancelled);
    const { reader } = this.linkTo(from);
    const values = await withReconnectRetry(from, cancelled, (client) => reader.readValues(client, wanted));
    let next = 0;
    return items.map(({ args }) => (args.source === undefined ? null : values[next++]!));
  }

  private failedDependencyOf(item: JobItem): string | null {
    if (item.op !== 'create' && item.op !== 'delete') return null;
    for (const path of this.failedPaths.get(item.op) ?? []) {
      const depends = item.op === 'create' ? isDescendant(item.path, path) : isDescendant(path, item.path);
      if (depends) return path;
    }
    return null;
  }

  /** Other requests need several turns of the event loop, so each turn has only one of the large writes. */
  private async settle(cluster: ClusterSettings, results: readonly AppliedItem[]): Promise<void> {
    const { job, store } = this.context;
    await setImmediate();
    this.journal.settle(results);
    await setImmediate();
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
